package cipmodel

import (
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// timing is for a transition that is due now. A node that starts during a pause makes it when it resumes.
func (m *handshakeModel) timing(node sim.NodeID) handshakeTiming {
	return handshakeTiming{&m.Scenario.Handshake, m.Run, node, record.Window{Earliest: m.Now(), Latest: m.Unpaused(node, m.Now())}}
}

// restarts discards a node's handshakes, and starts the automatic ones.
func (m *handshakeModel) restarts(e *trace.Event) {
	for _, h := range m.ends.Of(e.Node) {
		for i := range h.states {
			s := &h.states[i]
			s.end("idle")
			s.initiator, s.owed, s.cell = false, nil, handshakeCell{"X1", "a restart", "idle", e}
		}
	}
	for i := range m.requests {
		m.sources.At(e.Node, m.requests[i].Name).up = e
		m.expectRequest(e.Node, &m.requests[i])
	}
	if m.Scenario.Handshake.Auto == "none" {
		return
	}
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if m.isAuto(e, peer) {
			m.start(e, peer, "its startup with handshake.auto", true, nil)
		}
	}
}

// ignoresOverride reports whether a node starts no handshake when it handles an override. A paused node
// handles it when it resumes, unless it crashes before.
func (m *handshakeModel) ignoresOverride(action *trace.Event) bool {
	if !m.Clock(action.Node, action).Paused {
		return !m.Causes(action, trace.HandshakeStarted)
	}
	step := m.HandledIn(action)
	if step == nil || int(step.End) > len(m.Events)+1 {
		return false
	}
	return !slices.ContainsFunc(m.Events[step.First-1:step.End-1], func(e trace.Event) bool { return e.Kind == trace.HandshakeStarted })
}

func (m *handshakeModel) introduced(e *trace.Event, subject sim.NodeID, certain bool) {
	if m.Scenario.Trust.Introductions == "meet" && m.Honest(e.Node) && m.peers.Peek(e.Node, subject).level != trust.Blocked {
		m.start(e, subject, "an introduction", certain, nil)
	}
}

// start applies a local start, after prepare if that is not nil.
func (m *handshakeModel) start(e *trace.Event, peer sim.NodeID, input string, certain bool, prepare func(*handshakeState)) {
	h := m.ends.At(e.Node, peer)
	m.branch(h, m.Now())
	n := len(h.states)
	if !certain {
		h.states = append(h.states, h.states...)
	}
	for i := range n {
		s := &h.states[i]
		if len(s.owed) == 0 {
			s.cell = handshakeCell{"H19", input, s.name, e}
		}
		if prepare != nil {
			prepare(s)
		}
		s.onStart(m.timing(e.Node))
	}
	m.watch(h)
}

// renews starts an idle handshake if a stranger's message shows that it has pinned the node's key.
func (m *handshakeModel) renews(e *trace.Event) {
	said := m.peers.accepted(e)
	if said == nil || said.ReceiverKey == "" || !m.PayloadOf(e).BuiltIn {
		return
	}
	if m.peers.keyNumbers[said.ReceiverKey] != m.peers.lives[e.Node].key || m.peers.Peek(e.Node, said.Sender).pinned != 0 {
		return
	}
	m.keep(m.ends.At(e.Node, said.Sender), e.T, func(s *handshakeState) bool {
		if s.is("idle") {
			s.cell = handshakeCell{"H19", "a message from a stranger that has pinned its key", s.name, e}
			s.onStart(m.timing(e.Node))
		}
		return true
	})
}

// hurry applies an event that may be a sign of life.
func (m *handshakeModel) hurry(e *trace.Event) {
	peer := e.Destination
	if said := m.peers.accepted(e); said != nil {
		peer = said.Sender
	} else if !m.ShowsLife(e) {
		return
	}
	m.signOfLife(e, peer)
}

// greets applies a meeting under handshake.auto = "neighbours".
func (m *handshakeModel) greets(e *trace.Event) {
	m.signOfLife(e, e.Peer)
	m.start(e, e.Peer, "a new contact with handshake.auto", true, nil)
}

func (m *handshakeModel) signOfLife(e *trace.Event, peer sim.NodeID) {
	if h := m.ends.Find(e.Node, peer); h != nil {
		m.keep(h, e.T, func(s *handshakeState) bool {
			s.onSignOfLife(m.timing(e.Node))
			return true
		})
	}
}

