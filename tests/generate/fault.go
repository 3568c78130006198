package generate

import (
	"fmt"
	"time"

	"pgregory.net/rapid"

	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
)

// fault draws fault number i. TestTroubles checks that all kinds occur often enough.
func fault(t *rapid.T, g gen.Graph, i int) schema.Fault {
	f := schema.Fault{
		Name: fmt.Sprintf("f%d", i+1),
		At:   time.Duration(rapid.Int64Range(0, 400).Draw(t, "at")) * time.Millisecond,
	}
	if rapid.SampledFrom([]bool{false, true, true}).Draw(t, "ends") {
		f.Until = f.At + time.Duration(rapid.Int64Range(1, 400).Draw(t, "for"))*time.Millisecond
	}
	if rapid.Bool().Draw(t, "of nodes") {
		f.Kind = nodeFault(t, g)
	} else {
		f.Kind = linkFault(t, g)
	}
	if _, ok := f.Kind.(schema.Swizzle); ok && f.Until == 0 {
		f.Until = f.At + 200*time.Millisecond
	}
	return f
}

func linkFault(t *rapid.T, g gen.Graph) schema.FaultKind {
	switch rapid.SampledFrom([]int{0, 1, 3, 4, 5, 6, 7}).Draw(t, "kind") {
	case 0:
		p := schema.Partition{Mode: rapid.SampledFrom([]string{"uniform", "isolate", "halves"}).Draw(t, "mode")}
		if rapid.Bool().Draw(t, "groups") {
			p = schema.Partition{Groups: [][]string{{schema.Drawn(2)}}}
		}
		return p
	case 1:
		return schema.Partition{Groups: [][]string{{gen.ID(gen.Uniform(t, g.Nodes, "node"))}, {"*"}}, OneWay: rapid.Bool().Draw(t, "one way")}
	case 3:
		return schema.Flap{
			Links: links(t, g), MeanUp: meanTime(t, "up"), MeanDown: meanTime(t, "down"),
			MinUp: 5 * time.Millisecond, MinDown: time.Duration(rapid.Int64Range(0, 10).Draw(t, "min down")) * time.Millisecond,
		}
	case 4:
		return schema.Hold{Links: links(t, g)}
	case 5:
		return schema.Clog{Links: links(t, g), Delay: time.Duration(rapid.Int64Range(1, 300).Draw(t, "delay")) * time.Millisecond}
	case 6:
		return schema.LinkChange{Links: links(t, g), Set: linkValues(t)}
	}
	return schema.LinkDown{Links: links(t, g)}
}

// linkValues draws what a fault changes in a link.
func linkValues(t *rapid.T) (v schema.LinkValues) {
	maybe := func(name string) bool { return rapid.Bool().Draw(t, name) }
	if maybe("latency") {
		v.Latency = new(schema.Constant(time.Duration(rapid.Int64Range(1, 100).Draw(t, "ms")) * time.Millisecond))
	}
	if maybe("loss") {
		v.Loss = new(schema.Ratio(500_000_000))
	}
	if maybe("bandwidth") {
		v.Bandwidth = new(rapid.SampledFrom([]schema.BitRate{0, 5_000, 100_000}).Draw(t, "rate"))
	}
	if maybe("queue") {
		v.Queue = new(schema.QueueSize{Unit: schema.QueueCopies, Max: rapid.Int64Range(0, 3).Draw(t, "room")})
	}
	if maybe("header") {
		v.Header = new(int64(17))
	}
	if maybe("rest") || v == (schema.LinkValues{}) {
		v.Corrupt, v.Duplicate, v.FIFO, v.MTU = new(schema.Ratio(300_000_000)), new(schema.Ratio(300_000_000)), new(bool), new(int64(150))
	}
	return v
}

// meanTime draws a mean up or down time.
func meanTime(t *rapid.T, label string) time.Duration {
	return time.Duration(rapid.Int64Range(10, 300).Draw(t, label)) * time.Millisecond
}

func links(t *rapid.T, g gen.Graph) schema.LinkSet {
	if rapid.IntRange(0, 2).Draw(t, "random links") == 2 {
		return schema.LinkSet{schema.Drawn(1 + int64(gen.Uniform(t, len(g.Pairs), "links")))}
	}
	pair := g.Pairs[gen.Uniform(t, len(g.Pairs), "link")]
	mark := rapid.SampledFrom([]string{"<->", "->"}).Draw(t, "ways")
	return schema.LinkSet{gen.ID(pair[0]) + mark + gen.ID(pair[1])}
}

func nodes(t *rapid.T, g gen.Graph) schema.NodeList {
	if rapid.IntRange(0, 2).Draw(t, "random nodes") == 2 {
		return schema.NodeList{schema.Drawn(1 + int64(gen.Uniform(t, g.Nodes, "nodes")))}
	}
	list := schema.NodeList{gen.ID(gen.Uniform(t, g.Nodes, "node"))}
	if other := gen.ID(gen.Uniform(t, g.Nodes, "other")); other != list[0] {
		list = append(list, other)
	}
	return list
}

func nodeFault(t *rapid.T, g gen.Graph) schema.FaultKind {
	list := nodes(t, g)
	lose := rapid.SampledFrom([]string{"identity", "state", "nothing", "identity"}) // twice, since the effects of a lost key take time to show
	switch rapid.IntRange(0, 9).Draw(t, "kind") {
	case 0:
		return schema.ClockSkew{Nodes: list, Offset: schema.Offset(-gen.Many.Draw(t, "offset")), Drift: 50_000}
	case 1, 2:
		return schema.Pause{Nodes: list}
	case 3:
		return schema.Isolate{Nodes: list}
	case 4, 5:
		return schema.Churn{Nodes: list, MeanUp: meanTime(t, "up"), MeanDown: meanTime(t, "down"), Lose: lose.Draw(t, "lose")}
	case 6:
		return schema.Swizzle{Nodes: list}
	}
	return schema.NodeCrash{Nodes: list, Lose: lose.Draw(t, "lose")}
}
