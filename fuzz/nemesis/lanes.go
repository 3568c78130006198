package nemesis

import (
	"math/bits"
	"slices"
	"time"

	"meshsim/sim"
)

// Outages are planned in ticks, and then scaled to the time for faults.
const (
	lanes      = 6
	maxRolling = 2<<lanes - 2        // outages that fill all lanes
	shortening = 8                   // divides the length of a postponed outage
	laneTicks  = shortening << lanes // so that the shortest outage has one tick
)

// slot is the interval [from, until) of an outage, in ticks.
type slot struct {
	part        part
	from, until int
}

// inLanes gives each part its outage within the span.
func (r *roller) inLanes(parts []proposal, span time.Duration) (outages []proposal) {
	k, allowed := r.firstAllowed(r.outageKinds...)
	if !allowed {
		return nil
	}
	slots, ticks := r.planSlots(parts)
	timeOf := func(tick int) time.Duration {
		t, total := time.Duration(tick), time.Duration(ticks)
		return r.From + r.round(span/total*t+span%total*t/total) // span*t could overflow
	}
	for i, p := range parts {
		from, until := timeOf(slots[i].from), timeOf(slots[i].until)
		missesAction := p.link == nil && r.actsBetween(p.node, from, until)
		if from < until && !missesAction {
			p.kind, p.at, p.length = k, from, until-from
			outages = append(outages, p)
		}
	}
	return outages
}

// planSlots returns the slot of each part, and the length of the plan. Two parts divide the time between them, the
// next four divide it again, then eight, and so on. Each of these lanes has one part down at a time, so one run tests
// all time scales. An outage that clashes with longer ones is postponed until the lanes have ended, and happens alone.
func (r *roller) planSlots(parts []proposal) (slots []slot, ticks int) {
	shift := r.random.IntN(maxRolling)
	ticks = laneTicks
	for i, p := range parts {
		slotsInLane := 1 << (bits.Len(uint(i+2)) - 1)
		length := laneTicks / slotsInLane
		from := (i + shift) % slotsInLane * length
		down := downAt(slots, from) // they stay down throughout, because slots nest
		exceedsMaxDown := p.link == nil && r.exceedsMaxDown(append(down, p.part()))
		if exceedsMaxDown || r.cutsDetour(p.part(), down) {
			from, length = ticks, length/shortening
			ticks += length
		}
		slots = append(slots, slot{p.part(), from, from + length})
	}
	return slots, ticks
}

func downAt(slots []slot, tick int) (down []part) {
	for _, s := range slots {
		if s.from <= tick && tick < s.until {
			down = append(down, s.part)
		}
	}
	return down
}

func (m *Model) exceedsMaxDown(nodes []part) bool {
	isClient := func(node part) bool { return m.clients[node[0]] }
	return len(without(nodes, isClient)) > m.maxDown
}

// cutsDetour reports whether losing p splits the mesh further while other parts are down than it does alone.
// Their outages would then test no detour.
func (g *Generator) cutsDetour(p part, down []part) bool {
	splits := func(others []part) int { return g.componentsWithout(append(others, p)) - g.componentsWithout(others) }
	together := splits(down)
	return together > 0 && together > splits(nil)
}

// componentsWithout counts the connected components of the mesh while a few parts are down. It uses union-find,
// because a schedule asks hundreds of times, and building a graph for each would be slow.
func (g *Generator) componentsWithout(down []part) (components int) {
	isUp := make([]bool, len(g.mesh.Nodes))
	parent := make([]sim.NodeID, len(g.mesh.Nodes))
	for n := range sim.NodeID(len(parent)) {
		parent[n], isUp[n] = n, !slices.Contains(down, nodePart(n))
		if isUp[n] {
			components++
		}
	}
	root := func(n sim.NodeID) sim.NodeID {
		for ; parent[n] != n; n = parent[n] {
			parent[n] = parent[parent[n]]
		}
		return n
	}
	for _, l := range g.pairs {
		if components == 1 { // skips most links of a dense mesh
			break
		}
		works := isUp[l.From] && isUp[l.To] && !slices.Contains(down, linkPart(l.From, l.To))
		if a, b := root(l.From), root(l.To); works && a != b {
			parent[b] = a
			components--
		}
	}
	return components
}
