package cli

import (
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/campaign/sweep"
	"meshsim/scenarios/schema"
)

// warnAboutTies makes a few extra runs of an ordered scenario with random ties, and warns if they
// end differently. With -q nobody would see the warning, so there are no such runs unless it
// would change the exit status. It returns the warning, or "".
func (a *app) warnAboutTies(s *scenarios.Scenario, r *sweep.Results, workers int, stop func() bool) string {
	if a.quiet && !a.denyWarnings {
		return ""
	}
	warning := r.CheckTies(workers, stop)
	if warning != "" {
		a.printWarning(commandWarning(s, "ties", warning))
	}
	return warning
}

// warnAboutFuzzedTies is warnAboutTies for the scenario of a campaign. A failure file is fuzzed to
// repeat one run, and gets no further ones.
func (a *app) warnAboutFuzzedTies(c *campaign.Campaign) string {
	if c.Scenario == nil || c.Scenario.Record != nil || c.Shard.Index > 0 {
		return ""
	}
	s := c.Scenario.WithSeed(c.Seed)
	s.Sweep = &schema.Sweep{Seeds: schema.SeedRange{First: c.Seed, Last: c.Seed}}
	plan, err := sweep.NewPlan(s)
	if err != nil {
		return ""
	}
	started := time.Now()
	return a.warnAboutTies(s, plan.Collect(nil), c.Workers, func() bool { return c.Stop() || c.Time > 0 && time.Since(started) > c.Time/4 })
}

// tiesNote tells the reader of a single run that it may favour or hinder adversaries by their names.
func tiesNote(s *scenarios.Scenario) []string {
	if len(s.Adversaries) == 0 || (*schema.Scenario)(s).RandomTies() {
		return nil
	}
	return []string{
		`simultaneous events are ordered by node name, which may favour or hinder the adversaries;`,
		`set ties = "random" to order them by the seed`,
	}
}
