// Package swarm generates random scenarios for campaigns.
//
// It uses swarm testing: each scenario enables a random subset of the features, which finds bugs
// that all features together would hide. [Draw] generates a large scenario, and [CloseUp] a small
// one that reaches deeper into the protocols. Both write the scenario as TOML and read it back. A
// campaign usually skips that step by starting from a [Draft]. An [Injector] adds a fault to a
// scenario at a time that the caller chooses.
//
// A covering design over a table of factors ensures that any 100 consecutive seeds have every
// feasible pair of optional features in some scenario.
//
// Generated scenarios are valid by construction, so an invalid one causes a panic. A scenario
// depends only on its seed. Each feature has its own random stream, so that a new key does not
// change the values of the others. A new factor changes the design, and so most scenarios.
//
// The package does not import the oracles, so it cannot avoid the cases that they would reject.
package swarm
