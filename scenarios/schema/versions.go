package schema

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

// enabledSince returns the value of a key that is true by default from the given version on.
func (s *Scenario) enabledSince(version int64, key *bool) bool {
	if key != nil {
		return *key
	}
	return s.Version >= version
}
