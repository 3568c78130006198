package nemesis

import (
	"math"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// A link_set fault replaces a link's values instead of adding to them. So that a storm never improves a link,
// it starts from the worst values that the link can have, in each direction.

// extraLoss makes the links lose 5 to 40 % of the packets that they would deliver, throughout the storm.
func (g *Generator) extraLoss(k kind, links []topology.LinkPair) (all []proposal) {
	twentieths := schema.Ratio(1) << g.IntN(4)
	for _, link := range g.splitAsymmetric(links) {
		worst := g.worstCase(link.Ends)
		if worst.loss == sim.One {
			continue
		}
		loss := worst.loss + (sim.One-worst.loss)/20*twentieths
		all = append(all, g.setValues(k, link, schema.LinkValues{Loss: &loss}, g.span()))
	}
	return all
}

// jitter delays each packet by a random time. If a link's latency can't be replaced, the link gets brief clogs,
// which reorder fewer packets. Radio links support neither, so extend omits their faults.
func (g *Generator) jitter(k kind, links []topology.LinkPair) (all []proposal) {
	mean := g.logUniform(g.maxJitter()>>3, g.maxJitter())
	var clogged []topology.LinkPair
	for _, link := range g.splitAsymmetric(links) {
		floor := g.worstCase(link.Ends).latency
		latency := schema.ExponentialLatency{Min: floor, Mean: floor + mean, Max: floor + 5*mean}
		if latency.Max > min(g.span()/2, schema.MaxLatency) {
			clogged = append(clogged, link)
			continue
		}
		length := g.span() - latency.Max // the last delayed packet must arrive by heal_by
		all = append(all, g.setValues(k, link, schema.LinkValues{Latency: &schema.Latency{Kind: latency}}, length))
	}
	k.onLink = func(g *Generator, links schema.LinkSet) schema.FaultKind {
		return schema.Clog{Links: links, Delay: min(g.exponential(2*mean), schema.MaxLatency)}
	}
	return append(all, g.recurring(onEach(clogged, k), g.maxJitter(), g.maxJitter())...)
}

// setValues proposes a link_set fault that begins with the storm, and counts as kind k.
func (g *Generator) setValues(k kind, link topology.LinkPair, values schema.LinkValues, length time.Duration) proposal {
	k.onLink = func(_ *Generator, links schema.LinkSet) schema.FaultKind {
		return schema.LinkChange{Links: links, Set: values}
	}
	return proposal{kind: k, link: &link, at: g.From, length: length}
}

// splitAsymmetric replaces each pair whose directions differ with those directions.
func (g *Generator) splitAsymmetric(pairs []topology.LinkPair) (links []topology.LinkPair) {
	for _, p := range pairs {
		back := topology.Ends{From: p.To, To: p.From}
		if g.mesh.Link(back.From, back.To) == nil || g.worstCase(back) == g.worstCase(p.Ends) {
			links = append(links, p)
		} else {
			links = append(links, topology.LinkPair{Ends: p.Ends}, topology.LinkPair{Ends: back})
		}
	}
	return links
}

// linkBounds are upper bounds for one direction of a link. An unknown bound has the largest possible value.
type linkBounds struct {
	loss    schema.Ratio
	latency time.Duration
}

// worstCase returns the bounds of a link over the whole run, including the scenario's own faults.
func (g *Generator) worstCase(ends topology.Ends) linkBounds {
	link := *g.mesh.Link(ends.From, ends.To)
	worst := g.boundsOf(&link)
	for _, f := range g.faults {
		change, isChange := f.Kind.(schema.LinkChange)
		if !isChange {
			continue
		}
		if targets, _ := g.mesh.Targets(change); slices.Contains(targets.Links, ends) { // the scenario is valid
			topology.ApplyValues(&change.Set, &link.Link)
			changed := g.boundsOf(&link)
			worst = linkBounds{max(worst.loss, changed.loss), max(worst.latency, changed.latency)}
		}
	}
	return worst
}

func (g *Generator) boundsOf(link *topology.MeshLink) linkBounds {
	bounds := linkBounds{link.Loss, schema.MaxLatency}
	model, _ := g.mesh.LatencyModel(link) // the scenario is valid
	if recordsLoss, _ := model.Records(); recordsLoss {
		bounds.loss = sim.One
	}
	if _, isDistribution := link.Latency.Kind.(schema.Distribution); isDistribution {
		longest := max(model.Sample(0), model.Sample(math.MaxUint64)) // distributions are sampled by inversion

		// The end of a long tail would be far too slow as the latency of every packet.
		if longest-model.Mean() <= g.maxJitter() {
			bounds.latency = longest
		}
	}
	return bounds
}
