package meshtest

import (
	"pgregory.net/rapid"

	"meshsim/internal/text/human"
	"meshsim/internal/text/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
)

// passes sums up the examples of a search that did not fail.
type passes struct {
	warnings  tally.Warnings
	verdicts  tally.Tally
	activity  tally.Activity
	fixed     fixedEntries
	unknown   *trial // of verdicts.Example
	examples  int
	faulty    int    // the examples with faults
	mostNodes int    // in the examples that list their own links
	probed    *trial // the longest run that asked the user's code for routes
}

var noPairToCheck = tally.Gap{Check: "the promise", Note: "it applies to no pair of nodes", Unexercised: true}

// add counts an example. If that lacks pairs, the promise had nothing to check in it.
func (p *passes) add(tried *trial, lacksPairs bool) {
	p.examples++
	if len(tried.scenario.Faults) > 0 {
		p.faulty++
	}
	if drawn, ok := tried.scenario.Topology.Kind.(schema.OwnLinks); ok {
		p.mostNodes = max(p.mostNodes, int(drawn.Nodes))
	}
	r := tried.result
	if run.Probed(r) && (p.probed == nil || r.Events > p.probed.result.Events) {
		p.probed = tried
	}
	verdict, gap := run.VerdictOfChecks(r), tally.GapOf(r)
	if lacksPairs && verdict == scenarios.Passed {
		verdict, gap = scenarios.Vacuous, noPairToCheck
	}
	before := p.verdicts.Example
	p.verdicts.Add(r.Seed, verdict, gap)
	p.activity.Add(r.Seed, r.Acted, r.Untested)
	p.fixed.add(tried.scenario)
	if p.verdicts.Unknown > 0 && p.verdicts.Example != before {
		p.unknown = tried
	}
}

// requireFaults fails the test of a promise whose settings leave the generator no fault to add.
func (p *passes) requireFaults(t rapid.TB) {
	t.Helper()
	const enough = 10 // fewer examples may all lack faults by chance
	if p.examples >= enough && p.faulty == 0 {
		t.Errorf("meshtest: none of %d scenarios could have a fault, so recovery was not tested; check what Configure sets", p.examples)
	}
}

// conclude fails the test if the examples together have left something untested.
func (p *passes) conclude(t rapid.TB, caveat string) {
	t.Helper()
	if text := termtext.Escape(p.verdicts.Describe()); p.verdicts.Verdict() == scenarios.Vacuous {
		t.Errorf("%s", text)
	} else {
		t.Log(human.Join("; ", "passed "+human.PlainPlural(p.examples, "scenario", "scenarios"), caveat, text))
	}
	for _, idle := range p.activity.Idle() {
		if p.fixed[idle.Key] != nil {
			t.Errorf("in all runs, %s", termtext.Escape(idle.String()))
		}
	}
}
