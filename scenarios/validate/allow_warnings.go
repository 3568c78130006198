package validate

import (
	"strings"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
)

// checkAllowedWarnings checks the entries of allow_warnings. An unknown one accepts nothing, and may name
// a warning that an earlier release had, so only a likely mistake gets a warning.
func checkAllowedWarnings(s *schema.Scenario, r *schema.Report) {
	if r.Touches("allow_warnings") {
		return
	}
	for i, entry := range s.AllowWarnings {
		key := schema.ElementPath("allow_warnings", i)
		family, _, _ := strings.Cut(entry, ":")
		hint := schema.Suggest(family, schema.SortedKeys(warnname.Families))
		isMisspelt := warnname.Families[family] == "" && hint != ""
		isCutShort := strings.HasSuffix(entry, ":")
		switch {
		case entry == "scenario" || entry == "file":
			r.Add(key, entry, "would hide unrelated mistakes; give the warning's full name, which starts with %q", entry+":")
		case s.MustOpen():
		case isCutShort:
			r.Lint("cut_short", key, entry, "accepts nothing; give the full name, which each warning has in brackets")
		case isMisspelt:
			r.Lint("misspelt", key, entry, "is not the name of a warning%s; each warning ends with its name in brackets", hint)
		}
	}
}
