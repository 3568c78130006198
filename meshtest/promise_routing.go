package meshtest

import (
	"fmt"
	"time"

	"pgregory.net/rapid"

	"meshsim/mesh"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
)

// CheckRouting tests that routing recovers from faults. Recovery after the last one, every node sends a probe to
// each node that it is still connected to. Every probe must arrive, on the promised kind of path. For finding
// a route on demand, it has half of Recovery plus a second.
func CheckRouting(t rapid.TB, o scenarios.Options, p Promise) {
	t.Helper()
	p = p.withDefaults(t)
	p.check(t, o, clause{needsPairs: true}, func(t *rapid.T, g gen.Graph) draft {
		s := p.scenario(t, "routing", g)
		s.Routing.MaxHops = mesh.MaxHopLimit
		return draft{s, func(s *schema.Scenario, a aftermath) {
			p.addChatter(s, a)
			p.addProbes(s, a, mesh.MaxHopLimit, "connected nodes reach each other")
		}}
	})
}

// CheckHopLimit tests that no message is ever forwarded beyond its hop limit, and that after Recovery,
// the limit stops none too early. With AnyPath, a message may rightly take a detour that is too long,
// so the latter is tested only on meshes that have no such detour.
// Broadcasts must reach their limit on meshes without cycles or loss, if any node relays them.
func CheckHopLimit(t rapid.TB, o scenarios.Options, p Promise) {
	t.Helper()
	p = p.withDefaults(t)
	p.check(t, o, clause{}, func(t *rapid.T, g gen.Graph) draft {
		if !rapid.Bool().Draw(t, "cycles") {
			g.Pairs = g.Pairs[:g.Nodes-1] // the spanning tree
		}
		s := p.scenario(t, "hop_limit", g)
		for i := range s.Links { // so that the fastest path has the fewest hops
			s.Links[i].Latency = new(schema.Constant(time.Millisecond))
		}
		limit := rapid.IntRange(1, min(g.Nodes/4+2, mesh.MaxHopLimit-1)).Draw(t, "hop limit")
		s.Routing.MaxHops = int64(limit)
		isLimitOfFlows := rapid.Bool().Draw(t, "the flows have their own limit")
		return draft{s, func(s *schema.Scenario, a aftermath) {
			p.addChatter(s, a)
			s.Traffic = append(s.Traffic, p.chatter("broadcasts", schema.Target{How: schema.ToAll}, p.Recovery, a))
			if p.Paths != AnyPath || !mayHaveDetour(a.graph, limit) {
				p.addProbes(s, a, limit, "nodes within the hop limit reach each other")
			}
			if len(g.Pairs) < g.Nodes {
				p.addBroadcastProbes(s, a)
			}
			if isLimitOfFlows {
				moveLimitToFlows(s)
			}
		}}
	})
}

// mayHaveDetour reports whether a graph has a cycle, in a part that is large enough for a path beyond the limit.
func mayHaveDetour(g *graph.Graph, limit int) bool {
	parts := g.Components() // the largest first
	isForest := len(g.Links())/2 == g.Nodes()-len(parts)
	return !isForest && len(parts[0])-1 > limit
}

// moveLimitToFlows gives the scenario's hop limit to its traffic entries, and raises the default.
func moveLimitToFlows(s *schema.Scenario) {
	for i := range s.Traffic {
		s.Traffic[i].MaxHops = effective.MaxHops(s)
		s.AllowWarnings = append(s.AllowWarnings, fmt.Sprintf("scenario:traffic[%d].max_hops", i))
	}
	s.Routing.MaxHops++
}

// chatter returns traffic that may be lost, from before the faults until the mesh has recovered.
func (p Promise) chatter(name string, to schema.Target, interval time.Duration, a aftermath) schema.Traffic {
	return schema.Traffic{
		Name: name, Kind: schema.Messages{}, To: to, Arrivals: "periodic", Phase: "random",
		Interval: interval, Start: a.begins - p.Recovery, Stop: a.recovered,
	}
}

// addChatter keeps a few routes busy, so that on-demand protocols have routes that faults can break.
// The run ends, and its measurements begin, when the mesh has recovered.
func (p Promise) addChatter(s *schema.Scenario, a aftermath) {
	ids := a.mesh.IDs()
	sinks := schema.Target{How: schema.ToNodes, IDs: []string{ids[0], ids[len(ids)-1]}}
	s.Traffic = append(s.Traffic, p.chatter("chatter", sinks, p.Recovery/16, a))
	s.Measure.Warmup = a.recovered
	s.Duration = a.recovered + p.probeDeadline()
}

// probeDeadline leaves an on-demand protocol the time to find a route.
func (p Promise) probeDeadline() time.Duration { return p.Recovery/2 + time.Second }

// probePrefix begins the names of the traffic entries that are probes.
const probePrefix = "probes_"

// addProbes has every node probe those within the hop limit. The check is an expectation,
// so that the commands can run, explain and keep a failure.
func (p Promise) addProbes(s *schema.Scenario, a aftermath, limit int, promise string) {
	turn := p.Recovery / 100 // if all nodes sought routes at once, they would move each other's
	ids := a.mesh.IDs()
	before := len(s.Traffic)
	for from, id := range ids {
		var within []string
		for to := range ids {
			if _, hops, ok := a.graph.Distance(from, to); ok && 0 < hops && hops <= limit {
				within = append(within, ids[to])
			}
		}
		if len(within) > 0 {
			s.Traffic = append(s.Traffic, schema.Traffic{
				Name: probePrefix + id, Class: "probes", Kind: schema.Messages{},
				From: schema.NodeSet{IDs: []string{id}}, To: schema.Target{How: schema.ToNodes, IDs: within},
				Arrivals: "periodic", Start: a.recovered + time.Duration(from)*turn, Interval: p.probeDeadline(), Count: 1,
			})
		}
	}
	if len(s.Traffic) == before {
		return
	}
	s.Duration += time.Duration(len(ids)) * turn
	s.Expects = append(s.Expects, schema.Expect{
		Name:  fmt.Sprintf("%s %v after the last fault", promise, p.Recovery),
		AtEnd: fmt.Sprintf("traffic.classes.probes.in_time('%s') == 1", schema.FormatDuration(p.probeDeadline())),
	})
}
