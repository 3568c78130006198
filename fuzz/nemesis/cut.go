package nemesis

import (
	"cmp"
	"slices"
	"time"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

const permanentCut = "permanent_cut"

const cutsInTurn = 2 // links that a seed takes in turn

// CutBusyLink returns s, or else the generator's scenario, with a link that fails for good. It prefers loaded links.
// The result is nil if the model allows no cut.
func (g *Generator) CutBusyLink(s *schema.Scenario, load Load) *schema.Scenario {
	s = cmp.Or(s, g.base)
	links := g.cuttable(s)
	if len(links) == 0 {
		return nil
	}
	shuffleByLoad(g.Rand, links, load)
	variant := g.Uint64()
	return g.cut(s, links[0], variant, g.cutTime())
}

// CutAfterStorm tests the failover of nodes that have seen failures before. The storm ends before the cut, because a later
// flap would announce it. The cut is no later than the others, so that the same timers suffice.
func (g *Generator) CutAfterStorm(load Load) *schema.Scenario { return g.cutAfterStorm(load, false) }

// CutAfterRestarts is CutAfterStorm for a link of a node that has restarted often, and kept its memory. A restart
// cancels timers, so that memory may claim that a timer is running which only the failover would need.
func (g *Generator) CutAfterRestarts(load Load) *schema.Scenario {
	return g.cutAfterStorm(load, true)
}

func (g *Generator) cutAfterStorm(load Load, manyRestarts bool) *schema.Scenario {
	if len(g.cuttable(g.base)) == 0 {
		return nil
	}
	until, middle := g.Until, g.From+g.round(g.span()/2)
	g.Until = middle
	s, keeper := g.storm(load, manyRestarts)
	g.Until = until
	if s == nil {
		return nil
	}
	links := g.cuttable(s)
	if len(links) == 0 {
		return nil
	}
	shuffleByLoad(g.Rand, links, load)
	isOfKeeper := func(p proposal) bool { return p.link.From == keeper || p.link.To == keeper }
	link := links[max(slices.IndexFunc(links, isOfKeeper), 0)]
	silent := g.Uint64() | 1 // if the model allows both sorts, the odd variants are silent
	if s = g.cut(s, link, silent, middle); s != nil {
		g.Added = s.Faults[len(g.base.Faults):]
	}
	return s
}

// CutInTurn is like CutBusyLink, but consecutive seeds take all links, and then all again with their next variants.
// A seed has the turns 0 and 1.
func (g *Generator) CutInTurn(turn uint64) *schema.Scenario {
	links := g.cuttable(g.base)
	if len(links) == 0 {
		return nil
	}
	position := firstTurn(g.base.Seed, cutsInTurn) + turn
	round, index := position/uint64(len(links)), position%uint64(len(links))
	return g.cut(g.base, links[index], round+index, g.cutTime()) // with the index, even one round has all variants
}

// cuttable returns the links that may fail for good, because whoever sends over them can take a detour.
func (g *Generator) cuttable(s *schema.Scenario) []proposal {
	needed := g.neededByBuiltInSenders()
	return without(g.withDetour(s), func(p proposal) bool { return needed[linkPart(p.link.From, p.link.To)] })
}

// withDetour returns the working links that have a detour despite the faults of s.
func (g *Generator) withDetour(s *schema.Scenario) (links []proposal) {
	k, allowed := g.firstAllowed(permanentCut)
	if !allowed || effective.LinksChange(s) || g.builtInRouting().OneHop {
		return nil
	}
	left := g.remainsAfter(slices.Concat(g.faults, s.Faults[len(g.faults):]))
	for _, pair := range g.targetPairs() {
		if !left.lost[linkPart(pair.From, pair.To)] && left.hasDetour(pair.Ends) {
			links = append(links, proposal{kind: k, node: pair.From, link: &pair})
		}
	}
	return links
}

// cutTime is in the second quarter of the time for faults. That is late enough for routes to exist,
// and early enough for slow timers to notice a cut.
func (g *Generator) cutTime() time.Duration {
	quarter := g.span() / 4
	return g.From + g.round(quarter+time.Duration(g.Int64N(int64(quarter+1))))
}

// cut adds the failure. The variant may be any number.
func (g *Generator) cut(s *schema.Scenario, p proposal, variant uint64, at time.Duration) *schema.Scenario {
	variants := g.cutVariants(*p.link)
	p.kind.at = func(*Generator, proposal) schema.FaultKind { return variants[variant%uint64(len(variants))] }
	p.at = at
	return g.extend(s, 1, func(int) proposal { return p })
}

// cutVariants returns the faults that may cut a link. The model's other kinds select them.
func (g *Generator) cutVariants(pair topology.LinkPair) (variants []schema.FaultKind) {
	announced, silent := g.allows("link_down"), g.allows("partition_twoway")
	switch {
	case g.builtInRouting().Plans: // it has no means of noticing a silent failure
		announced, silent = true, false
	case !announced && !silent:
		announced, silent = true, true
	}
	add := func(name string, from, to sim.NodeID, oneWay bool) {
		if announced {
			variants = append(variants, schema.LinkDown{Links: schema.LinkSet{name}})
		}
		if silent { // a partition of the two ends, because ETX would see total loss at once
			variants = append(variants, schema.Partition{Groups: [][]string{g.ids(from), g.ids(to)}, OneWay: oneWay})
		}
	}
	add(g.mesh.PairName(pair), pair.From, pair.To, false)

	// Many protocols assume that lasting links work both ways, so "default" doesn't select one-way cuts.
	wantsOneWay := slices.Contains(g.base.Fuzz.Kinds, "oneway_link")
	if back := g.mesh.Link(pair.To, pair.From); back != nil && wantsOneWay {
		for _, l := range []*topology.MeshLink{g.mesh.Link(pair.From, pair.To), back} {
			add(g.mesh.LinkName(l), l.From, l.To, true)
		}
	}
	return variants
}

func stopsLinks(f schema.FaultKind) bool { return is[schema.LinkDown](f) || is[schema.Partition](f) }

// cutViolations lists each cut, and each that lacks a detour. Shrinking may add no violation, so it can neither
// make a further fault permanent nor remove a detour.
func (m *Model) cutViolations() (all []Violation) {
	lasting := without(m.faults, func(f schema.Fault) bool { return f.Until != 0 || !stopsLinks(f.Kind) })
	if !m.allows(permanentCut) || len(lasting) == 0 {
		return nil
	}
	left := m.remainsAfter(m.faults)
	for _, f := range lasting {
		all = append(all, Violation{Fault: f.Name, Key: permanentCut})
		if len(without(m.linksCutBy(f.Kind), left.hasDetour)) > 0 {
			all = append(all, Violation{Fault: f.Name, Key: "detour"})
		}
	}
	return all
}
