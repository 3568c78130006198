package cli

import (
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/campaign/sweep"
	"meshsim/scenarios/schema"
)

// warnAboutTies makes a few extra runs of an ordered scenario with random ties, and warns if they
// end differently. It returns the warning, or "". With -q there are no such runs, unless the warning would change
// the exit status or appear elsewhere: in JSON or, if isKept, in a file.
func (a *app) warnAboutTies(s *scenarios.Scenario, r *sweep.Results, workers int, stop func() bool, isKept bool) string {
	isWanted := a.denyWarnings || a.json || isKept
	if a.quiet && !isWanted {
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
func (a *app) warnAboutFuzzedTies(c *campaign.Campaign, isKept bool) string {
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
	stop := func() bool { return c.Stop() || c.Time > 0 && time.Since(started) > c.Time/4 }
	return a.warnAboutTies(s, plan.Collect(nil), c.Workers, stop, isKept)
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
