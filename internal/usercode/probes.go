package usercode

// Probes counts how often custom code was asked for a next hop, which takes time but causes no event.
type Probes int64

// ProbeCounter is implemented by a sink that follows the number of probes while the run goes on.
type ProbeCounter interface{ SetProbes(Probes) }

// HeavyProbes is the number of probes that take about a second.
const HeavyProbes = 1_000_000

// LocalState is the assumption that only a node's own steps change the state on which its routes depend.
type LocalState struct {
	ReliedOn bool   // a route check has not asked all nodes
	Dropped  string // why route checks have stopped assuming it, if so
	Inexact  bool   // it proved wrong after it was relied on
}
