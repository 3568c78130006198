// Package swarm generates random scenarios for campaigns.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// It uses swarm testing: each scenario enables a random subset of the features, which finds bugs
// that all features together would hide. [Draw] generates a large scenario, and [CloseUp] a small
// one that reaches deeper into the protocols. Both write the scenario as TOML and read it back. A
// campaign usually skips that step by starting from a [Draft]. An [Injector] adds a fault to a
// scenario at a time that the caller chooses.
//
// A covering design over a table of factors ensures that any 100 consecutive seeds have every
// feasible pair of optional features in some scenario. They also have every pair of the features' keywords, such as
// a queue policy and a strategy, except some pairs with a radio preset. The eight RarePresets occur once each.
//
// At least 11 of these seeds have a full-size large scenario: 40 to 50 nodes, which run on after the last fault for as
// long as their strategy needs to converge on lossless links. A campaign cuts other large scenarios off at 40,000 events,
// and gives them fewer comparison runs above 8,000. A full-size one gets fewer above 50,000. Every 50th seed is
// exempt, and so are users' scenarios, nodes and oracles.
//
// Generated scenarios are valid by construction, so an invalid one causes a panic. A scenario
// depends only on its seed. Each feature has its own random stream, so that a new key does not
// change the values of the others. A new factor changes the design, and so most scenarios.
//
// The package does not import the oracles, so it cannot avoid the cases that they would reject.
//
// # Adding a feature
//
// With -tags full, TestDraw in package campaign fails until this package generates every kind, keyword and
// TOML key. Add the feature to the swarm_*.go file of its subject, with a random stream of its own. Latencies
// and faults are generated within their keys' min and max, unless latencyKinds or faultKinds overrides that,
// and each fault's declared Impact is checked.
//
// Add a feature that can interact with others to the table in factors.go; TestDefaultCampaignCoversAllPairs
// checks its pairs. List features and drop reasons that can't be generated in notExpected, in package
// campaign's coverage.go, with the reason.
package swarm
