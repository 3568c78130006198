package expect

import (
	"slices"

	"github.com/expr-lang/expr/ast"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/verdict/outage"
)

// routingName is a name that describes all routes. It is not in the result of a run, so that it
// costs nothing unless an expression reads it.
type routingName struct {
	NameDoc
	unit      unit
	signature any
	inputs    *inputs
	timed     bool // the set must follow convergence throughout the run
	read      func(*Set) (any, forwarding.Survey)
}

var routingNames = []routingName{
	{
		NameDoc: NameDoc{"routing.reachability", "ratio", "fraction of the ordered pairs of running nodes whose route is up"},
		unit:    ratio, signature: new(func() float64), inputs: onRoutes, read: (*Set).reachability,
	},
	{
		NameDoc: NameDoc{"routing.honest_reachability", "ratio",
			"like `routing.reachability`, but only for pairs of honest nodes; it falls if blocking an adversary splits them"},
		unit: ratio, signature: new(func() float64), inputs: onRoutes, read: (*Set).honestReachability,
	},
	{
		NameDoc: NameDoc{"routing.converged", "true or false",
			"every running node has a working route to each node that the current links connect it to; " +
				"under `link_state` and `distance_vector`, it also has no route to any other node, unless it has a custom policy"},
		signature: new(func() bool), inputs: onRoutes, read: (*Set).routesConverged,
	},
	{
		NameDoc: NameDoc{"routing.honest.converged", "true or false",
			"like `routing.converged`, but only for routes between honest nodes, which may still lead through adversaries"},
		signature: new(func() bool), inputs: onRoutes, read: (*Set).honestRoutesConverged,
	},
	{
		NameDoc: NameDoc{"routing.convergence_ns", "duration",
			"time from the latest beginning or end of a fault, or else from the start, until `routing.converged` last " +
				"became true; a lower bound while that is false. " +
				"After a harmful fault, duplication and small clock offsets don't count, and mild loss or drift only if routes break again"},
		unit: duration, signature: new(func() float64), inputs: anything, timed: true, read: (*Set).convergenceTime,
	},
	{
		NameDoc: NameDoc{"routing.first_convergence_ns", "duration",
			"like `routing.convergence_ns`, but until `routing.converged` was first true, even if it did not stay true"},
		unit: duration, signature: new(func() float64), inputs: anything, timed: true, read: (*Set).firstConvergenceTime,
	},
}

// maxSurveyNodes limits the routing names, whose time and memory are quadratic.
const maxSurveyNodes = 2000

// convergence follows routing.converged over time.
type convergence struct {
	timed      bool
	lastFault  clock.Time // the beginning or end of a fault at which the clock started
	wasHarmful bool       // that fault was not harmless
	lastMild   clock.Time // the latest beginning or end of a mild fault; the clock restarts there if routes break again
	held       bool       // at the latest instant
	since      clock.Time // when held last changed
	reached    bool       // it has held since lastFault, at least for an instant
	first      clock.Time // the first such instant
}

var (
	noPairs          = &doubt{"there is no pair of running nodes to check", missing}
	noTwoHonestNodes = &doubt{"there is no pair of running honest nodes to check", missing}
	noConnectedPairs = &doubt{"no two running nodes are connected, so there is no route to check", missing}
	noHonestPairs    = &doubt{"no two running honest nodes are connected, so there is no route to check", missing}
)

// routing resolves a routing name, and reports whether the path is one.
func (r *resolver) routing(node *ast.Node, path string) bool {
	for _, row := range routingNames {
		if row.Name != path {
			continue
		}
		if nodes := len(r.env.Nodes); nodes > maxSurveyNodes {
			r.fail(*node, "%s examines all pairs of %d nodes; allowed: at most %d nodes; use route(a, b).up", path, nodes, maxSurveyNodes)
		}
		s, n := r.set, &name{path: path, unit: row.unit, inputs: row.inputs}
		s.convergence.timed = s.convergence.timed || row.timed
		n.get = func() any {
			value, survey := row.read(s)
			n.args, n.brokenRoute = survey.Pair, survey.Why
			if n.cutOff = 0; value == true {
				n.cutOff = survey.CutOff
			}
			return value
		}
		r.add(node, n, row.signature)
		return true
	}
	return false
}

