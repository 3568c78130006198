package cipmodel

import (
	"slices"

	"github.com/tidwall/gjson"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
)

// Registry checks that nodes forward envelopes only to peers in their registry, drop none for such
// peers as unknown, and announce themselves on schedule. See docs/spec/protocols.md, "Peers".
func Registry(run *record.Run, read Reader) *record.Finding {
	r := newReplay(run, read)
	m := &registryModel{replay: r, down: make([]clock.Time, len(r.Mesh.Nodes))}
	m.entries = machine.NewTable[sim.NodeID, registryEntry](r.Machine, "registry entry for", machine.UntilStateLost, nil)
	m.announcers = machine.NewTable[struct{}, announcer](r.Machine, "announcements", machine.UntilCrash, nil)
	about := record.Kinds(trace.NodeUp, trace.NodeDown, trace.EnvelopeSent) | record.Rejections
	if r.Scenario.Registry.Start != "all" {
		about |= record.Kinds(trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.StorePut)
		if r.Index.Has(record.Kinds(trace.Introduced)) {
			about, m.peers = about|peerTopics, newPeerTable(r)
			m.peers.introduced = m.learns
		}
	}
	return r.Replay(about, nil, func(e *trace.Event) (f *finding) {
		if e.Node >= 0 && r.Honest(e.Node) {
			f = m.take(e)
		}
		if m.peers != nil {
			m.peers.update(e)
		}
		return f
	})
}

type registryModel struct {
	*replay
	peers      *peerTable // nil if introductions don't matter
	entries    *machine.Table[sim.NodeID, registryEntry]
	announcers *machine.Table[struct{}, announcer]
	down       []clock.Time // by node: when it last crashed
}

// registryEntry holds the latest events that certainly, and possibly, refreshed a learnt peer.
type registryEntry struct {
	machine.State
	certain, possible *trace.Event
	earlier           *trace.Event // the previous value of certain
}

type announcer struct {
	machine.State
	next   machine.Timer
	last   clock.Time
	jitter jitterWatch
}

func (m *registryModel) take(e *trace.Event) *finding {
	switch {
	case e.Kind == trace.NodeDown:
		m.down[e.Node] = e.T
	case e.Kind == trace.NodeUp && m.Scenario.Registry.Announce != 0:
		a := m.announcers.At(e.Node, struct{}{})
		a.Expect(&a.next, machine.Deadline{
			Rule: "P3", Action: "announce itself at startup", Settings: "registry.announce_interval",
			Earliest: e.T, Latest: m.Unpaused(e.Node, e.T), Adjusted: true, // a paused node starts when it resumes
		})
	case e.Kind == trace.EnvelopeSent && e.Type == "ANNOUNCE" && m.PayloadOf(e).BuiltIn:
		return m.announces(e, m.announcers.At(e.Node, struct{}{}))
	case e.Kind == trace.EnvelopeDelivered && (e.Type == "ANNOUNCE" || e.Type == "RTT_OPEN"):
		m.learns(e, e.Origin, true)
	case e.Kind == trace.EnvelopeDropped && e.Type == "ANNOUNCE" && e.Reason.ByHandler() && m.PayloadOf(e).BuiltIn:
		return record.Violation("P1", e, "%s refuses a valid ANNOUNCE from %s as %s", m.Name(e.Node), m.Name(e.Origin), e.Reason)
	case e.Kind == trace.EnvelopeDelivered && e.Type == "HELLO" && m.cip(e) != nil:
		m.learns(e, m.cip(e).Sender, m.PayloadOf(e).BuiltIn)
	default:
		return m.routes(e)
	}
	return nil
}

// routes checks the events that show whether a node knows an envelope's destination.
func (m *registryModel) routes(e *trace.Event) *finding {
	switch {
	case m.FromStore(e): // the node consulted its registry when it stored the envelope
	case e.Kind == trace.EnvelopeDropped && e.Reason == trace.UnknownPeer:
		return m.consults(e, false)
	case e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeForwarded || e.Kind == trace.StorePut:
		if e := m.AsForwarded(e); e.Kind != trace.StorePut && e.Copies > 0 && e.Destination >= 0 {
			return m.consults(e, true)
		}
	}
	return nil
}

func (m *registryModel) learns(e *trace.Event, peer sim.NodeID, certain bool) {
	entry := m.entries.At(e.Node, peer)
	if entry.possible = e; certain {
		entry.earlier, entry.certain = entry.certain, e
	}
}

