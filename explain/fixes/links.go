package fixes

import (
	"cmp"
	"slices"

	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// linkProperty is a respect in which one link can be worse than the others.
type linkProperty struct {
	key     string
	flaw    string                     // what is wrong with such a link, if it can only be given the median, which is not its right value
	cost    func(*schema.Link) float64 // grows as the link gets worse
	improve func(entry *schema.Links, median schema.Link)
}

const (
	lossKey = "loss"
	mtuKey  = "mtu"
)

var linkProperties = []linkProperty{
	{
		key:     lossKey,
		cost:    func(l *schema.Link) float64 { return float64(l.Loss) },
		improve: func(e *schema.Links, _ schema.Link) { e.Loss = new(schema.Ratio) },
	},
	{
		key:     "bandwidth",
		flaw:    "low bandwidth",
		cost:    func(l *schema.Link) float64 { return costOfLimit(l.Bandwidth) },
		improve: func(e *schema.Links, median schema.Link) { e.Bandwidth = &median.Bandwidth },
	},
	{
		key:  "latency",
		flaw: "high latency",
		cost: func(l *schema.Link) float64 {
			mean, _ := topology.MeanLatency(l.Latency)
			return float64(mean)
		},
		improve: func(e *schema.Links, median schema.Link) { e.Latency = &median.Latency },
	},
	{
		key:     mtuKey,
		cost:    func(l *schema.Link) float64 { return costOfLimit(l.MTU) },
		improve: func(e *schema.Links, median schema.Link) { e.MTU = &median.MTU },
	},
}

const jumboMTU = 9000

// commonMTUs are those of Ethernet, jumbo frames and IP, and the largest that a scenario may set.
var commonMTUs = []int64{1500, jumboMTU, 65_535, 1_000_000_000}

// costOfLimit returns the cost of a capacity, where 0 means unlimited.
func costOfLimit[T ~int64](limit T) float64 {
	if limit <= 0 {
		return 0
	}
	return 1 / float64(limit)
}

// badLinks tries to improve the links that are far worse than most, and keeps as few changes as it can.
// It begins with the worst link that the mesh needs, since routes may well avoid the others.
func (c *Search) badLinks() []Trial {
	return c.improveLinks(func(p linkProperty) bool { return p.key != lossKey || !c.suspectsFaultsBeforeLoss() })
}

// suspectsFaultsBeforeLoss reports whether random loss must wait until faults and adversaries are ruled out. If most
// messages were lost in another way, a lossless link may pass only because it shifts the timing around an outage.
// A campaign's faults are never the mistake, and other schedules test its repairs.
func (c *Search) suspectsFaultsBeforeLoss() bool {
	hasOtherSuspects := len(c.Scenario.Faults)+len(c.Scenario.Adversaries) > 0 && !c.inFaultCampaign()
	return hasOtherSuspects && c.Original.ByLoss() && !c.failsByRandomLoss()
}

// postponedLossyLinks tries the links that badLinks has skipped.
func (c *Search) postponedLossyLinks() []Trial {
	if !c.suspectsFaultsBeforeLoss() {
		return nil
	}
	return c.improveLinks(func(p linkProperty) bool { return p.key == lossKey })
}

func (c *Search) improveLinks(selects func(linkProperty) bool) []Trial {
	m, err := topology.New(c.Scenario)
	if err != nil || len(m.Links) == 0 {
		return nil
	}
	release := c.reserveHalf()
	defer release()
	for _, property := range linkProperties {
		if !selects(property) || property.key == lossKey && !c.Original.Lossy {
			continue
		}
		if passed := c.firstPassing(c.linkRepairs(property, m)); passed != nil {
			release()
			return []Trial{c.narrow(passed[0])}
		}
	}
	return nil
}

// linkRepairs returns the repairs that improve one property of the worst links, the smallest first.
func (c *Search) linkRepairs(p linkProperty, m *scenarios.Mesh) (repairs []Repair) {
	needed, spare, median := p.suspects(m, c.Scenario.Link)
	for _, goal := range c.goals(p, median) {
		var all Repair
		for _, l := range slices.Concat(needed, spare) {
			all = append(all, p.change(m.Nodes[l.From].ID, m.Nodes[l.To].ID, goal))
		}
		for _, n := range slices.Compact([]int{min(1, len(needed)), len(needed), len(all)}) {
			if n > 0 {
				repairs = append(repairs, all[:n])
			}
		}
	}
	return repairs
}

// goals returns what a bad link should become: the median, or, in place of an unlimited mtu, each common one.
func (c *Search) goals(p linkProperty, median schema.Link) (goals []schema.Link) {
	if p.key != mtuKey || median.MTU != 0 {
		return []schema.Link{median}
	}
	if !c.Original.Oversized { // an unlikely cause is worth only one try
		return []schema.Link{{MTU: jumboMTU}}
	}
	for _, mtu := range commonMTUs {
		goals = append(goals, schema.Link{MTU: mtu})
	}
	return goals
}

// withSufficientMTU replaces a trial that lifts the mtu of all links by the smallest common mtu that does as well.
func (c *Search) withSufficientMTU(unlimited Trial) Trial {
	const key = "link." + mtuKey
	if unlimited.Repair[0].Name != key {
		return unlimited
	}
	for _, mtu := range commonMTUs {
		if mtu <= c.Scenario.Link.MTU {
			continue
		}
		if passed := c.Try(Repair{override(key, mtu)}); passed != nil && passed[0].Unmet <= unlimited.Unmet {
			return passed[0]
		}
	}
	return unlimited
}

// suspects returns the worst links, the worst first, and the median one; see graph.Backbone.
func (p linkProperty) suspects(m *scenarios.Mesh, defaults schema.Link) (needed, spare []graph.CostedLink, _ schema.Link) {
	const farWorse, maxSuspects = 4, 8
	links := make([]graph.CostedLink, len(m.Links))
	for i := range m.Links {
		l := &m.Links[i]
		links[i] = graph.CostedLink{From: l.From, To: l.To, Cost: p.cost(&l.Link)}
	}
	slices.SortStableFunc(links, func(a, b graph.CostedLink) int { return cmp.Compare(b.Cost, a.Cost) })
	median := links[len(links)/2]
	limit := farWorse * median.Cost
	if p.key == lossKey { // a link that loses most packets is bad on any map, unless [link] is to blame
		limit = max(min(2*median.Cost, float64(sim.One/2)), p.cost(&defaults))
	}
	if links[0].Cost <= limit {
		return nil, nil, schema.Link{}
	}
	worstOf := func(links []graph.CostedLink) (worst []graph.CostedLink) {
		for _, l := range links {
			if l.Cost > limit && len(worst) < maxSuspects {
				worst = append(worst, l)
			}
		}
		return worst
	}
	needed, spare = graph.Backbone(links)
	return worstOf(needed), worstOf(spare), m.Link(median.From, median.To).Link
}

// change improves both directions of a link.
func (p linkProperty) change(from, to string, median schema.Link) Change {
	a, b := min(from, to), max(from, to)
	improve := func(e *schema.Links) { p.improve(e, median) }
	value, _ := valueAfter(schema.Links{}, p.key, improve)
	change := Change{Kind: Link, Name: a + " – " + b, Value: p.key + " = " + value, Apply: func(s *schema.Scenario) {
		changeLink(s, a, b, improve)
		changeLink(s, b, a, improve)
	}}
	if p.flaw != "" {
		change.Doubt = "the " + p.flaw + " of link " + change.Name
	}
	return change
}

// changeLink changes the entry for one direction of a link, if the scenario still has it.
func changeLink(s *schema.Scenario, from, to string, change func(*schema.Links)) {
	m, err := topology.New(s)
	if err != nil {
		return
	}
	find := func(from, to string) *topology.MeshLink { // entries may name nodes by their labels
		a, hasFrom := m.Lookup(from)
		b, hasTo := m.Lookup(to)
		if !hasFrom || !hasTo {
			return nil
		}
		return m.Link(a, b)
	}
	link := find(from, to)
	if link == nil {
		return
	}
	i := slices.IndexFunc(s.Links, func(e schema.Links) bool {
		for a, b := range effective.Directions(&e, m.Lookup) {
			if find(a, b) == link {
				return true
			}
		}
		return false
	})
	if i < 0 {
		i = len(s.Links)
		s.Links = append(s.Links, schema.Links{From: from, To: to})
	}
	change(&s.Links[i])
}
