package sim

import (
	"math/bits"

	"github.com/zeebo/xxh3"
)

// Seed is the seed of a run, 0 … 2⁵³−1. All randomness of a run derives from it.
type Seed uint64

// MaxSeed is the largest seed. Every JSON reader keeps integers up to this one exact.
const MaxSeed Seed = 1<<53 - 1

// Key identifies a message in draws, by its source and its number there. It does not
// depend on any other message.
type Key struct {
	Source uint64 // Hash of a path such as message/n3/traffic/t1
	N      uint64 // the source's counter; leaving out a message does not renumber the others
}

// Hash returns the 64 bits that stand for a path, such as "link/n3->n7/loss" or
// "message/n3/traffic/t1", in draws: XXH3-64 without a seed over its UTF-8 bytes.
func Hash(path string) uint64 { return xxh3.HashString(path) }

// Stream is one source of randomness in a run, such as link/n3->n7/loss. It has no state:
// the same key always gives the same draw.
type Stream struct{ seed, path uint64 }

// Stream returns the stream of a path under this seed.
func (s Seed) Stream(path string) Stream { return Stream{uint64(s), Hash(path)} }

// Draw returns 64 uniform bits for a message and copy number: the first word of
// Block 0.
func (s Stream) Draw(k Key, copy uint32) uint64 {
	word, _, _, _ := philox4x64(k.Source, k.N, uint64(copy), 0, s.seed, s.path)
	return word
}

// Block returns 256 uniform bits: Philox4x64-10 (Salmon, Moraes, Dror, Shaw: "Parallel
// random numbers: as easy as 1, 2, 3", SC'11) with the key (seed, path hash), applied to
// the counter (source, n, copy, block). It is a bijection of the counter, so no two
// messages of a stream can get the same block by chance.
func (s Stream) Block(k Key, copy, block uint32) [4]uint64 {
	a, b, c, d := philox4x64(k.Source, k.N, uint64(copy), uint64(block), s.seed, s.path)
	return [4]uint64{a, b, c, d}
}

// Multipliers and Weyl increments of Philox4x64, from the paper's table 2.
const (
	philoxM0 = 0xD2E7470EE14C6C93
	philoxM1 = 0xCA5A826395121157
	philoxW0 = 0x9E3779B97F4A7C15
	philoxW1 = 0xBB67AE8584CAA73B
)

// philox4x64 works on single words, since the compiler keeps no array in registers, and has its
// ten rounds written out, since it unrolls no loop.
func philox4x64(c0, c1, c2, c3, k0, k1 uint64) (_, _, _, _ uint64) {
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, k0, k1 = philoxRound(c0, c1, c2, c3, k0, k1)
	c0, c1, c2, c3, _, _ = philoxRound(c0, c1, c2, c3, k0, k1)
	return c0, c1, c2, c3
}

func philoxRound(c0, c1, c2, c3, k0, k1 uint64) (_, _, _, _, _, _ uint64) {
	hi0, lo0 := bits.Mul64(philoxM0, c0)
	hi1, lo1 := bits.Mul64(philoxM1, c2)
	return hi1 ^ (c1 ^ k0), lo1, hi0 ^ (c3 ^ k1), lo0, k0 + philoxW0, k1 + philoxW1
}
