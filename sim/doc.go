// Package sim provides node numbers, probabilities and reproducible random numbers.
//
//   - A [NodeID] is a node's number in a run. Its name is Names[id] in [meshsim/scenarios/world.NodeEnv].
//   - A [Ratio] is a fraction in billionths. Write one with [Percent].
//   - A [Stream] gives random numbers that depend only on the [Seed], the stream's name and the
//     arguments of [Stream.Draw], so change the [Key] to get a new number. A custom node has a
//     stream in NodeEnv.Draws.
//   - [Ratio.Hit] turns a random number into a decision, and [Below] turns it into an index.
//
// [Engine] is the simulator's event queue, which nodes never use directly. It knows nothing of
// networks or protocols.
//
// # Design decisions
//
//   - Random numbers come from Philox4x64-10, as a function of seed, stream name, message and
//     packet. A stateful generator would couple messages: removing one would change the random
//     numbers of all later ones. Gossip and responses therefore also derive their randomness from
//     the message, never from a node's counter. Unlike a hash, Philox is a bijection of its
//     counter and has published test vectors.
//   - Samplers apply the inverse distribution function to one 64-bit random number, and clamp
//     the result. Rejection sampling has unbounded cost.
//   - Probabilities are integers, and math.Exp and math.Log are avoided, because their results
//     vary between machines.
//   - The event queue is a tournament tree. It allocates nothing, supports cancellation and needs
//     fewer instructions than a 4-ary heap. A calendar queue degrades when times are unevenly spread.
//   - The limit on steps per instant counts steps of the queue, not recorded events, because one
//     legitimate step can emit many events.
//   - With random ties, one ranking serves all destinations, so that one search can find the
//     routes to 64 of them.
package sim
