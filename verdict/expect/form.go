package expect

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/verdict/outage"
)

// expectation is a compiled spec with its progress. Every form has a window of instants, in
// which the condition must hold at every evaluation, or by a deadline, or both. A form
// with After has one window for each occurrence of the fault.
type expectation struct {
	Spec
	once          bool // eventually, within: one evaluation that holds is enough
	cond, guard   *condition
	perEvent      bool // reads envelope.*, so it is evaluated at envelope events
	onlyDelivered bool // reads what only delivered envelopes have
	readsType     bool // reads envelope.type
	ofSegments    bool // names the envelopes of sessions
	followsAll    bool // see anyFault

	windows         []*name    // those that read a last(…)
	needsDepartures bool       // a message that leaves one of them may fail it; see departures.go
	totals          []*name    // those of the whole run that depend on the age of unfinished work
	readsTraffic    bool       // one of the totals is about messages
	readsProtocols  bool       // one of them is protocolWork
	due             clock.Time // when either kind needs an evaluation, even without an event

	progress
	probe condition // a copy of cond for timing false periods, whose errors and doubts must not reach the verdict

	hypothesis bool         // its assumption may prove wrong, so failures are not reported yet
	converged  *expectation // see hindsight.go; nil if it does not read trust.converged
}

// progress is the state of an expectation during the run.
type progress struct {
	window
	before    outcome    // stays: result for the state at the time when the window opened
	lastEnd   clock.Time // the latest end of the fault; Never while it is active
	skipUntil clock.Time // stays: an instant that is certain to come before the window opens

	node, peer  sim.NodeID // nodes of the last evaluated event
	evaluations int64
	proven      bool   // an evaluation held on evidence; see chances.go
	remark      string // about that evidence
	tested      bool   // that evidence included a comparison that had its subject
	unresolved  bool   // the last evaluation was unknown, apart from those of empty last(…) windows
	missedHops  bool   // it was unknown for a carried message, which no later envelope makes up for

	failsWithUnsent bool     // see unsent.go
	omitsTooMany    bool     // of its last strict evaluation; see machine
	hidesUnsent     bool     // that is the only reason why it is vacuous
	unjudged        unjudged // of the last evaluation that held; see deadline.go

	passedBeforeFault bool       // see early.go
	untestedFault     clock.Time // when that fault began, if the expectation seems to be about it

	falsePeriods   falsePeriods
	endless        bool       // the fault that After names has no end, or is yet to be repaired
	repairedAt     clock.Time // see repair.go; 0 before that
	begun          bool       // the endless fault has begun
	faultBegan     clock.Time // the latest beginning of a fault that After stands for
	heldOnOldValue bool       // a window was discarded for that reason; see evidence.go
	coverage       coverage
	timed          timedFaults
	standing       standingDeadlines

	met     int        // windows whose deadline was met
	metAt   clock.Time // when the last of them was
	metText string     // the values at that time
	early   int        // of those windows, the ones in which the condition held from the start
	spoiled string     // why a window proved nothing

	took        time.Duration // the longest wait for the condition in any window
	tookAtLeast bool          // a wait was cut short

	blindSince clock.Time    // since when the condition has been in doubt; Never if it is not
	blind      time.Duration // for how long it was before that
	blindWhy   string        // the cause of the current period of doubt
	longest    time.Duration // the longest period so far
	longestWhy string

	verdict string // "": undecided
	at      clock.Time
	foundAt clock.Time // see Result.FoundAtNS
	value   string
	note    string
	failure *Failure // failure of a hypothesis, reported if its assumption was right

	cutOff   int              // see Result.CutOffPairs
	outages  *outage.Report   // see Result.Outage
	subjects []outage.Subject // of its limits on outages
}

// window is the state of the current window.
type window struct {
	from, deadline      clock.Time // both included; either may be Never
	judged              bool       // an evaluation was true or false
	held                bool       // settles: the last of those was true
	heldSince, heldLast clock.Time
	outlasts            bool       // settles: the fault has recurred while the condition was false
	unproven            string     // why the last evaluation does not count, although it was not false
	excusedUntil        clock.Time // when the last evaluation turns false, or 0; see queueing.go
	awaitsProof         bool       // the last evaluation of a last(…) that counted was false; see evidence.go
	falseAt, latestAt   clock.Time // of the last evaluation that was false, and of the last one of any outcome
	unbroken            bool       // the last evaluation of a last(…) was not false, or was excused; see departures.go
	isMeasured          bool       // settles: the condition has held by the deadline, on messages since the fault; see evidence.go
	heldInDoubt         string     // eventually, within: why an evaluation that held didn't count; the window then can't fail either
	gaps                gaps
	opener              opener // only with followsAll
}

