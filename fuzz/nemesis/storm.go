package nemesis

import (
	"cmp"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Storm returns the scenario with adjacent links that often go down briefly, while they lose and reorder packets.
// Routing updates are then lost, or overtaken by later ones. Some storms also restart nodes, or crash one for good.
//
// Each ingredient needs its kind in the model, and is sampled separately, because one can hide the bugs that another
// would reveal. The result is nil if no link may go down.
func (g *Generator) Storm(load Load) *schema.Scenario {
	s, _ := g.storm(load, false)
	return s
}

const keepingCrash = "crash_keep_state"

// storm is Storm. With manyRestarts, nodes restart often. One of them, the keeper, always keeps its memory.
// It is sim.NoNode if the model allows no such restart.
func (g *Generator) storm(load Load, manyRestarts bool) (s *schema.Scenario, keeper sim.NodeID) {
	outages := without(g.kinds, func(k kind) bool { return !slices.Contains(linkOutages, k.name) })
	pairs := g.targetPairs()
	if len(outages) == 0 || len(pairs) == 0 {
		return nil, sim.NoNode
	}
	links := g.stormLinks(pairs, load)
	meanUptime := g.logUniform(g.span()>>4, g.span()>>2)
	meanOutage := max(meanUptime>>(1+g.IntN(6)), 1)

	all := g.recurring(onEach(links, pick(g, outages)), meanOutage, meanUptime)
	if k, allowed := g.firstAllowed("loss"); allowed && g.usually() {
		all = append(all, g.extraLoss(k, links)...)
	}
	if k, allowed := g.firstAllowed("delay"); allowed && g.usually() {
		all = append(all, g.jitter(k, links)...)
	}
	if manyRestarts {
		meanUptime /= 4
	}
	if k, allowed := g.firstAllowed(nodeOutages...); allowed && (manyRestarts || !g.usually()) {
		all = append(all, g.recurring([]proposal{{kind: k}}, meanOutage, meanUptime)...)
	}
	keeper = sim.NoNode
	if k, allowed := g.firstAllowed(keepingCrash); allowed && manyRestarts {
		keeper = pick(g, []sim.NodeID{links[0].From, links[0].To})
		all = append(all, g.recurring([]proposal{{kind: k}}, meanOutage, meanUptime)...)
	}
	if k, allowed := g.firstAllowed(permanentCrash); allowed && g.usually() {
		all = append(all, proposal{kind: k, at: g.Until - g.logUniform(g.span()>>6, g.span()>>1)})
	}
	slices.SortStableFunc(all, func(a, b proposal) int { return cmp.Compare(a.at, b.at) })
	s = g.extend(g.base, len(all), func(i int) proposal {
		p := all[i]
		link := cmp.Or(p.link, new(pick(g, links)))
		p.node = pick(g, []sim.NodeID{link.From, link.To})
		if keeper != sim.NoNode && p.kind.name == keepingCrash {
			p.node = keeper
		} else if p.node == keeper && p.link == nil { // any other crash would wipe its memory
			p.node = otherEnd(link.Ends, keeper)
		}
		return p
	})
	return s, keeper
}

func otherEnd(link topology.Ends, node sim.NodeID) sim.NodeID {
	if link.From == node {
		return link.To
	}
	return link.From
}

// usually returns true three times in four.
func (g *Generator) usually() bool { return g.IntN(4) > 0 }

// stormLinks returns the links nearest to a random one. Scattered outages would seldom interact in a large mesh.
func (g *Generator) stormLinks(pairs []topology.LinkPair, load Load) []topology.LinkPair {
	links := []topology.LinkPair{g.stormCentre(pairs, load)}
	for i := 0; i < len(links); i++ {
		ends := []sim.NodeID{links[i].From, links[i].To}
		for _, p := range pairs {
			touches := slices.Contains(ends, p.From) || slices.Contains(ends, p.To)
			if touches && len(links) < maxSustainedLinks && !slices.Contains(links, p) {
				links = append(links, p)
			}
		}
	}
	return links
}

// stormCentre picks a link. In a large mesh it prefers loaded ones, since on-demand routing has no routes elsewhere.
func (g *Generator) stormCentre(pairs []topology.LinkPair, load Load) topology.LinkPair {
	if !g.isLarge() {
		return pick(g, pairs)
	}
	candidates := onEach(pairs, kind{})
	shuffleByLoad(g.Rand, candidates, load)
	return *candidates[0].link
}

// onEach proposes a kind of fault on each link.
func onEach(links []topology.LinkPair, k kind) (series []proposal) {
	for i := range links {
		series = append(series, proposal{kind: k, link: &links[i]})
	}
	return series
}

// maxJitter is the largest mean delay that a storm adds to a link.
func (g *Generator) maxJitter() time.Duration { return g.span() >> 5 }
