package campaign

import (
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/run"
	"meshsim/scenarios/validate"
)

// findUntested completes Report.Untested after the last run.
func (c *Campaign) findUntested(r *Report) {
	if c.Scenario == nil {
		return
	}
	for _, u := range r.activity.Idle() {
		if !c.isGenerated(u.Key) {
			c.addUntested(r, u)
		}
	}
	if c.Faults {
		c.findUnjudgedRecovery(r)
	}
	if c.Faults && !r.leavesCheckOpen() { // otherwise that is why no run has timed a failover
		c.findUntimedFailover(r)
	}
}

func (c *Campaign) addUntested(r *Report, u run.Untested) {
	isIgnoredKey := u.Name == validate.NameOfUnread(u.Key) // it may be why a run has failed
	if (r.Failed == 0 || isIgnoredKey) && !warnname.Allows(c.Scenario.AllowWarnings, u.Name) {
		r.Untested = append(r.Untested, u)
	}
}
