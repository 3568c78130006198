package routemodel

import (
	"fmt"
	"maps"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// maxComparedNodes is the size of the largest mesh for which all routes are recomputed after each
// change. In a larger one, only the routes that packets take are checked.
const maxComparedNodes = 128

// globalPaths computes the routes of shortest_path, and checks the route_changed events that report them.
type globalPaths struct {
	*replay
	views    []linkView
	costs    map[uint64][]costChange
	stalls   *stalls
	ranking  sim.Ranking
	running  []bool
	operator map[pair]bool // blocks by an action

	change   *trace.Event  // the latest change of nodes, links or blocks
	usable   [][]outLink   // by node; nil after a change
	routes   [][]pathLabel // by destination and node; nil after a change
	reported [][]pathLabel // the same, according to the events; nil during the first instant
	pending  bool          // reported must be compared at the end of the instant
}

// pathLabel is the best path from or to a node.
type pathLabel struct {
	cost time.Duration
	hops int
	next sim.NodeID // NoNode if there is no path
}

func (p pathLabel) sameRoute(q pathLabel) bool { return p.next == q.next && p.cost == q.cost }

func (r *replay) routeText(p pathLabel) string {
	if p.next == sim.NoNode {
		return "none"
	}
	return fmt.Sprintf("via %s with metric %v", r.Name(p.next), p.cost)
}

func newGlobalPaths(r *replay, views []linkView) *globalPaths {
	return &globalPaths{
		replay: r, views: views, costs: r.costChanges(), stalls: newStalls(r), ranking: r.Mesh.Ranking(r.Scenario),
		running: make([]bool, len(views)), operator: map[pair]bool{}, routes: make([][]pathLabel, len(views)),
	}
}

// take must see each event before the views do.
func (g *globalPaths) take(e *trace.Event) *finding {
	if g.stalls.blind {
		return nil
	}
	if e.T > 0 && g.reported == nil || g.pending && e.T > g.change.T {
		if f := g.checkReports(); f != nil {
			return f
		}
	}
	if g.follow(e); e.Kind == trace.RouteChanged && !g.stalls.blind {
		return g.report(e)
	}
	return nil
}

// follow applies an event that changes nodes, links or blocks, and the rows of profiles up to its time.
func (g *globalPaths) follow(e *trace.Event) {
	if g.stalls.advance(e) {
		g.invalidate(e)
	}
	switch e.Kind {
	case trace.NodeUp, trace.NodeDown:
		if g.running[e.Node] = e.Kind == trace.NodeUp; e.Lose >= trace.LoseState {
			maps.DeleteFunc(g.operator, func(p pair, _ bool) bool { return p[0] == e.Node })
		}
	case trace.LinkUp, trace.LinkDown:
	case trace.Action:
		if !g.changesBlock(e) {
			return
		}
		g.operator[pair{e.Node, e.Peer}] = !g.Overrides(e)
	case trace.FaultBegin, trace.FaultEnd:
		if len(g.costs[e.Seq]) == 0 {
			return
		}
		for _, c := range g.costs[e.Seq] {
			g.views[c.From].link(c.To).cost = c.cost
		}
	default:
		return
	}
	g.invalidate(e)
}

func (g *globalPaths) invalidate(e *trace.Event) {
	g.change, g.pending, g.usable = e, true, nil
	clear(g.routes)
}

// changesBlock reports whether an event is an action that begins or ends a block.
func (r *replay) changesBlock(e *trace.Event) bool {
	_, blocks := r.Obeyed(e).(schema.Block)
	return blocks || r.Overrides(e)
}

// changing reports whether a packet is sent in the middle of a change, whose further events the
// routes may already reflect.
func (g *globalPaths) changing(e *trace.Event) bool {
	if g.stalls.blind || g.stalls.rowBegan == e.T { // no event says when a row takes effect within its instant
		return true
	}
	if g.change == nil || g.change.T != e.T {
		return false
	}
	return slices.ContainsFunc(g.Index.Briefs[e.Seq:g.eventsUntil(e.T)], func(b record.Brief) bool {
		return b.Kind == trace.NodeUp || b.Kind == trace.LinkUp || b.Kind == trace.LinkDown
	})
}

// eventsUntil returns the number of events up to the end of an instant.
func (r *replay) eventsUntil(t clock.Time) int {
	return sort.Search(len(r.Events), func(i int) bool { return r.Index.Briefs[i].T > t })
}

func (g *globalPaths) report(e *trace.Event) *finding {
	if len(g.reported) == 0 {
		return nil
	}
	was, now := &g.reported[e.Destination][e.Node], pathLabel{cost: time.Duration(e.Metric), next: e.Next}
	if was.sameRoute(now) || !g.pending || g.change.T != e.T {
		return record.Violation("R8", e, "%s's route to %s is reported as changed, but it stays %s", g.Name(e.Node), g.Name(e.Destination), g.routeText(*was))
	}
	*was = now
	return nil
}

// checkReports checks that the events of the last instant reported exactly the routes that changed.
func (g *globalPaths) checkReports() *finding {
	first := g.reported == nil
	if g.pending = false; first {
		g.reported = [][]pathLabel{}
	}
	if len(g.views) > maxComparedNodes {
		return nil
	}
	for to := range sim.NodeID(len(g.views)) {
		routes := g.to(to)
		if first {
			g.reported = append(g.reported, slices.Clone(routes))
		}
		for from, want := range routes {
			got, rule := g.reported[to][from], "R8"
			if got.sameRoute(want) {
				continue
			}
			if got.cost == want.cost && slices.ContainsFunc(g.usable[from], func(l outLink) bool { return l.to == got.next && l.cost+routes[l.to].cost == want.cost }) {
				rule = "R16"
			}
			return record.Violation(rule, g.change, "after a change, the shortest path from %s to %s is reported as %s; expected: %s", g.Name(sim.NodeID(from)), g.Name(to), g.routeText(got), g.routeText(want))
		}
	}
	return nil
}

// findUsable lists the links that shortest_path may use. A radio link needs its reverse.
func (g *globalPaths) findUsable() {
	g.usable = make([][]outLink, len(g.views))
	for from := range sim.NodeID(len(g.views)) {
		g.usable[from] = slices.DeleteFunc(slices.Clone(g.views[from].links), func(l outLink) bool {
			if g.IsRadio(from, l.to) {
				if back := g.views[l.to].link(from); back == nil || back.down {
					return true
				}
			}
			return l.down || !g.running[from] || !g.running[l.to] || g.operator[pair{from, l.to}] || g.operator[pair{l.to, from}]
		})
	}
}

// to returns each node's route to a destination. Only a node without another path takes one with a stalled link.
func (g *globalPaths) to(destination sim.NodeID) []pathLabel {
	if known := g.routes[destination]; known != nil {
		return known
	}
	if g.usable == nil {
		g.findUsable()
	}
	labels := g.search(g.usable, destination)
	if stalled := g.stalls.stalled; len(stalled) > 0 {
		sending := make([][]outLink, len(g.usable))
		for from, links := range g.usable {
			sending[from] = slices.DeleteFunc(slices.Clone(links), func(l outLink) bool { return stalled[pair{sim.NodeID(from), l.to}] })
		}
		for from, detour := range g.search(sending, destination) {
			if detour.hops >= 0 {
				labels[from] = detour
			}
		}
	}
	g.routes[destination] = labels
	return labels
}

// search finds the routes over some links by the Bellman–Ford algorithm. Rank chooses among the
// next hops of least latency. After a link without latency, fewer hops must remain.
func (g *globalPaths) search(usable [][]outLink, destination sim.NodeID) []pathLabel {
	labels := slices.Repeat([]pathLabel{{hops: -1, next: sim.NoNode}}, len(g.views))
	labels[destination].hops = 0
	for changed := true; changed; {
		changed = false
		for from, links := range usable {
			for _, l := range links {
				p, rest := &labels[from], &labels[l.to]
				if cost := rest.cost + l.cost; rest.hops >= 0 && (p.hops < 0 || cost < p.cost || cost == p.cost && rest.hops+1 < p.hops) {
					p.cost, p.hops, changed = cost, rest.hops+1, true
				}
			}
		}
	}
	for from, links := range usable {
		for _, l := range links {
			p, rest := &labels[from], &labels[l.to]
			shortest := rest.hops >= 0 && rest.cost+l.cost == p.cost && (l.cost > 0 || rest.hops < p.hops)
			if shortest && (p.next == sim.NoNode || g.ranking.Of(sim.NodeID(from)).Less(l.to, p.next)) {
				p.next = l.to
			}
		}
	}
	return labels
}
