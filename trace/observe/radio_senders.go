package observe

import (
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/sim"
	"meshsim/trace"
)

// submission is what a radio_frame event doesn't say about its envelope.
type submission struct {
	id                    trace.EnvelopeID
	seq                   uint64 // of its envelope_sent
	at                    clock.Time
	application, measured bool
	ack                   bool // of managed flooding
	advert                bool
	delay                 time.Duration // from at until it joins the radio's queue
}

// isAdvert reports whether an event's envelope spreads link states or distance vectors.
func isAdvert(e *trace.Event) bool {
	t := msgtype.Lookup(e.Type)
	return t != nil && (t.Protocol == msgtype.LinkState || t.Protocol == msgtype.DistanceVector)
}

func (r *Radios) noteSubmission(e *trace.Event) {
	place := int(r.metrics.ledger.table.place(&e.ID, uint32(e.ID.Hash())))
	for place >= len(r.submissions) {
		r.submissions = append(r.submissions, submission{})
	}
	if place >= 0 {
		measured := isApplication(e) && r.metrics.within(r.metrics.latestDue)
		r.submissions[place] = submission{e.ID, e.Seq, e.T, isApplication(e), measured, e.IsFloodAck(), isAdvert(e), 0}
	}
}

// DelayRadiation notes that a copy of an envelope waits before it joins its radio's queue. cause is the number of
// its envelope_sent or envelope_forwarded event. The run must have radios.
func (m *Metrics) DelayRadiation(id trace.EnvelopeID, cause uint64, d time.Duration) {
	r := m.radios
	place := int(m.ledger.table.place(&id, uint32(id.Hash())))
	if place >= 0 && place < len(r.submissions) && r.submissions[place].seq == cause {
		r.submissions[place].delay = d
	}
}

// submissionOf returns the submission of a frame's envelope, or the zero value if the ledger has forgotten it.
func (r *Radios) submissionOf(e *trace.Event) submission {
	place := int(r.metrics.ledger.table.place(&e.ID, uint32(e.ID.Hash())))
	if place < 0 || place >= len(r.submissions) || r.submissions[place].id != e.ID {
		return submission{}
	}
	return r.submissions[place]
}

// lockstep counts the receptions that were lost because two nodes queued an envelope at the same
// instant. Relays don't count: all that hear a frame forward it at the same instant, by design.
// Nor do routing adverts, which relay what their senders heard in a new envelope.
type lockstep struct {
	frames  []recentFrame // those that a frame on the air may have overlapped, oldest first
	longest time.Duration // of all frames

	lost, simultaneous int64
}

type recentFrame struct {
	seq       uint64
	end       clock.Time
	submitted clock.Time // clock.Never unless the frame's sender is the envelope's origin, and for adverts
}

func (l *lockstep) addFrame(e *trace.Event, sent submission) {
	l.longest = max(l.longest, e.Arrive.Sub(e.Start))
	for len(l.frames) > 0 && l.frames[0].end.Add(l.longest) < e.T {
		l.frames = l.frames[1:]
	}
	f := recentFrame{e.Seq, e.Arrive, clock.Never}
	if sent.seq != 0 && e.Cause == sent.seq && !sent.advert {
		f.submitted = sent.at.Add(sent.delay)
	}
	l.frames = append(l.frames, f)
}

// addLoss counts a reception that was lost to the frame in e.Because.
func (l *lockstep) addLoss(e *trace.Event) {
	l.lost++
	if at := l.submitted(e.Cause); at != clock.Never && len(e.Because) > 0 && at == l.submitted(e.Because[0]) {
		l.simultaneous++
	}
}

// submitted returns recentFrame.submitted for the number of a radio_frame, or of one of the
// transmissions that directly follow it.
func (l *lockstep) submitted(seq uint64) clock.Time {
	next := sort.Search(len(l.frames), func(i int) bool { return l.frames[i].seq > seq })
	if next == 0 {
		return clock.Never
	}
	return l.frames[next-1].submitted
}

// ChannelUse has the measurements behind a run's warnings about its radios.
type ChannelUse struct {
	// Duty is the highest duty cycle of a node since its first frame, among those that began to send
	// within the last hour and still do. No limit has applied to them yet.
	Duty    float64
	Busiest sim.NodeID // that node

	Overlapped   int64 // receptions lost to a collision, or because the receiver was sending
	Simultaneous int64 // of these: the two senders queued their envelopes at the same instant
}

// ChannelUse returns the measurements since the warm-up. The run must have radios.
func (m *Metrics) ChannelUse() ChannelUse {
	r := m.radios
	use := ChannelUse{Overlapped: r.lockstep.lost, Simultaneous: r.lockstep.simultaneous}
	for node := range sim.NodeID(len(r.nodes)) {
		if duty := r.nodes[node].recentDuty(m.now); duty > use.Duty {
			use.Busiest, use.Duty = node, duty
		}
	}
	return use
}

// recentDuty returns the node's value for ChannelUse.Duty, or 0 if it is not among those nodes.
func (n *radioNode) recentDuty(now clock.Time) float64 {
	const minFrames = 3 // fewer show no rate
	active, idle := n.latest.Start.Sub(n.firstFrame), now.Sub(n.latest.Start)
	if n.envelopes < minFrames || idle > active || active+idle >= time.Hour {
		return 0
	}
	gap := active / time.Duration(n.envelopes-1) // the latest frame needs one too
	return trace.Ratio(n.sending.until(now), int64(active+max(idle, gap)))
}
