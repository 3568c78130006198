package rules

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/airmodel"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// forwarding checks each envelope that a node forwards or drops against docs/protocols.md,
// "Forwarding", and compares its next hops with those of the routing strategy.
func forwarding(r *replay) *finding {
	m := newForwardingModel(r)
	changes := record.Kinds(trace.FaultBegin, trace.NodeDown, trace.NodeUp, trace.LinkDown, trace.LinkUp, trace.TrustUpdated, trace.Action)
	return r.followAll(changes|record.Kinds(trace.EnvelopeSent, trace.EnvelopeForwarded)|record.Rejections, func(e *trace.Event) *finding {
		if m.changesLatency(e) {
			m.means = nil
		}
		if e.Node < 0 {
			return nil
		}
		return m.take(e)
	})
}

type forwardingModel struct {
	*replay
	strategy string
	limit    int
	links    [][]sim.NodeID // of each node, in order
	blocked  map[[2]sim.NodeID]bool
	ordered  map[pair]bool // blocks by an operator, which shortest_path sees
	down     map[topology.Ends]bool
	off      []bool                          // by node
	means    map[topology.Ends]time.Duration // mean latencies; nil if they are unknown or vary
	costs    map[sim.NodeID][]time.Duration  // current path costs, by destination and node
	ranking  sim.Ranking                     // breaks ties between paths of equal cost
	changed  clock.Time                      // last link or node change; more changes may follow in that instant
}

func newForwardingModel(r *replay) *forwardingModel {
	m := &forwardingModel{
		replay: r, strategy: r.Scenario.Routing.Strategy, limit: int(r.Scenario.Routing.MaxHops), links: make([][]sim.NodeID, len(r.Mesh.Nodes)),
		blocked: map[[2]sim.NodeID]bool{}, ordered: map[pair]bool{}, down: map[topology.Ends]bool{}, means: map[topology.Ends]time.Duration{},
	}
	m.ranking = r.Mesh.Ranking((*schema.Scenario)(r.Scenario))
	m.off = slices.Repeat([]bool{true}, len(r.Mesh.Nodes)) // until they start
	for i := range r.Mesh.Links {
		l := &r.Mesh.Links[i]
		m.links[l.From] = append(m.links[l.From], l.To)
		model, err := r.Mesh.LatencyModel(l)
		_, recorded := l.Latency.Kind.(schema.ProfileLatency)
		if err != nil || recorded || l.ZeroLatency || len(r.Mesh.Contacts) > 0 {
			m.means = nil
		} else if m.means != nil {
			m.means[topology.Ends{From: l.From, To: l.To}] = model.Mean()
		}
	}
	return m
}

func (m *forwardingModel) take(e *trace.Event) *finding {
	switch e.Kind {
	case trace.NodeDown, trace.NodeUp:
		m.off[e.Node] = e.Kind == trace.NodeDown
		m.costs, m.changed = nil, e.T
		m.forgetBlocked(e)
	case trace.LinkDown, trace.LinkUp:
		mark(m.down, topology.Ends{From: e.Node, To: e.Peer}, e.Kind == trace.LinkDown)
		m.costs, m.changed = nil, e.T
	case trace.Action:
		if _, blocks := m.Obeyed(e).(schema.Block); blocks || m.Overrides(e) {
			mark(m.ordered, pair{e.Node, e.Peer}, blocks)
			m.costs = nil
		}
	case trace.TrustUpdated:
		mark(m.blocked, pair{e.Node, e.Peer}, trust.Level(e.To) == trust.Blocked)
	case trace.EnvelopeSent, trace.EnvelopeForwarded:
		if m.Honest(e.Node) && !e.Injected {
			return m.passes(e)
		}
	case trace.EnvelopeDropped:
		if e.Layer == trace.Node && m.Honest(e.Node) {
			return m.drops(e)
		}
	}
	return nil
}

// mark adds a key to a set or removes it. Most of these sets stay empty, which makes look-ups nearly free.
func mark[K comparable](set map[K]bool, key K, in bool) {
	if in {
		set[key] = true
	} else {
		delete(set, key)
	}
}

// forgetBlocked clears a node's blocklist if it restarts without its state.
func (m *forwardingModel) forgetBlocked(up *trace.Event) {
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if up.Lose >= trace.LoseState {
			delete(m.blocked, [2]sim.NodeID{up.Node, peer})
			delete(m.ordered, pair{up.Node, peer})
		}
	}
}

// changesLatency reports whether an event starts a fault that may change link latencies.
func (m *forwardingModel) changesLatency(e *trace.Event) bool {
	return e.Kind == trace.FaultBegin && (e.What == "link_set" || e.What == "clog")
}

