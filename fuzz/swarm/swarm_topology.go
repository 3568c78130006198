package swarm

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"meshsim/scenarios/schema"
)

// topology generates the graph. Half of the scenarios have more than 20 nodes: bugs in small graphs
// are easier to understand, but many appear only in larger ones.
func (w *swarm) topology() {
	size := w.drawsFor("nodes")
	n := size.between(2, 20)
	switch {
	case w.fullSize:
		n = pick(size, MaxNodes, size.between(minFullSize+2, MaxNodes)) // a grid of 6 rows would round 41 down to 36
		if w.has("adversary.behaviour/deception") {
			n = min(n, MaxNodes-4) // each of a sybil's identities is a node
		}
	case w.has("mesh.signatures=ed25519"):
		n = size.between(2, 10)
	case size.chance(60):
		n = size.between(21, MaxNodes)
	}
	if w.has("adversary.rejoin_after") {
		n = min(n, MaxNodes-12) // each new identity is a node
	}
	w.shape(cmp.Or(w.wordOf("topology.kind"), w.wordOf("topology.kind/static")), n)
}

// shape generates a topology of the given kind with about n nodes.
func (w *swarm) shape(kind string, n int) {
	d := w.drawsFor("topology")
	w.graph = w.connected(n)
	if draw := topologies[kind]; draw != nil {
		w.s.Topology.Kind = draw(w, d, int64(n))
	} else { // no generator yet, which the coverage report shows
		w.s.Topology.Kind = schema.Ring{Nodes: int64(max(n, 3))}
	}
}

// topologies are the generators for kinds of topologies, by name.
var topologies = map[string]func(w *swarm, d *draws, n int64) schema.TopologyKind{
	"line": func(_ *swarm, _ *draws, n int64) schema.TopologyKind { return schema.Line{Nodes: n} },
	"ring": func(_ *swarm, _ *draws, n int64) schema.TopologyKind { return schema.Ring{Nodes: max(n, 3)} },
	"star": func(_ *swarm, _ *draws, n int64) schema.TopologyKind { return schema.Star{Nodes: n} },
	"full": func(_ *swarm, _ *draws, n int64) schema.TopologyKind { return schema.Full{Nodes: min(n, 24)} },
	"grid": func(_ *swarm, d *draws, n int64) schema.TopologyKind {
		rows := int64(d.between(1, 6))
		return schema.Grid{Rows: rows, Columns: max(2, n/rows)}
	},
	"torus": func(_ *swarm, d *draws, n int64) schema.TopologyKind {
		rows := int64(d.between(3, 6))
		return schema.Torus{Rows: rows, Columns: max(3, n/rows)}
	},
	"tree": func(_ *swarm, d *draws, n int64) schema.TopologyKind {
		return schema.Tree{Nodes: n, Branching: int64(d.between(1, 4))}
	},
	"random": func(w *swarm, d *draws, n int64) schema.TopologyKind {
		// 6/n exceeds the threshold ln(n)/n for up to 50 nodes, so a few attempts yield a connected graph.
		return schema.Random{Nodes: n, P: schema.Probability(min(1_000_000_000, 6_000_000_000/n)), Connected: w.maybeConnected(d, "random")}
	},
	"geometric": func(w *swarm, d *draws, n int64) schema.TopologyKind {
		radius := schema.Side * schema.Length(d.between(30, 50)) / 100
		if n <= 20 {
			radius = schema.Side * schema.Length(d.between(50, 80)) / 100
		}
		return schema.Geometric{Nodes: n, Radius: radius, Connected: w.maybeConnected(d, "geometric")}
	},
	"small_world": func(w *swarm, d *draws, n int64) schema.TopologyKind {
		return schema.SmallWorld{Nodes: max(n, 7), K: int64(pick(d, 2, 4, 6)), Rewire: schema.Probability(d.share(0, 300)), Connected: w.maybeConnected(d, "small_world")}
	},
	"scale_free": func(w *swarm, d *draws, n int64) schema.TopologyKind {
		return schema.ScaleFree{Nodes: n, Attach: int64(d.between(1, min(3, int(n)-1))), Connected: w.maybeConnected(d, "scale_free")}
	},
	"links": func(w *swarm, _ *draws, n int64) schema.TopologyKind {
		for _, p := range w.graph.pairs {
			w.s.Links = append(w.s.Links, schema.Links{Between: []string{id(p[0]), id(p[1])}})
		}
		return schema.OwnLinks{Nodes: n}
	},
	"file": func(w *swarm, d *draws, _ int64) schema.TopologyKind {
		name := "mesh." + pick(d, "csv", "dot", "gml", "json", "graphml")
		w.s.Embed(name, []byte(w.graph.file(name)))
		return schema.LinkFile{Path: name}
	},
	"field": (*swarm).field,
	"contacts": func(w *swarm, d *draws, _ int64) schema.TopologyKind {
		w.s.Embed("plan.csv", []byte(w.graph.plan(d, w.s.Duration)))
		return schema.ContactPlan{Path: "plan.csv"}
	},
}

