// Package engines describes the earlier versions of the engine, whose files users have stored.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package engines

import "meshsim/scenarios/schema"

// Commits names, for each earlier engine, the last commit that can repeat its records.
// docs/spec/determinism.md lists them too.
var Commits = map[int64]string{
	1: "ed8857b", 2: "bb0481a", 3: "8253161", 4: "af0fe70e", 5: "3e9a8707", 6: "21b4bf4f", 7: "7b1116c4", 8: "7c0782ca", 9: "afa8ee37",
	10: "962d6e2c", 11: "ca6eab18", 12: "8bc57608", 13: "a44e0bce", 14: "ab89e453", 15: "4194eeeb", 16: "69a549a0",
	17: "89844982", 18: "0af313e9", 19: "0e813c68",
}

// Likeness says how far the current engine can be trusted to repeat a record, from most to least.
type Likeness int

// The degrees of likeness.
const (
	Same          Likeness = iota
	RarelyMisread          // a few of its files were misread, or a few of its runs are corrected: trust it unless a rerun differs
	OftenMisread           // its files may give other links, or its scenario is migrated: only a rerun confirms it
	Different              // any scenario may run differently
)

// Compare returns the likeness of a record that an engine wrote, with its embedded files.
func Compare(engine int64, files map[string]string) Likeness {
	switch {
	case engine < 6 || engine > 20:
		return Different
	case engine == 20 || len(files) == 0:
		return Same
	case engine == 6:
		return OftenMisread
	}
	return RarelyMisread
}

// CompareRun is Compare for a caller that needs the same events, and not only the same network.
// A later engine may have corrected any run of an earlier one. The scenario may be nil.
func CompareRun(engine int64, files map[string]string, s *schema.Scenario) Likeness {
	likeness := Compare(engine, files)
	if s != nil && s.IsMigrated() && engine < 18 {
		return max(likeness, OftenMisread)
	}
	if _, isOlder := Commits[engine]; isOlder {
		return max(likeness, RarelyMisread)
	}
	return likeness
}
