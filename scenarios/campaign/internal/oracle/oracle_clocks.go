package oracle

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/machine"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// nodeClock holds the errors of a node's clock.
type nodeClock struct {
	machine.State
	own   clockError
	skews []clockError // of the active faults, the latest last
}

// clockError is an offset, and a drift that began with an event or else with the run.
type clockError struct {
	offset schema.Offset
	drift  schema.PPM
	since  *trace.Event
}

// at returns the error at time t.
func (c clockError) at(t clock.Time) time.Duration {
	if c.since != nil {
		t -= c.since.T
	}
	return time.Duration(c.offset) + time.Duration(float64(t)*float64(c.drift)/1e9)
}

// clockRounding is how far the rounding of drifts can move a clock.
const clockRounding = 4 * time.Nanosecond

// clocks compares the timestamp of each new envelope with the scenario's offsets and drifts. The
// oracle outages has checked the times of the faults.
func clocks(c *Case) string {
	r := c.record
	m := machine.New(r)
	nodes := machine.NewTable(m, "clock", machine.Forever, func(n *nodeClock, _ struct{}) { n.own = ownClockError(r, n.Node()) })
	return c.report(m.Replay(record.Kinds(trace.FaultBegin, trace.FaultEnd, trace.EnvelopeSent), nil, func(e *trace.Event) *record.Finding {
		if e.Kind == trace.EnvelopeSent {
			return nodes.Peek(e.Node, struct{}{}).check(r, e)
		}
		if !r.HasFault("clock_skew") {
			return nil
		}
		faults := c.resolved().Faults
		skew, ok := faults[slices.IndexFunc(faults, func(f schema.Fault) bool { return f.Name == e.Name })].Kind.(schema.ClockSkew)
		if !ok {
			return nil
		}
		for _, node := range must(c.Mesh.Targets(skew)).Nodes {
			if n := nodes.At(node, struct{}{}); e.Kind == trace.FaultBegin {
				n.skews = append(n.skews, clockError{skew.Offset, skew.Drift, e})
			} else {
				n.skews = slices.DeleteFunc(n.skews, func(s clockError) bool { return s.since.Seq == e.Cause })
			}
		}
		return nil
	}))
}

func ownClockError(r *record.Run, node sim.NodeID) clockError {
	own := clockError{offset: r.Scenario.NodeDefaults.ClockOffset, drift: r.Scenario.NodeDefaults.ClockDrift}
	for _, n := range r.Scenario.Nodes {
		if n.ID != r.Name(node) {
			continue
		}
		if n.ClockOffset != nil {
			own.offset = *n.ClockOffset
		}
		if n.ClockDrift != nil {
			own.drift = *n.ClockDrift
		}
	}
	return own
}

func (n *nodeClock) check(r *record.Run, e *trace.Event) *record.Finding {
	var skew clockError
	if len(n.skews) > 0 {
		skew = n.skews[len(n.skews)-1]
	}
	want := n.own.at(e.T) + skew.at(e.T)
	if (e.Skew - want).Abs() <= clockRounding {
		return nil
	}
	return n.Violation("N18", e, "%s's clock is %v ahead; expected: %v", r.Name(e.Node), e.Skew, want).
		Given("node_defaults.clock_offset node_defaults.clock_drift_ppm").Since(skew.since)
}
