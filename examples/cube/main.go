// Command cube builds a network with gonum, runs traffic over it with an invariant of its
// own, and counts from the events what the links of the spanning tree carry.
package main

import (
	"fmt"
	"os"
	"time"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

const dimensions = 5

// cube is the graph of a hypercube, weighted by dimension.
func cube() *simple.WeightedUndirectedGraph {
	g := simple.NewWeightedUndirectedGraph(0, 0)
	for a := range 1 << dimensions {
		for d := range dimensions {
			if b := a ^ 1<<d; a < b {
				g.SetWeightedEdge(g.NewWeightedEdge(simple.Node(a), simple.Node(b), float64(d+1)))
			}
		}
	}
	return g
}

func name(id int64) string { return fmt.Sprintf("v%02d", id) }

// scenario gives every link as many milliseconds as it weighs.
func scenario(g *simple.WeightedUndirectedGraph) *scenarios.Scenario {
	s := &scenarios.Scenario{
		Name: "cube", Duration: 5 * time.Second,
		Topology: schema.Topology{Kind: schema.OwnLinks{}},
		Traffic: []schema.Traffic{{
			Kind: schema.Messages{}, To: schema.Target{How: schema.ToEach}, Arrivals: "periodic", Interval: time.Second, Count: 2,
		}},
		Expects: []schema.Expect{{AtEnd: "traffic.delivery_ratio == 1"}},
	}
	edges := g.WeightedEdges()
	for edges.Next() {
		e := edges.WeightedEdge()
		latency := schema.Constant(time.Duration(e.Weight()) * time.Millisecond)
		s.Links = append(s.Links, schema.Links{Between: []string{name(e.From().ID()), name(e.To().ID())}, Latency: &latency})
	}
	return s
}

// treeLoad counts transmissions on the links of a tree, and all others.
type treeLoad struct {
	tree        *simple.WeightedUndirectedGraph
	on, outside int
}

// Emit implements trace.Sink. Node v07 is number 7, since nodes are numbered by name.
func (l *treeLoad) Emit(e *trace.Event) {
	if e.Kind != trace.EnvelopeTransmitted {
		return
	}
	if l.tree.HasEdgeBetween(int64(e.Node), int64(e.Peer)) {
		l.on++
	} else {
		l.outside++
	}
}

// shortest is an invariant: no message takes more links than the cube has dimensions.
func shortest([]string) []trace.CheckingSink {
	return []trace.CheckingSink{trace.NewCheck("shortest", func(e *trace.Event) string {
		if e.Kind == trace.EnvelopeDelivered && len(e.Path)-1 > dimensions {
			return fmt.Sprintf("%d links", len(e.Path)-1)
		}
		return ""
	})}
}

func main() {
	g := cube()
	load := &treeLoad{tree: simple.NewWeightedUndirectedGraph(0, 0)}
	weight := path.Kruskal(load.tree, g)
	r, err := scenario(g).Run(scenarios.Options{Sinks: []trace.Sink{load}, NewChecks: shortest})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Printf("%s: %d messages, at most %d links each\n", r.Verdict, r.Metrics.Traffic.Delivered, r.Metrics.Traffic.Hops.Max)
	fmt.Printf("the spanning tree of weight %v carries %d copies, the other links %d\n", weight, load.on, load.outside)
	if !r.OK {
		fmt.Println(r.Failure())
		os.Exit(1)
	}
}