var closed = window{from: clock.Never, deadline: clock.Never}

func newExpectation(spec Spec, cond, guard *condition) *expectation {
	x := &expectation{
		Spec: spec, cond: cond, guard: guard, once: spec.Form == Eventually || spec.Form == Within,
		progress: progress{window: closed, node: sim.NoNode, peer: sim.NoNode, blindSince: clock.Never},
	}
	x.findAgeingNames()
	if spec.After == "" {
		x.from, x.deadline = spec.From, cmp.Or(spec.By, clock.Never)
	}
	return x
}

// faultChanged opens a window when the fault ends. One that is still open is kept: its
// deadline is the earlier one, and what meets it meets both. The window of settles closes
// when the fault recurs, or as soon as the condition holds after that. A fault without an end has one
// window, from its beginning.
func (x *expectation) faultChanged(s *Set, name string, t clock.Time, ended bool) {
	if x.After != name || x.followsAll || x.verdict != "" {
		return
	}
	x.expire(s, t)
	if !ended {
		x.faultBegan = t
	}
	if x.endless {
		if !x.begun {
			x.begun, x.from, x.deadline = true, t, t.Add(x.Limit)
		}
		return
	}
	x.followFault(t, ended)
	x.lastEnd = clock.Never
	if ended {
		x.lastEnd = t
	}
	switch {
	case x.verdict != "":
	case ended && x.from == clock.Never:
		x.from, x.deadline = t, t.Add(x.Limit)
	case ended || x.Form != Settles:
	case x.judged && !x.held:
		x.outlasts = true
	default:
		x.doubtSettled(t)
		x.watchDoubt(t, skipped)
		x.closeSettled()
	}
}

// step evaluates the expectation for the state at t.
func (x *expectation) step(s *Set, t clock.Time) {
	x.expire(s, t)
	if x.verdict != "" {
		return
	}
	x.standing.beginInstant(t)
	switch {
	case t >= x.from:
		x.judge(s, t, x.evaluateInstant(s, t))
	case x.Form == Stays && !x.perEvent:
		if x.maySkip(s, t) {
			return
		}
		x.before = x.evaluateInstant(s, t)
		x.coverage.observe(t, x.before)
	case x.falsePeriods.watched:
		x.watchFalsePeriod(s, t)
	case x.standing.isWatched() && s.active.cuts == 0:
		x.watchStanding(s, t)
	}
}

// evaluateInstant evaluates the expectation, and excuses what proves no harm.
func (x *expectation) evaluateInstant(s *Set, t clock.Time) outcome {
	o := x.excuseQueueing(s, t, x.excuseDepartures(s, t, x.evaluate(s)))
	x.watchEvidence(s, t, o)
	return o
}

// mustHold reports whether the condition is meant to stay true.
func (x *expectation) mustHold() bool { return x.Form == Always || x.Form == Stays || x.held }

// maySkip reports whether a later evaluation of routes will replace the one at t before the window opens.
// Other conditions cost less than looking ahead.
func (x *expectation) maySkip(s *Set, t clock.Time) bool {
	readsRoutes := x.cond.inputs.routes || x.guard != nil && x.guard.inputs.routes
	if readsRoutes && t >= x.skipUntil {
		x.skipUntil = s.world.LatestCertainEvent(x.from)
	}
	return t < x.skipUntil
}

// expire handles the passing of time until t: deadlines that were missed, and states that
// lasted until a window began.
func (x *expectation) expire(s *Set, t clock.Time) {
	if until := x.excusedUntil; until != 0 && t > until {
		x.excusedUntil, x.before = 0, skipped
		x.judge(s, until, fails)
	}
	switch {
	case t > x.deadline && !x.held:
		x.missed(s, x.deadline)
	case t >= x.from && x.before != skipped:
		before := x.before
		x.before = skipped
		if t > x.from {
			x.judge(s, x.from, before)
		}
	}
}

