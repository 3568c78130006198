package rules

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// misdeeds checks that adversaries behave as the scenario specifies, exactly while they are active,
// and that nodes refuse the packets that they alter. See docs/spec/protocols.md, "Adversaries".
func misdeeds(r *replay) *finding {
	if len(r.Scenario.Adversaries) == 0 {
		return nil
	}
	m := &misdeedsModel{replay: r, entries: make([][]*adversaryEntry, len(r.Mesh.Nodes))}
	m.nodes = machine.NewTable[struct{}, adversaryState](r.Machine, "misbehaviour", machine.UntilStateLost, nil)
	m.shares = machine.NewTable[string, harmedShare](r.Machine, "behaviour", machine.Forever, nil)
	for i := range r.Scenario.Adversaries {
		a := &r.Scenario.Adversaries[i]
		for _, node := range r.Mesh.AdversaryNodes(r.Scenario.Seed, i, a.Nodes) {
			m.entries[node] = append(m.entries[node], r.entryFor(node, a))
		}
	}
	about := record.Kinds(trace.NodeUp, trace.EnvelopeSent, trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeDropped, trace.StorePut)
	return cmp.Or(r.Replay(about, func(node sim.NodeID) bool { return !r.Honest(node) }, m.take), m.neverReleased())
}

type misdeedsModel struct {
	*replay
	entries [][]*adversaryEntry // by node
	nodes   *machine.Table[struct{}, adversaryState]
	shares  *machine.Table[string, harmedShare]
}

// harmedShare counts the messages that a behaviour could harm, and those that it did.
type harmedShare struct {
	machine.State
	seen   map[trace.EnvelopeID]bool
	harmed int
}

// entry returns the entry that gives a node one of the behaviours, or nil.
func (m *misdeedsModel) entry(node sim.NodeID, behaviours ...string) *adversaryEntry {
	for _, a := range m.entries[node] {
		if slices.Contains(behaviours, schema.KindName(a.behaviour)) {
			return a
		}
	}
	return nil
}

func (m *misdeedsModel) take(e *trace.Event) *finding {
	if e = m.AsForwarded(e); e.Layer == trace.Wire || m.FromStore(e) { // an adversary acts when it stores an envelope
		return nil
	}
	arrived := m.arrival(e)
	if needed := neededFor(e); needed != nil {
		// A pause or a skew may move junk that was due in time beyond the end of the period.
		overdue := isJunk(e) && m.nodes.Peek(e.Node, struct{}{}).junk.Due()
		if a := m.entry(e.Node, needed...); !a.activeAt(arrived) && !overdue {
			return record.Violation(intervalRule(a, arrived), e, "%s misbehaves outside its active period as %s", m.Name(e.Node), strings.Join(needed, " or ")).Given("adversary")
		}
	}
	for _, a := range m.entries[e.Node] {
		var f *finding
		switch b := a.behaviour.(type) {
		case schema.Flood:
			f = m.floods(e, a, b)
		case schema.Replay:
			f = m.replays(e, a)
		default:
			if a.activeAt(arrived) && e.Origin != e.Node {
				f = m.harms(e, a)
			}
		}
		if f != nil {
			return f
		}
	}
	if e.Kind == trace.EnvelopeForwarded && e.Misdeed == trace.Altered {
		if end := m.acceptance(e); end != nil {
			return record.Violation("E3", end, "%s accepts a packet that %s altered", m.Name(end.Node), m.Name(e.Node)).Since(e)
		}
	}
	return nil
}

// heldIn returns the step in which a delayer received the packet that it releases in e, or nil.
func (m *misdeedsModel) heldIn(e *trace.Event) *world.Step {
	if e.Misdeed != trace.Delayed {
		return nil
	}
	return m.setterOf(e.Node, m.StepOf(e.Node, e))
}

// arrival returns when the packet of an event reached its node, by the node's clock.
func (m *misdeedsModel) arrival(e *trace.Event) clock.Time {
	if s := m.heldIn(e); s != nil {
		return m.ClockIn(e.Node, s).Local.At(s.T)
	}
	return m.LocalTime(e).Add(-e.Kept)
}

// delayOf returns how long a delayer must have kept a packet by its own clock, which may have jumped meanwhile.
func (m *misdeedsModel) delayOf(e *trace.Event, by time.Duration) time.Duration {
	s := m.heldIn(e)
	switch {
	case e.Misdeed == trace.Altered:
		return 0
	case s == nil:
		return by
	}
	due := m.Unpaused(e.Node, m.ClockIn(e.Node, s).After(s.T, by))
	return max(m.LocalTime(e).Sub(m.arrival(e))+due.Sub(e.T), 0)
}

// intervalRule returns the rule that says whether an entry is active at a time.
func intervalRule(a *adversaryEntry, t clock.Time) string {
	if a != nil && a.period > 0 && t >= a.end {
		return "A3"
	}
	return "A1"
}

// neededFor returns the behaviours of which one must be active for an event; nil if the event is
// harmless.
func neededFor(e *trace.Event) []string {
	switch {
	case e.Reason == trace.Adversary, e.Misdeed == trace.Withheld:
		return []string{"blackhole", "grayhole", "sinkhole"}
	case e.Misdeed == trace.Altered:
		return []string{"tamper"}
	case e.Misdeed == trace.Delayed:
		return []string{"delay"}
	case isJunk(e):
		return []string{"flood"}
	}
	return nil
}

