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

// timedFaults is what an expectation that follows all faults knows of its past windows.
type timedFaults struct {
	slowest  string // see Result.Fault
	failover string // see Result.Failover
	cutShort int    // windows that closed before their deadlines
}

func (s *Set) followAnyFault(e *trace.Event) {
	begins := e.Kind == trace.FaultBegin
	if !begins {
		s.temporary--
	} else if !slices.Contains(s.endless, e.Name) {
		s.temporary++
	}
	for _, x := range s.undecided {
		if !x.followsAll || x.verdict != "" {
			continue
		}
		if x.expire(s, e.T); x.verdict != "" {
			continue
		}
		x.closeForNextFault(e.T)
		if s.temporary == 0 {
			x.from, x.deadline, x.fault, x.faultLasts = e.T, e.T.Add(x.Limit), e.Name, begins
		}
	}
}

func (x *expectation) closeForNextFault(t clock.Time) {
	if x.cutShortAt(t - 1); x.from != clock.Never {
		x.doubtSettled(t)
		x.watchDoubt(t, skipped)
		x.closeSettled()
	}
}

// cutShortAt discards the open window if its deadline is later than its last instant.
func (x *expectation) cutShortAt(last clock.Time) {
	if x.followsAll && x.from != clock.Never && x.deadline > last {
		x.watchDoubt(max(last, x.from), skipped)
		x.timed.cutShort++
		x.window = closed
	}
}

// noteTimedFault records the fault of a window whose condition has held since t.
func (x *expectation) noteTimedFault(t clock.Time) {
	if t.Sub(x.from) > x.took || x.timed.slowest == "" {
		x.timed.slowest = x.fault
	}
	switch {
	case !x.faultLasts:
	case x.once && t == x.from:
		x.spoiled = trueFromTheStart
	default:
		x.timed.failover = x.fault
	}
}

// timedNothing reports whether an expectation that follows all faults never reached a deadline.
func (x *expectation) timedNothing() bool { return x.followsAll && x.met == 0 && x.spoiled == "" }

func (x *expectation) whyUntimed() string {
	if x.timed.cutShort > 0 {
		return fmt.Sprintf("nothing was timed, because another fault or the end of the run always came within %v of a fault", x.Limit)
	}
	return "nothing was timed, because no fault ended or began for good; add one, or use fuzz --faults"
}

// untimedNotes says what a pass has not timed.
func (x *expectation) untimedNotes() (notes []string) {
	if n := x.timed.cutShort; n > 0 {
		notes = append(notes, fmt.Sprintf("%d of %d deadlines weren't reached before the next fault or the end", n, n+x.met))
	}
	if x.followsAll && x.timed.failover == "" {
		notes = append(notes, "timed only after faults had ended, so slow failover would pass")
	}
	return notes
}

// openingFault names the fault that opened the window, and the time.
func (x *expectation) openingFault() string {
	verb := "ended"
	if x.faultLasts {
		verb = "began"
	}
	return fmt.Sprintf("the fault %q %s at %v", x.fault, verb, time.Duration(x.from))
}
