package explain

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"meshsim/clock"
	"meshsim/explain/split"
	"meshsim/internal/protocol/forwarding"
	"meshsim/internal/text/human"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/effective/customcode"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

type nodePair = [2]sim.NodeID

// blockFinder finds the blocks that cut a route. Routing events don't name them, since a protocol only loses a neighbour.
type blockFinder struct {
	names      []string
	neighbours func() [][]sim.NodeID // nil if the scenario is unknown
	severs     func(fault string, from, to sim.NodeID) bool

	// These strategies don't route around a block.
	isShortestPath bool
	staticRoutes   map[nodePair]sim.NodeID

	since     map[nodePair]clock.Time // the blocks in force, by node and peer
	linksDown map[nodePair]bool
	nodesDown map[sim.NodeID]bool
	faults    []string // the active ones, since a partition cuts its links without an event

	causes     map[stoppedRoute]string              // a cache, until any of the above changes
	detourHops map[stoppedRoute]int                 // likewise
	unblocked  map[sim.NodeID]forwarding.SearchTree // likewise; the paths from a node if there were no blocks
	atDrop     map[uint64]string                    // by number of the event
}

// stoppedRoute is a route that ends at a node before its destination.
type stoppedRoute struct{ origin, end, destination sim.NodeID }

func newBlockFinder(names []string) *blockFinder {
	return &blockFinder{
		names: names, since: map[nodePair]clock.Time{}, linksDown: map[nodePair]bool{}, nodesDown: map[sim.NodeID]bool{},
		causes: map[stoppedRoute]string{}, detourHops: map[stoppedRoute]int{}, unblocked: map[sim.NodeID]forwarding.SearchTree{},
		atDrop: map[uint64]string{},
	}
}

// readScenario lets f search the mesh. p must have a scenario.
func (f *blockFinder) readScenario(p *RecordedRun, staticRoutes map[nodePair]sim.NodeID) {
	isBuiltIn := !customcode.Routes(p.described())
	f.isShortestPath = isBuiltIn && effective.Strategy(p.Scenario).Name == "shortest_path"
	f.staticRoutes = staticRoutes
	f.severs = split.Severs(p.Scenario)
	f.neighbours = sync.OnceValue(func() [][]sim.NodeID { return neighboursOf(p.Scenario, len(f.names)) })
}

// neighboursOf returns, by node, the nodes to which it ever has a link.
func neighboursOf(s *schema.Scenario, nodes int) [][]sim.NodeID {
	all := make([][]sim.NodeID, nodes)
	if m, err := topology.New(s); err == nil { // otherwise its run reports the error
		for i := range m.Links {
			l := &m.Links[i]
			all[l.From] = append(all[l.From], l.To)
		}
	}
	return all
}

func (f *blockFinder) observe(e *trace.Event) {
	switch pair := (nodePair{e.Node, e.Peer}); {
	case isBlock(e):
		f.since[pair] = e.T
	case e.Kind == trace.TrustUpdated && e.From == blocked && e.To != blocked:
		delete(f.since, pair)
	case e.Kind == trace.FaultBegin:
		f.faults = append(f.faults, e.Name)
	case e.Kind == trace.FaultEnd:
		f.faults = slices.DeleteFunc(f.faults, func(name string) bool { return name == e.Name })
	case e.Kind == trace.LinkDown, e.Kind == trace.LinkUp:
		f.linksDown[pair] = e.Kind == trace.LinkDown
	case e.Kind == trace.NodeDown, e.Kind == trace.NodeUp:
		f.nodesDown[e.Node] = e.Kind == trace.NodeDown
		if losesState(e) {
			maps.DeleteFunc(f.since, func(block nodePair, _ clock.Time) bool { return block[0] == e.Node })
		}
	default:
		if e.Kind == trace.EnvelopeDropped && len(f.since) > 0 && len(f.atDrop) < maxRecorded {
			f.noteDrop(e)
		}
		return
	}
	clear(f.causes)
	clear(f.detourHops)
	clear(f.unblocked)
}

