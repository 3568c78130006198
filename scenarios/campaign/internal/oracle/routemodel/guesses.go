package routemodel

import (
	"maps"
	"math"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// A step that sends nothing leaves no event. The trace therefore doesn't show whether such a timer
// fired before or after the packets of its instant, or when a command made a node notice a block. The
// replay guesses, and reports a finding only if no other guesses explain the node's events.

// guess says when a step without an event happened: at a time, and before the event with a number.
type guess struct {
	at     clock.Time
	before uint64
}

var noCommand = guess{at: -1}

type alternative struct {
	timer timerID
	guess guess
}

// search returns the replay that gets farthest.
func (run *learnerRun) search() *learner {
	best := run.attempt(nil)
	for best.finding != nil {
		better := run.revise(best, best, true)
		if better == nil {
			break
		}
		best = better
	}
	return best
}

// revise changes one of the latest guesses of a failed replay, so that it gets farther than best. It
// returns nil if no change does. With twice, it also changes a second guess, after each change that
// leads to a different finding.
func (run *learnerRun) revise(failed, best *learner, twice bool) *learner {
	const maxAttempts, maxDetours = 400, 12
	var detours []*learner
	attempts := 0
	for _, a := range slices.Backward(failed.alternatives) {
		if a.guess.at > failed.horizon {
			continue
		}
		guesses := map[timerID]guess{}
		maps.Copy(guesses, failed.guesses)
		guesses[a.timer] = a.guess
		l := run.attempt(guesses)
		if l.finding == nil || l.next > best.next || l.next == best.next && l.now > best.now {
			return l
		}
		same := func(other *learner) bool { return other.next == l.next && other.finding.What == l.finding.What }
		if twice && len(detours) < maxDetours && !same(failed) && !slices.ContainsFunc(detours, same) {
			detours = append(detours, l)
		}
		if attempts++; attempts == maxAttempts {
			break
		}
	}
	for _, detour := range detours {
		if l := run.revise(detour, best, false); l != nil {
			return l
		}
	}
	return nil
}

// firesBefore decides whether the next timer fires before an input of the same instant. Faults and
// actions precede timers. Otherwise it has fired, unless its steps are still to come.
func (l *learner) firesBefore(e *trace.Event) bool {
	t := l.timers[0].timerID
	switch {
	case e.Kind != trace.EnvelopeDelivered && e.Kind != trace.TrustUpdated:
		return false
	case t.kind == attackTimer:
		return true
	}
	fires, first := true, len(l.alternatives) == 0 || l.alternatives[len(l.alternatives)-1].timer != t
	for _, later := range l.events[l.next:] {
		if later.T > e.T {
			break
		}
		if !isRoutingStep(later) && first {
			l.alternatives = append(l.alternatives, alternative{t, guess{e.T, later.Seq}})
		}
		fires = fires && !(isRoutingStep(later) && (later.Cause == 0 || l.Index.Briefs[later.Cause-1].T < e.T))
	}
	if first {
		l.alternatives = append(l.alternatives, alternative{t, guess{e.T, math.MaxUint64}})
	}
	if g, ok := l.guesses[t]; ok {
		return e.Seq >= g.before
	}
	return fires
}

// guessCommand allows for a command from a traffic entry after a block or its end. Only its order
// among the node's events matters, unless it starts a batch.
func (l *learner) guessCommand() {
	if !slices.ContainsFunc(l.Scenario.Traffic, func(t schema.Traffic) bool { _, plain := t.Kind.(schema.Messages); return !plain }) {
		return
	}
	id := timerID{l.now, commandTimer}
	if g, ok := l.guesses[id]; ok && g != noCommand {
		l.set(commandTimer, g.at)
		l.alternatives = append(l.alternatives, alternative{id, noCommand})
	}
	times, end := []clock.Time{l.now}, l.nextHello // by then it has noticed anyway
	for _, e := range l.events[l.next+1:] {
		if e.T > end.Add(batchDelay) {
			break
		}
		if e.Kind == trace.EnvelopeDelivered && e.Type == "ROUTE_HELLO" {
			end = min(end, e.T)
		}
		if times = append(times, e.T-1); isRoutingStep(e) {
			times = append(times, e.T, e.T.Add(-batchDelay))
		}
	}
	slices.Sort(times)
	for _, at := range slices.Compact(times) {
		if l.now <= at && at <= end {
			l.alternatives = append(l.alternatives, alternative{id, guess{at: at}})
		}
	}
}
