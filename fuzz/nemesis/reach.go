package nemesis

import (
	"cmp"
	"time"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
)

// longOutage is the time for which a node or link must be down to count as tried.
// It is a twentieth of the time for faults, and at least the dead interval. A temporary partition never counts.
func (m *Model) longOutage() time.Duration { return max(m.round(m.span()/20), m.deadInterval(), 1) }

// deadInterval is the time after which the routing gives up on a silent neighbour, or 0 if it sends no hellos.
func (m *Model) deadInterval() time.Duration {
	s := m.scenario.WithDefaults()
	if !effective.Strategy(s).Learns {
		return 0
	}
	return effective.DeadInterval(s)
}

// Untried returns the empty tally to which a campaign adds the Reach of each seed.
func (m *Model) Untried() tally.Untried {
	u := tally.Untried{MinNS: int64(m.longOutage()), IsDeadInterval: m.longOutage() == m.deadInterval()}
	if m.deadInterval() > m.span()/10*3 { // in a sparse mesh, no rolling outage is longer, and hardly any other
		u.FaultTime = m.span()
	}
	return u
}

// Reach says which nodes and links the generated faults took down for long, and which for good.
// It omits those that the model's kinds never take down.
func (g *Generator) Reach(faults []schema.Fault) tally.Reach {
	long, permanent := g.partsDown(faults)
	empty := func() tally.Parts { return tally.Parts{Nodes: tally.Tried{}, Links: tally.Tried{}} }
	r := tally.Reach{Long: empty(), Permanent: empty(), Spared: empty(), CustomRouting: g.Routing.IsCustom}
	if forGood := g.allows(permanentCrash); forGood || g.allows(nodeOutages...) {
		for _, n := range g.mesh.Primary() {
			switch name := g.mesh.Nodes[n].ID; {
			case g.clients[n]:
			case !g.mayTarget(n):
				r.Spared.Nodes[name] = false
			default:
				r.Long.Nodes[name] = long[nodePart(n)]
				if forGood {
					r.Permanent.Nodes[name] = permanent[nodePart(n)]
				}
			}
		}
	}
	if forGood := g.allows(permanentCut); forGood || g.allows(linkOutages...) {
		for _, pair := range g.pairs {
			name, link := g.mesh.PairName(pair), linkPart(pair.From, pair.To)
			if !g.mayTarget(pair.From) || !g.mayTarget(pair.To) {
				r.Spared.Links[name] = false
				continue
			}
			r.Long.Links[name] = long[link]
			if forGood {
				r.Permanent.Links[name] = permanent[link]
			}
		}
	}
	r.Detours = g.detours()
	return r
}

// partsDown returns the parts that generated faults took down for a longOutage, and those that stayed down.
func (g *Generator) partsDown(faults []schema.Fault) (long, permanent map[part]bool) {
	long, permanent = map[part]bool{}, map[part]bool{}
	linkKind, _ := g.firstAllowed(linkOutages...)
	minLength := g.longOutage()
	for _, f := range faults {
		kind := g.KindOf(f.Name)
		mark := func(p part) {
			long[p] = long[p] || cmp.Or(f.Until, g.end)-f.At >= minLength
			permanent[p] = permanent[p] || kind == permanentCrash || kind == permanentCut
		}
		for _, o := range g.outages(f) {
			mark(nodePart(o.node))
		}
		// A temporary outage of one direction counts only if the model allows no more.
		if kind == linkKind.name || kind == permanentCut {
			for _, link := range g.linksCutBy(f.Kind) {
				mark(linkPart(link.From, link.To))
			}
		}
	}
	return long, permanent
}

// detours says of each link that may fail for good whether it has a detour. It is nil if something else rules out all cuts.
func (g *Generator) detours() tally.Tried {
	if !g.allows(permanentCut) || effective.LinksChange(g.base) || g.builtInRouting().OneHop {
		return nil
	}
	all := tally.Tried{}
	for _, pair := range g.targetPairs() {
		all[g.mesh.PairName(pair)] = false
	}
	for _, p := range g.withDetour(g.base) {
		all[g.mesh.PairName(*p.link)] = true
	}
	return all
}
