package expect

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/outage"
)

// A fault elsewhere leaves a condition on routes or traffic true, however slow the recovery is. So a check that times
// faults is tested only if one of them hit what it reads, and it then held on a later reading. A hit lies on a
// route or message that the condition reads, or turns a condition on routes false. The check passes either way, because only
// its caller knows whether another run has tested it.

// Coverage says which faults have tested an expectation that times them, and has passed or failed.
type Coverage struct {
	Faults []string // those that it times, as far as they began
	HitBy  []string // those of them that hit it, after which it held or failed
	Ending []string // those of them that take out an end of its routes or traffic for good
	Missed string   // what the others missed, and how to aim them

	IsNamed bool // After names the fault
	IsOfAll bool // it times any fault, by After or by a limit on outages

	// Vouches has those of HitBy that may miss other checks. That takes a check of traffic or of named routes, since
	// any crash hits all routes, and one that could fail over.
	Vouches []string
}

// coverage is what an expectation knows of the faults that it times.
type coverage struct {
	faults []string
	routes [][]sim.NodeID // examples of those that it reads, and that the faults missed
	hits   []routeHit     // on a route, or by a false value

	blamed string     // the fault that has hit it if the condition now turns false, or ""
	isTrue bool       // at the latest reading that had a value
	heldAt clock.Time // of the latest reading that was true
}

// routeHit is the first hit by a fault.
type routeHit struct {
	fault string
	at    clock.Time
}

// maxExamples limits the routes that a reason names.
const maxExamples = 3

// targets are the nodes and links that a fault changes.
type targets struct {
	nodes orderedSet[sim.NodeID]
	links orderedSet[[2]sim.NodeID]
}

func (s *Set) targetsOf(fault string) *targets {
	on := &targets{}
	nodes, links := s.world.Targets(fault)
	for _, node := range nodes {
		on.nodes.add(node)
	}
	for _, link := range links {
		on.links.add(link)
	}
	return on
}

func (on *targets) lieOn(route []sim.NodeID) bool {
	hasNode := func(node sim.NodeID) bool { return on.nodes.has[node] }
	hasLink := func(from, to sim.NodeID) bool { return on.links.has[[2]sim.NodeID{from, to}] }
	return forwarding.IsHit(route, hasNode, hasLink)
}

// isSubject reports whether the expectation times the recovery of a name.
func (x *expectation) isSubject(n *name) bool {
	hasDeadline := x.After != "" || x.Form == Settles || x.Form == Stays
	readsService := n.readsRoutes() || n.readsTraffic()
	return n.timing != nil || hasDeadline && readsService
}

// mayTimeFaults tells before the run whether an expectation can time a fault. A fixed deadline times only endless ones.
func (s *Set) mayTimeFaults(x *expectation) bool {
	return x.After != "" || x.Form == AtEnd || len(s.endless) > 0
}

func (s *Set) mayTimeTraffic(x *expectation) bool {
	return s.mayTimeFaults(x) && slices.ContainsFunc(x.cond.names, func(n *name) bool { return x.isSubject(n) && !n.readsRoutes() })
}

// times reports whether the expectation times a fault that begins at t.
func (x *expectation) times(s *Set, fault string, t clock.Time) bool {
	if !s.mayTimeFaults(x) || !slices.ContainsFunc(x.cond.names, x.isSubject) {
		return false
	}
	if x.After != "" {
		isOfSameFailure := x.After == outage.FailureFault && outage.IsFailureFault(fault)
		return x.followsAll || x.After == fault || isOfSameFailure
	}
	by := opener{severity: s.world.Severity(fault), isEndless: slices.Contains(s.endless, fault)}
	switch {
	case t == 0 && by.isLasting(): // the mesh never had what it takes away
		return false
	case x.Form == AtEnd:
		return !by.severity.IsHarmless()
	case x.Form == Stays:
		return by.isLasting() && t <= x.From
	}
	return by.isLasting() && t <= x.deadline
}

// followCoverage examines a fault that begins at t, before it has changed anything.
func (s *Set) followCoverage(fault string, t clock.Time) {
	for _, x := range s.all {
		x.examineFault(s, fault, t)
		if x.converged != nil {
			x.converged.examineFault(s, fault, t)
		}
	}
}