// harms checks what an active behaviour does to another node's packet.
func (m *misdeedsModel) harms(e *trace.Event, a *adversaryEntry) *finding {
	who, rule, forwards := m.Name(e.Node), intervalRule(a, m.arrival(e)), e.Kind == trace.EnvelopeForwarded
	switch b := a.behaviour.(type) {
	case schema.Blackhole, schema.Sinkhole:
		// An adaptive sinkhole forwards floods, and the trace can't tell a flood to one neighbour from a unicast.
		if forwards && (b != schema.Sinkhole{} || m.Scenario.Routing.Strategy != "adaptive" || e.Destination < 0) {
			return record.Violation(rule, e, "the %s %s forwards an envelope", schema.KindName(b), who).Given("adversary")
		}
	case schema.Grayhole:
		if drops := e.Reason == trace.Adversary || e.Misdeed == trace.Withheld; drops || forwards {
			return m.countShare(e, a, "drops", b.Share, drops)
		}
	case schema.Tamper:
		if forwards {
			return m.countShare(e, a, "alters", b.Share, e.Misdeed == trace.Altered)
		}
	case schema.Delay:
		want := m.delayOf(e, b.By)
		if len(m.entries[e.Node]) > 1 && e.Misdeed != trace.NoMisdeed {
			rule = "A5"
		}
		if forwards && e.Kept != want {
			return record.Violation(rule, e, "%s delays an envelope by %v instead of %v", who, e.Kept, want).Given("adversary.by")
		}
	}
	return nil
}

// countShare compares the share of harmed messages with its probability. By Bernstein's inequality, chance
// exceeds the tolerance less than once in 10¹⁰ comparisons.
func (m *misdeedsModel) countShare(e *trace.Event, a *adversaryEntry, verb string, share schema.Ratio, harmed bool) *finding {
	s, p := m.shares.At(e.Node, schema.KindName(a.behaviour)), float64(share)/float64(sim.One)
	certain := p == 0 || p == 1
	if !certain && (s.seen[e.ID] || m.entry(e.Node, "delay") != nil) { // copies share their fate, and a delay hides unharmed ones
		return nil
	}
	if put(&s.seen, e.ID, true); harmed {
		s.harmed++
	}
	n := float64(len(s.seen))
	switch {
	case certain && harmed != (p == 1):
		return s.Violation(intervalRule(a, m.LocalTime(e)), e, "%s %s a share of the packets other than %g %%",
			m.Name(e.Node), verb, 100*p).Given("adversary.share")
	case !certain && math.Abs(float64(s.harmed)-n*p) > 7*math.Sqrt(n*p*(1-p))+16:
		return s.Violation("A1", e, "%s %s %d of %d messages, which is too far from %g %%", m.Name(e.Node), verb, s.harmed, len(s.seen), 100*p).Given("adversary.share")
	}
	return nil
}

// delayers returns by node the entry of each delayer whose arrivals the trace dates, or nil if there is none.
func (m *misdeedsModel) delayers() []*adversaryEntry {
	delays := func(a schema.Adversary) bool { return schema.KindName(a.Behaviour) == "delay" }
	if !slices.ContainsFunc(m.Scenario.Adversaries, delays) || m.HasFault("hold") {
		return nil
	}
	all := make([]*adversaryEntry, len(m.Mesh.Nodes))
	for node, n := range m.Mesh.Nodes {
		if n.Downlink.Bandwidth == 0 {
			all[node] = m.entry(sim.NodeID(node), "delay")
		}
	}
	return all
}

// neverReleased finds a packet that reaches a delayer, and of which nothing is heard again.
func (m *misdeedsModel) neverReleased() *finding {
	delayers, end := m.delayers(), clock.Time(m.Scenario.Duration)
	if delayers == nil {
		return nil
	}
	type held struct {
		envelope int32
		node     sim.NodeID
	}
	var missing *trace.Event
	settled := map[held]bool{} // by a later event
	for i, b := range slices.Backward(m.Index.Briefs) {
		switch e := &m.Events[i]; {
		case b.Kind == trace.TransmissionRescheduled:
			settled[held{m.Index.Briefs[b.Cause-1].Envelope, e.Peer}] = true
		case b.Kind == trace.EnvelopeDropped && b.Layer == trace.Wire, b.Kind == trace.RadioMissed:
			settled[held{b.Envelope, e.Peer}], settled[held{b.Envelope, b.Node}] = true, true
		case b.Node >= 0 && delayers[b.Node] != nil && b.Kind != trace.EnvelopeTransmitted:
			settled[held{b.Envelope, b.Node}] = true
		case b.Kind == trace.EnvelopeTransmitted && delayers[e.Peer] != nil && !settled[held{b.Envelope, e.Peer}]:
			handled := record.Window{Earliest: b.Arrive, Latest: m.Unpaused(e.Peer, b.Arrive)}
			if handled.Latest < end && m.Fires(e.Peer, handled, delayers[e.Peer].behaviour.(schema.Delay).By, 0).Latest < end {
				missing = e
			}
		}
	}
	if missing == nil {
		return nil
	}
	return record.Violation("A1", missing, "%s never forwards a packet that it delays", m.Name(missing.Peer)).Given("adversary.by")
}

// acceptance returns an event in which a neighbour accepts the envelope that e forwards, at once or
// by way of the node's store. It returns nil if there is none.
func (r *replay) acceptance(e *trace.Event) *trace.Event {
	for next := range r.CausedBy(e) {
		switch {
		case next.ID != e.ID, next.Kind == trace.EnvelopeDropped, next.Kind == trace.TransmissionRescheduled:
		case e.Kind == trace.EnvelopeTransmitted:
			return next
		default:
			if end := r.acceptance(next); end != nil {
				return end
			}
		}
	}
	return nil
}
