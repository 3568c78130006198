package swarm

import (
	"math/bits"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// generator draws whole scenarios. Each feature has its own stream, swarm/FEATURE, so a
// new feature, or more draws for one, does not change the others.
type generator struct{ seed sim.Seed }

func (c generator) drawsFor(feature string) *draws {
	return &draws{stream: c.seed.Stream("swarm/" + feature)}
}

// on decides whether a scenario has a feature at all, in so many of 100 cases. Turning
// features off entirely finds bugs that all features together would hide (Groce, Zhang,
// Eide, Chen, Regehr: "Swarm testing", ISSTA 2012).
func (c generator) on(feature string, percent int) bool {
	return c.drawsFor("on/" + feature).chance(percent)
}

// draws are the random values for one feature, in order.
type draws struct {
	stream sim.Stream
	n      uint64
}

func (d *draws) next() uint64 {
	d.n++
	return d.stream.Draw(sim.Key{N: d.n}, 0)
}

// below draws from 0 to n−1; n is at least 1.
func (d *draws) below(n int) int {
	high, _ := bits.Mul64(d.next(), uint64(n))
	return int(high)
}

// between draws from low to high, both included.
func (d *draws) between(low, high int) int { return low + d.below(high-low+1) }

func (d *draws) chance(percent int) bool { return d.below(100) < percent }

// duration draws from low to high in steps of a hundredth of the range. In one of four
// cases it adds a few odd nanoseconds: round times coincide, odd ones do not.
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

// pick draws one of the values.
func pick[T any](d *draws, from ...T) T { return from[d.below(len(from))] }

// word draws one of the words that a key allows. Each word gets its own draw and the
// largest wins, so a new word changes only the cases that it wins (rendezvous hashing).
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

// subset draws 1 to most of n things, as indices in ascending order.
func (d *draws) subset(n, most int) []int { return d.choose(n, d.between(1, min(n, most))) }

// choose draws exactly that many of n things, as indices in ascending order.
func (d *draws) choose(n, wanted int) []int {
	var chosen []int
	for i := range n {
		if d.below(n-i) < wanted-len(chosen) {
			chosen = append(chosen, i)
		}
	}
	return chosen
}