func (x *expectation) examineFault(s *Set, fault string, t clock.Time) {
	c := &x.coverage
	c.blamed = ""
	if x.verdict != "" || !x.times(s, fault, t) {
		return
	}
	if !slices.Contains(c.faults, fault) {
		c.faults = append(slices.Clip(c.faults), fault) // a twin may share the list
	}
	if !slices.ContainsFunc(x.cond.names, (*name).readsRoutes) {
		// A random loss can turn traffic false too, so rely on the messages, unless no event shows their routes.
		if s.hits != nil && len(s.hits.carried.members) > 0 {
			c.blamed = fault
		}
		return
	}
	c.blamed = fault
	if c.firstHit(fault) != clock.Never || x.Form == AtEnd {
		return
	}
	x.findArguments(s)
	on := s.targetsOf(fault)
	// If the first fault only cuts, it isn't why a route is still missing. Any other fault may keep a route down.
	isFirstCut := s.counts[trace.FaultBegin] == 1 && s.world.Severity(fault).IsFailure()
	for _, n := range x.cond.names {
		if n.readsRoutes() && x.hitsRoutes(s, n, on, isFirstCut) {
			c.noteHit(t)
			return
		}
	}
	if isFirstCut && len(c.routes) == 0 {
		c.blamed = ""
	}
}

// hitsRoutes reports whether a fault lies on a route that a name reads. It keeps examples of the others.
func (x *expectation) hitsRoutes(s *Set, n *name, on *targets, mustExist bool) bool {
	pairs := s.nodeArguments(n)
	readsAllRoutes := n.call == nil && n.gateways == nil
	if !s.world.UsesOnePath() || readsAllRoutes && len(on.nodes.members) > 0 {
		return true
	}
	if readsAllRoutes { // a link that any route takes is also the route between its own ends
		pairs = on.links.members
	}
	c := &x.coverage
	for _, pair := range pairs {
		route, isKnown := s.world.Route(pair[0], pair[1])
		mayKeepItDown := route == nil && !mustExist
		if !isKnown || mayKeepItDown || on.lieOn(route) {
			return true
		}
		isNew := !slices.ContainsFunc(c.routes, func(known []sim.NodeID) bool { return slices.Equal(known, route) })
		if len(route) > 1 && isNew && len(c.routes) <= maxExamples {
			c.routes = append(slices.Clip(c.routes), route)
		}
	}
	return false
}

// noteHit records a hit by the blamed fault.
func (c *coverage) noteHit(t clock.Time) {
	if c.blamed != "" && c.firstHit(c.blamed) == clock.Never {
		c.hits = append(slices.Clip(c.hits), routeHit{c.blamed, t})
	}
}

func (c *coverage) firstHit(fault string) clock.Time {
	if i := slices.IndexFunc(c.hits, func(h routeHit) bool { return h.fault == fault }); i >= 0 {
		return c.hits[i].at
	}
	return clock.Never
}

// observe takes a reading of the condition at t into account.
func (c *coverage) observe(t clock.Time, o outcome) {
	switch {
	case o == holds:
		c.heldAt = max(c.heldAt, t)
		c.isTrue = true
	case o == fails:
		if c.isTrue {
			c.noteHit(t)
		}
		c.isTrue = false
	}
}

// reportCoverage returns Result.Coverage.
func (x *expectation) reportCoverage(s *Set) *Coverage {
	c := x.coverage
	if x.verdict == Vacuous || c.faults == nil {
		return nil
	}
	var traffic []func(sender) bool
	var routes [][2]sim.NodeID
	report := &Coverage{Faults: c.faults, IsNamed: x.After != "" && !x.followsAll, IsOfAll: x.followsAll || x.Form == AtEnd}
	isParticular := true
	for _, n := range x.cond.names {
		switch {
		case !x.isSubject(n):
		case !n.readsRoutes():
			traffic = append(traffic, s.sendersOf(n))
		case n.call != nil && !n.computed:
			routes = append(routes, s.nodeArguments(n)...)
		default:
			isParticular = false
		}
	}
	isRead := func(from sender) bool {
		return slices.ContainsFunc(traffic, func(selects func(sender) bool) bool { return selects(from) })
	}
	routes = append(routes, s.hits.endsOf(isRead)...)
	hasOldValue := false
	for _, fault := range c.faults {
		if s.endsAny(fault, routes) {
			report.Ending = append(report.Ending, fault)
		}
		switch hitAt := min(c.firstHit(fault), s.hits.firstHit([]string{fault}, isRead)); {
		case slices.Contains(s.spares, fault):
		case hitAt <= c.heldAt, hitAt != clock.Never && x.verdict == Failed, x.timedOutageOf(fault):
			report.HitBy = append(report.HitBy, fault)
			if isParticular && !s.leavesNoPath(fault, routes) {
				report.Vouches = append(report.Vouches, fault)
			}
		case hitAt != clock.Never:
			hasOldValue = true
		}
	}
	mayInterrupt := func(fault string) bool { return !slices.Contains(s.spares, fault) }
	switch {
	case !slices.ContainsFunc(c.faults, mayInterrupt):
		report.Missed = "only a spare failed, which interrupts nothing; also test the parallel link that is in use"
	case hasOldValue:
		report.Missed = oldValue
	case len(report.HitBy) < len(c.faults):
		report.Missed = x.describeMiss(s, traffic != nil, isRead)
	}
	return report
}

