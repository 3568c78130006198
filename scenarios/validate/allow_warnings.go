package validate

import (
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
)

func checkAllowedWarnings(s *schema.Scenario, r *schema.Report) {
	if r.Touches("allow_warnings") {
		return
	}
	for i, entry := range s.AllowWarnings {
		if err := warnname.Check(entry); err != nil {
			r.Add(schema.ElementPath("allow_warnings", i), entry, "%v", err)
		}
	}
}
