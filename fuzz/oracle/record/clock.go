package record

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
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
	Adjusted  clock.Time // when a skew last began or ended, or -1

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

// ClockIn returns a node's clock during one of its steps.
func (r *Run) ClockIn(node sim.NodeID, s *world.Step) *Clock {
	states := r.allClocks().states[node]
	return &states[sort.Search(len(states)-1, func(i int) bool { return states[i+1].since.Seq >= s.First })]
}

// ClockAt returns a node's clock after the faults of an instant, which precede its timers and packets.
func (r *Run) ClockAt(node sim.NodeID, t clock.Time) *Clock {
	states := r.allClocks().states[node]
	return &states[sort.Search(len(states)-1, func(i int) bool { return states[i+1].since.T > t })]
}

// LocalTime returns what the clock of an event's node shows.
func (r *Run) LocalTime(e *trace.Event) clock.Time { return r.Clock(e.Node, e).Local.At(e.T) }

// After returns when a timer is due that a node sets at t. Later skews don't move it.
func (c *Clock) After(t clock.Time, delay time.Duration) clock.Time {
	return t.Add(c.Local.Until(t, delay))
}

// Reaches returns the first time from t on at which the clock shows at least a local time.
func (c *Clock) Reaches(t, local clock.Time) clock.Time {
	if local == clock.Never {
		return local
	}
	return c.After(t, local.Sub(c.Local.At(t)))
}

// Window is an interval of the run's time, which includes both ends.
type Window struct{ Earliest, Latest clock.Time }

// Fires returns when a node can handle a timer that it sets within a window, with a delay of wait ± jitter.
func (r *Run) Fires(node sim.NodeID, set Window, wait, jitter time.Duration) Window {
	states, due := r.allClocks().states[node], Window{Earliest: clock.Never}
	first := sort.Search(len(states)-1, func(i int) bool { return states[i+1].since.T >= set.Earliest })
	for i, from := first, set.Earliest; i < len(states) && from <= set.Latest; i++ {
		until := clock.Never
		if i+1 < len(states) {
			until = states[i+1].since.T
		}
		due.Earliest = min(due.Earliest, states[i].After(from, wait-jitter))
		due.Latest = max(due.Latest, states[i].After(min(until, set.Latest), wait+jitter))
		from = until
	}
	return Window{due.Earliest, r.Unpaused(node, due.Latest)}
}

// HandledIn returns the step in which a node handles a start, an action or the change of a link, which a
// pause may delay. It returns nil if the node crashes or the run ends before. The oracle outages reports a
// step that is missing for any other reason.
func (r *Run) HandledIn(e *trace.Event) *world.Step {
	steps, latest := r.Inputs(e.Node), r.Unpaused(e.Node, e.T)
	for i := sort.Search(len(steps), func(i int) bool { return steps[i].First > e.Seq }); i < len(steps) && steps[i].T <= latest; i++ {
		if s := &steps[i]; s.Cause == e.Seq && s.Kind != mesh.Timer && s.Kind != mesh.OwnTimer {
			return s
		}
	}
	return nil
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
		local := clock.Clock{}.Skewed(0, offset, drift)
		r.clocks.states[node] = []Clock{{Own: ClockError{offset, drift, nil}, Local: local, Resumed: -1, Adjusted: -1}}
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
	resolved, err := assemble.SelfContained(r.Original)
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
	next.since, next.Resumed, next.Adjusted = e, last.Resumed, last.Adjusted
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
	if next.Skew != last.Skew {
		next.Adjusted = e.T
	}
	c.states[node] = append(c.states[node], next)
}