// evaluate evaluates "not guard, or condition". Only an evaluation in which the guard holds
// counts in favour of the expectation.
func (x *expectation) evaluate(s *Set) outcome {
	if x.guard == nil {
		return x.cond.evaluate(s)
	}
	switch x.guard.evaluate(s) {
	case fails:
		return skipped
	case failed:
		return failed
	case holds:
		return x.cond.evaluate(s)
	}
	v, _ := x.cond.peek(s, false)
	if v == true {
		return skipped
	}
	x.cond.doubt, x.cond.last = heavier(x.guard.doubt, doubtIn(v)), skipped
	return undefined
}

// judge counts an evaluation at t, and sets the verdict if it is certain.
func (x *expectation) judge(s *Set, t clock.Time, o outcome) {
	x.watchDoubt(t, o)
	x.watchUnsent(t, o)
	x.watchUnjudged(o)
	x.watchGaps(t, o)
	x.latestAt = t
	if o == skipped || o == undefined {
		return
	}
	if o == holds && (x.once || x.Form == Settles && !x.held) {
		s.machine.omission = nil
		if d := cmp.Or(x.scrutinize(s), x.doubtOldValue(s, t)); d != nil { // it may yet be put to the test
			if x.once && s.machine.omission != nil {
				x.heldInDoubt = s.machine.omission.why
			}
			if d.weight > idle || !x.judged { // an empty window says nothing new, so a failure stands
				x.unproven = d.why
			}
			return
		}
	}
	x.evaluations++
	if o == unknown {
		x.unproven, x.unresolved = x.cond.doubt.why, true
		x.missedHops = x.missedHops || s.noHops
		return
	}
	if x.unresolved && o == holds && !x.once {
		d := x.scrutinize(s)
		x.unresolved = d != nil && d.weight == idle
	}
	x.judged, x.unproven = true, ""
	x.coverage.observe(t, o)
	x.observeStanding(s, t, o)
	switch {
	case o == failed:
		x.fail(s, t)
	case o == holds:
		x.holdsAt(s, t)
	case x.once, x.Form == Settles && t <= x.deadline:
		x.held = false
		x.falseAt = t
		for _, n := range x.cond.names {
			n.falsified = n.evaluated
		}
	default:
		x.fail(s, t)
	}
}

// holdsAt handles an evaluation that holds.
func (x *expectation) holdsAt(s *Set, t clock.Time) {
	switch {
	case x.once:
		x.meet(t)
		if x.Form == Eventually {
			x.decide(Passed, t)
		}
	case x.outlasts:
		x.meet(t)
		if x.lastEnd != clock.Never { // the latest occurrence has its own window
			x.from, x.deadline = x.lastEnd, x.lastEnd.Add(x.Limit)
			x.judged = true
			x.holdsAt(s, t)
		}
	case x.Form == Settles:
		x.heldLast = t
		x.watchMeasurement(s, t)
		if !x.held {
			x.held, x.heldSince = true, t
		}
	case !x.proven || x.guard != nil && x.cond.ofSurvivors: // those are not judged at the end if the guard is false by then
		if d := x.scrutinize(s); d == nil || d.weight > idle || !x.proven {
			x.proven, x.spoiled = d == nil, whyOf(d)
		}
	}
}

func whyOf(d *doubt) string {
	if d == nil {
		return ""
	}
	return d.why
}

// meet closes a window whose condition has held since t.
func (x *expectation) meet(t clock.Time) {
	if t == x.from {
		x.early++
	}
	x.met++
	x.noteTimedFault(t)
	x.took = max(x.took, t.Sub(x.from))
	x.metAt, x.metText, x.window = t, x.text(), closed
}

// doubtSettled spoils a window that closes at t if its condition has been unknown since the deadline,
// or met it on a value from before the fault.
func (x *expectation) doubtSettled(t clock.Time) {
	if x.held && x.blindSince != clock.Never && x.heldLast < x.deadline && x.deadline <= t {
		x.spoiled = cmp.Or(x.spoiled, fmt.Sprintf("unknown since the deadline at %v: %s", time.Duration(x.deadline), x.blindWhy))
	}
	if x.restsOnOldValue() && x.deadline <= t {
		x.spoiled = cmp.Or(x.spoiled, oldValue)
	}
}

