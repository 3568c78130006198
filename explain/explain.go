package explain

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/text/abridge"
	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Explanation says why something happened.
type Explanation struct {
	Question string        `json:"question"`
	Answer   []string      `json:"answer"` // in short
	Accounts []CausalChain `json:"accounts"`
	Notes    []string      `json:"notes"` // caveats about the run that was examined

	Related []string `json:"related,omitempty"` // the other events involved in a violation

	// SafeOnExt4 says that the failure needs a weaker file system; see docs/spec/go-daemons.md.
	SafeOnExt4 bool `json:"safe_on_ext4,omitempty"`

	Envelope json.RawMessage `json:"envelope,omitempty"` // as it was sent; absent if only a trace is known, or a session carried the message

	Hints abridge.Hints `json:"-"` // for meshsim's own printers

	failed *failedExpectation // nil unless it explains one; see AddContext
}

// CausalChain is what led to something, event by event.
type CausalChain struct {
	Title string `json:"title"`
	Steps []Step `json:"steps"`
	Left  int    `json:"left_out"` // number of steps omitted

	Omitted []OmittedEvents `json:"omitted,omitempty"` // in a causal history, the events that were not selected, by type
}

// OmittedEvents counts the events of one type that a causal history omits.
type OmittedEvents struct {
	Type  string `json:"type"` // an event kind, "packet", "fault", or the type of a node's own event in quotes
	Count int64  `json:"count"`
}

// maxSteps bounds a chain: nobody reads more, and a flood has hundreds.
const maxSteps = 40

// abridgedChain makes a step of each item; of a long list only of the first and the last.
func abridgedChain[T any](title string, items []T, stepOf func(T) Step) CausalChain {
	chain := CausalChain{Title: title, Steps: []Step{}, Left: max(0, len(items)-maxSteps)}
	for i := range items {
		if i < maxSteps/2 || i >= len(items)-maxSteps/2 {
			chain.Steps = append(chain.Steps, stepOf(items[i]))
		}
	}
	return chain
}

// ExplainEnvelope says what happened to the envelope whose id is id, or is the only one
// that begins with it. id may also be the name of a message, such as "t1/3" or "t1/3@n2".
func ExplainEnvelope(p *RecordedRun, id string) (*Explanation, error) {
	if strings.Contains(id, "/") {
		var err error
		if id, err = p.idOfName(id); err != nil {
			return nil, err
		}
	}
	w := &eventRecorder{eventFormatter: p.formatter(), match: func(e *trace.Event) bool {
		return (e.Kind.OfMessage() || onAir(e)) && strings.HasPrefix(e.ID.String(), strings.ToLower(id))
	}}
	var sent json.RawMessage
	keep := func(e *mesh.Envelope) {
		if sent == nil && strings.HasPrefix(e.ID.String(), strings.ToLower(id)) {
			sent = mesh.NewCodec(p.Names, p.Scenario.Epoch).AppendEnvelope(nil, e)
		}
	}
	if _, err := p.playWithSent(w, keep); err != nil && customPanic(err) == nil {
		return nil, err
	}
	switch ids := w.envelopeIDs(); {
	case len(ids) == 0:
		return nil, fmt.Errorf("there is no envelope %q in this run", id)
	case len(ids) > 1:
		return nil, fmt.Errorf("%d envelope ids begin with %q, such as %s and %s; give a longer prefix", len(ids), id, ids[0], ids[1])
	}
	first := &w.events[0]
	segments, err := p.segmentsOf(first)
	if err != nil {
		return nil, err
	}
	answer, accounts, err := p.tellJourney(first.ID, "journey")
	if err != nil {
		return nil, err
	}
	if accounts == nil {
		answer, accounts = w.summary(), append([]CausalChain{w.describe("events", w.events)}, segments...)
		answer = append(answer, w.frameSummary()...)
	}
	track, tracked := p.trackMessage(first.ID)
	if err := p.playUntilPanic(annotatedSink{track}); err != nil {
		return nil, err
	}
	missed := w.missedReceivers(tracked())
	if err := p.addRadioCauses(accounts); err != nil {
		return nil, err
	}
	return &Explanation{
		Question: "what happened to " + w.messageName(first),
		Answer:   append(answer, missed...),
		Accounts: accounts,
		Notes:    p.Notes,
		Envelope: sent,
	}, nil
}

