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
