package airmodel

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// Run is a captured run of a scenario with [radio].
type Run struct {
	Scenario *scenarios.Scenario // its Duration is the time up to which events were captured
	Faults   []schema.Fault      // with all random choices resolved
	Mesh     *scenarios.Mesh
	Events   []trace.Event

	// Partitions lists, by fault name, the links that a fault cuts without link events.
	Partitions map[string][]topology.Ends

	Effects func(*trace.Event) iter.Seq[*trace.Event] // the events that an event caused directly
	BuiltIn func(sim.NodeID) bool                     // the node is honest and runs the built-in protocols
	Defers  func(sim.NodeID, clock.Time) bool         // the node may handle a packet later than this arrival
}

// Finding is a violation of a rule.
type Finding struct {
	Event *trace.Event // the step that broke the rule
	What  string       // the rule's id, the violation, and the setting or event that it contradicts
}

// Check returns the first violation in a run, or nil.
func Check(r Run) *Finding {
	m := newModel(r)
	for i := range r.Events {
		m.collect(&r.Events[i])
	}
	for i := range r.Events {
		if f := m.check(&r.Events[i]); f != nil {
			return f
		}
	}
	for i := range m.radios {
		if f := m.checkOverdue(&m.radios[i], m.end); f != nil {
			return f
		}
	}
	return nil
}

// model reads a run twice. The first pass collects the frames, because the outcome of a frame
// depends on later ones. The second pass checks the events.
type model struct {
	Run
	*channel
	links
	levels  *Levels
	end     clock.Time
	radios  []radio           // by node
	frames  map[uint64]*frame // by number of the radio_frame event
	longest time.Duration     // from the commit of a frame to its end

	blocked map[topology.Ends]bool // From blocks To
	rekeyed map[sim.NodeID]bool    // the node lost its identity, so its signatures may be refused
}

// radio is the state of one node's radio.
type radio struct {
	node    sim.NodeID
	signals []*signal      // the frames that it sends or hears, in order of commit
	sent    []*frame       // likewise, only its own
	power   []*trace.Event // its node_up and node_down events
	queue
}

// frame is a radio_frame event. The time on the air is [Start, Arrive).
type frame struct {
	*trace.Event
	signals []*signal // at the nodes that hear it
}

// signal is a frame at one node.
type signal struct {
	frame *frame
	at    sim.NodeID
	level int32
	link  impairments  // at the commit
	cut   *trace.Event // the outage that interrupted it, or nil
}

func (s *signal) own() bool { return s.at == s.frame.Node }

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

func newModel(r Run) *model {
	m := &model{
		Run: r, channel: newChannel(r.Scenario.Radio), links: newLinks(r), levels: NewLevels(r.Scenario, r.Mesh),
		end:    clock.Time(r.Scenario.Duration),
		radios: make([]radio, len(r.Mesh.Nodes)), frames: map[uint64]*frame{},
		blocked: map[topology.Ends]bool{}, rekeyed: map[sim.NodeID]bool{},
	}
	for i := range m.radios {
		m.radios[i].node = sim.NodeID(i)
	}
	return m
}

func (m *model) collect(e *trace.Event) {
	switch e.Kind {
	case trace.NodeUp, trace.NodeDown:
		m.radios[e.Node].power = append(m.radios[e.Node].power, e)
	case trace.RadioFrame:
		m.addFrame(e)
	case trace.LinkDown, trace.LinkUp, trace.FaultBegin, trace.FaultEnd:
		for _, l := range m.change(e) {
			for s := range m.around(l.To, e.T, e.T) {
				if s.frame.Node == l.From && e.T < s.frame.Arrive && s.cut == nil {
					s.cut = e
				}
			}
		}
	}
}

func (m *model) addFrame(e *trace.Event) {
	f, sender := &frame{Event: e}, &m.radios[e.Node]
	m.frames[e.Seq], m.longest = f, max(m.longest, e.Arrive.Sub(e.T))
	sender.sent, sender.signals = append(sender.sent, f), append(sender.signals, &signal{frame: f, at: e.Node})
	for _, l := range m.byRadio[e.Node] {
		if m.isUp(l) {
			s := &signal{frame: f, at: l.To, level: int32(m.Mesh.Level(l, e.T)), link: m.values(l)}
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

// mayBe reports whether a node may be in a state at a time. In the instant of a change, it may be
// in either.
func (r *radio) mayBe(state trace.Kind, t clock.Time) bool {
	now := trace.NodeDown
	for _, e := range r.power {
		if e.T == t {
			return true
		} else if e.T < t {
			now = e.Kind
		}
	}
	return now == state
}

func (m *model) check(e *trace.Event) *Finding {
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
			return m.found(e, "U1", "sends a packet to %s in a frame: %v; the link is a radio link: %v", m.name(e.Peer), !l.Radio, l.Radio)
		}
	case trace.EnvelopeDropped:
		switch e.Reason {
		case trace.Duplicate:
			return m.checkDuplicate(e)
		case trace.NoRoute:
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
	for next := range m.Effects(e) {
		if matches(next) {
			return next
		}
	}
	return nil
}

// found returns a finding whose text begins with the rule's id and the event's node.
func (m *model) found(e *trace.Event, rule, format string, args ...any) *Finding {
	return &Finding{e, "[" + rule + "] " + m.name(e.Node) + " " + fmt.Sprintf(format, args...)}
}

func (m *model) name(node sim.NodeID) string { return m.Mesh.Nodes[node].ID }
