package record

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Clock is the state of a node's clock from one pause or skew event to the next. The values come from
// the scenario, and the times from the fault events, which the oracle outages checks.
type Clock struct {
	Own, Skew ClockError  // Skew is that of the latest active fault, or zero
	Local     clock.Clock // with both errors
	Paused    bool
	Resumed   clock.Time // when the latest pause ended, or -1

	since  *trace.Event   // nil at the start of the run
	active []*trace.Event // the beginnings of the pauses and skews that last
}

// ClockError is an offset, and a drift that began with an event or else with the run.
type ClockError struct {
	Offset time.Duration
	Drift  clock.Drift
	Since  *trace.Event
}

// clocks holds the states of each node's clock in order, and the pauses and skews by name.
type clocks struct {
	states [][]Clock
	faults map[string]clockFault
}

type clockFault struct {
	kind  schema.FaultKind
	nodes []sim.NodeID
}

// Clock returns a node's clock after an event, or at the start of the run if e is nil.
func (r *Run) Clock(node sim.NodeID, e *trace.Event) *Clock {
	states := r.allClocks().states[node]
	return &states[sort.Search(len(states)-1, func(i int) bool { return e == nil || states[i+1].since.Seq > e.Seq })]
}

// Steady reports whether a node's clock always shows the run's time, without skew or pauses.
func (r *Run) Steady(node sim.NodeID) bool {
	states := r.allClocks().states[node]
	return len(states) == 1 && states[0].Own == ClockError{}
}

// Unpaused returns the first time from t on at which a node can handle a timer, or clock.Never.
func (r *Run) Unpaused(node sim.NodeID, t clock.Time) clock.Time {
	states := r.allClocks().states[node]
	for _, c := range states[sort.Search(len(states)-1, func(i int) bool { return states[i+1].since.T > t }):] {
		if !c.Paused {
			return max(t, c.Resumed)
		}
	}
	return clock.Never
}

// Disturbed returns the nodes whose pause or skew begins or ends with a fault event.
func (r *Run) Disturbed(e *trace.Event) []sim.NodeID { return r.allClocks().faults[e.Name].nodes }

func (r *Run) allClocks() *clocks {
	if r.clocks == nil {
		r.findClocks()
	}
	return r.clocks
}

func (r *Run) findClocks() {
	r.clocks = &clocks{make([][]Clock, len(r.Mesh.Nodes)), r.clockFaults()}
	defaults, entries := &r.Scenario.NodeDefaults, map[string]schema.Node{}
	for _, n := range r.Scenario.Nodes {
		entries[n.ID] = n
	}
	for node, n := range r.Mesh.Nodes {
		offset := time.Duration(*cmp.Or(entries[n.ID].ClockOffset, &defaults.ClockOffset))
		drift := clock.Drift(*cmp.Or(entries[n.ID].ClockDrift, &defaults.ClockDrift))
		r.clocks.states[node] = []Clock{{Own: ClockError{offset, drift, nil}, Local: clock.Clock{}.Skewed(0, offset, drift), Resumed: -1}}
	}
	for i := range r.Index.About(Kinds(trace.FaultBegin, trace.FaultEnd)) {
		for _, node := range r.Disturbed(&r.Events[i]) {
			r.clocks.apply(node, &r.Events[i])
		}
	}
}

// clockFaults returns the scenario's pauses and skews, with their random choices resolved.
func (r *Run) clockFaults() map[string]clockFault {
	if !r.HasFault("pause") && !r.HasFault("clock_skew") {
		return nil
	}
	resolved, err := r.Original.SelfContained()
	if err != nil {
		panic("record: the scenario of a run is invalid: " + err.Error())
	}
	faults := map[string]clockFault{}
	for _, f := range resolved.Faults {
		switch f.Kind.(type) {
		case schema.Pause, schema.ClockSkew:
			targets, _ := r.Mesh.Targets(f.Kind) // validated
			faults[f.Name] = clockFault{f.Kind, targets.Nodes}
		}
	}
	return faults
}

// apply adds the state of a node's clock after a fault event.
func (c *clocks) apply(node sim.NodeID, e *trace.Event) {
	first, last := c.states[node][0], c.states[node][len(c.states[node])-1]
	next := first
	next.since, next.Resumed = e, last.Resumed
	next.active = slices.DeleteFunc(slices.Clone(last.active), func(begin *trace.Event) bool { return begin.Seq == e.Cause })
	if e.Kind == trace.FaultBegin {
		next.active = append(next.active, e)
	}
	for _, begin := range next.active {
		if skew, ok := c.faults[begin.Name].kind.(schema.ClockSkew); ok {
			next.Skew = ClockError{time.Duration(skew.Offset), clock.Drift(skew.Drift), begin}
			next.Local = first.Local.Skewed(begin.T, next.Skew.Offset, next.Skew.Drift)
		} else {
			next.Paused = true
		}
	}
	if last.Paused && !next.Paused {
		next.Resumed = e.T
	}
	c.states[node] = append(c.states[node], next)
}

// DueSince returns the earliest time and event at which the input behind e can have become due. If the
// node's pause has just ended, that may be long ago.
func (r *Run) DueSince(e *trace.Event) (clock.Time, *trace.Event) {
	if c := r.Prompt(e); c != nil && c.Kind == trace.NodeUp {
		return c.T, c
	} else if r.Clock(e.Node, e).Resumed != e.T {
		return e.T, e
	}
	for c := e; c.Cause != 0; {
		if c = &r.Events[c.Cause-1]; c.Kind == trace.EnvelopeTransmitted {
			arrival := c.Arrive
			for change := range r.CausedBy(c) {
				if change.Kind == trace.TransmissionRescheduled {
					arrival = change.Arrive
				}
			}
			return min(arrival, e.T), e
		}
		if c.T < e.T || c.Kind == trace.NodeUp || c.Kind == trace.LinkUp || c.Kind == trace.LinkDown {
			return c.T, c
		}
	}
	return -1, e
}
