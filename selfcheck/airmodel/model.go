package airmodel

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/linkmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// Check returns the first violation in a run of a scenario with [radio], or nil.
func Check(r linkmodel.Run) *record.Finding {
	m := newModel(r)
	for i := range r.Events {
		if e := &r.Events[i]; e.Kind == trace.RadioFrame {
			m.addFrame(e)
		}
	}
	for i := range r.Events {
		if f := m.check(&r.Events[i]); f != nil {
			return f
		}
	}
	for i := range m.radios {
		if f := m.checkOverdue(&m.radios[i], m.End); f != nil {
			return f
		}
	}
	return nil
}

// model reads a run twice. The first pass collects the frames, because the outcome of a frame
// depends on later ones. The second pass checks the events.
type model struct {
	linkmodel.Run
	*channel
	byRadio   [][]link // the radio links, by sender
	lateWires []bool   // by node: one of its wires may record a packet some time after taking it
	levels    *Levels
	radios    []radio           // by node
	frames    map[uint64]*frame // by number of the radio_frame event
	longest   time.Duration     // from the commit of a frame to its end

	blocked map[topology.Ends]bool // From blocks To
	rekeyed map[sim.NodeID]bool    // the node lost its identity, so its signatures may be refused

	// The latest transmissions whose receivers may acknowledge them, or relay them although they are duplicates.
	acknowledged, relayedAgain *trace.Event
}

// radio is the state of one node's radio.
type radio struct {
	node            sim.NodeID
	signals         []*signal // the frames that it sends or hears, in order of commit
	sent            []*frame  // likewise, only its own
	backoff, jitter sim.Stream
	retry           sim.Stream
	queue
}

// frame is a radio_frame event. The time on the air is [Start, Arrive).
type frame struct {
	*trace.Event
	signals []*signal    // at the nodes that hear it
	absence trace.Reason // why its addressee doesn't, if it has one
}

// signal is a frame at one node.
type signal struct {
	frame *frame
	at    sim.NodeID
	level int32
	link  *link // nil for the sender's own
}

func (s *signal) own() bool { return s.at == s.frame.Node }

// limits returns the values of the signal's link at the commit.
func (s *signal) limits() impairments { return s.link.at(s.frame.T) }

// at returns the frame's signal at a node, or nil if the node doesn't hear it.
func (f *frame) at(node sim.NodeID) *signal {
	if i := slices.IndexFunc(f.signals, func(s *signal) bool { return s.at == node }); i >= 0 {
		return f.signals[i]
	}
	return nil
}

func (f *frame) String() string {
	return fmt.Sprintf("frame #%d (%v … %v)", f.Seq, f.Start, f.Arrive)
}

func newModel(r linkmodel.Run) *model {
	m := &model{
		Run: r, channel: newChannel(r.Scenario.Radio), levels: NewLevels(r.Scenario, r.Mesh),
		radios: make([]radio, len(r.Mesh.Nodes)), frames: map[uint64]*frame{},
		blocked: map[topology.Ends]bool{}, rekeyed: map[sim.NodeID]bool{},
	}
	m.addLinks()
	for i := range m.radios {
		stream := func(name string) sim.Stream {
			return r.Scenario.Seed.Stream("radio/" + r.Mesh.Nodes[i].Key + "/" + name)
		}
		m.radios[i] = radio{node: sim.NodeID(i), backoff: stream("backoff"), jitter: stream("jitter"), retry: stream("retry")}
	}
	return m
}

func (m *model) addFrame(e *trace.Event) {
	f, sender := &frame{Event: e, absence: trace.Unheard}, &m.radios[e.Node]
	m.frames[e.Seq], m.longest = f, max(m.longest, e.Arrive.Sub(e.T))
	sender.sent, sender.signals = append(sender.sent, f), append(sender.signals, &signal{frame: f, at: e.Node})
	for i := range m.byRadio[e.Node] {
		l := &m.byRadio[e.Node][i]
		if l.To == e.Peer && !(e.Ack && m.Away(e, l.To)) {
			f.absence = l.blocked(e.T)
		}
		if l.blocked(e.T) == trace.NoReason {
			s := &signal{frame: f, at: l.To, level: int32(m.Mesh.Level(l.MeshLink, e.T)), link: l}
			f.signals, m.radios[l.To].signals = append(f.signals, s), append(m.radios[l.To].signals, s)
		}
	}
}

// around yields the signals at a node that are committed by the time to, and end at from or later.
func (m *model) around(node sim.NodeID, from, to clock.Time) iter.Seq[*signal] {
	all := m.radios[node].signals
	first := sort.Search(len(all), func(i int) bool { return all[i].frame.T.Add(m.longest) >= from })
	return func(yield func(*signal) bool) {
		for _, s := range all[first:] {
			if s.frame.T > to || s.frame.Arrive >= from && !yield(s) {
				return
			}
		}
	}
}

func (m *model) check(e *trace.Event) *record.Finding {
	if e.Node >= 0 && m.queue > 0 {
		if found := m.checkJoined(&m.radios[e.Node], e.T); found != nil {
			return found
		}
	}
	if found := m.checkManaged(e); found != nil {
		return found
	}
	switch e.Kind {
	case trace.EnvelopeSent:
		return m.enqueue(e)
	case trace.EnvelopeForwarded:
		return cmp.Or(m.checkRelay(e), m.enqueue(e))
	case trace.EnvelopeDelivered:
		return m.checkRelay(e)
	case trace.RadioFrame:
		return m.checkFrame(m.frames[e.Seq])
	case trace.EnvelopeTransmitted:
		if l := m.Mesh.Link(e.Node, e.Peer); l != nil && l.Radio != (m.frames[e.Cause] != nil) {
			return m.found(e, "U1", "sends a packet to %s in a frame: %v; the link is a radio link: %v", m.Name(e.Peer), !l.Radio, l.Radio)
		}
	case trace.EnvelopeDropped:
		if e.Reason == trace.NoRoute {
			return m.checkRelay(e)
		}
		return m.checkDrop(e)
	case trace.NodeDown:
		return m.crash(e)
	case trace.NodeUp, trace.TrustUpdated:
		m.noteTrust(e)
	}
	return nil
}

// cause returns the cause of an event, or an empty event if it has none.
func (m *model) cause(e *trace.Event) *trace.Event {
	if e.Cause == 0 {
		return &trace.Event{}
	}
	return &m.Events[e.Cause-1]
}

// effect returns the first direct effect of e that matches, or nil.
func (m *model) effect(e *trace.Event, matches func(*trace.Event) bool) *trace.Event {
	for next := range m.CausedBy(e) {
		if matches(next) {
			return next
		}
	}
	return nil
}

// found returns a finding about the radio of the event's node, with the latest frames that it sent or
// heard.
func (m *model) found(e *trace.Event, rule, format string, args ...any) *record.Finding {
	f, at := record.Violation(rule, e, "%s %s", m.Name(e.Node), fmt.Sprintf(format, args...)), e.Node
	if cause := m.cause(e); cause.ByRadio() { // what becomes of a frame depends on its receiver
		at = cause.Peer
	} else if e.Kind == trace.RadioMissed {
		at = e.Peer
	}
	f.Subject = "the channel at " + m.Name(at)
	for _, s := range m.radios[at].signals {
		if s.frame.Seq < e.Seq {
			f.History = append(f.History, s.frame.Event)
		}
	}
	f.History = f.History[max(0, len(f.History)-record.HistoryLength):]
	return f
}
