package assemble

import (
	"cmp"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

func outagesOfNodes(m *topology.Mesh, f *schema.Fault, k schema.Churn) ([]world.Outage, error) {
	list := make([]world.Outage, len(k.Outages))
	for i, o := range k.Outages {
		crash, err := EffectOf(m, schema.NodeCrash{Nodes: schema.NodeList{o.Node}, Lose: k.Lose})
		if err != nil {
			return nil, err
		}
		list[i] = outageWithin(f, o.At, o.Until, crash)
	}
	return list, nil
}

func outagesOfLinks(m *topology.Mesh, f *schema.Fault, outages []schema.LinkOutage) ([]world.Outage, error) {
	list := make([]world.Outage, len(outages))
	for i, o := range outages {
		down, err := EffectOf(m, schema.LinkDown{Links: schema.LinkSet{o.Link}})
		if err != nil {
			return nil, err
		}
		list[i] = outageWithin(f, o.At, o.Until, down)
	}
	return list, nil
}

// drawChurn draws the outages of each node: alternating spans up and down, each from the
// draw with its number. An additional node, or another end, changes none of the others.
func drawChurn(k schema.Churn, d *faultSampler) schema.FaultKind {
	if k.Outages != nil {
		*d.left -= len(k.Outages)
		return k
	}
	k.Outages = []schema.NodeOutage{}
	for _, n := range d.list(k.Nodes) {
		node := &d.mesh.Nodes[n]
		d.alternate(d.mesh.Nodes[d.mesh.FirstID(n)].Key, dwellTime{mean: k.MeanUp}, dwellTime{mean: k.MeanDown}, func(at, until schema.Duration) {
			k.Outages = append(k.Outages, schema.NodeOutage{Node: node.ID, At: at, Until: until})
		})
	}
	slices.SortStableFunc(k.Outages, func(a, b schema.NodeOutage) int { return cmp.Compare(a.At, b.At) })
	return k
}

// drawFlap draws the outages of each pair of nodes, as drawChurn does for nodes.
func drawFlap(k schema.Flap, d *faultSampler) schema.FaultKind {
	if k.Outages != nil {
		*d.left -= len(k.Outages)
		return k
	}
	k.Outages = []schema.LinkOutage{}
	ends, _ := d.mesh.Resolve(k.Links) // validated
	for _, p := range topology.PairsOf(ends) {
		name := d.mesh.PairName(p)
		d.alternate(d.mesh.PairKey(firstEnds(d.mesh, p.Ends)), dwellTime{k.MeanUp, k.MinUp}, dwellTime{k.MeanDown, k.MinDown}, func(at, until schema.Duration) {
			k.Outages = append(k.Outages, schema.LinkOutage{Link: name, At: at, Until: until})
		})
	}
	slices.SortStableFunc(k.Outages, byStart)
	return k
}

func byStart(a, b schema.LinkOutage) int { return cmp.Compare(a.At, b.At) }

// drawSwizzle takes every link of half of the nodes, drawn at random, down at a random
// time in the first half of the fault, and up again at one in the second half. This is
// the swizzling of FoundationDB's simulation (W. Wilson, "Testing Distributed Systems w/
// Deterministic Simulation", Strange Loop 2014), which clogs connections; here links go
// down.
func drawSwizzle(k schema.Swizzle, d *faultSampler) schema.FaultKind {
	if k.Outages != nil {
		*d.left -= len(k.Outages)
		return k
	}
	k.Outages = []schema.LinkOutage{}
	nodes := firstIDs(d.mesh, d.list(k.Nodes))
	half := Marked(d.mesh, d.first("half", nodes, (len(nodes)+1)/2))
	middle := d.from + (d.end-d.from)/2
	for _, p := range d.pairs(k) {
		if !half[p.From] && !half[p.To] {
			continue
		}
		if *d.left--; *d.left < 0 {
			break
		}
		key := d.mesh.PairKey(p.Ends)
		down := d.from + schema.Duration(sim.Below(d.draw("down", key, 0), uint64(middle-d.from)))
		up := middle + 1 + schema.Duration(sim.Below(d.draw("up", key, 0), uint64(d.end-middle)))
		k.Outages = append(k.Outages, schema.LinkOutage{Link: d.mesh.PairName(p), At: down, Until: d.outageEnd(up)})
	}
	slices.SortStableFunc(k.Outages, byStart)
	return k
}

// Marked returns for each node whether it is in the list.
func Marked(m *topology.Mesh, nodes []sim.NodeID) []bool {
	in := make([]bool, len(m.Nodes))
	for _, n := range nodes {
		in[n] = true
	}
	return in
}
