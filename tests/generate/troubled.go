package generate

import (
	"fmt"
	"time"

	"pgregory.net/rapid"

	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Troubled draws a scenario with anything that can go wrong: any strategy, tight hop
// limits, loss, duplication, jitter, short queues, overlapping faults of every kind,
// some drawn in the run, late starts, unicast and broadcast.
func Troubled(t *rapid.T) *schema.Scenario {
	g := gen.Connected(20).Draw(t, "graph")
	s := g.Scenario(t)
	s.Seed = sim.Seed(rapid.Uint64Range(0, 1000).Draw(t, "seed"))
	s.Duration = time.Duration(rapid.Int64Range(1, 2000).Draw(t, "duration")) * time.Millisecond
	s.Routing = schema.Routing{
		Strategy: rapid.SampledFrom([]string{"shortest_path", "flood", "direct", "gossip", "link_state", "distance_vector"}).Draw(t, "strategy"),
		MaxHops:  rapid.Int64Range(1, 12).Draw(t, "max hops"),
	}
	if s.Routing.Learns() {
		s.Routing.Hello = time.Duration(rapid.Int64Range(50, 500).Draw(t, "hello")) * time.Millisecond
		s.Routing.Advertise = s.Routing.Hello * time.Duration(rapid.Int64Range(1, 5).Draw(t, "advertise"))
	}
	s.Registry.Start = rapid.SampledFrom([]string{"all", "neighbours", "none"}).Draw(t, "registry")
	s.Link = schema.Link{
		Loss:      rapid.SampledFrom([]schema.Ratio{0, 10_000_000, 300_000_000, 1_000_000_000}).Draw(t, "loss"),
		Duplicate: rapid.SampledFrom([]schema.Ratio{0, 100_000_000, 1_000_000_000}).Draw(t, "duplicate"),
		Bandwidth: rapid.SampledFrom([]schema.BitRate{0, 20_000, 1_000_000}).Draw(t, "bandwidth"),
		Queue:     schema.QueueSize{Unit: schema.QueueCopies, Max: rapid.Int64Range(0, 4).Draw(t, "queue")},
		Header:    rapid.Int64Range(0, 40).Draw(t, "header"),
	}
	for i := range s.Links {
		if rapid.Bool().Draw(t, "jitter") {
			least := s.Links[i].Latency.Least()
			jitter := variedLatency(least, gen.Many.Draw(t, "spread"))
			s.Links[i].Latency = &jitter
		}
	}
	if rapid.IntRange(0, 3).Draw(t, "late") == 0 {
		s.NodeDefaults.Start = schema.StartTime{Max: min(s.Duration, 100*time.Millisecond), Uniform: true}
	}
	for i := range rapid.IntRange(0, 6).Draw(t, "faults") {
		s.Faults = append(s.Faults, fault(t, g, i))
	}
	for i := range rapid.IntRange(1, 3).Draw(t, "entries") {
		s.Traffic = append(s.Traffic, schema.Traffic{
			Name: fmt.Sprintf("t%d", i+1),
			Kind: schema.Messages{},
			To: rapid.SampledFrom([]schema.Target{
				{How: schema.ToRandom}, {How: schema.ToEach}, {How: schema.ToAll},
			}).Draw(t, "to"),
			Arrivals: rapid.SampledFrom([]string{"poisson", "periodic"}).Draw(t, "arrivals"),
			Interval: time.Duration(rapid.Int64Range(10, 500).Draw(t, "interval")) * time.Millisecond,
			Count:    rapid.Int64Range(1, 5).Draw(t, "count"),
		})
	}
	impair(t, (*schema.Scenario)(s))
	s.Ties = rapid.SampledFrom([]string{"random", "ordered"}).Draw(t, "ties")
	return (*schema.Scenario)(s)
}

// impair adds rarer impairments to links, uplinks and downlinks.
func impair(t *rapid.T, s *schema.Scenario) {
	l := &s.Link
	l.BurstLoss = rapid.SampledFrom([]schema.BurstLoss{
		{}, {P: 100_000_000, R: 300_000_000, Bad: 1_000_000_000}, {P: 1_000_000_000, R: 500_000_000, Good: 50_000_000, Bad: 500_000_000},
	}).Draw(t, "burst loss")
	l.Corrupt = rapid.SampledFrom([]schema.Ratio{0, 200_000_000}).Draw(t, "corrupt")
	l.Reorder = rapid.SampledFrom([]schema.Ratio{0, 300_000_000}).Draw(t, "reorder")
	l.FIFO = rapid.Bool().Draw(t, "fifo")
	access := rapid.SampledFrom([]schema.Access{
		{}, {Bandwidth: 1_000_000}, {Bandwidth: 20_000, Queue: schema.QueueSize{Unit: schema.QueueCopies, Max: 2}},
	})
	s.NodeDefaults.Uplink, s.NodeDefaults.Downlink = access.Draw(t, "uplink"), access.Draw(t, "downlink")
	if s.NodeDefaults.Uplink.Bandwidth == 0 {
		l.QueuePolicy = rapid.SampledFrom([]string{"drop_tail", "drop_random", "codel"}).Draw(t, "policy")
	}
	if rapid.Bool().Draw(t, "mtu") {
		s.Links[gen.Uniform(t, len(s.Links), "narrow link")].MTU = new(int64(199)) // messages have 200
	}
}

// variedLatency returns a distribution that needs no file, around least + spread/2.
func variedLatency(least, spread time.Duration) schema.Latency {
	middle := least + spread/2
	all := []schema.Latency{
		schema.Uniform(least, least+spread),
		schema.Normal(middle, spread/4),
		schema.Lognormal(middle, schema.Num(0.5)),
		{Kind: schema.ExponentialLatency{Mean: middle, Min: least}},
		schema.Pareto(least+spread/4, schema.Num(2.5)),
		schema.Weibull(middle, schema.Num(1.5)),
	}
	return all[spread%time.Duration(len(all))]
}