func (w *swarm) maybeConnected(d *draws, kind string) *bool {
	if !w.has("topology." + kind + ".connected") {
		return nil
	}
	return new(d.chance(50))
}

// graph is a connected graph over nodes n0 to n(nodes−1).
type graph struct {
	nodes int
	pairs [][2]int // each once
}

func id(i int) string { return fmt.Sprintf("n%d", i) }

// connected generates a random tree with some extra links.
func (w *swarm) connected(n int) graph {
	d, g, seen := w.drawsFor("graph"), graph{nodes: n}, map[[2]int]bool{}
	link := func(a, b int) {
		if pair := [2]int{min(a, b), max(a, b)}; a != b && !seen[pair] {
			seen[pair] = true
			g.pairs = append(g.pairs, pair)
		}
	}
	for i := 1; i < n; i++ {
		link(i, d.below(i))
	}
	for range d.below(n + 1) {
		link(d.below(n), d.below(n))
	}
	return g
}

// file returns the graph in the format given by the extension of name.
func (g graph) file(name string) string {
	var b strings.Builder
	_, format, _ := strings.Cut(name, ".")
	f := fileForms[format]
	b.WriteString(f.head)
	if f.node != "" {
		for i := range g.nodes {
			fmt.Fprintf(&b, f.node, i)
			if f.between != "" && i < g.nodes-1 {
				b.WriteString(f.between)
			}
		}
	}
	b.WriteString(f.middle)
	for i, p := range g.pairs {
		fmt.Fprintf(&b, f.edge, p[0], p[1])
		if f.between != "" && i < len(g.pairs)-1 {
			b.WriteString(f.between)
		}
	}
	return b.String() + f.foot
}

// fileForms holds a minimal template for each file format.
var fileForms = map[string]struct{ head, node, middle, edge, between, foot string }{
	"csv":     {head: "source,target\n", edge: "n%d,n%d\n"},
	"dot":     {head: "graph {\n", node: "n%d;\n", edge: "n%d -- n%d;\n", foot: "}\n"},
	"gml":     {head: "graph [\n", node: "node [ id %d ]\n", edge: "edge [ source %d target %d ]\n", foot: "]\n"},
	"json":    {head: `{"nodes":[`, node: `{"id":"n%d"}`, middle: `],"links":[`, edge: `{"a":"n%d","b":"n%d","latency_us":1500}`, between: ",", foot: "]}\n"},
	"graphml": {head: `<graphml><graph edgedefault="undirected">`, node: `<node id="n%d"/>`, edge: `<edge source="n%d" target="n%d"/>`, foot: "</graph></graphml>\n"},
}

// plan returns a contact plan with up to three contacts per link. For about half of the links, the
// first contact starts at time 0.
func (g graph) plan(d *draws, end time.Duration) string {
	var b strings.Builder
	b.WriteString("source,target,start,end\n")
	for _, p := range g.pairs {
		t := d.duration(0, end/4)
		if d.chance(50) {
			t = 0
		}
		for range d.between(1, 3) {
			until := t + d.duration(end/10, end/2)
			fmt.Fprintf(&b, "n%d,n%d,%dns,%dns\n", p[0], p[1], t, until)
			t = until + d.duration(end/50, end/4)
		}
	}
	return b.String()
}
