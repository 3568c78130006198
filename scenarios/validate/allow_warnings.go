package validate

import (
	"strings"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
)

// checkAllowedWarnings checks the entries of allow_warnings. An unknown one accepts nothing, so it is no error:
// it may name a warning that an earlier release had.
func checkAllowedWarnings(s *schema.Scenario, r *schema.Report) {
	if r.Touches("allow_warnings") {
		return
	}
	for i, entry := range s.AllowWarnings {
		key := schema.ElementPath("allow_warnings", i)
		family, _, _ := strings.Cut(entry, ":")
		switch {
		case entry == "scenario" || entry == "file":
			r.Add(key, entry, "would hide unrelated mistakes; give the warning's full name, which starts with %q", entry+":")
		case warnname.Families[family] == "" && !s.MustOpen():
			hint := schema.Suggest(family, schema.SortedKeys(warnname.Families))
			r.Lint("unknown", key, entry, "is not the name of a warning%s; each warning ends with its name in brackets", hint)
		}
	}
}