// PassedOnRoutes reports whether an expectation about the state of routes has passed.
func (s *Set) PassedOnRoutes() bool {
	for i, result := range s.Results() {
		if result.Verdict == Passed && slices.ContainsFunc(s.all[i].cond.names, (*name).readsRoutes) {
			return true
		}
	}
	return false
}

// cutOffPairs returns the pairs that the latest evaluation has excused.
func (c *condition) cutOffPairs() (most int) {
	for _, n := range c.names {
		if n.read {
			most = max(most, n.cutOff)
		}
	}
	return most
}

func (n *name) readsRoutes() bool {
	if n.call != nil {
		return n.call.name == "route"
	}
	return n.gateways != nil || slices.ContainsFunc(routingNames, func(row routingName) bool { return row.Name == n.path })
}

// lacksPairs reports whether n describes all routes, and there is no route to describe.
func (n *name) lacksPairs() bool {
	if n.call != nil || !n.readsRoutes() {
		return false
	}
	why, _ := n.get().(*doubt)
	return slices.Contains([]*doubt{noPairs, noTwoHonestNodes, noConnectedPairs, noHonestPairs, onlyGateways}, why)
}

func (s *Set) reachability() (any, forwarding.Survey) {
	return fractionUp(s.world.Reachability(), noPairs)
}

func (s *Set) honestReachability() (any, forwarding.Survey) {
	return fractionUp(s.world.HonestReachability(), noTwoHonestNodes)
}

// fractionUp turns a survey into the fraction of its routes that are up, or into ifEmpty if it has no route.
func fractionUp(v forwarding.Survey, ifEmpty *doubt) (any, forwarding.Survey) {
	up, pairs := float64(v.Right), float64(v.Right+v.Wrong+v.Unknown)
	switch {
	case pairs == 0:
		return ifEmpty, v
	case v.Unknown == 0:
		return up / pairs, v
	}
	return interval{up / pairs, (up + float64(v.Unknown)) / pairs, &doubt{"the nodes can't tell whether some routes are up", unfinished}}, v
}

func (s *Set) routesConverged() (any, forwarding.Survey) {
	return allRoutesRight(s.world.Convergence(), noConnectedPairs)
}

func (s *Set) honestRoutesConverged() (any, forwarding.Survey) {
	return allRoutesRight(s.world.HonestConvergence(), noHonestPairs)
}

// allRoutesRight turns a survey into a truth value, or into ifEmpty if it has no route.
func allRoutesRight(v forwarding.Survey, ifEmpty *doubt) (any, forwarding.Survey) {
	switch {
	case v.Wrong > 0:
		return false, v
	case v.Unknown > 0:
		return &doubt{v.Why, unfinished}, v
	case v.Right == 0:
		return ifEmpty, v
	default:
		return true, v
	}
}

// restartConvergence follows the beginning or end of a fault.
func (s *Set) restartConvergence(fault string, t clock.Time) {
	c := &s.convergence
	if !c.timed {
		return
	}
	switch severity := s.world.Severity(fault); {
	case c.wasHarmful && severity == outage.Negligible:
	case c.wasHarmful && severity == outage.Mild:
		c.lastMild = t
	default:
		c.lastFault = t
		c.wasHarmful = !severity.IsHarmless()
		c.reached = false
	}
}

// timeConvergence notes whether the routes have converged at the end of an instant.
func (s *Set) timeConvergence(t clock.Time) {
	c := &s.convergence
	value, _ := s.routesConverged()
	if held := is(value, true); held != c.held {
		c.held, c.since = held, t
		if !held && c.lastMild > c.lastFault {
			c.lastFault = c.lastMild
			c.wasHarmful = false
			c.first = max(c.first, c.lastMild)
		}
	}
	if c.held && !c.reached {
		c.reached, c.first = true, t
	}
}

func (s *Set) firstConvergenceTime() (any, forwarding.Survey) {
	if c := &s.convergence; c.reached {
		return float64(c.first - c.lastFault), forwarding.Survey{}
	}
	return s.convergenceTime()
}

func (s *Set) convergenceTime() (any, forwarding.Survey) {
	c := &s.convergence
	value, v := s.routesConverged()
	switch {
	case doubtIn(value) != nil:
		return value, v
	case c.held:
		return float64(max(c.since-c.lastFault, 0)), v
	}
	return interval{float64(max(s.last-c.lastFault, 0)), infinity, &doubt{"the routes have not converged", unfinished}}, v
}
