package oracle

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/mesh"
	"meshsim/trace"
)

// timerOwner is the protocol that takes the timed steps of a rule. The zero value stands for any protocol.
type timerOwner struct {
	name string
	is   func(mesh.Protocol) bool

	// sharedTimer is set if one timer serves all deadlines, so that any earlier step may have set it.
	sharedTimer bool
}

func isProtocol[P mesh.Protocol](p mesh.Protocol) bool {
	_, is := p.(P)
	return is
}

// timerOwners is indexed by the letter of a rule.
var timerOwners = map[string]timerOwner{
	"C": {name: "mesh.Claims", is: isProtocol[*mesh.Claims]},
	"H": {name: "mesh.Handshakes", is: isProtocol[*mesh.Handshakes]},
	"L": {name: "mesh.Sessions", is: isProtocol[*mesh.Sessions], sharedTimer: true},
	"M": {name: "mesh.SharedMemory", is: isProtocol[*mesh.SharedMemory]},
	"S": {name: "mesh.Sessions", is: isProtocol[*mesh.Sessions], sharedTimer: true},
}

// foreign reports whether a timer is nil or belongs to another protocol.
func (o timerOwner) foreign(t *record.Timer) bool {
	return t == nil || o.is != nil && !o.is(t.Protocol)
}

// timerFacts describes the real timers behind a finding: for a missing step, those that could have taken
// it, and otherwise the one that did.
func timerFacts(steps []*record.Step, f *record.Finding) []string {
	owner := timerOwners[strings.TrimRight(f.Rule, "0123456789")]
	switch {
	case f.Missed != nil:
		return owner.missedDeadline(steps, f.Missed)
	case f.Omission, f.Subject == "": // the event only made the step due, or the finding is about its content
		return nil
	}
	if step := stepOf(steps, f.Event); step != nil && !owner.foreign(step.Fired) {
		return []string{firedTimer(steps, step.Fired, f.Event)}
	}
	return nil
}

// missedDeadline describes the timers that could have met a deadline.
func (o timerOwner) missedDeadline(steps []*record.Step, missed *record.Missed) (facts []string) {
	setter := stepOf(steps, missed.Since)
	if setter == nil || setter.T == missed.Latest {
		return nil
	}
	if !o.sharedTimer {
		own := *setter
		own.Set = slices.DeleteFunc(slices.Clone(own.Set), o.foreign)
		facts = append(facts, timersSet(&own, missed))
	}
	switch next := o.nextTimer(steps, missed.Latest); {
	case next != nil && next.SetIn == setter && facts != nil: // timersSet has listed it
	case next != nil && next.Due() == missed.Latest:
		facts = append(facts, fmt.Sprintf("a timer of %s, which %s set, is due at the deadline (%s)",
			next.Owner, stepName(next.SetIn), fate(next)))
	case facts != nil:
	case next != nil:
		facts = append(facts, fmt.Sprintf("the next timer of %s, which %s set, is due %v after the deadline",
			o.name, stepName(next.SetIn), next.Due().Sub(missed.Latest)))
	default:
		facts = append(facts, "no timer of "+o.name+" is set for the deadline or later")
	}
	return facts
}

// nextTimer returns the owner's first timer that is due at a deadline or later, or nil.
func (o timerOwner) nextTimer(steps []*record.Step, deadline clock.Time) (next *record.Timer) {
	for _, s := range steps {
		for _, t := range s.Set {
			if !o.foreign(t) && t.Due() >= deadline && (next == nil || t.Due() < next.Due()) {
				next = t
			}
		}
	}
	return next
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
