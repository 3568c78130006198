package explain

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// segmentPayload holds the fields of a session segment that explanations need.
type segmentPayload struct {
	Number, Seq, Retry, Ack uint64
	Sack                    [][2]uint64
	Message                 struct{ ID string }
	Offset                  *uint64 // nil unless the segment carries a fragment
}

// acknowledges reports whether a segment acknowledges segment seq.
func (s *segmentPayload) acknowledges(seq uint64) bool {
	for _, some := range s.Sack {
		if seq >= some[0] && seq < some[1] {
			return true
		}
	}
	return seq < s.Ack
}

// segmentFollower is a sink that follows the segments that carry one message of a session,
// and what its sender hears of them.
type segmentFollower struct {
	*eventFormatter
	message  trace.EnvelopeID
	from, to sim.NodeID

	carried  map[trace.EnvelopeID]segmentPayload // segments with the message
	answers  map[trace.EnvelopeID]segmentPayload // segments of the peer that are in flight
	number   uint64                              // of the latest session that carried it
	unacked  []uint64                            // its segments in that session that are not acknowledged yet
	heard    *segmentPayload                     // the latest answer that arrived since then
	steps    []Step
	segments int
}

// sent looks into an envelope before it is sent.
func (f *segmentFollower) sent(e *mesh.Envelope) {
	if e.Payload == nil || !strings.HasPrefix(e.Type, "RTT_") || e.Origin != f.from && e.Origin != f.to {
		return
	}
	var s segmentPayload
	if json.Unmarshal(e.Payload.AppendJSON(nil), &s) != nil {
		return
	}
	if e.Origin == f.to && e.Destination == f.from {
		f.answers[e.ID] = s
	} else if e.Origin == f.from && e.Type == "RTT_DATA" && s.Message.ID == f.message.String() {
		if s.Number != f.number {
			f.heard, f.unacked = nil, nil
		}
		if s.Retry == 0 {
			f.unacked = append(f.unacked, s.Seq)
		}
		f.carried[e.ID], f.number = s, s.Number
	}
}

// Emit implements trace.Sink.
func (f *segmentFollower) Emit(e *trace.Event) {
	f.observe(e)
	if !e.Kind.OfEnvelope() {
		return
	}
	if s, ok := f.carried[e.ID]; ok {
		f.follow(e, &s)
	}
	s, ok := f.answers[e.ID]
	if !ok || e.Kind != trace.EnvelopeDelivered || len(f.carried) == 0 || s.Number != f.number {
		return
	}
	delete(f.answers, e.ID)
	f.heard = &s
	for _, seq := range where(f.unacked, s.acknowledges) {
		f.steps = append(f.steps, Step{T: e.T, Seq: e.Seq, Text: fmt.Sprintf("%s receives %s's acknowledgement of segment %d", f.name(f.from), f.name(f.to), seq)})
	}
	f.unacked = slices.DeleteFunc(f.unacked, s.acknowledges)
}

// follow adds the sending, delivery or drop of a segment, but not its individual hops.
func (f *segmentFollower) follow(e *trace.Event, s *segmentPayload) {
	switch e.Kind {
	case trace.EnvelopeSent:
		f.segments++
		verb, content := "sends", "the message"
		if s.Retry > 0 {
			verb = "retransmits"
		}
		if s.Offset != nil {
			content = fmt.Sprintf("the fragment at byte %d", *s.Offset)
		}
		f.steps = append(f.steps, Step{T: e.T, Seq: e.Seq, Text: fmt.Sprintf("%s %s %s as segment %d of session %d, in envelope %s", f.name(e.Node), verb, content, s.Seq, s.Number, e.ID)})
	case trace.EnvelopeDelivered, trace.EnvelopeDropped:
		step := f.step(e)
		step.Text = fmt.Sprintf("segment %d: %s", s.Seq, step.Text)
		f.steps = append(f.steps, step)
	}
}

// outcome says how many segments were sent for the message, and which ones the peer acknowledged.
func (f *segmentFollower) outcome() string {
	if f.segments == 0 {
		return "no segment carried the message"
	}
	last := fmt.Sprintf("%s has heard nothing from %s since", f.name(f.from), f.name(f.to))
	if f.heard != nil {
		last = fmt.Sprintf("%s last acknowledged all segments below %d", f.name(f.to), f.heard.Ack)
		for _, some := range f.heard.Sack {
			last += fmt.Sprintf(", and %d to %d", some[0], some[1]-1)
		}
	}
	return human.PlainPlural(f.segments, "segment", "segments") + " sent, including retransmissions; " + last
}

// segmentsOf tells how a session carried the message of an event. Payloads are not in traces,
// so it says nothing of a run that is known by its trace alone.
func (p *RecordedRun) segmentsOf(e *trace.Event) ([]CausalChain, error) {
	if e.IsCarried() {
		return p.dropsWhileCarried(e)
	}
	if e.Kind.OfEnvelope() || !e.Kind.OfMessage() || p.Scenario == nil {
		return nil, nil
	}
	f := &segmentFollower{eventFormatter: p.formatter(), message: e.ID, from: e.Node, to: e.Peer, carried: map[trace.EnvelopeID]segmentPayload{}, answers: map[trace.EnvelopeID]segmentPayload{}}
	if e.Kind == trace.SessionDeliver {
		f.from, f.to = e.Peer, e.Node
	}
	if _, err := p.playWithSent(f, f.sent); err != nil {
		return nil, err
	}
	chain := abridgedChain("its segments and their acknowledgements", f.steps, func(s Step) Step { return s })
	chain.Steps = append(chain.Steps, Step{Text: f.outcome()})
	return []CausalChain{chain}, nil
}
