package observe

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// RadioConfig describes the shared channel for its metrics and its invariant.
type RadioConfig struct {
	Nodes      []bool        // by node: whether it has a radio
	HalfDuplex bool          // a radio can't receive while it sends
	PerHour    time.Duration // air time that a node may use in any hour; 0: unlimited

	// InUse has the time during which each node's id exists. A whitewasher's radio has several ids
	// in turn. It may be nil if all ids exist throughout.
	InUse []Interval

	// Access is the longest time from queueing a frame to its start on an idle channel, unless
	// the node asks for a longer back-off. It is part of the unloaded delay.
	Access time.Duration
}

// Radios provides the radio metrics and checks the invariant "radio". It is a sink of its own, so
// that runs without radios don't pay for it.
type Radios struct {
	trace.ViolationLog
	cfg     *RadioConfig
	metrics *Metrics
	nodes   []radioNode

	// busy is the only state that does not come from events, which don't say who overhears a frame.
	// The run writes it while another core may be recording, so it is not part of nodes.
	busy []airTime
	from clock.Time // end of the warm-up

	waits  durations
	access time.Duration           // the longest of all radioNode.access so far
	misses map[[2]sim.NodeID]int64 // failed tries after which the copy waited again, by link

	sum        trace.RadioSummary
	ofMessages int64 // the numerator of FramesPerMessage
	collisions int64
	worstHour  time.Duration
	lockstep   lockstep

	submissions []submission // by the envelope's place in the ledger
}

type radioNode struct {
	sending    airTime
	frames     int64      // without acknowledgements
	envelopes  int64      // frames that carry an envelope, which include those of managed flooding's acknowledgements
	firstFrame clock.Time // when the first of those began
	queue      radioQueue

	access           time.Duration // how long the latest frame would have waited on an idle channel
	latest, previous Interval      // frames
	receivers        int64         // of the latest frame, as far as they count as heard

	incoming  []reception
	allowance slidingHour // of all frames; only kept under a duty cycle
	lastHour  slidingHour // of the frames after the warm-up
}

// NewRadios returns the checker of "radio", and makes it the source of m's radio metrics. The
// configuration of m must have Radio.
func NewRadios(m *Metrics, names []string) *Radios {
	m.radios = &Radios{
		ViolationLog: trace.NewViolationLog("radio", names), cfg: m.cfg.Radio, metrics: m, from: m.cfg.From,
		nodes: make([]radioNode, len(names)), busy: make([]airTime, len(names)), access: m.cfg.Radio.Access, misses: map[[2]sim.NodeID]int64{},
	}
	return m.radios
}

// Occupy notes that a frame which is committed now will occupy the channel at a node. The run
// calls it for the sender and for every node in range, addressed or not.
func (r *Radios) Occupy(node sim.NodeID, now clock.Time, frame Interval) {
	frame = r.clip(node, frame)
	r.busy[node].add(now, frame.Start, frame.End)
}

// clip returns the part of an interval that counts for a node. If there is none, its End is not after its Start.
func (r *Radios) clip(node sim.NodeID, i Interval) Interval {
	if r.cfg.InUse != nil {
		i = Interval{max(i.Start, r.cfg.InUse[node].Start), min(i.End, r.cfg.InUse[node].End)}
	}
	return Interval{max(i.Start, r.from), i.End}
}

// measuredTime returns how long a node's id has been in use since the warm-up, in ns.
func (r *Radios) measuredTime(node sim.NodeID, now clock.Time) int64 {
	span := r.clip(node, Interval{0, now})
	return int64(max(span.End-span.Start, 0))
}

// Reads implements Selective.
func (r *Radios) Reads(k trace.Kind) bool {
	return k.OfEnvelope() || k == trace.RadioFrame || k == trace.RadioMissed || k == trace.StorePut
}

// Emit implements Sink.
func (r *Radios) Emit(e *trace.Event) {
	switch e.Kind {
	case trace.EnvelopeSent:
		r.noteSubmission(e)
		r.enqueue(e)
	case trace.EnvelopeForwarded:
		r.checkReception(e)
		r.enqueue(e)
	case trace.EnvelopeDelivered, trace.StorePut:
		r.checkReception(e)
	case trace.EnvelopeTransmitted:
		if e.ByRadio() {
			r.onTransmitted(e)
		} else if e.Copy == 0 {
			r.dequeue(e)
		}
	case trace.EnvelopeDropped:
		r.onDropped(e)
	case trace.RadioFrame:
		r.onFrame(e)
	case trace.RadioMissed:
		if e.LeavesLink() { // otherwise a drop follows, or the frame carried no copy
			r.countLoss(e)
			if e.T >= r.from {
				r.misses[[2]sim.NodeID{e.Node, e.Peer}]++
			}
		}
	}
}

