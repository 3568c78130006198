package validate

import (
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

const (
	periodicKey  = "routing.periodic"
	advertiseKey = "routing.advertise_interval"
)

// SuitsPeriodic reports whether a scenario lacks routing.periodic, and could set it without a warning.
func SuitsPeriodic(s *schema.Scenario) bool {
	return !s.Routing.Periodic && s.Routing.Strategy == "link_state" && !advertisesRarely(s)
}

// advertisesRarely is about the interval that the scenario has, or would have, with routing.periodic.
func advertisesRarely(s *schema.Scenario) bool {
	periodic := *s
	periodic.Routing.Periodic = true
	return effective.AdvertiseInterval(&periodic) > s.Duration/4
}

// checkPeriodic warns if routing.periodic may leave much of the run without routes.
func checkPeriodic(s *schema.Scenario, r *schema.Report) {
	isPeriodic := s.Routing.Periodic && s.Routing.Strategy == "link_state"
	if isPeriodic && advertisesRarely(s) && !r.Touches("routing.strategy", periodicKey, "duration", advertiseKey) {
		r.Lint("slow_adverts", periodicKey, true, "can delay the first routes and each change by advertise_interval (%s), "+
			"which is over a quarter of the run; shorten that interval, or run for longer",
			schema.FormatDuration(effective.AdvertiseInterval(s)))
	}
}
