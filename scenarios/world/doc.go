// Package world runs a mesh: it has the nodes, the links between them, the engine that
// drives them, and the recorder of everything that happens. It knows nothing of TOML;
// package assemble creates its Config from a scenario.
//
// New creates a World from a Config, Run advances it, and Finish ends it. A Source, such as
// traffic or Faults, acts on the world from outside. A node handles one input at a time, in
// step, and answers with a list of acts, which the world performs.
//
// Fast paths must produce the same events as step. A node leaves them while a fault acts on
// it, so every input passes interceptInput, the one place where faults hold back, change or
// discard inputs. Every packet in flight must be visible to eachCopy, because audits compare
// those packets with the recorded events. Observers must not change the run.
//
// The digest has a checkpoint every 65,536 events and every k simulated seconds, where k is the
// smallest power of two that gives at most 1,000 such checkpoints.
//
// # Pitfalls
//
// The architecture rules in CONTRIBUTING.md catch most nondeterminism, but not these cases:
//
//   - gonum's graph/simple iterates over maps, so equal-cost paths vary between runs. Use ordered
//     adjacency lists during a run, and sort gonum's results elsewhere. distuv with a nil source uses
//     the global generator.
//   - Popping an event from the queue and pushing it back changes the order of ties.
//   - A crash must invalidate the node's timers. Each timer carries the node's incarnation number, and
//     stale timers are ignored.
//   - A per-link counter couples messages, because removing one shifts the random numbers of all later
//     ones. Derive random numbers from the message's identity instead.
//
// # Random streams
//
// Every random number of a run comes from one of these streams (see sim.Stream). Changing a path
// or a counter needs a new engine version. KEY is a node's key, and in KEY-KEY the lesser key comes
// first. Counters follow the colon. "node", "peer" and "pair" stand for the hash of that key, and
// "message" for the message's key. "attempt" counts, from 0, the tries at a connected topology.
//
//	link/KEY->KEY/loss        also corrupt, duplicate, reorder, latency: message; copy 1 if
//	                          the link made the duplicate. A store's repeated transfers of a
//	                          message change the source of its key; see retryKey
//	                          On a radio link, copy is the number of earlier tries or repeats,
//	                          and an acknowledgement uses block 1
//	link/KEY->KEY/burst_loss  word 0 advances the chain, word 1 decides loss: (0, packet number)
//	link/KEY->KEY/evict       victim of drop_random: (0, eviction number)
//	radio/KEY/backoff         message; copy is the number of earlier tries or repeats, and the
//	                          block that of busy senses
//	radio/KEY/jitter          delay of a radiated relay: message. Jitter of a timer:
//	                          (the most it can be, the node's clock), copy 1; a session counts
//	                          the segments it has sent in place of the clock
//	radio/KEY/retry           pause before a retry: message; copy is the number of earlier tries
//	traffic/NAME/gap          Poisson gaps: (the source's message key, arrival number)
//	traffic/NAME/to, size     destination, size: message
//	traffic/NAME/from         random sources: node
//	traffic/NAME/phase        random phase: (the source's message key, 0)
//	envelope/id               122 bits of block 0: message
//	node/KEY/secret           block 0 seeds the Ed25519 key, word 0 is the modelled secret:
//	                          number of identities lost so far
//	node/KEY/start            start time: 0
//	node/KEY/gossip           whether to send to a neighbour: message; the block is the
//	                          neighbour's index among those that a flood would reach
//	node/KEY/adaptive         whether to flood: message
//	node/KEY/hello            jitter: hello number, with the incarnation in its upper half
//	node/KEY/handshake        nonces, challenges, message ids (words 0 and 1) and jitter (word 0):
//	                          (peer, sample number for that peer); copy is the incarnation;
//	                          the pacer's pauses (word 0) and open turns (word 1): (0, pause number)
//	node/KEY/session          reconnect jitter: as for handshake
//	node/KEY/sync             polling order: (peer, incarnation in which the log began);
//	                          jitter: (0, timer number), copy 1
//	node/KEY/announce         jitter: announcement number
//	node/KEY/claims           retry jitter: the claim's key; copy is
//	                          rounds × (tries + 1) + tries so far
//	node/KEY/store            jitter of a store's timers on radios: (0, timer number)
//	node/KEY/adversary        dropping, tampering: message; equivocation: (peer, fact index)
//	node/KEY/draws            NodeEnv.Draws: chosen by the custom node
//	source/URI/secret         secret of a knowledge source: 0
//	knowledge/ID/known_by     also wrong_at; random nodes: node
//	adversary/KEY/targets     random slander targets: the target node
//	adversary/I/nodes         random nodes of adversary I, from 0: node
//	fault/NAME/nodes          also links, groups; the lowest ranks are chosen: node or pair
//	fault/NAME/spans          churn and flap intervals, up if even: (node or pair, interval number)
//	fault/NAME/half           swizzle's half of the nodes: node
//	fault/NAME/down, up       swizzle's times: pair
//	topology/KEY/pos          geometric; upper halves of words 0 and 1: (0, attempt)
//	                          field; words 0 and 1 are x and y: 0
//	node/KEY/move             random_waypoint; words 0 to 3 are x, y, speed and pause: (0, leg number)
//	mobility/nodes            random nodes of all [[mobility]] entries: node
//	topology/KEY-KEY          random; whether linked: (hash of the greater key, attempt)
//	topology/KEY/rewire       small_world; whether link j moves: (j, attempt)
//	topology/KEY/target       small_world; rendezvous score: (candidate node, attempt), copy j
//	topology/KEY/attach       scale_free; link l of a joining node: (l, attempt)
//	ties/events               salt for the order of simultaneous events: 0
//	ties/nodes                input to sim.Ranking: node
//
// Paths contain node keys, never node numbers. Adding a node to a random topology therefore leaves the
// rest unchanged, provided that the generator takes the same number of attempts to get a connected graph.
//
// # Message keys
//
// A message's key is the hash of one of these paths, and its sequence number on that path:
//
//	message/KEY/traffic/NAME         a traffic entry; to = "each" mixes in the destination
//	message/KEY/traffic/NAME/row/I   a row of a flow file
//	message/KEY/type/TYPE/PEER       sent by the node itself, including control messages
//	message/KEY/action/AT/TYPE/PEER  the action submit; identical actions are numbered
//
// PEER is * for a broadcast. Sending a message through a session doesn't change its key. A claim
// and its retries use the type LIP. A response has its request's number, and a source that mixes
// the request's source with the responder's key and incarnation.
package world
