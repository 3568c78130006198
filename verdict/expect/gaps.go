package expect

import (
	"fmt"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
)

// gaps times the periods in which the condition of a settles is false. The expectation is evaluated
// beyond its failure, until its window closes, so that users can tell a brief gap from a lasting one.
type gaps struct {
	open    bool          // the last evaluation was false
	changed clock.Time    // when the latest gap opened or closed
	late    time.Duration // the parts of the closed gaps that follow the deadline
	done    bool          // the note is written, or an evaluation had an error
}

// awaitsGapNote reports whether the expectation has failed, and its gaps are still being timed.
func (x *expectation) awaitsGapNote() bool {
	return x.verdict == Failed && x.Form == Settles && !x.gaps.done
}

// watchGaps takes the outcome of an evaluation at t into account.
func (x *expectation) watchGaps(t clock.Time, o outcome) {
	g := &x.gaps
	g.done = g.done || o == failed
	if g.open == (o == fails) {
		return
	}
	if g.open && t > x.deadline {
		g.late += t.Sub(max(g.changed, x.deadline))
	}
	g.open, g.changed = !g.open, t
}

// followGaps evaluates the failed expectations for the state at t.
func (s *Set) followGaps(t clock.Time) {
	for _, x := range s.settling {
		if x.awaitsGapNote() {
			x.watchGaps(t, x.excuseQueueing(s, t, x.evaluate(s)))
		}
	}
}

// closeGaps stops timing the failed expectations whose fault begins again at t.
func (s *Set) closeGaps(fault string, t clock.Time) {
	for _, x := range s.settling {
		if x.followsAll {
			x.noteGaps(t, "the next fault began")
		} else if x.After == fault && !x.endless {
			x.noteGaps(t, "the fault recurred")
		}
	}
}

// noteGaps tells for how long a failed expectation was false. ending says why its window closes at t.
func (x *expectation) noteGaps(t clock.Time, ending string) {
	if !x.awaitsGapNote() {
		return
	}
	last := x.gaps
	x.watchGaps(t, skipped)
	x.gaps.done = true
	var note string
	switch late := x.gaps.late; {
	case late > 0 && last.open:
		note = fmt.Sprintf("false for %v after its deadline, and still false when %s", human.Round(late), ending)
	case late > 0:
		note = fmt.Sprintf("false for %v after its deadline, and true again from %v", human.Round(late), human.Round(time.Duration(last.changed)))
	case last.open && last.changed < t:
		note = fmt.Sprintf("false for the last %v before %s", human.Round(t.Sub(last.changed)), ending)
	default:
		return
	}
	x.note = strings.TrimPrefix(x.note+"; "+note, "; ")
}
