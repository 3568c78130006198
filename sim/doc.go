// Package sim is the kernel of the simulator: an ordered event queue with a virtual
// clock, and random draws that depend only on the seed and on the message they decide
// about. It knows nothing of networks or protocols.
//
// Begin with Engine in engine.go, and Stream in draw.go.
//
//   - engine.go, queue.go, tournament.go, lane.go: the event loop, its queue, the tournament
//     tree that orders it, and a list for events that come in order.
//   - ties.go: the order of simultaneous events by priority.
//   - draw.go: seeds, and streams of draws by key.
//   - ranking.go: orders of the nodes, by key or by seed, for choices between equals.
//   - ratio.go, weighted.go: probabilities, and choices by weight.
//   - exp.go, normal.go, float.go: samples of distributions, with the same bits on every
//     architecture.
//   - id.go: numbers of nodes.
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
