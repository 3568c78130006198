// Package nemesis generates faults and adversaries for a user's scenario. The name is Jepsen's.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// A [Model] (model.go) holds the limits of the [fuzz] table, and says which faults break them. A
// [Generator] (generator.go) adds faults within those limits, at random times, sustained
// (sustained.go), rolling (rolling.go), or aimed at a moment, a packet (packet.go) or file operations (files.go).
// schedules.go lists the ways that need no earlier run, which package meshtest uses too, as it does [Single].
// kinds.go has one row for each kind of fault. [Attack] (attack.go) generates a coalition of
// adversaries, from the rows of behaviours.go.
//
// # Kinds
//
// The three crash kinds restart a node, and permanent_crash leaves it down. pause stops a node for a
// while, clock_jump moves its clock, and stall puts single goroutines of hosts to sleep. link_down takes
// a link down, and oneway_link one of its directions. With hold, delay, loss and duplicate, a link holds,
// delays, loses or duplicates packets. disk makes a private disk fail. permanent_cut (cut.go) stops a link for good,
// if it has a detour (detour.go). All faults begin inside the measured window, and those that end do so before the drain.
//
// # The runs of a seed
//
// Package campaign gives each seed five or six runs, or ten to thirteen with hosts, and two more on a large mesh.
// The numbers are fixed, and follow from what each kind of run found in the examples:
//
//	faults             runs          with hosts
//	random             1             1
//	aimed at events    4             2
//	aimed at a packet  1 in 4 seeds  1
//	sustained          1 in 4 seeds  6
//	aimed at files     0             3, if a host changes its private disk
//	rolling            2             2, both only with over 12 nodes
//	storms             12            0; only with custom routing, when judging recovery
//	permanent cuts     4             4, both only with the kind permanent_cut
//	cuts of a route    1 to 4        1 to 4, both only with a limit on failover (cut_route.go)
//
// A random run has up to eight faults at random times, from a random subset of the kinds other than hold,
// oneway_link and duplicate. A run that is aimed at a packet repeats the random run, and loses, delays or
// duplicates one of the first or last packets of an exchange.
//
// A run that is aimed at events repeats an earlier run, with more faults right after a rare event. If a
// node responds to one peer and then hears from another, the run may restart it between the two messages,
// to test whether it remembers its promise.
//
// A sustained run has one to three kinds that recur until heal_by, on one time scale. It reaches states that
// need many steps, and that a crash would erase. Half of the sustained runs with hosts also have stalls.
//
// A run that is aimed at files has a series of crashes that each wait for a file operation. They don't depend on
// the times of an earlier run, so one run can have many, and shrinking can remove any of them. In one of these runs,
// each kill is followed by a power failure during the next commit.
//
// The rolling runs take down up to 126 links or nodes once. Random faults reach few parts of a large mesh, and aiming
// follows rare events, which a link with steady traffic lacks. reach.go tells which parts were never down for long.
// lanes.go keeps the outages from cutting each other's detours, and victim.go chooses the node that then stays down.
//
// One seed in five repeats its first run, to check determinism. With hosts, that also holds without --faults,
// except that the first seed is always checked.
//
// # Shrinking
//
// Shrinking stays within the model, and never shortens the time from heal_by to the end of the run. Without
// heal_by, an expectation that fails after the last fault keeps the quiet time that follows that fault.
// Shrinking a failure of hosts keeps at least one of its signs (package liveness), and a failure without
// signs keeps having none.
package nemesis
