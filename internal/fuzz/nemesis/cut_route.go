package nemesis

import (
	"cmp"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// Routes counts the packets of each traffic entry on each link of a run.
type Routes map[routeHop]int64

type routeHop struct {
	flow      string // "" for the packets of protocols and programs
	link      part
	isUnicast bool
}

// RoutesOf returns the routes of a run.
func RoutesOf(events []trace.Event) Routes {
	routes := Routes{}
	for i := range events {
		if e := &events[i]; e.Kind == trace.EnvelopeTransmitted && e.Peer >= 0 {
			routes[routeHop{e.Flow.Name, linkPart(e.Node, e.Peer), e.Destination >= 0}]++
		}
	}
	return routes
}

// load returns the packets on each link. They belong to the selected unicast traffic, or else to the selected
// broadcasts, or else to anything.
func (r Routes) load(selects func(flow string) bool) Load {
	unicast, selected, all := Load{}, Load{}, Load{}
	for hop, packets := range r {
		all[hop.link] += packets
		if hop.flow == "" || !selects(hop.flow) {
			continue
		}
		selected[hop.link] += packets
		if hop.isUnicast {
			unicast[hop.link] += packets
		}
	}
	switch {
	case len(unicast) > 0:
		return unicast
	case len(selected) > 0:
		return selected
	}
	return all
}

// HasDefaultKinds reports whether a scenario leaves the kinds of faults to meshsim, or only adds some.
func HasDefaultKinds(s *scenarios.Scenario) bool {
	return s.Fuzz == nil || len(s.Fuzz.Kinds) == 0 || slices.Contains(s.Fuzz.Kinds, "default")
}

// CutRoute returns the generator's scenario with a silent, permanent cut on the routes of some traffic entries.
// It takes a busy link that has a detour, and that no earlier call has taken. The result is nil if there is none.
// The default kinds allow this cut, although they allow no other permanent one.
func (g *Generator) CutRoute(routes Routes, selects func(flow string) bool) *scenarios.Scenario {
	cutter := g.withCuts()
	load := routes.load(selects)
	isUnfit := func(p proposal) bool { return len(load) > 0 && load[p.part()] == 0 || g.routeCuts[p.part()] }
	links := without(cutter.cuttable(cutter.base), isUnfit)
	if len(links) == 0 {
		return nil
	}
	// Seeds take different links, but rarely one that only a detour around an earlier fault has used.
	rank := map[part]int64{}
	for _, p := range links {
		rank[p.part()] = load[p.part()] * (100 + g.Int64N(100))
	}
	g.Shuffle(len(links), func(i, j int) { links[i], links[j] = links[j], links[i] })
	link := slices.MaxFunc(links, func(a, b proposal) int { return cmp.Compare(rank[a.part()], rank[b.part()]) })
	silent := slices.IndexFunc(cutter.cutVariants(*link.link), is[schema.Partition])
	if silent < 0 {
		return nil
	}
	g.routeCuts[link.part()] = true
	earliest := g.From + g.round(g.span()/4) // of cutTime, which leaves the most time to outlast a limit
	s := cutter.cut(cutter.base, link, uint64(silent), earliest)
	g.Added = cutter.Added
	g.serial = cutter.serial
	return s
}

// withCuts returns a copy of the generator in which the default kinds include permanent cuts. Its scenario names
// that kind, so that shrinking keeps the detour of a cut.
func (g *Generator) withCuts() *Generator {
	cutter := *g
	if g.allows(permanentCut) || !HasDefaultKinds(g.base) {
		return &cutter
	}
	model := *g.Model
	model.kinds = slices.Concat(g.kinds, without(kinds, func(k kind) bool { return k.name != permanentCut }))
	cutter.Model = &model
	cutter.base = g.base.Clone()
	named := cutter.base.Fuzz.Kinds
	if len(named) == 0 {
		named = []string{"default"}
	}
	cutter.base.Fuzz.Kinds = append(slices.Clip(named), permanentCut)
	return &cutter
}