// ExplainDrop says what led to the drop that is event seq.
func ExplainDrop(p *RecordedRun, seq uint64) (*Explanation, error) {
	drop, err := p.eventAt(seq)
	if err != nil {
		return nil, err
	}
	switch {
	case drop == nil:
		return nil, fmt.Errorf("there is no event #%d in this run", seq)
	case drop.Kind != trace.EnvelopeDropped:
		return nil, fmt.Errorf("event #%d is not a drop: it is %s", seq, drop.Kind)
	}
	w := &eventRecorder{eventFormatter: p.formatter(), match: func(e *trace.Event) bool {
		return (ofPacket(e) || e.Kind == trace.StorePut) && e.ID == drop.ID
	}}
	if _, err := p.Play(w); err != nil {
		return nil, err
	}
	x := &Explanation{
		Question: fmt.Sprintf("why %s was dropped in event #%d, at %v", w.messageName(drop), seq, drop.T),
		Accounts: []CausalChain{w.describe("path of this packet", w.causeChain(seq))},
	}
	if tries := w.tries(drop); tries != nil {
		x.Accounts = append(x.Accounts, w.describe("all tries of this hop", tries))
	}
	last := []Step{w.step(drop)}
	if err := p.addRadioCauses(append([]CausalChain{{Steps: last}}, x.Accounts...)); err != nil {
		return nil, err
	}
	x.Answer = []string{last[0].Text}
	for _, b := range last[0].Because {
		x.Answer = append(x.Answer, "because of "+b)
	}
	if blocks := w.blocks.atDrop[drop.Seq]; blocks != "" {
		x.Answer = append(x.Answer, "because "+blocks)
	}
	if w.blamesRoute(drop) && drop.Destination != sim.Everyone {
		before, err := p.changesBeforeDrop(drop)
		if err != nil {
			return nil, err
		}
		x.Accounts = append(x.Accounts, before)
	}
	x.Notes = p.Notes
	return x, nil
}

// eventAt returns event seq, or nil if there is none.
func (p *RecordedRun) eventAt(seq uint64) (at *trace.Event, err error) {
	isEnough := func(clock.Time) bool { return at != nil || seq == 0 }
	_, err = p.playUntil(isEnough, eventSink(func(e *trace.Event) {
		if e.Seq == seq && seq != 0 {
			kept := e.Clone()
			at = &kept
		}
	}))
	return at, exceptPanic(err)
}

// eventSink is a function that is a trace.Sink.
type eventSink func(*trace.Event)

// Emit implements trace.Sink.
func (f eventSink) Emit(e *trace.Event) { f(e) }

var ignoreEvents eventSink = func(*trace.Event) {}

// eventRecorder is a sink that keeps the events that match.
type eventRecorder struct {
	*eventFormatter
	match  func(*trace.Event) bool
	events []trace.Event
}

// maxRecorded bounds the events kept for one envelope or a few nodes.
const maxRecorded = 100_000

// Emit implements trace.Sink.
func (w *eventRecorder) Emit(e *trace.Event) {
	w.observe(e)
	if e.Seq != 0 && len(w.events) < maxRecorded && w.match(e) {
		w.events = append(w.events, e.Clone())
	}
}

// envelopeIDs returns the ids of the recorded envelopes, ten at most.
func (w *eventRecorder) envelopeIDs() []string {
	var ids []string
	for i := range w.events {
		if id := w.events[i].ID.String(); !slices.Contains(ids, id) {
			if ids = append(ids, id); len(ids) == 10 {
				break
			}
		}
	}
	return ids
}

