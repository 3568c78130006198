package routemodel

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// This file traces a wrong route of shortest_path back to the part of the simulator that is at fault.

// routeTable is the simulator's table of shortest paths.
type routeTable interface {
	NextHop(from, to sim.NodeID) (sim.NodeID, bool)
	Distance(from, to sim.NodeID) (latency time.Duration, hops int, ok bool)
	SetRanking(sim.Ranking) // discards all routes, so the next ones come from a full search
}

// routeCause describes why the real table has a wrong route to a destination at the start, or else at the
// end of an event's instant. It returns ifRight if the routes are right, and "" if that is uncertain.
func (r *replay) routeCause(e *trace.Event, to sim.NodeID, ifRight string) string {
	return record.Diagnose(r.Run, func() string { return r.compareTables(e, to, ifRight) })
}

// compareTables is routeCause without the protection against panics.
func (r *replay) compareTables(e *trace.Event, to sim.NodeID, ifRight string) string {
	for _, t := range slices.Compact([]clock.Time{0, e.T}) {
		g, table := r.stateAfter(t)
		if table == nil {
			return ""
		}
		if cause := g.diagnose(table, g.newTable, to); cause != "" {
			return cause
		}
		if t == e.T && e.Kind.OfEnvelope() && g.change.Seq > e.Seq { // the packet saw an earlier table
			return ""
		}
	}
	return ifRight
}

// stateAfter returns the model's routes and the real table at the end of an instant. The table is nil
// if the run doesn't repeat.
func (r *replay) stateAfter(t clock.Time) (*globalPaths, routeTable) {
	var table routeTable
	again := record.Run{Recording: r.Recording, Original: r.Original.WithNodes(scenarios.Options{
		NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
			table, _ = env.Oracle.(routeTable)
			return nil, nil
		},
	})}
	g, events := newGlobalPaths(r, r.linkViews()), 0
	again.Probe(&trace.Event{T: t, Node: sim.NoNode}, func(e *trace.Event, _ *world.World) bool {
		if g.follow(e); e.Kind == trace.LinkUp || e.Kind == trace.LinkDown {
			g.views[e.Node].update(e)
		}
		events++
		return true
	})
	if events != r.eventsUntil(t) {
		return g, nil
	}
	return g, table
}

// newTable returns a real table that knows only the model's usable links. To make it search with its heap,
// it gets a link without latency that leaves the destination, and so is on no route there.
func (g *globalPaths) newTable(to sim.NodeID, heap bool) routeTable {
	var links []netmodel.LinkSpec
	for from, out := range g.usable {
		if heap && from == int(to) {
			out = []outLink{{to: (to + 1) % sim.NodeID(len(g.usable))}}
		}
		for _, l := range out {
			links = append(links, netmodel.LinkSpec{From: sim.NodeID(from), To: l.to, Latency: netmodel.Constant(l.cost)})
		}
	}
	router, _ := netmodel.NewRouter(make([]string, len(g.usable)), len(links), func(i int) netmodel.LinkSpec { return links[i] })
	router.SetRanking(g.ranking)
	return router
}

// diagnose returns "" if the table's routes to a destination are right. Otherwise it removes one suspect
// at a time: the searches, the routes that the table has kept, and its knowledge of the links.
func (g *globalPaths) diagnose(table routeTable, newTable func(to sim.NodeID, heap bool) routeTable, to sim.NodeID) string {
	_, _, kept := g.firstError(table, to)
	if kept == "" {
		return ""
	}
	if len(g.stalls.stalled) > 0 { // a new table knows nothing of rates
		return "the route table is wrong while a link's rate is 0: " + kept
	}
	for i, search := range [...]string{"the shortest-path search", "Dijkstra's search with the heap of labels, which updates use too,"} {
		if _, _, what := g.firstError(newTable(to, i == 1), to); what != "" {
			return search + " is wrong even in a new table with the right links: " + what
		}
	}
	table.SetRanking(g.ranking)
	node, got, searched := g.firstError(table, to)
	if searched == "" {
		return fmt.Sprintf("updating the route table after a change (the latest is %s) leaves a wrong route, where a full search finds the right one: %s", g.step(g.change), kept)
	}
	const stale = "the search is right, but routing has the wrong state of a link: "
	want := g.to(to)
	switch usable := g.usableLink(node, got.next); {
	case got.next != sim.NoNode && usable == nil:
		return stale + "it still uses " + g.linkState(node, got.next, "unusable")
	case got.next != sim.NoNode && got.cost != usable.cost+want[got.next].cost:
		return stale + fmt.Sprintf("it has a latency of %v for ", got.cost-want[got.next].cost) + g.linkState(node, got.next, "at "+usable.cost.String())
	}
	return stale + "it omits or overprices " + g.linkState(node, want[node].next, "usable")
}

