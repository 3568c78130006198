package campaign

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/tally"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/nemesis"
	"meshsim/scenarios/campaign/internal/oracle"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// FaultReport counts the faults that a campaign generated. Each seed has several runs: one with a
// random schedule, and further ones that each add aimed faults to an earlier run.
type FaultReport struct {
	Runs     int            `json:"runs"`
	Decided  int            `json:"decided"`  // runs that failed, or passed although a generated fault had an effect
	Injected map[string]int `json:"injected"` // by kind; a fault that later runs inherit counts once
	Aimed    int            `json:"aimed"`    // how many of those were aimed at an event

	// The requested kinds that were not tested.
	NotInjected []string `json:"not_injected"` // they fit no node or link, or no seed chose them
	NoEffect    []string `json:"no_effect"`    // they were injected, but never had an effect

	effective map[string]bool // by kind
}

func newFaultReport() *FaultReport {
	return &FaultReport{Injected: map[string]int{}, effective: map[string]bool{}}
}

func (r *FaultReport) add(other *FaultReport) {
	r.Runs += other.Runs
	r.Decided += other.Decided
	r.Aimed += other.Aimed
	for kind, n := range other.Injected {
		r.Injected[kind] += n
		r.effective[kind] = r.effective[kind] || other.effective[kind]
	}
}

// findUntested sets NotInjected and NoEffect after the last run.
func (r *FaultReport) findUntested(requested []string) {
	r.NotInjected = slices.DeleteFunc(slices.Clone(requested), func(kind string) bool { return r.Injected[kind] > 0 })
	r.NoEffect = slices.DeleteFunc(slices.Clone(requested), func(kind string) bool { return r.Injected[kind] == 0 || r.effective[kind] })
}

// Untested describes the requested kinds that were not tested, in up to two lines.
func (r *FaultReport) Untested() (lines []string) {
	if len(r.NotInjected) > 0 {
		lines = append(lines, "never injected: "+strings.Join(r.NotInjected, ", ")+" (no node or link allows it, or there were too few seeds)")
	}
	if len(r.NoEffect) > 0 {
		lines = append(lines, "never had an effect: "+strings.Join(r.NoEffect, ", "))
	}
	return lines
}

// Undecided reports whether a campaign of one scenario is vacuous: no run failed, but one left a
// check unknown, or none passed. With generated faults, a run passes only if one had an effect.
func (r *Report) Undecided() bool {
	return r.Failed == 0 && (r.Verdicts.Verdict() == scenarios.Vacuous || r.Faults != nil && r.Faults.Runs == 0)
}

// checkFaults checks the campaign's settings for generated faults, and returns the requested kinds.
func (c *Campaign) checkFaults() (kinds []string, err error) {
	switch _, err := schema.FuzzKinds(c.FaultKinds); {
	case err != nil:
		return nil, fmt.Errorf("the list of fault kinds %w", err)
	case !c.Faults && len(c.FaultKinds) > 0:
		return nil, errors.New("FaultKinds has no effect unless Faults is set")
	case !c.Faults:
		return nil, nil
	case c.Scenario == nil:
		return nil, errors.New("generating faults needs a scenario; generated scenarios already have faults")
	}
	if _, err := c.Scenario.Validate(); err != nil {
		return nil, err
	}
	model, err := nemesis.NewModel(c.withFaultKinds(c.Scenario))
	if err != nil {
		return nil, err
	}
	return model.Kinds(), model.CheckRoom()
}

// withFaultKinds returns the scenario with FaultKinds applied to its [fuzz] table.
func (c *Campaign) withFaultKinds(s *scenarios.Scenario) *scenarios.Scenario {
	if len(c.FaultKinds) > 0 {
		s = s.Clone()
		s.Fuzz = cmp.Or(s.Fuzz, &schema.Fuzz{})
		s.Fuzz.Kinds = c.FaultKinds
	}
	return s
}

// aimedFaultRuns is the number of runs with aimed faults that follow a seed's random schedule.
const aimedFaultRuns = 4

// faultSearch is the state of one seed of a campaign with generated faults.
type faultSearch struct {
	*Campaign
	generator *nemesis.Generator
	steering  *steering
	result    seedResult
}

