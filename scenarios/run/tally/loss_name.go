package tally

import (
	"meshsim/scenarios/run"
	"meshsim/trace"
)

// LossName names a cause of loss in a run. The metrics count every loss that no other drop explains
// as a duplicate, but a Go node may also have delivered another node's message to itself.
func LossName(r *run.Result, c trace.LossCause) string {
	switch {
	case r.Code == "" || c.Reason() != trace.Duplicate:
		return c.String()
	case r.Metrics.Drops[trace.Duplicate.String()] == 0:
		return "delivered at the wrong node"
	case len(r.WholeNodes) > 0:
		return "duplicate or delivered at the wrong node"
	}
	return c.String()
}
