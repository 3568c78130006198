package expect

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/trace"
)

// finish sets the verdict at the end of the run, and adds notes to one that passed.
func (x *expectation) finish(s *Set, end clock.Time) {
	x.standing.finish(end)
	if x.followsAll && x.verdict == "" && x.from != clock.Never && x.deadline > end {
		x.cutShort(end)
	}
	switch {
	case x.verdict != "":
	case x.once:
		x.finishWindows(s, end)
	case x.Form == Settles:
		x.doubtSettled(end)
		if x.judgeFinalState(s, end); x.verdict == "" {
			x.finishWindows(s, end)
		}
	default:
		if x.judgeFinalState(s, end); x.verdict != "" {
			break
		}
		if !x.proven {
			x.vacuous(end, cmp.Or(x.spoiled, x.unproven, whyOf(x.cond.doubt)))
			break
		}
		x.decide(Passed, end)
	}
	if x.verdict != Passed {
		return
	}
	if x.note = x.flaw(s); x.note == "" {
		x.note = x.unsentFlaw(s)
	}
	if x.note != "" {
		x.verdict = Vacuous
		return
	}
	x.note = x.notes(s, end)
}

// judgeFinalState judges the metrics of the result, so that a form that has to hold to the
// end never passes where at_end does not. The one exception is an empty window: traffic
// may stop before the run does. That is no excuse if the answer was unknown when the last
// messages left the window, and messages are still overdue.
func (x *expectation) judgeFinalState(s *Set, end clock.Time) {
	if x.perEvent || end < x.from {
		return
	}
	o := x.evaluate(s)
	if o == failed || o == fails && (x.held || x.Form != Settles) || !x.judged && x.unproven == "" {
		x.judge(s, end, o) // otherwise it only repeats the last instant, and is not counted
	}
	x.watchUnsent(clock.Never, o) // the final state counts whatever the deadline
	x.watchUnjudged(o)
	x.watchDoubt(end, skipped)
	d := x.cond.doubt
	switch {
	case x.verdict != "" || o == skipped || o == fails:
		return
	case o == holds:
		if d = x.scrutinize(s); d == nil {
			x.proven = true
		}
	}
	switch {
	case d == nil || !x.held && x.Form == Settles:
	case d.weight > idle:
		x.vacuous(end, d.why)
	case x.unresolved:
		s.summary()
		if t := &s.metrics.sum.Traffic; t.InFlight > t.Undecided {
			x.vacuous(end, fmt.Sprintf("overdue messages: %d", t.InFlight-t.Undecided))
		}
	}
}

const trueFromTheStart = "already true when the fault began, so later harm went unchecked; use settles instead of within"

// finishWindows gives the verdict of a form with a deadline. A deadline beyond the end of
// the run can be met, but not missed.
func (x *expectation) finishWindows(s *Set, end clock.Time) {
	x.cutWait(end)
	switch {
	case x.held:
		x.closeSettled()
	case x.from != clock.Never && (x.deadline <= end || x.After == "" && x.By == 0):
		x.missed(s, end)
	}
	switch {
	case x.verdict != "":
	case x.spoiled != "":
		x.vacuous(end, x.spoiled)
	case x.hasUncheckedHarm(s):
		x.vacuous(end, trueFromTheStart)
	case x.isUntimed():
		x.vacuous(end, x.whyUntimed())
	case x.awaitsRepair():
		x.vacuous(end, "the run ended before the deadline after the repair")
	case x.met > 0:
		x.verdict, x.at, x.value = Passed, x.metAt, x.metText
		x.cutOff = x.cond.cutOffPairs()
	case x.heldOnOldValue:
		x.vacuous(end, oldValue)
	case x.from != clock.Never:
		x.vacuous(end, cmp.Or(x.unproven, whyOf(x.cond.doubt), "the run ended before the deadline"))
	default:
		x.vacuous(end, whyOf(x.cond.doubt))
	}
}

// hasUncheckedHarm reports whether within was met as soon as an endless fault began. A spare does no later harm.
func (x *expectation) hasUncheckedHarm(s *Set) bool {
	wasMetAtOnce := x.endless && x.once && x.early > 0
	return wasMetAtOnce && !slices.Contains(s.spares, x.After)
}

