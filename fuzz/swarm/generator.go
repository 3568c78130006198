package swarm

import (
	"math/bits"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// generator supplies the random values for a scenario. Each feature has its own random stream,
// swarm/FEATURE, so adding or extending a feature doesn't change the others.
type generator struct{ seed sim.Seed }

func (c generator) drawsFor(feature string) *draws {
	return &draws{stream: c.seed.Stream("swarm/" + feature)}
}

// on enables a feature with the given probability, in percent. Turning features off entirely finds
// bugs that stay hidden when all features are on (Groce, Zhang, Eide, Chen, Regehr: "Swarm
// testing", ISSTA 2012).
func (c generator) on(feature string, percent int) bool {
	return c.drawsFor("on/" + feature).chance(percent)
}

// draws is the sequence of random values for one feature.
type draws struct {
	stream sim.Stream
	n      uint64
}

func (d *draws) next() uint64 {
	d.n++
	return d.stream.Draw(sim.Key{N: d.n}, 0)
}

// below returns a random number in [0, n). n must be at least 1.
func (d *draws) below(n int) int {
	high, _ := bits.Mul64(d.next(), uint64(n))
	return int(high)
}

// between returns a random number in [low, high].
func (d *draws) between(low, high int) int { return low + d.below(high-low+1) }

func (d *draws) chance(percent int) bool { return d.below(100) < percent }

// duration returns a random duration in [low, high], in steps of 1 % of the range. One time in
// four it adds up to a millisecond, so that scenarios have both times that coincide and times that
// don't.
func (d *draws) duration(low, high time.Duration) time.Duration {
	t := low + (high-low)/100*time.Duration(d.below(101))
	if odd := d.below(4_000_000); odd < 1_000_000 && t+time.Duration(odd) <= high {
		t += time.Duration(odd)
	}
	return t
}

func (d *draws) share(low, high int) schema.Ratio {
	return schema.Ratio(d.between(low, high) * 1_000_000)
}

// pick returns one of the values at random.
func pick[T any](d *draws, from ...T) T { return from[d.below(len(from))] }

// word picks one of a key's allowed values. Each value gets its own random number and the largest
// wins (rendezvous hashing), so a new value changes only the scenarios in which it wins.
func (d *draws) word(words []string) string {
	d.n++
	best, most := "", uint64(0)
	for _, w := range words {
		if draw := d.stream.Draw(sim.Key{Source: sim.Hash(w), N: d.n}, 0); best == "" || draw > most {
			best, most = w, draw
		}
	}
	return best
}

// subset picks between 1 and most indices from [0, n), in ascending order.
func (d *draws) subset(n, most int) []int { return d.choose(n, d.between(1, min(n, most))) }

// choose picks exactly wanted indices from [0, n), in ascending order.
func (d *draws) choose(n, wanted int) []int {
	var chosen []int
	for i := range n {
		if d.below(n-i) < wanted-len(chosen) {
			chosen = append(chosen, i)
		}
	}
	return chosen
}
