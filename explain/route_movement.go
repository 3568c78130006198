package explain

import (
	"sync"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// maxLinkChecks bounds the searches for paths, since a large field may drop a packet at every turn.
const maxLinkChecks = 5_000_000

// movementFinder finds the losses that movement caused. It reads the mesh's contacts, because no event
// tells which links are missing at the start, or break while a fault keeps them down.
type movementFinder struct {
	field      func() *fieldLinks // nil unless nodes move
	linkChecks int
}

type fieldLinks struct {
	neighbours [][]sim.NodeID
	contacts   map[nodePair][]world.Contact // a link without any is always in range
}

func newMovementFinder(s *schema.Scenario, nodes int) movementFinder {
	if len(s.Mobility) == 0 {
		return movementFinder{}
	}
	return movementFinder{field: sync.OnceValue(func() *fieldLinks {
		field := &fieldLinks{neighbours: neighboursOf(s, nodes), contacts: map[nodePair][]world.Contact{}}
		if m, err := topology.New(s); err == nil { // otherwise its run reports the error
			for _, c := range m.Contacts {
				link := nodePair{c.From, c.To}
				field.contacts[link] = append(field.contacts[link], c)
			}
		}
		return field
	})}
}

// rangeAt reports whether a link is in range at a time, and whether it has been so by then.
func (f *fieldLinks) rangeAt(link nodePair, t clock.Time) (isInRange, wasInRange bool) {
	if len(f.contacts[link]) == 0 {
		return true, true
	}
	for _, c := range f.contacts[link] {
		if c.Start <= t && t < c.End {
			return true, true
		}
		wasInRange = wasInRange || c.Start < c.End && c.End <= t
	}
	return false, wasInRange
}

// ofDrop says how movement caused a drop, or returns "" if it didn't.
func (f *movementFinder) ofDrop(e *trace.Event) string {
	if f.field == nil || e.Kind != trace.EnvelopeDropped {
		return ""
	}
	switch e.Reason {
	case trace.NoRoute:
		return f.ofRoute(e.Node, e.Destination, e.T)
	case trace.LinkIsDown:
		link := nodePair{e.Node, e.Peer}
		if e.ByReceiver() {
			link = nodePair{e.Peer, e.Node}
		}
		if isInRange, wasInRange := f.field().rangeAt(link, e.T); wasInRange && !isInRange {
			return "movement broke the link"
		}
	}
	return ""
}

// ofRoute returns a cause if no path is in range, but one would be with the links that movement has broken.
func (f *movementFinder) ofRoute(from, to sim.NodeID, t clock.Time) string {
	joinsTwoNodes := from >= 0 && to >= 0
	if f.field == nil || !joinsTwoNodes || f.linkChecks > maxLinkChecks {
		return ""
	}
	field := f.field()
	neighbours := func(n sim.NodeID) []sim.NodeID { return field.neighbours[n] }
	hasPath := func(withBrokenLinks bool) bool {
		tree := forwarding.NewSearchTree(len(field.neighbours))
		tree.Search(from, neighbours, func(a, b sim.NodeID) bool {
			f.linkChecks++
			isInRange, wasInRange := field.rangeAt(nodePair{a, b}, t)
			return isInRange || withBrokenLinks && wasInRange
		})
		return tree.Reaches(to)
	}
	if hasPath(false) || !hasPath(true) {
		return ""
	}
	return "movement left no path"
}
