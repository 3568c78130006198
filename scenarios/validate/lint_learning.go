package validate

import (
	"math"
	"slices"

	"meshsim/mesh/routing"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// lintLearning warns about links that routing protocols can't use: those in one direction
// only, those that lose too many hellos, and those whose mtu is too small for control messages.
func lintLearning(b *assemble.Builder, r *schema.Report) {
	if !b.Scenario.Routing.Learns() {
		return
	}
	lintOneWay(b, r)
	lintWeakLinks(b, r)
	if !isIntended(b.Scenario, "drops.mtu") {
		lintControlMTU(b, r)
	}
}

func lintOneWay(b *assemble.Builder, r *schema.Report) {
	var first *topology.MeshLink
	n := 0
	for i := range b.Mesh.Links {
		if l := &b.Mesh.Links[i]; !b.Mesh.TwoWay(l) {
			if n++; first == nil {
				first = l
			}
		}
	}
	if n > 0 && !isIntended(b.Scenario, "drops.no_route") {
		hint := ""
		for _, entry := range b.Scenario.Links {
			if entry.From != "" {
				hint = "; in [[links]], use between instead of from and to"
			}
		}
		r.Lint("one_way_links", "routing.strategy", effective.Strategy(b.Scenario).Name,
			"uses only two-way links, but %d of the %d links are one-way, such as %s%s %s",
			n, len(b.Mesh.Links), b.Mesh.LinkName(first), hint, intendedHint("drops.no_route"))
	}
}

// lintControlMTU warns about links whose mtu is too small for control messages that will
// certainly be sent. Their ends would not learn all routes.
func lintControlMTU(b *assemble.Builder, r *schema.Report) {
	var narrow []*topology.MeshLink
	var needs []int64
	most, size := int64(0), int64(math.MaxInt64)
	for i := range b.Mesh.Links {
		l := &b.Mesh.Links[i]
		if l.MTU == 0 || !b.Mesh.TwoWay(l) {
			continue
		}
		if needs == nil {
			needs = largestControl(b, l.From)
		}
		if l.MTU < needs[l.From] {
			narrow, most = append(narrow, l), max(most, l.MTU)
			size = min(size, needs[l.From])
		}
	}
	if len(narrow) > 0 {
		r.Lint("small_mtu", "routing.strategy", effective.Strategy(b.Scenario).Name,
			"sends control messages of at least %d bytes, which are too large for %d of the %d links, such as %s; their mtu is at most %d %s",
			size, len(narrow), len(b.Mesh.Links), b.Mesh.LinkName(narrow[0]), most, intendedHint("drops.mtu"))
	}
}

// largestControl returns, by node, a lower bound for the size in bytes of the largest control
// message that it sends once it knows all two-way links that are reachable from at: its hello, a
// part of an advert, or the distances to all nodes.
func largestControl(b *assemble.Builder, at sim.NodeID) []int64 {
	reached, into := component(b, at)
	if b.Scenario.Routing.Strategy == "distance_vector" {
		var names []string
		nearest := schema.Duration(math.MaxInt64)
		for _, node := range reached {
			names = append(names, b.Mesh.Nodes[node].ID)
			for _, l := range into[node] {
				nearest = min(nearest, b.Mesh.Cost(l))
			}
		}
		return slices.Repeat([]int64{routing.LargestVectors(names, nearest)}, len(b.Mesh.Nodes))
	}
	c := routing.Config{Names: b.Mesh.IDs()}
	sizes, flooded := make([]int64, len(c.Names)), int64(0)
	coexists := map[*topology.MeshLink]bool{}
	for _, l := range linksAtHalfTime(b) {
		coexists[l] = true
	}
	for _, node := range reached {
		into[node] = slices.DeleteFunc(into[node], func(l *topology.MeshLink) bool { return !coexists[l] })
		c.Self, c.Neighbours, c.Costs = node, c.Neighbours[:0], c.Costs[:0]
		for _, l := range into[node] {
			c.Neighbours, c.Costs = append(c.Neighbours, l.From), append(c.Costs, b.Mesh.Cost(l))
		}
		wired := slices.ContainsFunc(into[node], func(l *topology.MeshLink) bool { return !l.Radio })
		hello, advert := routing.MinLinkStateMTU(c, wired)
		sizes[node], flooded = hello, max(flooded, advert)
	}
	for node, hello := range sizes {
		sizes[node] = max(hello, flooded)
	}
	return sizes
}

// component returns the nodes that a node reaches over links that exist in both
// directions, and the incoming links of each node.
func component(b *assemble.Builder, at sim.NodeID) (reached []sim.NodeID, into [][]*topology.MeshLink) {
	into = make([][]*topology.MeshLink, len(b.Mesh.Nodes))
	for i := range b.Mesh.Links {
		if l := &b.Mesh.Links[i]; b.Mesh.TwoWay(l) {
			into[l.To] = append(into[l.To], l)
		}
	}
	seen := make([]bool, len(into))
	seen[at] = true
	reached = []sim.NodeID{at}
	for i := 0; i < len(reached); i++ {
		for _, l := range into[reached[i]] {
			if !seen[l.From] {
				seen[l.From] = true
				reached = append(reached, l.From)
			}
		}
	}
	return reached, into
}
