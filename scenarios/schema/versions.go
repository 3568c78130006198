package schema

import "time"

// Some defaults depend on the scenario's version. Their keys stay unset unless they are given, so that
// older scenarios keep their hashes, and --set version changes all of them together.

// RandomTies reports whether the seed decides ties.
func (s *Scenario) RandomTies() bool { return s.Ties == "random" || s.Ties == "" && s.Version >= 2 }

// RepairsRoutes returns the value of routing.repair.
func (s *Scenario) RepairsRoutes() bool { return s.enabledSince(3, s.Routing.Repair) }

// DeadInterval returns the value of routing.dead_interval.
func (s *Scenario) DeadInterval() Duration {
	switch {
	case s.Routing.Dead != 0:
		return s.Routing.Dead
	case s.RepairsRoutes():
		return 10 * s.Routing.Hello
	}
	return 4 * s.Routing.Hello
}

// RepairsTrust returns the value of trust.repair.
func (s *Scenario) RepairsTrust() bool { return s.enabledSince(3, s.Trust.Repair) }

// EnforcesTTL returns the value of node_defaults.enforce_ttl.
func (s *Scenario) EnforcesTTL() bool { return s.enabledSince(3, s.NodeDefaults.EnforceTTL) }

// ClockSpread returns the value of node_defaults.clock_spread.
func (s *Scenario) ClockSpread() Duration {
	switch {
	case s.NodeDefaults.ClockSpread != nil:
		return *s.NodeDefaults.ClockSpread
	case s.Version >= 3:
		return time.Millisecond
	}
	return 0
}

// ServersMustStart returns the value of node_defaults.must_start.
func (s *Scenario) ServersMustStart() bool { return s.enabledSince(3, s.NodeDefaults.MustStart) }

// enabledSince returns the value of a key that is true by default from the given version on.
func (s *Scenario) enabledSince(version int64, key *bool) bool {
	if key != nil {
		return *key
	}
	return s.Version >= version
}
