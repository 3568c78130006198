package load

import (
	"maps"

	"meshsim/scenarios/schema"
)

// The default of this key depends on the version, and the text that With decodes omits defaults.
// So a change of version would replace a value that the user chose, unless it is carried over.
const warningsKey = "trust.warnings"

// setsWarnings reports whether the user wrote the key.
func setsWarnings(s *schema.Scenario) bool {
	return s.Trust.Warnings != "" && s.Origin().Gives(warningsKey)
}

// restoreWarnings puts the user's value back into the table of a copy of base.
func restoreWarnings(base *schema.Scenario, table map[string]any) {
	trust, ok := table["trust"].(map[string]any)
	if !ok {
		trust = map[string]any{}
		table["trust"] = trust
	}
	trust["warnings"] = base.Trust.Warnings
}

// rememberWarnings gives the key a place in a copy, which has no lines, so that further copies keep it too.
func rememberWarnings(origin *schema.Origin) {
	places := map[string]schema.Place{warningsKey: {File: origin.Name}}
	maps.Copy(places, origin.Included)
	origin.Included = places
}
