package fixes

import (
	"slices"
	"strconv"

	"meshsim/scenarios/run"
	"meshsim/trace"
)

// isFix decides what may be called a fix, whichever stage found it.
func (c *Search) isFix(t Trial) bool { return c.helps(t) && c.isDeployable(t.Repair) }

// helps reports whether a trial meets more expectations at no cost, without a new warning, and without dodging the test.
func (c *Search) helps(t Trial) bool {
	return c.meetsMore(t) && !c.isCostly(t) && c.NewWarning(t) == "" && c.NewlyUntested(t) == ""
}

// NewlyUntested describes an entry that only the repaired run leaves idle or missed, or returns "".
func (c *Search) NewlyUntested(t Trial) string {
	for _, u := range t.Untested {
		isOld := slices.ContainsFunc(c.Original.Untested, func(old run.Untested) bool { return old.Name == u.Name })
		if !isOld && !c.isOneOfMany() {
			return u.What
		}
	}
	return ""
}

// meetsMore reports whether a trial passes, and leaves fewer expectations unmet.
func (c *Search) meetsMore(t Trial) bool {
	return t.Passed() && !t.NoSubject && t.Unmet < max(c.Original.Unmet, 1) // Unmet omits a custom property
}

// hidesFailure reports whether a trial is not even a trigger, although it may pass.
func (c *Search) hidesFailure(t Trial) bool { return c.disablesSubject(t) || c.hidesOverload(t) }

// isCostly judges the run that results from a repair: does it give something up, or merely hide the problem?
func (c *Search) isCostly(t Trial) bool {
	freesLiars := 2*t.Caught < c.Original.Caught && !c.isAboutTrust()
	givesUp := c.DropsTraffic(t) || c.harmsTrust(t) || c.disablesSessions(t) || freesLiars
	evades := c.renamesLoss(t) || c.merelyAvoidsAttacker(t)
	if givesUp || evades {
		return true
	}
	return c.hidesOverload(t) || c.liftsLimit(t.Repair)
}

// DropsTraffic reports whether a repair costs over a tenth of the deliveries, or any by a new shortage
// of hops. A bound on hops or latency is easy to meet by losing the messages that exceed it.
func (c *Search) DropsTraffic(t Trial) bool {
	countsLess := t.Touches(Change{Kind: Setting, Name: warmupKey})
	losesMany := 10*t.Delivered < 9*c.Original.Delivered
	cutsLongPaths := t.OutOfHops && !c.Original.OutOfHops && t.Delivered < c.Original.Delivered
	return !countsLess && (losesMany || cutsLongPaths)
}

// hidesOverload reports whether the load still exceeds the duty cycle that caused the losses, or the bandwidth
// behind a queue that the repair changes. A longer run would fail.
func (c *Search) hidesOverload(t Trial) bool {
	if c.Original.MainLoss == trace.DutyCycle.String() && t.warnsOf("duty_cycle") {
		return true
	}
	return t.changesQueue() && slices.ContainsFunc(t.OverloadedQueues, func(q run.OverloadedQueue) bool {
		return !slices.Contains(c.Original.OverloadedQueues, q)
	})
}

func (r Repair) changesQueue() bool {
	return slices.ContainsFunc(r, func(change Change) bool { return fieldOf(change.Name) == "queue" })
}

// renamesLoss reports whether another protocol meets a bound on losses without delivering more.
// A session, for one, keeps an undeliverable message in flight.
func (c *Search) renamesLoss(t Trial) bool {
	boundsLosses := isUnder(c.Original.FailedOn, "traffic.lost", "traffic.lost_by", "traffic.out_of_hops")
	changesService := slices.ContainsFunc(t.Repair, func(change Change) bool { return services.has(change.Name) })
	return boundsLosses && changesService && t.Delivered <= c.Original.Delivered
}

// merelyAvoidsAttacker reports whether settings merely move the routes away from a node that drops packets.
// No node has noticed it, so an attacker elsewhere would succeed.
func (c *Search) merelyAvoidsAttacker(t Trial) bool {
	facesAttacker := t.dropped(trace.Adversary) || t.Caught > c.Original.Caught
	return c.Original.MainLoss == trace.Adversary.String() && t.IsAdvice() && !facesAttacker
}

// dropsTrust reports whether a repair loses most of the meetings, trusted pairs or true claims.
func (c *Search) dropsTrust(t Trial) bool {
	o := c.Original
	if t.Touches(Change{Kind: Setting, Name: warmupKey}) { // it only counts fewer
		o.TrueClaims = 0
	}
	return 2*t.Met < o.Met || 2*t.Trusted < o.Trusted || 2*t.TrueClaims < o.TrueClaims
}

// feignsConvergence reports whether trust counts as converged only because a repair prevents its
// growth, or makes it unpredictable.
func (c *Search) feignsConvergence(t Trial) bool {
	o := c.Original
	preventsGrowth := o.TrustOutlook.Grows && t.Trusted <= o.Trusted && t.Met <= o.Met
	hasNewDoubt := t.TrustOutlook.Doubt != "" && t.TrustOutlook.Doubt != o.TrustOutlook.Doubt
	blindsForecast := hasNewDoubt && slices.ContainsFunc(t.Repair, func(c Change) bool { return isUnder(c.Name, "trust", "handshake") })
	return (preventsGrowth || blindsForecast) && c.Reads("trust.converged", "trust.converged_at_ns")
}

func (c *Search) harmsTrust(t Trial) bool { return c.dropsTrust(t) || c.feignsConvergence(t) }

// disablesSubject reports whether a setting meets an expectation by leaving little trust, or no session, to check.
func (c *Search) disablesSubject(t Trial) bool {
	disablesTrust := t.changesSetting() && c.isAboutTrust() && c.harmsTrust(t)
	return disablesTrust || c.disablesSessions(t)
}

func (c *Search) isAboutSessionState() bool {
	return c.Scenario.Session.Enabled && c.Reads("session", "sessions.closed", "sessions.reconnects")
}

func (c *Search) disablesSessions(t Trial) bool {
	return c.isAboutSessionState() && t.Touches(Change{Kind: Setting, Name: "session.enabled"})
}

// WhyVacuous says what keeps a repaired run from passing although no check fails, or returns "".
func (c *Search) WhyVacuous(t Trial) string {
	switch {
	case c.isOneOfMany():
	case len(t.Untested) > 0:
		return t.Untested[0].What
	case t.VacuousCheck != "":
		return "nothing confirms " + strconv.Quote(t.VacuousCheck)
	}
	return ""
}

// isOneOfMany reports whether other runs have other faults. An entry then needs to act in only one of them.
func (c *Search) isOneOfMany() bool {
	return c.inFaultCampaign() || c.Scenario.EachFailure != nil || c.Scenario.Origin().EachFailure != nil
}
