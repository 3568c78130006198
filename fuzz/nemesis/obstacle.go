package nemesis

import (
	"slices"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// Obstacle says why no seed can have a kind of fault. It returns "" if it knows no such reason.
func (g *Generator) Obstacle(name string) string {
	k := kinds[slices.IndexFunc(kinds, func(k kind) bool { return k.name == name })]
	hasTarget := func(test func(sim.NodeID) bool) bool { return slices.ContainsFunc(g.targets, test) }
	mayBeHit := func(n sim.NodeID) bool { return g.mayCrash(n) && (!k.needsHosts || g.isHost(n)) }
	isCrash := slices.ContainsFunc(g.crashes, func(k kind) bool { return k.name == name }) || name == permanentCrash
	switch {
	case k.needsHosts && !slices.ContainsFunc(g.mesh.Primary(), g.isHost):
		return "it needs a host program, and no node has one"
	case len(g.targets) == 0:
		return "fuzz.spare covers every node"
	case k.needsHosts && !hasTarget(g.isHost):
		return "fuzz.spare covers every host"
	case isCrash && !hasTarget(mayBeHit):
		return "only clients could crash, and fuzz.crash_clients is false"
	case k.needsDisks && !hasTarget(func(n sim.NodeID) bool { return g.mayCrash(n) && g.hasDisk(g.mesh.Nodes[n].ID) }):
		return "every private disk belongs to a client or to a node in fuzz.spare"
	case name == permanentCut:
		return g.cutObstacle()
	case k.onLink != nil:
		return g.linkObstacle(k)
	case len(g.mesh.Primary()) < 2 && (k.is(schema.Partition{}) || k.is(schema.Partition{OneWay: true})):
		return "the mesh has only one node"
	}
	return ""
}

func (g *Generator) linkObstacle(k kind) string {
	pairs := g.targetPairs()
	isWired := func(p topology.LinkPair) bool { return !g.mesh.Link(p.From, p.To).Radio }
	switch {
	case len(pairs) == 0 && g.linksVary():
	case len(g.pairs) == 0:
		return "the mesh has no link"
	case len(pairs) == 0:
		return "every link has an endpoint in fuzz.spare"
	case k.needsWires && !slices.ContainsFunc(pairs, isWired):
		return "it needs a wired link, and there are only radio links" + g.outsideSpare()
	}
	return ""
}

// cutObstacle says why cuttable finds no link in the generator's scenario, or returns "".
func (g *Generator) cutObstacle() string {
	switch obstacle := g.linkObstacle(kind{}); {
	case obstacle != "":
		return obstacle
	case effective.LinksChange(g.base):
		return "with mobility or a contact plan, no link is certain to have a backup path"
	case g.builtInRouting().OneHop:
		return "routing.strategy sends over one hop only, so it can't use a backup path"
	case len(g.cuttable(g.base)) > 0 || g.linksVary():
		return ""
	case len(g.withDetour(g.base)) > 0:
		return "every link with a backup path carries traffic that a built-in node sends over one hop only"
	}
	return "no link" + g.outsideSpare() + " has a reliable two-way backup path"
}

// linksVary reports whether other seeds have other links, so that the shape of this mesh says nothing about theirs.
func (g *Generator) linksVary() bool {
	const samples = 8 // the links of a tiny mesh may often be the same by chance
	sameEnds := func(a, b topology.LinkPair) bool { return a.Ends == b.Ends }
	for i := range sim.Seed(samples) {
		other, err := topology.New(g.scenario.WithSeed(g.scenario.Seed + 1 + i))
		if err != nil || !slices.EqualFunc(other.Pairs(), g.pairs, sameEnds) {
			return true
		}
	}
	return false
}

func (g *Generator) outsideSpare() string {
	if len(g.spare) == 0 {
		return ""
	}
	return " outside fuzz.spare"
}