// isControl reports whether an envelope is a routing message, which goes to neighbours only.
func isControl(e *trace.Event) bool { return record.IsRouting(e.Type) && e.Flow == trace.Flow{} }

// passes checks an envelope that a node sends or forwards.
func (m *forwardingModel) passes(e *trace.Event) *finding {
	if isControl(e) && e.Kind == trace.EnvelopeForwarded {
		return object(e, "%s forwards a %s, which is for neighbours only", m.Name(e.Node), e.Type)
	}
	if isControl(e) || e.Copies == 0 {
		return nil
	}
	hops := len(e.Path) - 1
	broadcast := e.Destination == sim.Everyone
	switch {
	case hops >= m.limit:
		return object(e, "%s forwards an envelope that has crossed %d links; the limit is %d", m.Name(e.Node), hops, m.limit)
	case !broadcast && m.blocked[[2]sim.NodeID{e.Node, e.Destination}]:
		return object(e, "%s forwards an envelope for %s, which it blocks", m.Name(e.Node), m.Name(e.Destination))
	case m.Scenario.Routing.Stores():
		return m.transfers(e)
	case !broadcast && m.strategy == "adaptive":
		return nil // the rule adaptive checks the next hops
	case !broadcast && !Floods(m.strategy) && m.strategy != "gossip":
		if e.Copies != 1 {
			return object(e, "%s sends %d packets with %s routing; expected: 1", m.Name(e.Node), e.Copies, m.strategy)
		}
		return m.isNearest(e)
	}
	return m.floods(e)
}

// floods checks the number of packets in a flood. One packet serves all neighbours on the radio.
func (m *forwardingModel) floods(e *trace.Event) *finding {
	wires, radios, from := 0, 0, m.previous(e)
	for _, to := range m.links[e.Node] {
		if to == from || m.blocked[[2]sim.NodeID{e.Node, to}] {
			continue
		} else if m.IsRadio(e.Node, to) {
			radios++
		} else {
			wires++
		}
	}
	least, most := wires+min(radios, 1), wires+min(radios, 1)
	switch fanout := int(m.Scenario.Routing.Fanout); {
	case m.Mesh.Nodes[e.Node].Radio && airmodel.Radiates(&m.Scenario.Routing, e):
		least, most = wires+1, wires+1
	case fanout > 0 && m.strategy != "managed_flood":
		chosen := min(wires+radios, fanout)
		least, most = chosen-max(0, min(radios, chosen)-1), min(most, chosen)
	case m.strategy == "gossip":
		return nil
	}
	if int(e.Copies) < least || int(e.Copies) > most {
		return object(e, "%s floods %d packets, but has %d eligible neighbours, %d of them on the radio", m.Name(e.Node), e.Copies, wires+radios, radios)
	}
	return nil
}

// transfers checks an envelope that a node sends from its store.
func (m *forwardingModel) transfers(e *trace.Event) *finding {
	switch {
	case !m.FromStore(e) || e.Copies != 1:
		return object(e, "%s sends %d packets with %s routing; expected: one, from its store", m.Name(e.Node), e.Copies, m.strategy)
	case e.Destination == sim.Everyone && m.strategy != "epidemic":
		return object(e, "%s carries a broadcast with %s routing", m.Name(e.Node), m.strategy)
	}
	for sent := range m.CausedBy(e) {
		if (sent.Kind == trace.EnvelopeTransmitted && sent.T == e.T || sent.Kind == trace.RadioFrame) && (slices.Contains(e.Path, sent.Peer) || m.blocked[pair{e.Node, sent.Peer}]) {
			return object(sent, "%s gives an envelope to %s, which is on its path or blocked", m.Name(e.Node), m.Name(sent.Peer))
		}
	}
	return nil
}

// previous returns an envelope's previous hop, or NoNode at its origin.
func (m *forwardingModel) previous(e *trace.Event) sim.NodeID {
	if n := len(e.Path); n > 1 {
		return e.Path[n-2]
	}
	return sim.NoNode
}

// drops checks the reason that a node gives for dropping an envelope.
func (m *forwardingModel) drops(e *trace.Event) *finding {
	hops := len(e.Path) - 1
	switch e.Reason {
	case trace.HopLimit:
		if hops < m.limit && !isControl(e) {
			return object(e, "%s drops an envelope as over the hop limit after %d hops; the limit is %d", m.Name(e.Node), hops, m.limit)
		}
	case trace.Blocked:
		if e.Node == e.Destination {
			return nil // it may block the author of a message that another node replays
		}
		for _, peer := range []sim.NodeID{e.Origin, e.Destination, m.previous(e)} {
			if peer >= 0 && m.blocked[[2]sim.NodeID{e.Node, peer}] {
				return nil
			}
		}
		return object(e, "%s drops an envelope as blocked, but does not block its origin, destination or previous hop", m.Name(e.Node))
	case trace.NoRoute:
		if m.knowsCosts(e) && e.Destination >= 0 && hops == 0 && !m.blocksNeighbour(e.Node) {
			if cost := m.costsTo(e.Destination)[e.Node]; cost >= 0 {
				return object(e, "%s has no route to %s, but a path with latency %v exists", m.Name(e.Node), m.Name(e.Destination), cost)
			}
		}
	}
	return nil
}