func (g *globalPaths) usableLink(from, to sim.NodeID) *outLink {
	return (&linkView{links: g.usable[from]}).link(to)
}

// firstError describes the wrong route that is nearest to a destination, since the others may only
// follow from it. The description is "" if all are right.
func (g *globalPaths) firstError(table routeTable, to sim.NodeID) (node sim.NodeID, got pathLabel, what string) {
	node, least := sim.NoNode, pathLabel{cost: math.MaxInt64}
	for from := range sim.NodeID(len(g.views)) {
		var has pathLabel
		has.next, _ = table.NextHop(from, to)
		has.cost, has.hops, _ = table.Distance(from, to)
		want := g.to(to)[from]
		for _, p := range [...]pathLabel{has, want} {
			nearer := p.next != sim.NoNode && cmp.Or(cmp.Compare(p.cost, least.cost), p.hops-least.hops) < 0
			if !has.sameRoute(want) && (nearer || node == sim.NoNode) {
				if node, got = from, has; nearer {
					least = p
				}
			}
		}
	}
	if node == sim.NoNode {
		return node, got, ""
	}
	switch want := g.to(to)[node]; {
	case got.next == sim.NoNode && want.next != sim.NoNode:
		what = "a node that has a path is never reached"
	case got.next != sim.NoNode && g.usableLink(node, got.next) == nil:
		what = "a route over an unusable link remains"
	case want.next == sim.NoNode || got.cost < want.cost:
		what = "a route has a cost that no path has"
	case got.cost > want.cost:
		what = "a cheaper path does not replace a dearer one"
	default:
		what = "a tie between next hops is broken wrongly"
	}
	return node, got, fmt.Sprintf("%s (%s to %s: %s; expected: %s)", what, g.Name(node), g.Name(to), g.routeText(got), g.routeText(g.to(to)[node]))
}

// linkState describes a link's state, and the latest change of the link, its reverse or its ends.
func (g *globalPaths) linkState(from, to sim.NodeID, state string) string {
	var since *trace.Event
	for i := 0; g.change != nil && i < int(g.change.Seq); i++ {
		e := &g.Events[i]
		atEnd, between := e.Node == from || e.Node == to, pair{e.Node, e.Peer} == pair{from, to} || pair{e.Peer, e.Node} == pair{from, to}
		if atEnd && (e.Kind == trace.NodeDown || e.Kind == trace.NodeUp && e.T > 0) ||
			between && (e.Kind == trace.LinkUp || e.Kind == trace.LinkDown || g.changesBlock(e)) ||
			slices.ContainsFunc(g.costs[e.Seq], func(c costChange) bool { return c.From == from && c.To == to }) {
			since = e
		}
	}
	if g.IsRadio(from, to) {
		state += " as a radio link that needs its reverse"
	}
	return fmt.Sprintf("%s → %s, which is %s; its latest change is %s", g.Name(from), g.Name(to), state, g.step(since))
}

// step names a change. nil stands for the links and nodes that are down from the start.
func (r *replay) step(e *trace.Event) string {
	if e == nil {
		return "the setup of contacts and late starts at time 0"
	}
	return fmt.Sprintf("#%d, %v at %s", e.Seq, e.Kind, r.Name(e.Node))
}
