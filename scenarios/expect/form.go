package expect

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
)

// expectation is a compiled spec with its progress. All forms work in the same way: there
// is a window of instants, in which the condition must hold at every evaluation, or at
// one of them.
type expectation struct {
	Spec
	form          string
	once          bool // eventually, within: one evaluation is enough; otherwise all are needed
	cond, guard   *condition
	perEvent      bool // reads envelope.*, so it is evaluated at envelope events
	onlyDelivered bool // reads what only delivered envelopes have

	progress

	hypothesis bool         // its assumption may prove wrong, so failures are not reported yet
	converged  *expectation // see hindsight.go; nil if it does not read trust.converged
}

// progress is the state of an expectation during the run.
type progress struct {
	from, to clock.Time // window, both included; to may be Never
	before   outcome    // stays: result for the state at the time when the window opened

	node, peer  sim.NodeID // nodes of the last evaluated event
	evaluations int64
	verdict     string // "": undecided
	at          clock.Time
	value       string
	note        string
	idle        string   // eventually, within: why the last evaluation held without proving anything
	failure     *Failure // failure of a hypothesis, reported if its assumption was right
}

// newExpectation sets the window. That of within begins when its fault ends.
func newExpectation(spec Spec, cond, guard *condition) *expectation {
	x := &expectation{
		Spec: spec, form: spec.Form, cond: cond, guard: guard,
		once:     spec.Form == Eventually || spec.Form == Within,
		progress: progress{to: clock.Never, node: sim.NoNode, peer: sim.NoNode},
	}
	switch spec.Form {
	case Eventually:
		if spec.By > 0 {
			x.to = spec.By
		}
	case Stays:
		x.from = spec.From
	case Within:
		x.from = clock.Never
	}
	return x
}

// faultEnded begins the window of within when the fault ends for the first time.
func (x *expectation) faultEnded(name string, t clock.Time) {
	if x.form == Within && x.After == name && x.from == clock.Never {
		x.from, x.to = t, t.Add(x.Limit)
	}
}

// step evaluates the expectation for the state at t.
func (x *expectation) step(s *Set, t clock.Time) {
	x.expire(s, t)
	if x.verdict != "" {
		return
	}
	if t < x.from {
		if x.form == Stays && !x.perEvent {
			x.before = x.evaluate(s)
		}
		return
	}
	x.judge(s, t, x.evaluate(s))
}

// expire handles the passing of time until t: windows that have ended, and states that
// lasted until a window began.
func (x *expectation) expire(s *Set, t clock.Time) {
	switch {
	case x.once && t > x.to:
		x.neverHeld(s, x.to)
	case t >= x.from && x.before != skipped:
		before := x.before
		x.before = skipped
		if t > x.from {
			x.judge(s, x.from, before)
		}
	}
}

// evaluate evaluates guard and condition.
func (x *expectation) evaluate(s *Set) outcome {
	if x.guard != nil {
		switch o := x.guard.evaluate(s); o {
		case failed:
			return o
		case fails, skipped:
			return skipped
		}
	}
	return x.cond.evaluate(s)
}

// judge counts an evaluation at t, and sets the verdict if it is certain.
func (x *expectation) judge(s *Set, t clock.Time, o outcome) {
	if o == skipped {
		return
	}
	if x.idle = ""; o == holds && x.once {
		if note, vacuous := x.cond.untested(s); vacuous { // it may yet be put to the test
			x.idle = note
			return
		}
	}
	x.evaluations++
	switch {
	case o == failed:
		x.fail(s, t)
	case o == fails && !x.once:
		x.fail(s, t)
	case o == holds && x.once:
		x.decide(Passed, t)
	}
}

// neverHeld ends a window in which the condition never held.
func (x *expectation) neverHeld(s *Set, t clock.Time) {
	if x.evaluations == 0 || x.idle != "" {
		x.decide(Vacuous, t)
		return
	}
	x.fail(s, t)
}

// finish sets a missing verdict at the end of the run.
func (x *expectation) finish(s *Set, end clock.Time) {
	if x.form == AtEnd {
		x.judge(s, end, x.evaluate(s))
	}
	switch {
	case x.verdict != "":
	case x.once && x.to != clock.Never && x.to > end: // the run ended before the window
		x.decide(Vacuous, end)
	case x.once:
		x.neverHeld(s, end)
	case x.evaluations == 0:
		x.decide(Vacuous, end)
	default:
		x.decide(Passed, end)
	}
}

func (x *expectation) decide(verdict string, t clock.Time) {
	x.verdict, x.at, x.value = verdict, t, x.text()
	switch {
	case x.idle != "":
		x.note = x.idle
	case x.evaluations == 0:
		x.note = x.cond.ignored
	}
}

func (x *expectation) fail(s *Set, t clock.Time) {
	x.decide(Failed, t)
	failure := Failure{Result: x.result(), At: t, Nodes: x.concerned(s), Reads: x.cond.reads(s)}
	if s.event != nil {
		failure.Seq = s.event.Seq
	}
	if x.hypothesis {
		x.failure = &failure
		return
	}
	s.report(failure)
}

// text returns the names and their values in the last evaluation.
func (x *expectation) text() string {
	switch {
	case x.evaluations == 0:
		return "never evaluated"
	case x.guard != nil && x.guard.err != "":
		return x.guard.err
	case x.cond.err != "":
		return x.cond.err
	}
	return x.cond.text()
}

// concerned returns the nodes of the last event, and those that the condition read.
func (x *expectation) concerned(s *Set) []string {
	var nodes []string
	add := func(name string) {
		if name != "" && !slices.Contains(nodes, name) {
			nodes = append(nodes, name)
		}
	}
	if x.perEvent {
		for _, n := range []sim.NodeID{x.node, x.peer} {
			if n >= 0 {
				add(s.nodes[n].(string))
			}
		}
	}
	for _, n := range x.cond.names {
		if n.read && n.call != nil {
			for i, of := range n.call.of {
				if of == nodeArgument {
					add(n.args[i])
				}
			}
		}
	}
	return nodes
}

func (x *expectation) result() Result {
	return Result{
		Name: x.Name, Form: x.form, Expr: x.Expr, Verdict: x.verdict,
		Evaluations: x.evaluations, Value: x.value, AtNS: int64(x.at), Note: x.note,
	}
}
