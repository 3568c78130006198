package campaign

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/fuzz/nemesis"
	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/trace"
	"meshsim/verdict/failure"
)

// generatesAdversaries is false for a failure file, which repeats one run.
func (c *Campaign) generatesAdversaries() bool {
	s := c.Scenario
	return s != nil && s.Record == nil && s.Fuzz != nil && s.Fuzz.Adversaries > 0
}

// attackSearch is the state of one seed of a campaign with generated adversaries.
type attackSearch struct {
	*Campaign
	report   *AttackReport
	latest   *scenarios.Result
	replaced []string // adversaries whose custom code ignores their behaviours
}

// unattacked is the gap of a run that passed without testing a generated adversary.
var unattacked = tally.Gap{Check: "generated adversaries", Note: "none had a chance to misbehave", Unexercised: true}

// underAttack returns a searcher that runs a seed as if the user had written its generated adversaries.
func (c *Campaign) underAttack(search searcher) searcher {
	return func(o *seedResult, s *schema.Scenario) error {
		attacked, err := nemesis.Attack(s.WithSeed(o.seed))
		if err != nil {
			return err
		}
		err = search(o, attacked)
		if err == errStopped {
			o.failed = oracle.Failure{} // so that only the finished runs are reviewed
		} else if err != nil {
			return err
		}
		return cmp.Or((&attackSearch{Campaign: c, report: newAttackReport(s)}).review(o, attacked), err)
	}
}

// review voids the trials that didn't test the attack, and shrinks the attack if it caused a failure.
func (h *attackSearch) review(o *seedResult, attacked *schema.Scenario) error {
	h.report.Seeds = 1
	for _, name := range behavioursOf(attacked) {
		h.report.Generated[name] = 1
	}
	for _, t := range slices.Concat(o.superseded, o.trials) {
		for _, r := range t.results {
			h.observe(r)
		}
	}
	if len(h.replaced) > 0 {
		return fmt.Errorf("%s can't misbehave, because Options.NewNode replaces it; "+
			"wrap NodeEnv.BuiltIn, or list such nodes in fuzz.spare", schema.Quote(h.replaced[0]))
	}
	// Other failures are bugs in any scenario, so Save shrinks them without restraint.
	if kind := o.failed.ID.Kind; kind == failure.Expectation || kind == failure.Invariant {
		if gap := h.attribute(o); gap != nil {
			o.failed, o.trials[len(o.trials)-1].voidedBy = oracle.Failure{}, gap
		}
	}
	for i, t := range o.trials {
		if h.report.Active == 0 && t.verdict == scenarios.Passed {
			o.trials[i].voidedBy = &unattacked
		}
	}
	if h.report.Active > 0 {
		for _, id := range attacked.Adversaries[0].Nodes.IDs {
			h.report.Attackers[id] = 1
		}
	}
	if h.latest != nil { // after a panic, it is unknown what the adversaries did
		o.attacks = h.report
	}
	return nil
}

// observe records which behaviours acted in a run, and which checks they tested.
func (h *attackSearch) observe(r *scenarios.Result) {
	h.latest = r
	active := false
	for _, a := range r.Adversaries {
		h.replaced = append(h.replaced, a.Replaced...)
		if acted(a, &r.Metrics.Trust) {
			h.report.Acted[a.Behaviour] = 1
			active = true
		}
	}
	if active {
		h.report.Active = 1
		h.report.Acted[validate.Rejoin] = h.report.Generated[validate.Rejoin]
	}
	note := func(check, verdict string, isExpectation bool) {
		tested := h.report.Tested[check]
		if active && verdict != scenarios.Vacuous {
			tested = 1
		}
		h.report.Tested[check] = tested
		if isExpectation || verdict == scenarios.Vacuous {
			h.report.reported[check] = true
		}
	}
	seen := map[string]int{}
	for _, e := range r.Expectations {
		check := fmt.Sprintf("expectation %q", e.Name)
		seen[e.Name]++
		if seen[e.Name] > 1 {
			check += fmt.Sprintf(" #%d", seen[e.Name])
		}
		note(check, e.Verdict, true)
	}
	for _, invariant := range r.Invariants {
		note("invariant "+invariant.Name, invariant.Verdict, false)
	}
}

// gapOf is tally.GapOf, but counts the checks that a generated attack left open as unexercised.
func (c *Campaign) gapOf(r *scenarios.Result) tally.Gap {
	if !c.generatesAdversaries() {
		return tally.GapOf(r)
	}
	harmedPackets := slices.ContainsFunc(r.Adversaries, func(a run.AdversaryResult) bool { return a.Harm != trace.AttackImpact{} })
	excused := *r
	excused.Expectations = slices.Clone(r.Expectations)
	for i := range excused.Expectations {
		e := &excused.Expectations[i]
		// A generated liar may be blocked in time, or lie about something else. If that left the
		// check unknown, no defence could pass a campaign.
		e.Unexercised = e.Unexercised || e.NoLie || e.RestsOnOutages
		if e.Outage != nil && e.Outage.OnlyFaultsInDoubt && !changesByItself(c.scenario()) { // an end of the probe may be an adversary
			e.Unexercised = true
		}
		if e.LostClaims && harmedPackets { // the usual remedy, a limit on claims.lost, can't hold against droppers
			e.Unexercised, e.Note = true, "too many claims were lost during the attack"
		}
	}
	return tally.GapOf(&excused)
}

