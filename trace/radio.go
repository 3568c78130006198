package trace

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// RadioConfig describes the shared channel for its metrics and its invariant.
type RadioConfig struct {
	Nodes      []bool        // by node: whether it has a radio
	HalfDuplex bool          // a radio can't receive while it sends
	PerHour    time.Duration // air time that a node may use in any hour; 0: unlimited

	// Access is the longest time from queueing a frame to its start on an idle channel, unless
	// the node asks for a longer back-off. It is part of the unloaded delay.
	Access time.Duration
}

// RadioSummary describes the use of the shared channel after the warm-up.
type RadioSummary struct {
	Frames           int64           `json:"frames"` // without acknowledgements
	Acks             int64           `json:"acks"`
	Retries          int64           `json:"retries"`
	FramesPerMessage float64         `json:"frames_per_message"` // 0 if no message was sent
	AirNS            int64           `json:"air_ns"`
	Heard            int64           `json:"heard"`
	CollisionRatio   float64         `json:"collision_ratio"` // 0 if nothing was heard
	WaitNS           LatencySummary  `json:"wait_ns"`
	Duty             FractionSummary `json:"duty"` // of the time that a node sends
	Busy             FractionSummary `json:"busy"` // of the time that a node sends or hears a frame

	By map[string]RadioDetail `json:"by,omitempty" expr:"-"` // by node
}

// FractionSummary describes a fraction that each node has.
type FractionSummary struct {
	Mean float64 `json:"mean"`
	Max  float64 `json:"max"`
}

// RadioDetail describes the radio of one node.
type RadioDetail struct {
	TxNS   int64 `json:"tx_ns"`
	RxNS   int64 `json:"rx_ns"`  // hearing any frame while not sending
	Frames int64 `json:"frames"` // without acknowledgements
}

// Radios provides the radio metrics and checks the invariant "radio". It is a sink of its own, so
// that runs without radios don't pay for it.
type Radios struct {
	violationLog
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

	sum        RadioSummary
	messages   int64 // of applications
	collisions int64
}

type radioNode struct {
	sending airTime
	frames  int64
	queue   radioQueue

	access           time.Duration // how long the latest frame would have waited on an idle channel
	latest, previous Interval      // frames
	receivers        int64         // of the latest frame, as far as they count as heard

	incoming []reception
	lastHour []Interval    // frames; only kept under a duty cycle
	used     time.Duration // their total length
}

// NewRadios returns the checker of "radio", and makes it the source of m's radio metrics. The
// configuration of m must have Radio.
func NewRadios(m *Metrics, names []string) *Radios {
	m.radios = &Radios{
		violationLog: newViolationLog("radio", names), cfg: m.cfg.Radio, metrics: m, from: m.cfg.From,
		nodes: make([]radioNode, len(names)), busy: make([]airTime, len(names)), access: m.cfg.Radio.Access, misses: map[[2]sim.NodeID]int64{},
	}
	return m.radios
}

// Occupy notes that a frame which is committed now will occupy the channel at a node. The run
// calls it for the sender and for every node in range, addressed or not.
func (r *Radios) Occupy(node sim.NodeID, now clock.Time, frame Interval) {
	r.busy[node].add(now, max(frame.Start, r.from), frame.End)
}

// Reads implements Selective.
func (r *Radios) Reads(k Kind) bool {
	return k.OfEnvelope() || k == RadioFrame || k == RadioMissed || k == StorePut || k == SessionOffer
}

// Emit implements Sink.
func (r *Radios) Emit(e *Event) {
	switch e.Kind {
	case EnvelopeSent, SessionOffer:
		if isApplication(e) && !e.Segment() && e.T >= r.from {
			r.messages++
		}
		if e.Kind == EnvelopeSent {
			r.enqueue(e)
		}
	case EnvelopeForwarded:
		r.checkReception(e)
		r.enqueue(e)
	case EnvelopeDelivered, StorePut:
		r.checkReception(e)
	case EnvelopeTransmitted:
		if e.ByRadio() {
			r.onTransmitted(e)
		} else if e.Copy == 0 {
			r.dequeue(e)
		}
	case EnvelopeDropped:
		r.onDropped(e)
	case RadioFrame:
		r.onFrame(e)
	case RadioMissed:
		if e.LeavesLink() { // otherwise a drop follows, or the frame carried no copy
			r.countLoss(e)
			if e.T >= r.from {
				r.misses[[2]sim.NodeID{e.Node, e.Peer}]++
			}
		}
	}
}

