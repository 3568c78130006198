package validate

import (
	"reflect"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/suggest"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// checkFuzz checks the fault model in [fuzz].
func checkFuzz(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	f := s.Fuzz
	if f == nil {
		return
	}
	if _, err := schema.FuzzKinds(f.Kinds); err != nil {
		r.Add("fuzz.kinds", f.Kinds, "%v", err)
	} else if f.Kinds != nil && len(f.Kinds) == 0 {
		r.Add("fuzz.kinds", f.Kinds, "is empty; omit it to generate all kinds")
	}
	if f.HealBy > s.Duration && !r.Touches("fuzz.heal_by", "duration") {
		r.Add("fuzz.heal_by", f.HealBy, "is after the end of the run; allowed: at most %s", schema.FormatDuration(s.Duration))
	}
	checkBehaviours(f.Behaviours, r)
	m.CheckIDs(r, "fuzz.spare", f.Spare)
}

// FaultModelWarnings returns the lints for a campaign that generates faults. A single run ignores [fuzz].
func FaultModelWarnings(s *schema.Scenario) []diagnostic.Diagnostic {
	r := s.NewReport()
	if f := s.Fuzz; f != nil && f.HealBy > 0 && f.HealBy <= s.Measure.Warmup {
		r.Lint("within_warmup", "fuzz.heal_by", f.HealBy,
			"is within measure.warmup (%s), so checks on traffic cover only the time after the generated faults",
			schema.FormatDuration(s.Measure.Warmup))
	}
	return r.Problems
}

// Rejoin stands for the key rejoin_after in fuzz.behaviours.
const Rejoin = "rejoin"

func checkBehaviours(names []string, r *schema.Report) {
	var allowed []string
	for _, row := range schema.Kinds[reflect.TypeFor[schema.AdversaryKind]()] {
		allowed = append(allowed, row.Name)
	}
	allowed = append(allowed, Rejoin)
	for _, name := range names {
		if !slices.Contains(allowed, name) {
			r.Add("fuzz.behaviours", names, "has the unknown behaviour %q%s", name, suggest.Choices(name, allowed))
		}
	}
	if names != nil && !slices.ContainsFunc(names, func(name string) bool { return name != Rejoin }) {
		r.Add("fuzz.behaviours", names, "needs a behaviour other than rejoin; omit it to generate all")
	}
}
