package campaign

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/nemesis"
	"meshsim/scenarios/campaign/internal/oracle"
	"meshsim/scenarios/run"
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
}

func (r *FaultReport) add(other *FaultReport) {
	r.Runs += other.Runs
	r.Decided += other.Decided
	r.Aimed += other.Aimed
	for kind, n := range other.Injected {
		r.Injected[kind] += n
	}
}

// Undecided reports whether a campaign of one scenario proved nothing: each run was vacuous or,
// with generated faults, none of them had an effect on it.
func (r *Report) Undecided() bool {
	if r.Faults != nil {
		return r.Faults.Decided == 0 && r.Failed == 0
	}
	return r.Runs > 0 && r.Vacuous == r.Runs
}

// checkFaults returns an error if the campaign's settings for generated faults are invalid.
func (c *Campaign) checkFaults() error {
	switch _, err := schema.FuzzKinds(c.FaultKinds); {
	case err != nil:
		return fmt.Errorf("the list of fault kinds %w", err)
	case !c.Faults && len(c.FaultKinds) > 0:
		return errors.New("FaultKinds has no effect unless Faults is set")
	case c.Faults && c.Scenario == nil:
		return errors.New("generating faults needs a scenario; generated scenarios already have faults")
	case c.Faults:
		_, err = c.Scenario.Validate()
		return err
	}
	return nil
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
	base := c.Scenario.WithSeed(seed)
	if len(c.FaultKinds) > 0 {
		base = base.Clone()
		base.Fuzz = cmp.Or(base.Fuzz, &schema.Fuzz{})
		base.Fuzz.Kinds = c.FaultKinds
	}
	g, err := nemesis.NewGenerator(base)
	if err != nil {
		return seedResult{seed: seed, scenario: base, failed: oracle.Failure{Signature: "bad scenario", Detail: err.Error()}}, true, nil
	}
	h := &faultSearch{Campaign: c, generator: g, steering: newSteering(g.IntN)}
	h.result = seedResult{seed: seed, shown: map[string]bool{}, faults: &FaultReport{Injected: map[string]int{}}}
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
	if found.Signature != "" {
		count.Decided++
		return true, nil
	}
	if ran.Result.Verdict == scenarios.Vacuous {
		h.result.vacuous++
	} else if slices.ContainsFunc(ran.Result.Faults, h.hadEffect) {
		count.Decided++
	}
	from := h.generator.HealBy // what precedes the aimed faults was counted in the parent's run
	for _, f := range added {
		from = min(from, f.At)
	}
	if first {
		from = 0
	}
	h.steering.sample(ran, from, h.generator.HealBy)
	return true, nil
}

// repeatEvery is how many seeds share one use of the oracles that repeat a run or ignore its
// faults, which would otherwise take most of the time.
const repeatEvery = 5

func (h *faultSearch) hadEffect(f run.FaultResult) bool {
	return !f.Vacuous && h.generator.KindOf(f.Name) != ""
}