// leavesNoPath reports whether a fault is permanent, and none of some routes ends with a path.
func (s *Set) leavesNoPath(fault string, routes [][2]sim.NodeID) bool {
	hasOtherChecks := len(s.all) > 1 // otherwise the answer isn't worth a survey
	if len(routes) == 0 || !hasOtherChecks || len(s.nodes) > maxSurveyNodes || !s.world.Severity(fault).IsFailure() {
		return false
	}
	hasPath := s.world.Paths()
	return !slices.ContainsFunc(routes, func(ends [2]sim.NodeID) bool { return hasPath[ends[0]][ends[1]] })
}

// endsAny reports whether a fault takes out an end of one of some routes for good.
func (s *Set) endsAny(fault string, routes [][2]sim.NodeID) bool {
	if !s.world.Severity(fault).IsFailure() {
		return false
	}
	on := s.targetsOf(fault)
	return slices.ContainsFunc(routes, func(ends [2]sim.NodeID) bool { return on.nodes.has[ends[0]] || on.nodes.has[ends[1]] })
}

// timedOutageOf reports whether the expectation has measured an outage that a fault may have caused.
// Among several faults, only the one that began the longest outage can be sure of that.
func (x *expectation) timedOutageOf(fault string) bool {
	return slices.ContainsFunc(x.cond.timedNames(), func(n *name) bool {
		r := n.timing.reading
		if r == nil || r.Figure == 0 {
			return false
		}
		isBlamed := r.Longest != nil && r.Longest.After.Fault == fault
		isUnexplained := r.Longest == nil || !slices.Contains(x.coverage.faults, r.Longest.After.Fault)
		return isBlamed || isUnexplained
	})
}

// describeMiss names the routes that the faults missed. isRead selects the senders that the expectation reads.
func (x *expectation) describeMiss(s *Set, readsTraffic bool, isRead func(sender) bool) string {
	routes := slices.Clone(x.coverage.routes)
	isTimed := func(fault string) bool { return slices.Contains(x.coverage.faults, fault) }
	var streams []stream
	if readsTraffic {
		streams = s.hits.streams.members
	}
	for _, of := range streams {
		if !isRead(of.sender) {
			continue
		}
		if slices.ContainsFunc(s.hits.pending[of.sender], isTimed) {
			return fmt.Sprintf("no message followed on the route %s; %s", s.describeRoute(s.hits.paths[of]), keepTrafficRunning)
		}
		if len(routes) <= maxExamples {
			routes = append(routes, s.hits.paths[of])
		}
	}
	if len(routes) == 0 {
		return "it depended on no route when the fault began; start the fault later, and aim it at a node or link of such a route"
	}
	var names []string
	for _, route := range routes {
		names = append(names, s.describeRoute(route))
	}
	if len(names) > maxExamples {
		names[maxExamples] = "others"
	}
	if readsTraffic {
		return fmt.Sprintf("its messages take %s; aim a fault at a node or link on their way, after they have begun to arrive", human.And(names))
	}
	return fmt.Sprintf("its messages would take %s; aim a fault at a node or link on their way", human.And(names))
}

func (s *Set) describeRoute(route []sim.NodeID) string {
	var names []string
	for _, node := range route {
		names = append(names, s.nodes[node].(string))
	}
	return strings.Join(names, " → ")
}