func isBlock(e *trace.Event) bool {
	becomesBlocked := e.To == blocked && e.From != blocked
	return e.Kind == trace.TrustUpdated && becomesBlocked && namesItsNodes(e)
}

func (f *blockFinder) noteDrop(e *trace.Event) {
	var cause string
	switch e.Reason {
	case trace.Blocked:
		cause = f.describe(f.inForce(nodePair{e.Node, e.Origin}, nodePair{e.Node, e.Peer}, nodePair{e.Node, e.Destination}))
	case trace.HopLimit:
		cause = f.causeOfDetour(stoppedRoute{e.Origin, e.Origin, e.Destination}, int(delivery.Hops(e)))
	case trace.NoRoute:
		route := stoppedRoute{e.Origin, e.Node, e.Destination}
		if cause = f.causeOf(route); cause == "" && e.Destination >= 0 {
			cause = f.describe(f.ofNextHop(route))
		}
	}
	if cause != "" {
		f.atDrop[e.Seq] = cause
	}
}

// causeOf says who blocked whom and when, or returns "" unless blocks cut all paths that remain.
func (f *blockFinder) causeOf(r stoppedRoute) string {
	joinsTwoNodes := r.end >= 0 && r.destination >= 0
	if len(f.since) == 0 || f.neighbours == nil || !joinsTwoNodes {
		return ""
	}
	cause, isKnown := f.causes[r]
	if !isKnown {
		cause = f.describe(f.cutting(r))
		f.causes[r] = cause
	}
	return cause
}

// cutting returns the blocks on the edge of what a message can still reach, if its destination lies behind them.
func (f *blockFinder) cutting(r stoppedRoute) (blocks []nodePair) {
	tree := f.searchAroundBlocks(r)
	if tree.Reaches(r.destination) {
		return nil
	}
	isBeyond := func(_, to sim.NodeID) bool { return !tree.Reaches(to) }
	for from := range sim.NodeID(len(tree)) {
		if !tree.Reaches(from) {
			continue
		}
		for _, to := range f.neighbours()[from] {
			if !tree.Reaches(to) {
				blocks = append(blocks, f.onUsefulHop(r, from, to, isBeyond)...)
			}
		}
	}
	return blocks
}

// causeOfDetour says who blocked whom and when, or returns "" unless only blocks make a route exceed the hop limit.
func (f *blockFinder) causeOfDetour(r stoppedRoute, limit int) string {
	if f.neighbours == nil || r.end < 0 || r.destination < 0 {
		return ""
	}
	if f.unblocked[r.end] == nil {
		f.unblocked[r.end] = f.search(r.end, func(_, _ sim.NodeID) bool { return true })
	}
	shortest := f.unblocked[r.end].HopsTo(r.destination)
	if len(shortest) > limit {
		return ""
	}
	var blocks []nodePair
	for _, hop := range shortest {
		blocks = append(blocks, f.onHop(r, hop[0], hop[1])...)
	}
	if len(blocks) == 0 {
		return ""
	}
	if _, isKnown := f.detourHops[r]; !isKnown {
		f.detourHops[r] = len(f.searchAroundBlocks(r).HopsTo(r.destination))
	}
	if f.detourHops[r] <= limit {
		return ""
	}
	return f.describe(blocks)
}

// ofNextHop returns the blocks that can explain why a node has no route despite a detour.
func (f *blockFinder) ofNextHop(r stoppedRoute) []nodePair {
	if next, isStatic := f.staticRoutes[nodePair{r.end, r.destination}]; isStatic {
		return f.inForce(nodePair{r.end, next})
	}
	if !f.isShortestPath {
		return nil
	}
	return where(f.atEnd(r), func(block nodePair) bool { return block[0] == r.end })
}