// inRankOrder checks the order of the handshakes that a node starts with.
func (m *handshakeModel) inRankOrder(e *trace.Event) *finding {
	if e.Cause == 0 || m.Events[e.Cause-1].Kind != trace.NodeUp {
		return nil
	}
	before := m.lastAuto
	m.lastAuto = e
	firstOfStep := before == nil || before.Cause != e.Cause || before.T != e.T
	if firstOfStep || !m.isAuto(e, e.Peer) || m.ranking.Of(e.Node).Less(before.Peer, e.Peer) {
		return nil
	}
	return record.Violation("H19", e, "%s starts its handshake with %s after that with %s, against its ranking", m.Name(e.Node), m.Name(e.Peer), m.Name(before.Peer)).Given("ties").Since(before)
}

func (m *handshakeModel) isAuto(e *trace.Event, peer sim.NodeID) bool {
	auto := m.Scenario.Handshake.Auto
	return peer != e.Node && m.Mesh.Nodes[peer].Joins == 0 && (auto == "all" || auto == "neighbours" && m.IsNeighbour(e, peer))
}

// handshakeTraffic is a traffic entry of the kind handshakes. With a flow file, its lists are nil.
type handshakeTraffic struct {
	*schema.Traffic
	from, to []sim.NodeID
}

func (m *handshakeModel) findRequests() {
	for i := range m.Scenario.Traffic {
		t := handshakeTraffic{Traffic: &m.Scenario.Traffic[i]}
		if _, ok := t.Kind.(schema.Handshakes); !ok {
			continue
		}
		if t.File == "" {
			t.from = m.Mesh.Select(t.From, m.Scenario.Seed.Stream("traffic/"+t.Name+"/from"))
			t.to = m.Mesh.Select(schema.NodeSet{IDs: t.To.IDs}, m.Scenario.Seed.Stream(""))
		}
		m.requests = append(m.requests, t)
	}
}

// firstRequest returns the earliest time at which traffic can ask a node for a handshake with a peer.
func (m *handshakeModel) firstRequest(node, peer sim.NodeID) clock.Time {
	first := clock.Never
	for _, t := range m.requests {
		if t.File != "" || slices.Contains(t.from, node) && slices.Contains(t.to, peer) {
			first = min(first, clock.Time(t.Start))
		}
	}
	return first
}

// expectRequest sets a deadline for the next arrival of a periodic entry at a node. After it, the node
// must have a handshake with one of the destinations, or with each.
func (m *handshakeModel) expectRequest(node sim.NodeID, t *handshakeTraffic) {
	if t.Arrivals != "periodic" || t.Interval == 0 || !slices.Contains(t.from, node) {
		return
	}
	first := m.FirstArrival(t.Traffic, node)
	turn := max(0, int64((m.Now().Sub(first)+t.Interval)/t.Interval))
	at := first.Add(schema.Duration(turn) * t.Interval)
	if t.Count != 0 && turn >= t.Count || t.Stop != 0 && at >= clock.Time(t.Stop) {
		return
	}
	source := m.sources.Peek(node, t.Name)
	source.Expect(&source.next, machine.Deadline{Latest: m.Unpaused(node, at), Adjusted: true, Then: func() *finding {
		m.expectRequest(node, t)
		idle := slices.DeleteFunc(slices.Clone(t.to), func(peer sim.NodeID) bool {
			h := m.ends.Find(node, peer)
			return peer == node || m.peers.Peek(node, peer).external || h != nil && slices.ContainsFunc(h.states, func(s handshakeState) bool {
				return !s.is("idle") || s.cell.event != nil && s.cell.event.T >= at
			})
		})
		others := len(t.to)
		if slices.Contains(t.to, node) {
			others--
		}
		if len(idle) == 0 || len(idle) < others && t.To.How != schema.ToEach {
			return nil
		}
		return source.Violation("H19", source.up, "%s starts no handshake at %v, when the traffic %s asks for one", m.Name(node), at, t.Name)
	}})
}

// handshakeSource is a node as the source of a traffic entry.
type handshakeSource struct {
	machine.State
	up   *trace.Event
	next machine.Timer
}
