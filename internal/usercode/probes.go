package usercode

// Probes counts how often custom code was asked for a next hop, which takes time but causes no event.
// Worlds, results and sinks embed it, which adds nothing to their public API.
type Probes int64

func (p *Probes) probeCounter() *Probes { return p }

// ProbesOf returns the counter that v embeds, or nil.
func ProbesOf(v any) *Probes {
	if c, ok := v.(interface{ probeCounter() *Probes }); ok {
		return c.probeCounter()
	}
	return nil
}

// HeavyProbes is the number of probes that take about a second.
const HeavyProbes = 1_000_000

// LocalState is the assumption that only a node's own steps change the state on which its routes depend.
type LocalState struct {
	ReliedOn bool   // a route check has not asked all nodes
	Dropped  string // why route checks have stopped assuming it, if so
	Inexact  bool   // it proved wrong after it was relied on
}
