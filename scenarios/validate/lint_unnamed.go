package validate

import (
	"meshsim/internal/diagnostic"
	"meshsim/scenarios/schema"
)

// LintUnnamed warns about the entries that WithDefaults has left without a name, to keep the run's digest.
func LintUnnamed(s *schema.Scenario, r *schema.Report) {
	check := func(list string, i int, name string) {
		if name == "" {
			r.Put(diagnostic.Diagnostic{ // without a place, because the entry is not in the file
				Key: schema.ElementPath(list, i) + ".name", Warning: true, Mistake: "unnamed",
				Message: "is missing in an entry that Go code added, so no saved file can reproduce this run; set its Name",
			})
		}
	}
	for i := range s.Traffic {
		check("traffic", i, s.Traffic[i].Name)
	}
	for i := range s.Faults {
		check("fault", i, s.Faults[i].Name)
	}
}
