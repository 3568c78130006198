package control

import (
	"slices"
	"strings"
	"time"

	"meshsim/internal/effective"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

// findFix looks for settings with which the expectation passes although all faults, adversaries and links stay.
// It leaves half of the budget to the search for the trigger.
func (c *Search) findFix() *Trial {
	half := max(c.affordable(), 0) / 2
	c.reserved = Budget{half, int64(half) * c.Original.Events}
	defer func() { c.reserved = Budget{} }()

	candidates := c.remedies()
	if len(candidates) > 1 {
		candidates = append(candidates, slices.Concat(candidates...))
	}
	for _, candidate := range candidates {
		if passed := c.Try(candidate); passed != nil && c.isFix(passed[0]) {
			return new(c.trim(passed[0], func(t Trial) bool { return c.isFix(t) && t.Unmet <= passed[0].Unmet }))
		}
	}
	return nil
}

// isFix rejects a repair that passes at the cost of the traffic or of another expectation.
func (c *Search) isFix(t Trial) bool {
	return !t.NoSubject && !c.DropsTraffic(t) && t.Unmet < c.Original.Unmet
}

func (c *Search) isAboutTrust() bool {
	return strings.Contains(c.Target.Expr, "trust") || strings.Contains(c.Target.Expr, "claims")
}

// disablesTrust reports whether a setting meets an expectation on trust by keeping most nodes from meeting at all.
func (c *Search) disablesTrust(t Trial) bool {
	changesSetting := slices.ContainsFunc(t.Repair, func(change Change) bool { return change.Kind == Setting })
	return changesSetting && c.isAboutTrust() && 2*t.Met < c.Original.Met
}

const warmupKey = "measure.warmup"

// remedies returns the settings that the failed run points to, the most likely first.
func (c *Search) remedies() (all []Repair) {
	if c.Scenario.Code().String() != "" { // custom nodes may ignore all of them
		return nil
	}
	s, o := (*schema.Scenario)(c.Scenario).WithDefaults(), c.Original
	suggest := func(applies bool, key string, value any) {
		if applies {
			all = append(all, Repair{override(key, value)})
		}
	}
	aboutTrust := c.isAboutTrust()
	attacked := aboutTrust && len(s.Adversaries) > 0
	isBeta := s.Trust.Model == "beta"           // a single strike would overrule its scores
	limitsSybils := s.Trust.Votes == "disjoint" // a quorum of 1 or relayed warnings would undo that
	hasProofs := effective.Proofs(s)
	misled := attacked && (o.Accused || o.Deceived)
	mayProve := attacked && !hasProofs && !misled // otherwise hearsayKeys has it
	mayRelay := mayProve && !limitsSybils && s.Version < 4
	ignoresBlocks := o.Blocked && s.Routing.Strategy == "shortest_path"
	hasFixedRoutes := s.Routing.Strategy == "direct" || s.Routing.Strategy == "static"
	lacksRoutes := o.Unroutable > 0 && (o.MainLoss == "" || o.MainLoss == trace.NoRoute.String())
	warmup := c.warmup()

	suggest(aboutTrust && s.Handshake.Auto != "all", "handshake.auto", "all")
	suggest(c.mayNeedDamping(s), "routing.damping", true)
	suggest(o.OutOfHops, "routing.max_hops", min(4*s.Routing.MaxHops, 255))
	if keys := c.recoveryKeys(); keys != nil {
		all = append(all, keys)
	}
	suggest(c.mayNeedETX(s), "routing.metric", "etx")
	if keys := hearsayKeys(s); misled && keys != nil {
		all = append(all, keys)
	}
	suggest(aboutTrust && hasProofs && o.Oversized && !s.Session.Enabled, "session.enabled", true)
	suggest(aboutTrust && hasProofs && o.Accused && !isBeta, "trust.model", "beta") // it tolerates honest mistakes
	suggest(mayProve && s.Trust.Warnings == "none", "trust.warnings", "proof")      // a disabled defence is the first suspect
	suggest(mayRelay && s.Trust.Warnings == "none", "trust.warnings", "relay")
	suggest(attacked && isBeta && s.Trust.Tolerance != 1, "trust.tolerance", int64(1))
	suggest(attacked && !isBeta && s.Trust.Strikes != 1, "trust.strikes", int64(1))
	suggest(aboutTrust && !limitsSybils && s.Trust.Quorum > 1, "trust.quorum", int64(1))
	suggest(mayProve && s.Trust.Warnings != "none", "trust.warnings", "proof")
	suggest(mayRelay && s.Trust.Warnings == "first_hand", "trust.warnings", "relay")
	suggest(ignoresBlocks || hasFixedRoutes, "routing.strategy", "link_state")
	suggest(!aboutTrust && lacksRoutes && s.Routing.Learns() && warmup > s.Measure.Warmup, warmupKey, warmup.String())
	return all
}

// hearsayKeys keeps nodes from believing what they can't check, as version 4 does.
func hearsayKeys(s *schema.Scenario) (keys Repair) {
	if !effective.Proofs(s) {
		keys = append(keys, override("trust.warnings", "proof"))
	}
	if !effective.KnowledgeFirst(s) {
		keys = append(keys, override("trust.knowledge_first", true))
	}
	return keys
}

// recoveryKeys enables the recovery of the run's protocols, which is off in older scenario versions.
func (c *Search) recoveryKeys() (keys Repair) {
	s := (*schema.Scenario)(c.Scenario)
	if c.Original.UsesTrust && !effective.RepairsTrust(s) {
		keys = append(keys, override("trust.repair", true))
	}
	// Without loss, routing.repair could help only by overlooking a short outage.
	if c.Original.Lossy && s.Routing.Learns() && !effective.RepairsRoutes(s) {
		keys = append(keys, override("routing.repair", true))
	}
	return keys
}

// warmup returns a time for nodes to learn their routes. It ends before any fault or attack, which it would hide.
func (c *Search) warmup() time.Duration {
	s := (*schema.Scenario)(c.Scenario).WithDefaults()
	end := min(max(s.Duration/10, 2*s.Routing.Hello), s.Duration/2)
	for _, f := range s.Faults {
		end = min(end, f.At)
	}
	for _, a := range s.Adversaries {
		end = min(end, a.Begins())
	}
	return end
}

// combined tries all remedies on lossless links, for a failure with two causes.
func (c *Search) combined() []Trial {
	remedies, lossless := c.remedies(), c.lossless()
	if remedies == nil || lossless == nil {
		return nil
	}
	return c.tryTogether(slices.Concat(append(lossless, remedies...)...))
}
