package schema

// Some defaults depend on the scenario's version. Their keys stay unset unless they are given, so that
// older scenarios keep their hashes, and --set version changes all of them together.
// Package internal/effective has the defaults of version 3.

// DefaultWarnings returns the default of trust.warnings. That key is always set, as it was before version 4.
func DefaultWarnings(version int64) string {
	if version >= 4 {
		return "proof"
	}
	return "first_hand"
}

// TrustWarnings returns the value of trust.warnings in a run. Unless the file or Go code has set that key,
// it is the default of the current Version.
func (s *Scenario) TrustWarnings() string {
	if !s.Chooses(warningsKey) {
		return DefaultWarnings(s.Version)
	}
	return s.Trust.Warnings
}

// RandomTies reports whether the seed decides ties.
func (s *Scenario) RandomTies() bool { return s.Ties == "random" || s.Ties == "" && s.Version >= 2 }
