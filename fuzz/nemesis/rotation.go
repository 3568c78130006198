package nemesis

import "meshsim/sim"

// Each block of this many seeds starts its rotation at a random turn. Otherwise jobs whose first seeds
// differ by a round number, as nightly ones do, could all test the same few links and nodes.
const seedsPerRotation = 1000

// firstTurn returns the first of a seed's turns in a rotation. Within a block, each seed continues where the
// previous one stopped.
func firstTurn(seed sim.Seed, turnsPerSeed uint64) uint64 {
	block, seedInBlock := seed/seedsPerRotation, uint64(seed%seedsPerRotation)
	start := block.Stream("nemesis/cuts").Draw(sim.Key{}, 0) / 2 // halved, so that sums can't overflow
	return start + seedInBlock*turnsPerSeed
}

// crashTurn returns a seed's turn for permanent crashes. In the first block, it equals the seed, so that the small
// seeds that users keep as regression tests crash the same cut vertices in every release.
// In later blocks the difference may wrap around, which still gives consecutive turns.
func crashTurn(seed sim.Seed) uint64 { return firstTurn(seed, 1) - firstTurn(0, 1) }