// searchFaults runs the scenario with a random fault schedule, and then with aimed faults, until a
// run fails.
func (c *Campaign) searchFaults(seed sim.Seed) (o seedResult, finished bool, err error) {
	base := c.withFaultKinds(c.Scenario.WithSeed(seed))
	g, err := nemesis.NewGenerator(base)
	if err != nil {
		return seedResult{seed: seed, scenario: base, failed: oracle.Failure{Signature: "bad scenario", Detail: err.Error()}}, true, nil
	}
	h := &faultSearch{Campaign: c, generator: g, steering: newSteering(g.IntN)}
	h.result = seedResult{seed: seed, shown: map[string]bool{}, faults: newFaultReport()}
	finished, err = h.run(base, g.Schedule())
	for i := 0; i < aimedFaultRuns && finished && h.result.failed.Signature == ""; i++ {
		if parent, s := h.aim(i%2 == 1); s != nil {
			h.result.faults.Aimed += len(s.Faults) - len(parent.Faults)
			finished, err = h.run(parent, s)
		}
	}
	return h.result, finished, err
}

// aim returns an earlier scenario and a copy with more faults; nil if there is nothing to aim at.
// With restart, it prefers to restart a node for which two peers compete.
func (h *faultSearch) aim(restart bool) (parent, s *scenarios.Scenario) {
	if restart {
		if m := h.steering.rarest(true); m != nil {
			if s := h.generator.Restart(m.scenario, m.node, m.idleFrom, m.idleUntil); s != nil {
				return m.scenario, s
			}
		}
	}
	if m := h.steering.rare(); m != nil {
		return m.scenario, h.generator.Aim(m.scenario, m.at, m.node, m.peer)
	}
	return nil, nil
}

// run examines s, which adds faults to parent.
func (h *faultSearch) run(parent, s *scenarios.Scenario) (finished bool, err error) {
	count, added := h.result.faults, s.Faults[len(parent.Faults):]
	first, oracles := count.Runs == 0, h.oracles()
	if !first || s.Seed%repeatEvery != 1 {
		oracles = slices.DeleteFunc(oracles, func(o Oracle) bool {
			cost := oracle.CostOf(o)
			return cost.Repeats || cost.IgnoresFaults
		})
	}
	ran, found, finished := h.examine(s, oracles, 0)
	defer oracle.Release(ran)
	if finished && first && found.Signature == "" {
		found, finished, err = h.compareElsewhere(ran)
	}
	if !finished {
		return false, err
	}
	h.result.scenario, h.result.failed = s, oracle.WithRootCause(ran, found)
	addCoverage(h.result.shown, ran)
	count.Runs++
	for _, f := range added {
		count.Injected[h.generator.KindOf(f.Name)]++
	}
	if affected := h.noteEffects(ran.Result); !affected && found.Signature == "" && ran.Result.OK {
		h.result.verdicts.Add(uint64(s.Seed), scenarios.Vacuous, unaffected)
	} else {
		h.result.count(ran.Result)
	}
	count.Decided = h.result.verdicts.Passed + h.result.verdicts.Failed
	if found.Signature != "" {
		return true, nil
	}
	from := h.generator.Until // what precedes the aimed faults was counted in the parent's run
	for _, f := range added {
		from = min(from, f.At)
	}
	if first {
		from = h.generator.From
	}
	h.steering.sample(ran, from, h.generator.Until)
	return true, nil
}

// repeatEvery is how many seeds share one use of the oracles that repeat a run or ignore its
// faults, which would otherwise take most of the time.
const repeatEvery = 5

// unaffected is the gap of a run that passed without testing a generated fault.
var unaffected = tally.Gap{Check: "generated faults", Note: "none had an effect", Unexercised: true}

// noteEffects records the kinds of the generated faults that had an effect on a run, and reports
// whether there are any. r is nil if the run crashed.
func (h *faultSearch) noteEffects(r *scenarios.Result) (affected bool) {
	if r == nil {
		return false
	}
	for _, f := range r.Faults {
		if kind := h.generator.KindOf(f.Name); kind != "" && !f.Vacuous {
			h.result.faults.effective[kind], affected = true, true
		}
	}
	return affected
}
