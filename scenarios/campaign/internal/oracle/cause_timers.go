package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/trace"
)

// timerOwners gives the protocol that takes the timed steps of a rule, by the rule's letter. For other
// rules, any timer may matter.
var timerOwners = map[string]string{"C": "mesh.Claims", "H": "mesh.Handshakes", "L": "mesh.Sessions", "M": "mesh.SharedMemory", "S": "mesh.Sessions"}

// timerFacts describes the real timers behind a finding: for a missing step, those that could have taken
// it, and otherwise the one that did.
func timerFacts(steps []*record.Step, f *record.Finding) []string {
	owner := timerOwners[strings.TrimRight(f.Rule, "0123456789")]
	foreign := func(t *record.Timer) bool { return t == nil || owner != "" && t.Owner != owner }
	if f.Missed == nil {
		// The event of an omission only made the step due, and a finding without a subject is about content.
		if step := stepOf(steps, f.Event); step != nil && !foreign(step.Fired) && f.Subject != "" && !strings.Contains(f.What, " does not ") {
			return []string{firedTimer(steps, step.Fired, f.Event)}
		}
		return nil
	}
	setter := stepOf(steps, f.Missed.Since)
	if setter == nil || setter.T == f.Missed.Latest {
		return nil
	}
	var facts []string
	if owner != "mesh.Sessions" { // one timer serves all deadlines of a session, so any earlier step may have set it
		own := *setter
		own.Set = slices.DeleteFunc(slices.Clone(own.Set), foreign)
		facts = append(facts, timersSet(&own, f.Missed))
	}
	var next *record.Timer // the first that is due at the deadline or later
	for _, s := range steps {
		for _, t := range s.Set {
			if !foreign(t) && t.Due() >= f.Missed.Latest && (next == nil || t.Due() < next.Due()) {
				next = t
			}
		}
	}
	switch {
	case next != nil && next.SetIn == setter && facts != nil:
	case next != nil && next.Due() == f.Missed.Latest:
		facts = append(facts, fmt.Sprintf("a timer of %s, which %s set, is due at the deadline (%s)", next.Owner, stepName(next.SetIn), fate(next)))
	case facts != nil:
	case next != nil:
		facts = append(facts, fmt.Sprintf("the next timer of %s, which %s set, is due %v after the deadline", owner, stepName(next.SetIn), next.Due().Sub(f.Missed.Latest)))
	default:
		facts = append(facts, "no timer of "+owner+" is set for the deadline or later")
	}
	return facts
}

func stepOf(steps []*record.Step, e *trace.Event) *record.Step {
	if i := slices.IndexFunc(steps, func(s *record.Step) bool { return slices.Contains(s.Events, e) }); i >= 0 {
		return steps[i]
	}
	return nil
}

func stepName(s *record.Step) string {
	if len(s.Events) == 0 {
		return fmt.Sprintf("a step without events at %v", s.T)
	}
	return fmt.Sprintf("the step at #%d", s.Events[0].Seq)
}

// firedTimer describes the timer that caused an event. Protocols cancel a timer by no longer expecting its
// tag, so a later timer with the same tag leaves it in force.
func firedTimer(steps []*record.Step, t *record.Timer, e *trace.Event) string {
	text := fmt.Sprintf("#%d comes from a timer of %s, which %s set for %v", e.Seq, t.Owner, stepName(t.SetIn), t.Delay)
	for _, s := range steps[slices.Index(steps, t.SetIn):slices.Index(steps, t.FiredIn)] {
		if slices.ContainsFunc(s.Set, func(u *record.Timer) bool { return u != t && u.Tag == t.Tag }) {
			return text + "; " + stepName(s) + " set another one with the same tag, which doesn't cancel it"
		}
	}
	return text
}

// timersSet lists the timers of the step that made another one due, the nearest to the deadline first.
func timersSet(s *record.Step, m *record.Missed) string {
	const most = 2
	wait := m.Latest.Sub(s.T)
	factor := func(t *record.Timer) float64 { return float64(max(t.Delay, wait)) / float64(min(t.Delay, wait)) }
	timers := slices.SortedStableFunc(slices.Values(s.Set), func(a, b *record.Timer) int { return cmp.Compare(factor(a), factor(b)) })
	if len(timers) > 0 && factor(timers[0]) > 3 { // they are for other steps
		return fmt.Sprintf("%v before the deadline, the step at #%d sets no timer for about that time", wait.Round(time.Microsecond), m.Since.Seq)
	}
	var all []string
	for _, t := range timers {
		all = append(all, fmt.Sprintf("a timer of %s for %v (%s)", t.Owner, t.Delay, fate(t)))
	}
	if len(all) > most {
		all = append(all[:most], fmt.Sprintf("and %d more", len(all)-most))
	}
	text := fmt.Sprintf("%v before the deadline, the step at #%d sets %s", wait.Round(time.Microsecond), m.Since.Seq, cmp.Or(strings.Join(all, ", "), "no timer"))
	if len(timers) > 1 && slices.ContainsFunc(timers[1:], func(t *record.Timer) bool { return t.Tag == timers[0].Tag }) {
		text += "; several have the same tag, so their owner can't tell them apart"
	}
	return text
}

// fate says what becomes of a timer by the time of the finding.
func fate(t *record.Timer) string {
	s := t.FiredIn
	switch {
	case s == nil:
		return "still pending"
	case len(s.Events) > 0:
		return fmt.Sprintf("it causes #%d", s.Events[0].Seq)
	case len(s.Set) == 0:
		return fmt.Sprintf("it fires at %v, and %s does nothing", s.T, t.Owner)
	}
	return fmt.Sprintf("it fires at %v, and only sets a timer of %s for %v", s.T, s.Set[0].Owner, s.Set[0].Delay)
}