// cutWait counts the wait in a window that ends unmet at t. Otherwise a slower recovery could shorten the time.
func (x *expectation) cutWait(t clock.Time) {
	if x.judged && !x.held {
		x.took = max(x.took, t.Sub(x.from))
		x.tookAtLeast = true
	}
}

func (x *expectation) closeSettled() {
	if x.restsOnOldValue() {
		x.heldOnOldValue = true
	} else if x.held {
		x.meet(x.heldSince)
	}
	x.window = closed
}

// missed ends a window in which the condition did not hold by the deadline.
func (x *expectation) missed(s *Set, t clock.Time) {
	x.unproven = cmp.Or(x.heldInDoubt, x.unproven)
	if x.judged && x.unproven == "" {
		for _, n := range x.cond.names { // an empty window may have replaced the values that made it false
			n.evaluated = n.falsified
		}
		if x.falseAt < x.latestAt {
			x.foundAt = x.falseAt
		}
		x.fail(s, t)
		return
	}
	x.spoiled = cmp.Or(x.spoiled, x.unproven, whyOf(x.cond.doubt))
	if x.After == "" {
		x.vacuous(t, x.spoiled)
		return
	}
	opened := x.opening() + " at " + time.Duration(x.from).String()
	if x.followsAll {
		opened = x.openingFault()
	}
	x.spoiled = cmp.Or(x.spoiled, "never evaluated after "+opened)
	x.window = closed // a later occurrence may still fail
}

// opening names what opens a window of an expectation with After.
func (x *expectation) opening() string {
	if x.endless {
		return "the fault began"
	}
	return "the fault ended"
}

// watchDoubt adds up the time during which the condition was neither true nor false.
func (x *expectation) watchDoubt(t clock.Time, o outcome) {
	inDoubt := (o == undefined || o == unknown) && !x.perEvent && x.cond.doubt.weight != premature
	switch {
	case inDoubt && x.blindSince == clock.Never:
		x.blindSince, x.blindWhy = t, x.cond.doubt.why
	case !inDoubt && x.blindSince != clock.Never:
		period := t.Sub(x.blindSince)
		if period > x.longest {
			x.longest, x.longestWhy = period, x.blindWhy
		}
		x.blind, x.blindSince = x.blind+period, clock.Never
	}
}

func (x *expectation) decide(verdict string, t clock.Time) {
	x.verdict, x.at, x.value = verdict, t, x.text()
	x.cutOff = x.cond.cutOffPairs()
}

func (x *expectation) vacuous(t clock.Time, why string) {
	x.cond.recallUndefined()
	x.decide(Vacuous, t)
	x.note = why
}

func (x *expectation) fail(s *Set, t clock.Time) {
	if s.HasNoAdversaryLeft != nil && s.HasNoAdversaryLeft() && x.cond.readsOnly((*name).measuresDetection) {
		x.vacuous(t, "no adversary has acted")
		return
	}
	x.decide(Failed, t)
	if x.followsAll {
		x.note = "the limit counts from when " + x.openingFault()
	} else if x.repairedAt != 0 && x.from == x.repairedAt {
		x.note = fmt.Sprintf("the limit counts from the repair at %v", time.Duration(x.from))
	} else if x.met > 0 {
		x.note = fmt.Sprintf("the fault ended at %v; earlier occurrences passed", time.Duration(x.from))
	}
	if overdue := x.cond.overdueNote(s); overdue != "" {
		x.note = strings.TrimPrefix(x.note+"; "+overdue, "; ")
	}
	if x.foundAt != 0 {
		x.note = strings.TrimPrefix(fmt.Sprintf("%s; there was too little to evaluate between %v and the deadline at %v",
			x.note, human.Round(time.Duration(x.foundAt)), human.Round(time.Duration(t))), "; ")
	}
	x.reportOutages(s)
	failure := Failure{Result: x.result(), At: t, Nodes: x.concerned(s), Reads: x.cond.reads(s), Ratio: x.cond.ratioText()}
	if s.event != nil {
		failure.Seq = s.event.Seq
	}
	if x.hypothesis {
		x.failure = &failure
		return
	}
	s.report(failure)
}
