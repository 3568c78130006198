package cli

import (
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/topology"
	"meshsim/suite"
)

// failuresDocument is the JSON document of `run` for a scenario with [each_failure].
type failuresDocument struct {
	Scenario    string `json:"scenario"`
	Verdict     string `json:"verdict"`
	OK          bool   `json:"ok"`
	Interrupted bool   `json:"interrupted"`
	NeededHops  int    `json:"needed_hops,omitempty"`

	EachFailure []failureDocument  `json:"each_failure"` // worst first
	Worst       *scenarios.Result  `json:"worst,omitempty"`
	Diagnosis   *diagnosisDocument `json:"diagnosis,omitempty"`    // of Worst
	FailureFile string             `json:"failure_file,omitempty"` // likewise

	Omitted     []string       `json:"omitted,omitempty"`  // the single failures that were not selected
	Untested    []run.Untested `json:"untested,omitempty"` // what no run has tested
	AllWarnings tally.Warnings `json:"all_warnings,omitempty"`
}

// failureDocument describes the worst run of one failure.
type failureDocument struct {
	Failure          string        `json:"failure"`
	Kind             string        `json:"kind"` // a topology.FailureKind
	Pair             []string      `json:"pair,omitempty"`
	MembersPassAlone bool          `json:"members_pass_alone,omitempty"`
	Seed             uint64        `json:"seed"`
	Verdict          string        `json:"verdict"`
	Digest           string        `json:"digest"`
	Unmet            []string      `json:"unmet,omitempty"`
	CutOff           []string      `json:"cut_off,omitempty"`
	BrokenRoutes     int           `json:"broken_routes,omitempty"`
	NeededHops       int           `json:"needed_hops,omitempty"`
	Outage           time.Duration `json:"outage_ns"`
	MaxOutage        time.Duration `json:"max_outage_ns,omitempty"`
	NeverEnds        bool          `json:"outage_never_ends,omitempty"`
	Reproduce        string        `json:"reproduce"`
}

func newFailuresDocument(q *suite.Report) failuresDocument {
	d := failuresDocument{
		Scenario: q.Scenario.Name, Verdict: q.Verdict, OK: q.Verdict == scenarios.Passed && !q.Interrupted, Interrupted: q.Interrupted,
		EachFailure: []failureDocument{}, Omitted: q.Scope.Omitted, Untested: q.Idle, AllWarnings: q.Warnings,
	}
	if q.Interrupted && q.Verdict == scenarios.Passed {
		d.Verdict = scenarios.Vacuous
	}
	if q.Worst != nil {
		d.Worst = q.Worst.Result
	}
	if longest := q.LongestRoute(); longest != nil {
		d.NeededHops = longest.Result.FinalRoutes.NeededHops
	}
	for _, r := range q.ByFailure {
		routes := r.Result.FinalRoutes
		one := failureDocument{
			Failure: r.Failure.Name, Kind: string(r.Failure.Kind), Seed: r.Result.Seed, Verdict: r.Result.Verdict, Digest: r.Result.Digest,
			Unmet: r.Unmet(), CutOff: routes.CutOff, BrokenRoutes: routes.Broken + routes.TooLong, NeededHops: routes.NeededHops,
			NeverEnds: r.HasEndlessOutage(), MembersPassAlone: r.MembersPassAlone, Reproduce: r.Result.Reproduce,
		}
		if r.Failure.Kind == topology.PairFailure {
			one.Pair = r.Failure.Pair[:]
		}
		one.Outage, one.MaxOutage = r.Interruption()
		d.EachFailure = append(d.EachFailure, one)
	}
	return d
}
