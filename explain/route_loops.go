package explain

import (
	"slices"

	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/effective/customcode"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/routetable"
)

// loopFinder proves routing loops, which events report only as duplicate, no_route or hop_limit.
type loopFinder struct {
	singlePath bool                         // false for floods, whose packets return by design
	next       map[[2]sim.NodeID]sim.NodeID // the static routes, by node and destination

	names    []string
	check    *trace.LoopFree // it updates reported
	reported *routetable.Table
	atDrop   map[uint64][]sim.NodeID // by number of a drop, the loop in the reported routes at that time
}

func newLoopFinder(names []string) loopFinder {
	check := trace.NewLoopFree(names)
	return loopFinder{names: names, check: check, reported: routetable.Of(check), atDrop: map[uint64][]sim.NodeID{}}
}

// readScenario lets f find loops that no node reports. p must have a scenario.
func (f *loopFinder) readScenario(p *RecordedRun) {
	s := p.Scenario
	f.singlePath = effective.Strategy(s).SinglePath
	if s.Routing.Strategy == "static" && !customcode.Routes(p.described()) {
		f.next = staticRoutes(s)
	}
	code := assemble.Describe(p.described())
	goMayReport := code.ChangesRoutes || code.ChecksEvents
	if !goMayReport && !effective.Strategy(s).OneHop {
		exec, names := assemble.ExecIndex(s.WithDefaults()), f.names
		f.reported.Ignores = func(id sim.NodeID) bool { // an application's events are about its overlay
			command, isApp, _ := exec(names[id])
			return len(command) == 0 || isApp
		}
	}
}

func (f loopFinder) observe(e *trace.Event) {
	f.check.Emit(e)
	if e.Kind == trace.EnvelopeDropped && mayEndLoop(e.Reason) && len(f.atDrop) < maxRecorded {
		if loop := f.reported.Loop(e.Node, e.Destination); slices.Contains(loop, e.Node) {
			f.atDrop[e.Seq] = loop
		}
	}
}

func mayEndLoop(r trace.Reason) bool {
	return r == trace.NoRoute || r == trace.Duplicate || r == trace.HopLimit
}

// staticRoutes returns nil if the scenario is invalid, which its run reports.
func staticRoutes(s *schema.Scenario) map[[2]sim.NodeID]sim.NodeID {
	m, err := topology.New(s)
	if err != nil {
		return nil
	}
	routes, err := topology.Routes(s, m)
	if err != nil {
		return nil
	}
	next := map[[2]sim.NodeID]sim.NodeID{}
	for _, r := range routes {
		next[[2]sim.NodeID{r.Node, r.Destination}] = r.Next
	}
	return next
}

// ofDrop returns the loop that ended a packet, or nil if none can be proved.
func (f loopFinder) ofDrop(e *trace.Event) []sim.NodeID {
	if loop := f.atDrop[e.Seq]; loop != nil {
		return loop
	}
	if !f.singlePath || e.Destination == sim.Everyone || len(e.Path) == 0 {
		return nil
	}
	switch e.Reason {
	case trace.Duplicate:
		return closedLoop(e.Path)
	case trace.NoRoute:
		return f.ofNextHop(e.Path, e.Destination)
	}
	return nil
}

// ofNextHop returns the loop that the static route of a path's last node would close, or nil.
func (f loopFinder) ofNextHop(path []sim.NodeID, destination sim.NodeID) []sim.NodeID {
	next, ok := f.next[[2]sim.NodeID{path[len(path)-1], destination}]
	if !ok {
		return nil
	}
	return closedLoop(append(slices.Clone(path), next))
}

// closedLoop returns the path from the first visit of its last node, or nil if that is the only visit.
func closedLoop(path []sim.NodeID) []sim.NodeID {
	if len(path) == 0 {
		return nil
	}
	last := len(path) - 1
	if first := slices.Index(path, path[last]); first < last {
		return path[first:]
	}
	return nil
}

// loopNote returns a remark to append to the description of a drop, or "" if loop is nil.
func (s *eventFormatter) loopNote(loop []sim.NodeID) string {
	if loop == nil {
		return ""
	}
	return " (routing loop: " + s.list(loop, " → ") + ")"
}