// knowsCosts reports whether the model knows the path costs that shortest_path sees.
func (m *forwardingModel) knowsCosts(e *trace.Event) bool {
	return m.strategy == "shortest_path" && m.means != nil && e.T != m.changed
}

// blocksNeighbour reports whether a node blocks a neighbour, which may be its next hop.
func (m *forwardingModel) blocksNeighbour(node sim.NodeID) bool {
	return slices.ContainsFunc(m.links[node], func(to sim.NodeID) bool { return m.blocked[[2]sim.NodeID{node, to}] })
}

// isNearest checks that shortest_path takes a least-latency path. Among several such paths, it must
// take the one whose next hop the node ranks first.
func (m *forwardingModel) isNearest(e *trace.Event) *finding {
	if !m.knowsCosts(e) {
		return nil
	}
	costs := m.costsTo(e.Destination)
	for copied := range m.CausedBy(e) {
		if copied.Kind != trace.EnvelopeTransmitted && copied.Kind != trace.EnvelopeDropped && copied.Kind != trace.RadioFrame || copied.Peer < 0 || copied.Node != e.Node {
			continue
		}
		if whole := costs[copied.Peer] + m.means[topology.Ends{From: e.Node, To: copied.Peer}]; costs[copied.Peer] < 0 || whole != costs[e.Node] {
			return object(copied, "%s routes via %s to %s with latency %v; the lowest latency is %v", m.Name(e.Node), m.Name(copied.Peer), m.Name(e.Destination), whole, costs[e.Node])
		}
		return m.isPreferred(copied, costs)
	}
	return nil
}

// isPreferred checks that no equally good next hop ranks before the chosen one. It skips links
// without latency, where the hop count also breaks ties.
func (m *forwardingModel) isPreferred(sent *trace.Event, costs []time.Duration) *finding {
	for _, other := range m.links[sent.Node] {
		link := topology.Ends{From: sent.Node, To: other}
		ties := !m.omits(link) && costs[other] >= 0 && m.means[link] > 0 && costs[other]+m.means[link] == costs[sent.Node]
		if ties && m.ranking.Of(sent.Node).Less(other, sent.Peer) {
			return object(sent, "%s routes via %s, although %s has an equal-cost path and ranks first", m.Name(sent.Node), m.Name(sent.Peer), m.Name(other))
		}
	}
	return nil
}

// omits reports whether shortest_path must not use a link.
func (m *forwardingModel) omits(l topology.Ends) bool {
	if back := (topology.Ends{From: l.To, To: l.From}); m.IsRadio(l.From, l.To) && (m.down[back] || m.Mesh.Link(l.To, l.From) == nil) {
		return true
	}
	return m.down[l] || m.ordered[pair{l.From, l.To}] || m.ordered[pair{l.To, l.From}]
}

// costsTo returns the least latency from each node to a destination over links that are up, or −1
// if there is no path. It uses the Bellman–Ford algorithm.
func (m *forwardingModel) costsTo(to sim.NodeID) []time.Duration {
	if m.costs == nil {
		m.costs = map[sim.NodeID][]time.Duration{}
	}
	if known := m.costs[to]; known != nil {
		return known
	}
	costs := make([]time.Duration, len(m.Mesh.Nodes))
	for i := range costs {
		costs[i] = -1
	}
	costs[to] = 0
	for changed := true; changed; {
		changed = false
		for i := range m.Mesh.Links {
			l := topology.Ends{From: m.Mesh.Links[i].From, To: m.Mesh.Links[i].To}
			if costs[l.To] < 0 || m.omits(l) || m.off[l.From] || m.off[l.To] {
				continue
			}
			if cost := costs[l.To] + m.means[l]; costs[l.From] < 0 || cost < costs[l.From] {
				costs[l.From], changed = cost, true
			}
		}
	}
	m.costs[to] = costs
	return costs
}

// Floods reports whether a strategy floods the first message between two nodes.
func Floods(strategy string) bool {
	return strategy == "flood" || strategy == "managed_flood" || strategy == "adaptive"
}
