package nemesis

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

const minRollingNodes = 13 // in a smaller mesh, random faults soon reach every node

// The kinds that take a part down for a while, in order of preference.
var (
	linkOutages = []string{"link_down", "oneway_link"}
	nodeOutages = []string{"crash_lose_state", "crash_keep_state", "crash_kill", "pause"}
)

const permanentCrash = "permanent_crash"

func (m *Model) isLarge() bool { return len(m.mesh.Primary()) >= minRollingNodes }

// RollLinks returns the scenario with up to maxRolling links down once, and a final crash; see roll.
// It returns nil for a small mesh, or if the model allows neither.
func (g *Generator) RollLinks(load Load) *schema.Scenario {
	if !g.isLarge() {
		return nil
	}
	var links []proposal
	for _, pair := range g.targetPairs() {
		links = append(links, proposal{node: pair.From, link: &pair})
	}
	return g.newRoller(linkOutages).roll(links, load, g.longDetour)
}

// RollNodes is like RollLinks for nodes.
func (g *Generator) RollNodes(load Load) *schema.Scenario {
	if !g.isLarge() {
		return nil
	}
	r := g.newRoller(nodeOutages)
	var nodes []proposal
	for _, node := range without(g.targets, r.isAdversary) {
		nodes = append(nodes, proposal{node: node})
	}
	return r.roll(nodes, load, g.cutVertex)
}

// targetPairs returns the links between nodes that aren't spared.
func (g *Generator) targetPairs() []topology.LinkPair {
	return without(g.pairs, func(p topology.LinkPair) bool { return !g.mayTarget(p.From) || !g.mayTarget(p.To) })
}

func (m *Model) firstAllowed(names ...string) (k kind, found bool) {
	for _, name := range names {
		if i := slices.IndexFunc(m.kinds, func(k kind) bool { return k.name == name }); i >= 0 {
			return m.kinds[i], true
		}
	}
	return kind{}, false
}

func (m *Model) allows(names ...string) bool {
	_, found := m.firstAllowed(names...)
	return found
}

// roller generates one schedule of rolling outages.
type roller struct {
	*Generator
	outageKinds []string
	random      *rand.Rand // its own, so that the order doesn't depend on earlier schedules

	// Expectations may rely on attacks and actions, which a node that is down would miss.
	adversaries []sim.NodeID
	actions     map[sim.NodeID][]time.Duration
}

func (g *Generator) newRoller(outageKinds []string) *roller {
	r := &roller{
		Generator: g, outageKinds: outageKinds, actions: map[sim.NodeID][]time.Duration{},
		random: rand.New(&source{stream: g.base.Seed.Stream("nemesis/rolling/" + outageKinds[0])}),
	}
	mesh, _ := topology.New(g.base) // the scenario is valid; g.mesh could have other random adversaries
	r.adversaries = mesh.Named([]string{schema.Adversaries})
	for _, a := range g.base.Actions {
		for _, node := range mesh.Named([]string{a.Node}) {
			r.actions[node] = append(r.actions[node], a.At)
		}
	}
	return r
}

func (r *roller) isAdversary(node sim.NodeID) bool {
	_, found := slices.BinarySearch(r.adversaries, node)
	return found
}

func (r *roller) actsBetween(node sim.NodeID, from, until time.Duration) bool {
	return slices.ContainsFunc(r.actions[node], func(at time.Duration) bool { return from <= at && at <= until })
}

// roll takes each part down once. If the model allows it, a node then crashes for good.
func (r *roller) roll(parts []proposal, load Load, rule victimRule) *schema.Scenario {
	if len(parts) == 0 {
		return nil
	}
	shuffleByLoad(r.random, parts, load)
	parts = parts[:min(len(parts), maxRolling)]
	span := r.span()
	permanent, endsForGood := r.firstAllowed(permanentCrash)
	if endsForGood {
		span = r.round(span - max(span/100, 1))
	}
	all := r.inLanes(parts, span)
	if endsForGood {
		if victim, found := r.victim(rule, parts, r.From+span); found {
			all = append(all, proposal{kind: permanent, node: victim, at: r.From + span})
		}
	}
	return r.extend(r.base, len(all), func(i int) proposal { return all[i] })
}

// shuffleByLoad puts the parts in a random order, in which loaded ones tend to come first.
func shuffleByLoad(random *rand.Rand, parts []proposal, load Load) {
	idle := int64(loadPerFlow/len(parts)) + 1 // an idle part may hold state, or be a backup
	rank := map[part]int64{}
	for _, p := range parts {
		rank[p.part()] = random.Int64() / (idle + load[p.part()])
	}
	slices.SortStableFunc(parts, func(a, b proposal) int { return cmp.Compare(rank[a.part()], rank[b.part()]) })
}

// round truncates a time to a power of ten of at most a thousandth of the span, so that it is easy to read.
func (m *Model) round(d time.Duration) time.Duration {
	unit := time.Duration(1)
	for 10*unit <= m.span()/1000 {
		unit *= 10
	}
	return d.Truncate(unit)
}

func (p proposal) part() part {
	if p.link == nil {
		return nodePart(p.node)
	}
	return linkPart(p.link.From, p.link.To)
}
