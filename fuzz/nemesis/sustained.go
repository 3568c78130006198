package nemesis

import (
	"cmp"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// These limits for each kind keep a sustained schedule small enough to shrink.
const (
	maxSustained      = 150 // faults
	maxSustainedLinks = 10
)

// Sustained returns the scenario with faults of a few kinds that recur until the model's time is up. They share
// one time scale, since a bug needs faults whose length suits the protocol's time-outs. Few kinds leave room
// for states that another kind, such as a crash, would erase. The result is nil if the model allows no fault.
func (g *Generator) Sustained() *schema.Scenario {
	var pool, chosen []kind
	for _, k := range g.kinds {
		pool = append(pool, slices.Repeat([]kind{k}, k.sustained)...)
	}
	for range min(1+g.IntN(3), len(pool)) {
		k := pick(g, pool)
		if !slices.ContainsFunc(chosen, func(other kind) bool { return other.name == k.name }) {
			chosen = append(chosen, k)
		}
	}
	g.scale = g.logUniform(g.span()>>6, g.span()>>2)
	defer func() { g.scale = 0 }()
	off := g.logUniform(g.scale/2, 2*g.scale) * time.Duration(len(chosen))

	var all []proposal
	for _, k := range chosen {
		all = append(all, g.episodes(k, off)...)
	}
	slices.SortStableFunc(all, func(a, b proposal) int { return cmp.Compare(a.at, b.at) })
	if i := slices.IndexFunc(g.kinds, func(k kind) bool { return k.throughout }); i >= 0 && (g.IntN(2) == 0 || len(all) == 0) {
		all = append(all, proposal{kind: g.kinds[i], everyNode: true, at: g.From, length: g.span()})
	}
	return g.extend(g.base, len(all), func(i int) proposal {
		p := all[i]
		if p.node = pick(g, g.targets); p.link != nil {
			p.node = p.link.From
		}
		return p
	})
}

// episodes returns alternating times with and without a fault of one kind. A kind that acts on links has
// its own times on each link.
func (g *Generator) episodes(k kind, meanOff time.Duration) []proposal {
	series := []proposal{{kind: k}}
	if k.onLink != nil {
		series = nil
		wired, _ := topology.WiredOnly(k.onLink(g, nil))
		usable := without(g.pairs, func(p topology.LinkPair) bool {
			return !g.mayTarget(p.From) || !g.mayTarget(p.To) || wired != "" && g.mesh.Link(p.From, p.To).Radio
		})
		for len(series) < min(len(usable), maxSustainedLinks) {
			n := len(series)
			i := n + g.IntN(len(usable)-n)
			usable[n], usable[i] = usable[i], usable[n]
			series = append(series, proposal{kind: k, link: &usable[n]})
		}
	}
	return g.recurring(series, g.scale, meanOff)
}

// recurring repeats each proposal at its own times.
func (g *Generator) recurring(series []proposal, meanOn, meanOff time.Duration) (all []proposal) {
	for _, p := range series {
		most := len(all) + maxSustained/len(series)
		for p.at = g.From + g.exponential(meanOff); p.at < g.Until && len(all) < most; p.at += p.length + g.exponential(meanOff) {
			p.length = g.exponential(meanOn)
			all = append(all, p)
		}
	}
	return all
}

// exponential returns a positive duration with about this mean. It counts failed trials in steps of 1/16 of
// the mean, because a logarithm would depend on the machine.
func (g *Generator) exponential(mean time.Duration) time.Duration {
	const steps = 16
	step := max(mean/steps, 1)
	d := 1 + time.Duration(g.Int64N(int64(step)))
	for g.IntN(steps) != 0 {
		d += step
	}
	return d
}

// stall returns a stall of hosts that the model doesn't spare, or nil if there is none.
func (g *Generator) stall(p proposal) schema.FaultKind {
	nodes := without(g.targets, func(n sim.NodeID) bool { return !g.isHost(n) || !p.everyNode && n != p.node })
	if len(nodes) == 0 {
		return nil
	}
	oneIn := int64(g.logUniform(16, 256))
	s := pick(g, []schema.Stall{{ShortReads: true}, {YieldOneIn: 2}, {YieldOneIn: 4, ShortReads: true}, {YieldOneIn: 16}})
	s.Nodes, s.OneIn, s.Longest = g.ids(nodes...), oneIn, 2*cmp.Or(g.scale, p.length)
	return s
}