func (r *Radios) onFrame(e *trace.Event) {
	n, frame := &r.nodes[e.Node], Interval{e.Start, e.Arrive}
	r.checkFrame(e, n, frame)
	r.dequeueFrame(e, n)
	n.previous, n.latest, n.receivers = n.latest, frame, 0
	if part := r.clip(e.Node, frame); part.Start < part.End {
		n.sending.add(e.T, part.Start, part.End)
		r.worstHour = max(r.worstHour, n.lastHour.add(part))
	}
	sent := r.submissionOf(e)
	r.lockstep.addFrame(e, sent)
	ack := e.Ack || sent.ack
	if !ack && (sent.measured || !sent.application && r.metrics.within(e.T)) {
		r.ofMessages++
	}
	switch {
	case e.T < r.from:
	case ack:
		r.sum.Acks++
	default:
		r.sum.Frames++
		n.frames++
		if e.Try > 0 {
			r.sum.Retries++
		}
	}
	if e.T >= r.from && !e.Ack {
		if n.envelopes++; n.envelopes == 1 {
			n.firstFrame = e.Start
		}
	}
}

// onTransmitted counts a copy as heard in advance. That is undone if its receiver turns out to be
// sending, and left out of summaries until the frame has ended.
func (r *Radios) onTransmitted(e *trace.Event) {
	if e.Arrive >= r.from {
		r.sum.Heard++
		r.nodes[e.Node].receivers++
	}
	if r.cfg.HalfDuplex {
		r.nodes[e.Peer].expect(e)
	}
}

func (r *Radios) onDropped(e *trace.Event) {
	switch {
	case e.Layer == trace.Node:
		if e.Reason != trace.NodeIsDown {
			r.checkReception(e)
		}
	case e.Node == e.Path[len(e.Path)-1]: // no link had taken it
		r.dequeue(e)
		if e.Peer == sim.Everyone && e.Reason != trace.Cancelled && e.Reason != trace.Unheard && e.T >= r.from {
			r.nodes[e.Node].queue.refused++
		}
	default:
		r.countLoss(e)
	}
}

// countLoss counts a copy that did not survive its frame.
func (r *Radios) countLoss(e *trace.Event) {
	switch {
	case e.T < r.from:
	case e.Reason == trace.Collision:
		r.collisions++
		r.lockstep.addLoss(e)
	case e.Reason == trace.HalfDuplex:
		r.sum.Heard--
		r.lockstep.addLoss(e)
	}
}

// detail describes a node's radio up to a time.
func (r *Radios) detail(node int, now clock.Time) trace.RadioDetail {
	n := &r.nodes[node]
	tx := n.sending.until(now)
	return trace.RadioDetail{TxNS: tx, RxNS: r.busy[node].until(now) - tx, Frames: n.frames}
}

// ChannelBusy returns the fraction of the time in which a node sent or heard frames. The run must have radios.
func (m *Metrics) ChannelBusy(node sim.NodeID) float64 {
	return trace.Ratio(m.radios.busy[node].until(m.now), m.radios.measuredTime(node, m.now))
}

// RadioDetails returns RadioSummary.By, or nil if the run has no radios.
func (m *Metrics) RadioDetails() map[string]trace.RadioDetail {
	r := m.radios
	if r == nil {
		return nil
	}
	by := map[string]trace.RadioDetail{}
	for node, has := range r.cfg.Nodes {
		if has {
			by[r.NodeNames[node]] = r.detail(node, m.now)
		}
	}
	return by
}

func (m *Metrics) fillRadio(sum *trace.Summary) {
	r := m.radios
	if r == nil {
		return
	}
	if sum.Radio == nil {
		sum.Radio = new(trace.RadioSummary)
	}
	s := r.sum
	s.WaitNS = sum.Radio.WaitNS
	var sending, busy, inUse wideSum
	for node, has := range r.cfg.Nodes {
		if !has {
			continue
		}
		if n := &r.nodes[node]; n.latest.End > m.now {
			s.Heard -= n.receivers
		}
		d := r.detail(node, m.now)
		measured := r.measuredTime(sim.NodeID(node), m.now)
		inUse.add(measured)
		sending.add(d.TxNS)
		busy.add(d.TxNS + d.RxNS)
		s.Duty.Max, s.Busy.Max = max(s.Duty.Max, trace.Ratio(d.TxNS, measured)), max(s.Busy.Max, trace.Ratio(d.TxNS+d.RxNS, measured))
	}
	s.AirNS = sending.saturated()
	sent, _ := m.messageTotals()
	s.FramesPerMessage, s.CollisionRatio = trace.Ratio(r.ofMessages, sent), trace.Ratio(r.collisions, s.Heard)
	if all := inUse.float(); all > 0 {
		s.Duty.Mean, s.Busy.Mean = sending.float()/all, busy.float()/all
	}
	s.WorstHourDuty, s.HourLeft = trace.Ratio(int64(r.worstHour), int64(time.Hour)), max(time.Hour-max(m.now.Sub(r.from), 0), 0)
	*sum.Radio = s
}

// fillRadioWaits censors the copies that have waited for longer than an idle channel requires.
func (m *Metrics) fillRadioWaits(sum *trace.Summary) {
	if m.radios == nil {
		return
	}
	if sum.Radio == nil {
		sum.Radio = new(trace.RadioSummary)
	}
	sum.Radio.WaitNS = m.radios.waits.summary(m.radios.access, m.now)
}
