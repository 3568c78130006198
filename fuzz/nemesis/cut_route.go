package nemesis

import (
	"cmp"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	coreoutage "meshsim/verdict/outage"
)

// HasDefaultKinds reports whether a scenario leaves the kinds of faults to meshsim, or only adds some.
func HasDefaultKinds(s *schema.Scenario) bool {
	return s.Fuzz == nil || len(s.Fuzz.Kinds) == 0 || slices.Contains(s.Fuzz.Kinds, "default")
}

// MayCutRoutes reports whether the kinds of faults allow CutRoute. The default kinds do, although they allow no other permanent cut.
func (g *Generator) MayCutRoutes() bool { return g.allows(permanentCut) || HasDefaultKinds(g.base) }

// RouteCutTime is the earliest cutTime, which leaves the most time to outlast a limit.
func (g *Generator) RouteCutTime() time.Duration { return g.From + g.round(g.span()/4) }

// CutRoute returns the generator's scenario with a silent, permanent cut on a route of a subject.
// It takes a busy link that has a detour, and that no earlier call has taken. The result is nil if there is none.
func (g *Generator) CutRoute(subject coreoutage.Subject, routes *Routes) *schema.Scenario {
	cutter := g.withCuts()
	cuttable := cutter.cuttable(cutter.base)
	var links []proposal
	var load Load
	for _, load = range g.linksOf(subject, routes) {
		links = without(cuttable, func(p proposal) bool { return load[p.part()] == 0 || g.routeCuts[p.part()] })
		if len(links) > 0 {
			break
		}
	}
	if len(links) == 0 {
		return nil
	}
	// Seeds take different links, but rarely one that carries little of the traffic.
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
	s := cutter.cut(cutter.base, link, uint64(silent), g.RouteCutTime())
	g.Added = cutter.Added
	g.serial = cutter.serial
	return s
}

// HasCutRoute reports whether CutRoute has taken a link that is most certain to lie on a route of a subject.
func (g *Generator) HasCutRoute(subject coreoutage.Subject, routes *Routes) bool {
	choices := g.linksOf(subject, routes)
	for link := range g.routeCuts {
		if len(choices) > 0 && choices[0][link] > 0 {
			return true
		}
	}
	return false
}

// RouteObstacle says why CutRoute can't cut a route of a subject, and what would help. It returns "" if it can.
func (g *Generator) RouteObstacle(subject coreoutage.Subject, routes *Routes) string {
	var used Load
	if choices := g.linksOf(subject, routes); len(choices) > 0 {
		used = choices[0]
	}
	isAside := func(p proposal) bool { return used[p.part()] == 0 }
	cutter := g.withCuts()
	switch {
	case effective.LinksChange(g.base):
		return "with mobility or a contact plan, no link is certain to have a backup path, so write a permanent fault into the scenario"
	case g.builtInRouting().Plans:
		return "routing.strategy is told of every " + permanentCut + ", so use a strategy that learns its routes"
	case g.builtInRouting().OneHop:
		return "routing.strategy sends over one hop only, so use a strategy that can take a backup path"
	case len(without(cutter.cuttable(cutter.base), isAside)) > 0:
		return ""
	}
	cutter.targets = g.mesh.Primary()
	if spared := without(cutter.cuttable(cutter.base), isAside); len(spared) > 0 {
		ends := without([]sim.NodeID{spared[0].link.From, spared[0].link.To}, g.mayTarget)
		return "every link of its route that has a backup path has an endpoint in fuzz.spare, so remove " + human.And(g.mesh.NamesOf(ends)) +
			" from that list, or check a route with a link between other nodes"
	}
	intact, left := g.remainsAfter(nil), g.remainsAfter(g.faults)
	for _, p := range g.pairs {
		link := linkPart(p.From, p.To)
		isBlocked := left.lost[link] || !left.hasDetour(p.Ends)
		if used[link] > 0 && intact.hasDetour(p.Ends) && isBlocked {
			return "the scenario's own faults leave no link of its route with a backup path, so remove them, or add a backup link"
		}
	}
	return permanentCut + " found no link with a backup path on its route, so add a backup link over honest relays"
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
