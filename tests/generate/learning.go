package generate

import (
	"time"

	"pgregory.net/rapid"

	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Learning draws a scenario of up to 50 nodes that use one of the given strategies,
// with lossy links, partitions, flaps and churn, some of them until the end.
func Learning(t *rapid.T, strategies ...string) *schema.Scenario {
	s, g := learning(t, strategies)
	s.Duration = time.Duration(rapid.Int64Range(100, 2000).Draw(t, "duration")) * time.Millisecond
	s.Routing.MaxHops = rapid.Int64Range(1, 12).Draw(t, "max hops")
	s.Link.Loss = rapid.SampledFrom([]schema.Ratio{0, 10_000_000, 300_000_000}).Draw(t, "loss")
	s.Link.Duplicate = rapid.SampledFrom([]schema.Ratio{0, 100_000_000}).Draw(t, "duplicate")
	s.Link.Reorder = rapid.SampledFrom([]schema.Ratio{0, 300_000_000}).Draw(t, "reorder")
	for i := range rapid.IntRange(0, 6).Draw(t, "faults") {
		s.Faults = append(s.Faults, fault(t, g, i))
	}
	s.Traffic = []schema.Traffic{
		periodicTraffic("unicast", schema.ToRandom, 0, 20),
		periodicTraffic("broadcast", schema.ToAll, 50*time.Millisecond, 3),
	}
	return s
}

// Healed is when all impairments in the scenarios of Healing have ended.
const Healed = time.Second

// Healing draws a scenario like Learning, but from Healed on all links are clean and
// nothing changes any more. Links and nodes that went down may stay down. Copies that
// faults held back arrive within another Healed. The caller sets the duration of the
// run and adds messages.
func Healing(t *rapid.T, strategy string) *schema.Scenario {
	s, g := learning(t, []string{strategy})
	s.Routing.MaxHops = 255
	for i := range rapid.IntRange(0, 8).Draw(t, "faults") {
		f := fault(t, g, i)
		later := time.Duration(rapid.Int64Range(0, 200).Draw(t, "later")) * time.Millisecond
		if f.At += later; f.Until == 0 {
			f.Until = Healed
		} else {
			f.Until += later
		}
		switch kind := f.Kind.(type) {
		case schema.LinkChange:
			kind.Set.Bandwidth = nil // a backlog could last for any time
			kind.Set.Loss = new(schema.Ratio(500_000_000))
			f.Kind = kind
		case schema.LinkDown, schema.NodeCrash:
			if rapid.IntRange(0, 2).Draw(t, "stays") == 0 {
				f.Until = 0
			}
		}
		s.Faults = append(s.Faults, f)
	}
	if rapid.Bool().Draw(t, "lossy") {
		s.Faults = append(s.Faults, schema.Fault{Name: "lossy", Until: Healed, Kind: schema.LinkChange{Links: allLinks(g), Set: schema.LinkValues{
			Loss: new(schema.Ratio(400_000_000)), Duplicate: new(schema.Ratio(100_000_000)), Corrupt: new(schema.Ratio(100_000_000)),
		}}})
	}
	return s
}

func learning(t *rapid.T, strategies []string) (*schema.Scenario, gen.Graph) {
	g := gen.Connected(50).Draw(t, "graph")
	s := g.Scenario(t)
	s.Seed = sim.Seed(rapid.Uint64Range(0, 1000).Draw(t, "seed"))
	hello := time.Duration(rapid.Int64Range(50, 100).Draw(t, "hello")) * time.Millisecond
	s.Routing = schema.Routing{
		Strategy: rapid.SampledFrom(strategies).Draw(t, "strategy"),
		Hello:    hello, Advertise: hello * time.Duration(rapid.Int64Range(1, 4).Draw(t, "advertise")),
	}
	return (*schema.Scenario)(s), g
}

func allLinks(g gen.Graph) schema.LinkSet {
	var set schema.LinkSet
	for _, pair := range g.Pairs {
		set = append(set, gen.ID(pair[0])+"<->"+gen.ID(pair[1]))
	}
	return set
}

func periodicTraffic(name string, how schema.TargetKind, start time.Duration, count int64) schema.Traffic {
	return schema.Traffic{
		Name: name, Kind: schema.Messages{}, To: schema.Target{How: how}, Arrivals: "periodic",
		Start: start, Interval: 60 * time.Millisecond, Count: count,
	}
}
