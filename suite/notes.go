package suite

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/verdict/outage"
)

// notesOf says why a run's pass may prove less than it seems to. The summary of a single run has
// the same facts in their places. Tables of runs and CI reports have only this list.
func notesOf(s *schema.Scenario, r *scenarios.Result) (notes []string) {
	for _, e := range r.Expectations {
		if note := human.Join("; ", e.Note, tally.DescribeCutOff(e.CutOffPairs)); e.Verdict == scenarios.Passed && note != "" {
			notes = append(notes, fmt.Sprintf("%q: %s", e.Name, note))
		}
	}
	notes = append(notes, ScopeNote(r), tally.DescribeIdle(tally.IdleFaults(r)))
	for _, note := range RoutingNotes(s, r) {
		notes = append(notes, "routing is "+note)
	}
	if evicted := Evictions(&r.Metrics.Trust); evicted != "" {
		notes = append(notes, "nodes evicted "+evicted)
	}
	notes = append(notes, WhitewashingNote(r), tally.DescribeUntimed(s), strings.Join(TiesNote(s), " "))
	return slices.DeleteFunc(notes, func(note string) bool { return note == "" })
}

// sharedNotes returns the notes on one run of [each_failure], without those on its own outages, which the summary replaces.
func sharedNotes(r *Run) []string {
	result := *r.Result
	result.Faults = nil
	result.Expectations = slices.Clone(result.Expectations)
	for i := range result.Expectations {
		e := &result.Expectations[i]
		e.CutOffPairs = 0
		if e.Outage != nil {
			e.Note = outage.DescribeNotTimed(e.Outage.NotTimed)
		}
	}
	return notesOf(r.Scenario, &result)
}

// ScopeNote says if the verdicts cover less than readers expect, or returns "".
func ScopeNote(r *scenarios.Result) string {
	brokeDown := r.Program != "" && !r.ReachedEnd || r.HostFailure != nil
	switch {
	case len(r.Expectations) == 0:
		return "the scenario has " + OnlyInvariants
	case r.Interrupted || brokeDown || r.Stuck != "":
		return fmt.Sprintf("the run ended early, so these verdicts cover only the first %v", human.Round(time.Duration(r.SimNS)))
	}
	return ""
}

// RoutingNotes says what limits the meaning of a run's routes.
func RoutingNotes(s *schema.Scenario, r *scenarios.Result) (notes []string) {
	switch allBuiltIn := r.Code == "" && len(r.WholeNodes) == 0; {
	case r.IdealRouters == 0:
	case allBuiltIn:
		notes = append(notes, "shortest_path (idealised: every node knows the whole topology)")
	default:
		notes = append(notes, tally.IdealRouting)
	}
	if tally.SkipsLoops(r) {
		notes = append(notes, tally.UncheckedLoops)
	}
	if r.CustomRouting && s.Routing.Learns() && tally.CutOffPairs(r) > 0 {
		const format = "custom, but routing.strategy = %q makes routing.converged ignore one-way links"
		notes = append(notes, fmt.Sprintf(format, effective.Strategy(s).Name))
	}
	return notes
}

// Evictions lists what nodes have dropped from their full tables, or returns "".
func Evictions(t *trace.TrustSummary) string {
	var parts []string
	add := func(n int64, what string) {
		if n != 0 {
			parts = append(parts, human.Count(n)+" "+what)
		}
	}
	add(t.Evicted.Introductions, "waiting introductions (raise trust.introductions_max)")
	add(t.Evicted.Relays, "introductions to forward (raise trust.introductions_max)")
	add(t.Evicted.Requests, "unanswered requests")
	add(t.Evicted.Polls, "unverified statements")
	add(t.Evicted.Claims, "unanswered claims")
	return strings.Join(parts, ", ")
}

// WhitewashingNote says how the trust metrics count an adversary with several ids, or returns "" if there is none.
func WhitewashingNote(r *scenarios.Result) string {
	if !r.Whitewashing || r.Metrics.Trust.Transitions == 0 {
		return ""
	}
	return "trust metrics count each id of a whitewasher as an adversary, even if unused or abandoned"
}

// TiesNote tells the reader of a single run that it may favour or hinder adversaries by their names.
func TiesNote(s *schema.Scenario) []string {
	if len(s.Adversaries) == 0 || s.RandomTies() {
		return nil
	}
	return []string{
		`simultaneous events are ordered by node name, which may favour or hinder the adversaries;`,
		`set ties = "random" to order them by the seed`,
	}
}