// hadNothingToCheck reports whether a vacuous expectation was merely not exercised. It lists the
// cases that can't hide harm to the network; in all others the result counts as unknown.
func (x *expectation) hadNothingToCheck(s *Set) bool {
	switch {
	case x.cond.cut != nil || x.guard != nil && x.guard.cut != nil:
		return false
	case x.lacksSubjects(), x.isUntimed() && x.from == clock.Never:
		return true
	case x.perEvent: // its envelopes may have been lost
		s.summary()
		return s.metrics.sum.Copies.Created == 0 && !s.inputsLost()
	case x.cond.doubt == nil && x.evaluations == 0 && x.unproven == "" && x.spoiled == "":
		// Its window never opened, or its guard never held. Harm may have kept a guard false.
		return x.guard == nil || x.guard.readsOnlyFaults() || s.nothingIsMissing()
	}
	names := slices.Clone(x.cond.names)
	if x.guard != nil {
		names = append(names, x.guard.names...)
	}
	names = slices.DeleteFunc(names, func(n *name) bool { return n.constant })
	hadNoSubject := func(n *name) bool { return n.lacksPairs() || !s.inputsLost() && x.hadNoMessages(s, n) }
	return len(names) > 0 && len(slices.DeleteFunc(names, hadNoSubject)) == 0
}

func (s *Set) inputsLost() bool { return s.InputsLost != nil && s.InputsLost() }

func (c *condition) readsOnlyFaults() bool {
	return !slices.ContainsFunc(c.names, func(n *name) bool { return !n.constant && (n.call == nil || n.call.name != "fault") })
}

// nothingIsMissing reports whether no message is lost or overdue, and only duplicates were dropped.
func (s *Set) nothingIsMissing() bool {
	s.summary()
	sum := &s.metrics.sum
	return !s.inputsLost() && sum.Traffic.Lost == 0 && sum.Traffic.InFlight == sum.Traffic.Undecided && sum.Copies.Dropped == sum.Drops[trace.Duplicate.String()]
}

// hadNoMessages reports whether a name is a metric of traffic, or a total of claims, that had no message to count.
func (x *expectation) hadNoMessages(s *Set, n *name) bool {
	if n.call != nil || n.metric == nil {
		return false
	}
	n.get() // updates the metric, which the last evaluation may have skipped
	s.summary()
	if total := totalOf(n); total != nil && total.of == Claims {
		return s.metrics.sum.Claims.Sent == 0
	}
	if t := &s.metrics.sum.Traffic; n.of.Last > 0 && (x.Form != AtEnd || t.InFlight > t.Undecided) {
		return t.Expected == 0 // an empty window says nothing about earlier messages
	}
	return n.metric.messages != nil && n.metric.messages.Expected == 0
}

// flaw says why an expectation proves nothing although its evaluations held, or returns "".
func (x *expectation) flaw(s *Set) string {
	if x.missedHops && !x.once {
		return hiddenHops
	}
	why := x.cond.flaw()
	if x.guard != nil {
		why = cmp.Or(why, x.guard.flaw())
	}
	if why == "" && !x.once {
		return x.envelopeFlaw(s)
	}
	return why
}

// flaw says why the evaluations of a condition prove nothing, or returns "".
func (c *condition) flaw() string {
	if c.cut != nil {
		return c.cut.Error()
	}
	return c.unknownType
}

// notes returns what a reader should know about an expectation that passed.
func (x *expectation) notes(s *Set, end clock.Time) string {
	notes := x.untimedNotes(s)
	if x.failsWithUnsent {
		notes = append(notes, unsentNote)
	}
	if n := x.unjudged.tooRecent; n > 0 {
		notes = append(notes, fmt.Sprintf("messages too recent to evaluate: %d", n))
	}
	if x.remark != "" {
		notes = append(notes, x.remark)
	}
	if x.blind > 0 && !x.once {
		notes = append(notes, fmt.Sprintf("could not be evaluated for %v of %v (%s)", x.blind.Round(time.Microsecond), time.Duration(end), x.longestWhy))
	}
	if (x.once || x.falsePeriods.longest > 0) && x.early == x.met {
		when := "at the start"
		if x.After != "" {
			when = "when " + x.opening()
		}
		if x.falsePeriods.longest > 0 {
			when += fmt.Sprintf(", but false for %v during it", human.Round(x.falsePeriods.longest))
		}
		notes = append(notes, "already true "+when)
	} else if x.falsePeriods.longest > x.Limit {
		notes = append(notes, fmt.Sprintf("false for %v during the fault; the limit counts from its end", human.Round(x.falsePeriods.longest)))
	}
	if x.once && !x.perEvent {
		if v, _ := x.cond.peek(s, false); v == false {
			notes = append(notes, fmt.Sprintf("true at %v, but false at the end", time.Duration(x.at).Round(time.Microsecond)))
		}
	}
	return strings.Join(notes, "; ")
}