// messageName names the message of an event, with the id that --envelope takes.
func (w *eventRecorder) messageName(e *trace.Event) string {
	name := e.Type
	if e.Flow.Name != "" {
		name = fmt.Sprintf("%s %s/%d", e.Type, e.Flow.Name, e.N)
	}
	from, to := e.Origin, e.Destination
	if e.Kind == trace.SessionDeliver {
		from, to = e.Peer, e.Node
	} else if !e.Kind.OfEnvelope() {
		from, to = e.Node, e.Peer
	}
	return fmt.Sprintf("%s from %s to %s (%s)", name, w.name(from), w.name(to), e.ID)
}

// eventAt returns the recorded event number seq, or nil.
func (w *eventRecorder) eventAt(seq uint64) *trace.Event { return findEvent(w.events, seq) }

// findEvent returns event number seq from a sorted list, or nil.
func findEvent(events []trace.Event, seq uint64) *trace.Event {
	if i, found := slices.BinarySearchFunc(events, seq, func(e trace.Event, seq uint64) int { return cmp.Compare(e.Seq, seq) }); found {
		return &events[i]
	}
	return nil
}

// lastDelivery returns the last recorded delivery, or nil.
func (w *eventRecorder) lastDelivery() *trace.Event {
	for i := range slices.Backward(w.events) {
		if e := &w.events[i]; isDelivery(e) {
			return e
		}
	}
	return nil
}

// causeChain returns the events that led to one, first cause first.
func (w *eventRecorder) causeChain(seq uint64) []trace.Event {
	var chain []trace.Event
	for e := w.eventAt(seq); e != nil; e = w.eventAt(e.Cause) {
		chain = append(chain, *e)
	}
	slices.Reverse(chain)
	return chain
}

// describe puts events into words; of a long list only the first and the last.
func (w *eventRecorder) describe(title string, events []trace.Event) CausalChain {
	events, levels := w.foldReceivers(events)
	return abridgedChain(title, events, func(e trace.Event) Step {
		step := w.step(&e)
		if heard := levels[step.Seq]; heard != nil {
			step.Text += "; " + human.List(heard, mostNamed)
		}
		return step
	})
}

// summary says what happened to the copies of one envelope.
func (w *eventRecorder) summary() []string {
	var answer []string
	var drops [256]int
	delivered := 0
	for i := range w.events {
		switch e := &w.events[i]; e.Kind {
		case trace.EnvelopeDelivered:
			if delivered++; delivered <= 3 {
				answer = append(answer, fmt.Sprintf("%s received it at %v, after %v over %s", w.name(e.Node), e.T, e.Latency, linkCount(len(e.Path)-1)))
			}
		case trace.SessionDeliver:
			delivered++
			if e.IsCarried() {
				answer = append(answer, fmt.Sprintf("%s received it at %v, after %v", w.name(e.Node), e.T, e.Latency))
				continue
			}
			answer = append(answer, fmt.Sprintf("%s read it from its session with %s at %v, after %v over %s", w.name(e.Node), w.name(e.Peer), e.T, e.Latency, linkCount(int(e.SegmentHops))))
		case trace.SessionDrop:
			why := w.sessionDropReason(e)
			answer = append(answer, fmt.Sprintf("the session of %s with %s dropped it at %v: %s", w.name(e.Node), w.name(e.Peer), e.T, why))
		case trace.EnvelopeDropped:
			drops[e.Reason]++
		}
	}
	if delivered > 3 {
		answer = append(answer, fmt.Sprintf("and %s", human.PlainPlural(delivered-3, "more delivery", "more deliveries")))
	}
	if delivered == 0 {
		answer = append(answer, "it was not delivered")
	}
	for _, r := range trace.Reasons() {
		if n := drops[r]; n > 0 {
			answer = append(answer, fmt.Sprintf("%s dropped (%s)", human.PlainPlural(n, "packet", "packets"), r))
		}
	}
	return answer
}

// location names the link or the node where something happened.
func (s *eventFormatter) location(e *trace.Event) string {
	switch {
	case e.ByReceiver():
		return s.name(e.Peer) + " → " + s.name(e.Node)
	case e.Layer == trace.Wire && e.Peer >= 0:
		return s.name(e.Node) + " → " + s.name(e.Peer)
	}
	return s.name(e.Node)
}