// atEnd returns the blocks on the links by which a route could go on.
func (f *blockFinder) atEnd(r stoppedRoute) (blocks []nodePair) {
	if len(f.since) == 0 {
		return nil
	}
	isOnward := func(_, to sim.NodeID) bool { return to != r.end }
	for _, to := range f.neighbours()[r.end] {
		blocks = append(blocks, f.onUsefulHop(r, r.end, to, isOnward)...)
	}
	return blocks
}

// explain returns a line about the blocks that concern a route, or nil. It blames them only if they leave no detour.
func (f *blockFinder) explain(r stoppedRoute) []string {
	if cause := f.causeOf(r); cause != "" {
		return []string{"trust has cut the route: " + cause}
	}
	if blocks := f.atEnd(r); len(blocks) > 0 {
		return []string{fmt.Sprintf("blocks on the links of %s: %s", f.names[r.end], f.describe(blocks))}
	}
	return nil
}

// search follows the allowed links that are up.
func (f *blockFinder) search(start sim.NodeID, allows func(from, to sim.NodeID) bool) forwarding.SearchTree {
	tree := forwarding.NewSearchTree(len(f.names))
	neighbours := func(n sim.NodeID) []sim.NodeID { return f.neighbours()[n] }
	tree.Search(start, neighbours, func(from, to sim.NodeID) bool { return f.isUp(from, to) && allows(from, to) })
	return tree
}

// searchAroundBlocks follows the links that a route's messages can take from its end.
func (f *blockFinder) searchAroundBlocks(r stoppedRoute) forwarding.SearchTree {
	return f.search(r.end, func(from, to sim.NodeID) bool { return len(f.onHop(r, from, to)) == 0 })
}

func (f *blockFinder) isUp(from, to sim.NodeID) bool {
	isCut := slices.ContainsFunc(f.faults, func(fault string) bool { return f.severs(fault, from, to) })
	return !isCut && !f.linksDown[nodePair{from, to}] && !f.nodesDown[to]
}

// onHop returns the blocks that stop a route's messages on one link.
func (f *blockFinder) onHop(r stoppedRoute, from, to sim.NodeID) []nodePair {
	return f.inForce(nodePair{from, to}, nodePair{to, from}, nodePair{from, r.destination}, nodePair{to, r.origin})
}

// onUsefulHop is like onHop, but returns nil unless the link is up, and allowed links lead on to the destination.
func (f *blockFinder) onUsefulHop(r stoppedRoute, from, to sim.NodeID, allows func(from, to sim.NodeID) bool) []nodePair {
	blocks := f.onHop(r, from, to)
	if len(blocks) > 0 && f.isUp(from, to) && f.search(to, allows).Reaches(r.destination) {
		return blocks
	}
	return nil
}

func (f *blockFinder) inForce(candidates ...nodePair) []nodePair {
	return where(candidates, func(block nodePair) bool {
		_, found := f.since[block]
		return found
	})
}

func (f *blockFinder) describe(blocks []nodePair) string {
	const maxBlocks = 3
	if len(blocks) == 0 {
		return ""
	}
	slices.SortFunc(blocks, func(a, b nodePair) int {
		return cmp.Or(cmp.Compare(f.since[a], f.since[b]), slices.Compare(a[:], b[:]))
	})
	var texts []string
	for _, b := range slices.Compact(blocks) {
		at := time.Duration(f.since[b]).Round(time.Millisecond)
		texts = append(texts, fmt.Sprintf("%s blocked %s at %v", f.names[b[0]], f.names[b[1]], at))
	}
	return human.List(texts, maxBlocks)
}

// blocksRoute reports whether an event is a block between neighbours on the reported route from a to b.
func (s *eventFormatter) blocksRoute(e *trace.Event, a, b sim.NodeID) bool {
	if !isBlock(e) {
		return false
	}
	for hops, at := 0, a; hops < len(s.names) && at != sim.NoNode; hops++ { // the route may loop
		next := s.loops.reported.Next(at, b)
		blocksNext, isBlockedByNext := at == e.Node && next == e.Peer, at == e.Peer && next == e.Node
		if blocksNext || isBlockedByNext {
			return true
		}
		at = next
	}
	return false
}
