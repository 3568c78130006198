package expect

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/trace"
)

// anyFault is the value of Spec.After that sets a deadline after every fault, unless a fault has this name.
//
// A window opens whenever a fault begins or ends and only endless ones are left. The next fault closes it. A window that
// closes before its deadline proves nothing, since the condition may be slow to show the harm.
const anyFault = "*"

// failures are the kinds of faults that call for a failover if they have no end.
var failures = []string{"partition", "isolate", "link_down", "crash"}

// opener is what has opened a window of an expectation that follows all faults.
type opener struct {
	fault     string
	isEndless bool
	isFailure bool   // it is endless, and one of failures
	text      string // names all faults that began or ended at that instant
}

// timedFaults is what an expectation that follows all faults knows of its past windows.
type timedFaults struct {
	slowest  string // see Result.Fault
	failover string // see Result.Failover
	missed   string // a failure that wasn't timed from its beginning
	awaited  string // an endless fault since which nothing has been timed
	cutShort int    // windows that closed before their deadlines
}

func (s *Set) followAnyFault(e *trace.Event) {
	by := opener{fault: e.Name, text: fmt.Sprintf("the fault %q ended", e.Name)}
	switch {
	case e.Kind == trace.FaultEnd:
		s.temporary--
	case slices.Contains(s.endless, e.Name):
		by = opener{e.Name, true, slices.Contains(failures, e.What), fmt.Sprintf("the fault %q began", e.Name)}
	default:
		s.temporary++
	}
	for _, x := range s.undecided {
		if x.followsAll && x.verdict == "" {
			x.anyFaultChanged(s, by, e.T)
		}
	}
}

func (x *expectation) anyFaultChanged(s *Set, by opener, t clock.Time) {
	if x.expire(s, t); x.verdict != "" {
		return
	}
	switch {
	case s.temporary > 0:
		x.closeForNextFault(t)
		if by.isFailure {
			x.timed.missed = by.fault
		}
	case x.from == t:
		text := x.opener.text + " and " + by.text
		if !x.opener.isFailure {
			x.opener = by
		}
		x.opener.text = text
	default:
		x.closeForNextFault(t)
		x.from, x.deadline, x.opener = t, t.Add(x.Limit), by
	}
	if by.isEndless {
		x.timed.awaited = by.fault
	}
}

func (x *expectation) closeForNextFault(t clock.Time) {
	switch {
	case x.from == clock.Never:
	case x.deadline >= t:
		x.cutShort(t)
	default:
		x.doubtSettled(t)
		x.watchDoubt(t, skipped)
		x.closeSettled()
	}
}

// cutShort discards a window that closes at t, before its deadline.
func (x *expectation) cutShort(t clock.Time) {
	x.watchDoubt(t, skipped)
	x.cutWait(t)
	x.timed.cutShort++
	if x.opener.isFailure {
		x.timed.missed = x.opener.fault
	}
	x.window = closed
}

// noteTimedFault records the fault of a window whose condition has held since t.
func (x *expectation) noteTimedFault(t clock.Time) {
	x.timed.awaited = ""
	if t.Sub(x.from) > x.took || x.timed.slowest == "" {
		x.timed.slowest = x.opener.fault
	}
	if x.opener.isEndless && x.once && t == x.from {
		x.spoiled = trueFromTheStart
	} else if x.opener.isFailure {
		x.timed.failover = x.opener.fault
	}
}

// isUntimed reports whether an expectation that follows all faults has reached no deadline, or none since an endless fault.
func (x *expectation) isUntimed() bool {
	return x.followsAll && x.spoiled == "" && (x.met == 0 || x.timed.awaited != "")
}

func (x *expectation) whyUntimed() string {
	const interrupted = "because another fault or the end of the run always came within"
	switch {
	case x.timed.awaited != "":
		return fmt.Sprintf("nothing was timed after the fault %q, %s %v", x.timed.awaited, interrupted, x.Limit)
	case x.timed.cutShort > 0:
		return fmt.Sprintf("nothing was timed, %s %v", interrupted, x.Limit)
	}
	return "nothing was timed, because no fault ended or began for good in this run"
}

// untimedNotes says what a pass has not timed.
func (x *expectation) untimedNotes() (notes []string) {
	if n := x.timed.cutShort; n > 0 {
		notes = append(notes, fmt.Sprintf("%d of %d deadlines weren't reached before the next fault or the end", n, n+x.met))
	}
	if x.timed.missed != "" {
		notes = append(notes, fmt.Sprintf("the failover after %q wasn't timed, because other faults overlapped it", x.timed.missed))
	} else if x.followsAll && x.timed.failover == "" {
		notes = append(notes, "no permanent cut or crash was timed, so slow failover would pass")
	}
	return notes
}

// openingFault names the faults that opened the window, and the time.
func (x *expectation) openingFault() string {
	return fmt.Sprintf("%s at %v", x.opener.text, time.Duration(x.from))
}