// consults checks whether a node is right to treat an envelope's destination as known, or as unknown.
func (m *registryModel) consults(e *trace.Event, known bool) *finding {
	if m.Registered(e, e.Destination) {
		if known {
			return nil
		}
		return record.Violation("P1", e, "%s drops an envelope for %s as unknown, although it starts with that peer", m.Name(e.Node), m.Name(e.Destination)).Given("registry.start")
	}
	return m.consultsLearnt(e, known)
}

// consultsLearnt is consults for a destination that the node doesn't start with.
func (m *registryModel) consultsLearnt(e *trace.Event, known bool) *finding {
	g := &m.Scenario.Registry
	entry, node, peer := m.entries.Peek(e.Node, e.Destination), m.Name(e.Node), m.Name(e.Destination)
	expires, learnt := g.Expire != 0, entry.certain
	if e.Type == "RTT_CLOSE" && learnt != nil && learnt.Type == "RTT_OPEN" && learnt.T == e.T {
		learnt = entry.earlier // a node closes the session with a replaced key before it accepts the new one
	}
	// A skew that begins or ends moves the clock, but not the pending timer that removes expired entries. So an
	// entry may be late after any such change, and early after one in its own lifetime.
	c := m.Clock(e.Node, e)
	expiry := func(refresh *trace.Event) clock.Time { return c.After(refresh.T, g.Expire) }
	switch { // in the instant of the expiry, either may come first
	case known && entry.possible == nil:
		return entry.Violation("P1", e, "%s forwards an envelope for %s, a peer that it has not learnt", node, peer).Given("registry.start")
	case known && expires && c.Adjusted < 0 && m.lastAwake(e) > m.Unpaused(e.Node, expiry(entry.possible)):
		return entry.Violation("P2", e, "%s forwards an envelope for %s, whose entry expired at %v", node, peer, expiry(entry.possible)).
			Given("registry.expire").Since(entry.possible)
	case known || learnt == nil:
	case e.T == learnt.T && learnt.Kind == trace.TrustUpdated: // it relays each waiting introduction before it applies the next
	case !expires || e.T == learnt.T:
		return entry.Violation("P1", e, "%s drops an envelope for %s as unknown, although it has learnt that peer", node, peer).Since(learnt)
	case c.Adjusted < learnt.T && e.T < expiry(learnt):
		return entry.Violation("P2", e, "%s drops an envelope for %s as unknown, although its entry lasts until %v", node, peer, expiry(learnt)).
			Given("registry.expire").Since(learnt)
	}
	return nil
}

// lastAwake returns the time until which a node has removed expired entries when it sends an envelope.
// At a restart, it removes them only after its first messages.
func (m *registryModel) lastAwake(e *trace.Event) clock.Time {
	if step := m.StepOf(e.Node, e); step != nil && step.Kind == mesh.Start {
		return m.down[e.Node]
	}
	return e.T
}

func (m *registryModel) announces(e *trace.Event, a *announcer) *finding {
	n, every := &m.Mesh.Nodes[e.Node], m.Scenario.Registry.Announce
	said := gjson.GetMany(m.PayloadOf(e).Text, "peer_id", "address", "kind", "capabilities")
	switch {
	case !a.next.Pending():
		return a.Violation("P3", e, "%s announces itself, although announcements are off", n.ID).Given("registry.announce_interval")
	case e.Destination != sim.Everyone || said[0].Str != n.ID || said[1].Str != n.Address || said[2].Str != n.Kind ||
		!slices.EqualFunc(said[3].Array(), n.Capabilities, func(r gjson.Result, c string) bool { return r.Str == c }):
		return a.Violation("P3", e, "%s announces %s; expected: a broadcast of its id, %s, %s and %v", n.ID, m.PayloadOf(e).Text, n.Address, n.Kind, n.Capabilities)
	case !m.atResume(e) && a.jitter.constant(e.T-a.last, clock.Time(every/5)):
		return a.Violation("P3", e, "%s announces itself every %v, without random jitter", n.ID, e.T.Sub(a.last)).Given("registry.announce_interval")
	}
	if f := a.next.Meet(e); f != nil {
		return f
	}
	a.last = e.T
	a.Expect(&a.next, machine.Deadline{
		Rule: "P3", Action: "announce itself again", Settings: "registry.announce_interval",
		Earliest: e.T.Add(every - every/10 - 1), Latest: e.T.Add(every + every/10 + 1),
	})
	return nil
}