func (r *Radios) onFrame(e *Event) {
	n, frame := &r.nodes[e.Node], Interval{e.Start, e.Arrive}
	r.checkFrame(e, n, frame)
	r.dequeueFrame(e, n)
	n.previous, n.latest, n.receivers = n.latest, frame, 0
	n.sending.add(e.T, max(frame.Start, r.from), frame.End)
	switch {
	case e.T < r.from:
	case e.Ack:
		r.sum.Acks++
	default:
		r.sum.Frames++
		n.frames++
		if e.Try > 0 {
			r.sum.Retries++
		}
	}
}

// onTransmitted counts a copy as heard in advance. That is undone if its receiver turns out to be
// sending, and left out of summaries until the frame has ended.
func (r *Radios) onTransmitted(e *Event) {
	if e.Arrive >= r.from {
		r.sum.Heard++
		r.nodes[e.Node].receivers++
	}
	if r.cfg.HalfDuplex {
		r.nodes[e.Peer].expect(e)
	}
}

func (r *Radios) onDropped(e *Event) {
	switch {
	case e.Layer == Node:
		if e.Reason != NodeIsDown {
			r.checkReception(e)
		}
	case e.Node == e.Path[len(e.Path)-1]: // no link had taken it
		r.dequeue(e)
		if e.Peer == sim.Everyone && e.Reason != Cancelled && e.Reason != Unheard && e.T >= r.from {
			r.nodes[e.Node].queue.refused++
		}
	default:
		r.countLoss(e)
	}
}

// countLoss counts a copy that did not survive its frame.
func (r *Radios) countLoss(e *Event) {
	switch {
	case e.T < r.from:
	case e.Reason == Collision:
		r.collisions++
	case e.Reason == HalfDuplex:
		r.sum.Heard--
	}
}

// detail describes a node's radio up to a time.
func (r *Radios) detail(node int, now clock.Time) RadioDetail {
	n := &r.nodes[node]
	tx := n.sending.until(now)
	return RadioDetail{TxNS: tx, RxNS: r.busy[node].until(now) - tx, Frames: n.frames}
}

// RadioDetails returns RadioSummary.By, or nil if the run has no radios.
func (m *Metrics) RadioDetails() map[string]RadioDetail {
	r := m.radios
	if r == nil {
		return nil
	}
	by := map[string]RadioDetail{}
	for node, has := range r.cfg.Nodes {
		if has {
			by[r.names[node]] = r.detail(node, m.now)
		}
	}
	return by
}

func (m *Metrics) fillRadio(sum *Summary) {
	r := m.radios
	if r == nil {
		return
	}
	if sum.Radio == nil {
		sum.Radio = new(RadioSummary)
	}
	s := r.sum
	s.WaitNS = sum.Radio.WaitNS
	var radios int64
	var sending, busy wideSum
	var mostSending, mostBusy int64
	for node, has := range r.cfg.Nodes {
		if !has {
			continue
		}
		if n := &r.nodes[node]; n.latest.End > m.now {
			s.Heard -= n.receivers
		}
		d := r.detail(node, m.now)
		radios++
		sending.add(d.TxNS)
		busy.add(d.TxNS + d.RxNS)
		mostSending, mostBusy = max(mostSending, d.TxNS), max(mostBusy, d.TxNS+d.RxNS)
	}
	s.AirNS = sending.saturated()
	s.FramesPerMessage, s.CollisionRatio = ratio(s.Frames, r.messages), ratio(r.collisions, s.Heard)
	if measured := int64(m.now - r.from); measured > 0 && radios > 0 {
		all := float64(float64(measured) * float64(radios))
		s.Duty = FractionSummary{sending.float() / all, ratio(mostSending, measured)}
		s.Busy = FractionSummary{busy.float() / all, ratio(mostBusy, measured)}
	}
	*sum.Radio = s
}

// fillRadioWaits censors the copies that have waited for longer than an idle channel requires.
func (m *Metrics) fillRadioWaits(sum *Summary) {
	if m.radios == nil {
		return
	}
	if sum.Radio == nil {
		sum.Radio = new(RadioSummary)
	}
	sum.Radio.WaitNS = m.radios.waits.summary(m.radios.access, m.now)
}