// acted reports whether an entry put the honest nodes to a test. Recommendations don't, if their senders
// never won anyone's trust and were never blocked.
func acted(a run.AdversaryResult, trust *trace.TrustSummary) bool {
	recommends := a.Behaviour == schema.KindName(schema.Slander{}) || a.Behaviour == schema.KindName(schema.IntroduceLiars{})
	if recommends && trust.TrustedLiars+trust.BlockedAttackers == 0 {
		return false
	}
	return a.Deceptions > 0 || a.Harm != trace.AttackImpact{}
}

// onlyQueuedLies reports whether the whole attack consisted of lies that never got their turns.
func onlyQueuedLies(r *scenarios.Result) bool {
	heldBack := func(a run.AdversaryResult) bool { return len(a.HeldBack) > 0 }
	didMore := func(a run.AdversaryResult) bool {
		return acted(a, &r.Metrics.Trust) || a.Behaviour == schema.KindName(schema.SybilAttack{})
	}
	return slices.ContainsFunc(r.Adversaries, heldBack) && !slices.ContainsFunc(r.Adversaries, didMore) && !r.Whitewashing
}

// attribute decides whether the attack caused a seed's failure, and shrinks it if so. That can't wait
// until the failures are grouped, because common attacks would then hide rare ones.
// It returns a gap if the failure doesn't count.
func (h *attackSearch) attribute(o *seedResult) *tally.Gap {
	idle := withHarmlessAdversaries(o.scenario)
	found, caused := h.causedFailure(idle)
	if !caused {
		return h.attributeElsewhere(o, idle)
	}
	if found.ID.Kind == failure.Expectation && onlyQueuedLies(h.latest) {
		return &unattacked
	}
	shrinker := Shrinker{Attempts: cmp.Or(h.Attempts, defaultAttempts), Stop: h.outOfTime}
	t := newTarget(o.scenario, asRecorded(found), nil, h.outOfTime)
	t.limitEvents(sizeOfRun(h.latest).cost())
	t.noLies = hasIdleLiar(h.latest)
	shrunk := shrinker.shrinkAttack(o.scenario, found, t, (*schema.Scenario)(h.Scenario))
	o.scenario, o.failed, o.attack = shrunk.Scenario, shrunk.found, shrunk.Attack
	h.report.Active = 1 // further ids can do harm without sending anything deceptive
	for _, name := range o.attack.Behaviours {
		h.report.Acted[name] = h.report.Generated[name]
	}
	return nil
}

// causedFailure returns the first failure of the latest run that doesn't occur with idle adversaries.
func (h *attackSearch) causedFailure(idle *schema.Scenario) (found oracle.Failure, ok bool) {
	var anyway []oracle.Failure
	r, _, err := (&target{stop: h.Stop}).boundedRun(idle, scenarios.Options{})
	if err == nil && !r.Interrupted {
		anyway = failuresOf(r)
	}
	for _, f := range failuresOf(h.latest) {
		sameCheck := func(other oracle.Failure) bool { return other.ID.Name == f.ID.Name && other.ID.Expr == f.ID.Expr }
		if !slices.ContainsFunc(anyway, sameCheck) {
			return f, true
		}
	}
	return found, false
}

func failuresOf(r *scenarios.Result) []oracle.Failure {
	all := oracle.FatalFailures(r)
	for _, e := range r.Expectations {
		if e.Verdict == scenarios.Failed {
			all = append(all, oracle.ExpectationFailure(r, e))
		}
	}
	return all
}

// attributeElsewhere handles a failure that occurs with idle adversaries too. Unless it occurs without any
// adversaries, or needs generated faults, the expectation fails merely because some nodes count as adversaries.
func (h *attackSearch) attributeElsewhere(o *seedResult, idle *schema.Scenario) *tally.Gap {
	t := newTarget(idle, asRecorded(o.failed), nil, h.Stop)
	honest := idle.Clone()
	honest.Adversaries = nil
	if found, fails := t.run(honest, scenarios.Options{}); fails {
		o.scenario, o.failed = honest, found
		return nil
	}
	byDefinition := o.failed.ID.Kind == failure.Expectation
	if byDefinition && len(idle.Faults) > len(h.Scenario.Faults) {
		calm := idle.Clone()
		calm.Faults = calm.Faults[:len(h.Scenario.Faults)]
		_, byDefinition = t.run(calm, scenarios.Options{})
	}
	if !byDefinition {
		if found, fails := t.run(idle, scenarios.Options{}); fails {
			o.scenario, o.failed = idle, found
		}
		return nil
	}
	return &tally.Gap{
		Check: fmt.Sprintf("expectation %q", o.failed.ID.Name),
		Note: "it fails even if the adversaries do nothing; count nodes with len(honest), " +
			"check detection with trust.tolerated_lies, and list the nodes that it names in fuzz.spare",
	}
}

// outOfTime reports whether the shrinking of attacks must end.
func (c *Campaign) outOfTime() bool {
	timeIsUp := c.Time > 0 && time.Since(c.started) >= c.Time
	pastDeadline := !c.Deadline.IsZero() && time.Now().After(c.Deadline)
	return timeIsUp || pastDeadline || c.stopped()
}
