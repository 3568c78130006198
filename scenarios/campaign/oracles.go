package campaign

import (
	"errors"
	"fmt"
	"slices"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/verdict/failure"
)

// orDefault returns the value of a field AllOracles, or Oracles if that is nil.
func orDefault(all []Oracle) []Oracle {
	if all == nil {
		return Oracles()
	}
	return all
}

// recordsOtherOracle reports whether a scenario records the failure of an oracle that is neither in Oracles nor custom.
func recordsOtherOracle(s *schema.Scenario, custom []Oracle) bool {
	recorded := recordedFailure(s)
	return recorded.Kind == failure.Oracle && oraclesFor(recorded.Identity, append(Oracles(), custom...)) == nil
}

// requireRecordedOracle returns an error if only a command has the oracle whose failure a scenario records.
func requireRecordedOracle(s *schema.Scenario, all, custom []Oracle, command string) error {
	if all != nil || !recordsOtherOracle(s, custom) {
		return nil
	}
	return fmt.Errorf("the scenario records a failure of the oracle %s, which is not available here; "+
		"if that is one of meshsim's self-checks, run: meshsim %s FILE", schema.Quote(recordedFailure(s).Name), command)
}

// requireOracles returns an error if the campaign needs the self-checks, but doesn't have them.
func (c *Campaign) requireOracles() error {
	switch {
	case c.Scenario == nil && (c.AllOracles != nil || c.hasUserCode()):
		return nil
	case c.Scenario == nil:
		return errors.New("a campaign with neither a scenario nor custom code tests meshsim itself, " +
			"and only the command has the oracles for that; run: meshsim fuzz")
	case c.AllOracles != nil && recordsOtherOracle(c.scenario(), slices.Concat(c.AllOracles, c.Oracles)):
		return fmt.Errorf("the scenario records a failure of the oracle %s, which this program doesn't have",
			schema.Quote(recordedFailure(c.scenario()).Name))
	case c.AllOracles != nil:
		return nil
	case recordsCrashOfSelfCheck(c.scenario()):
		return errors.New("the scenario records a crash in one of meshsim's self-checks, which only the command has; run: meshsim fuzz FILE")
	case !effective.SamplesOracles(c.scenario()):
		return errors.New("fuzz.sample_oracles = false asks for meshsim's self-checks, which only the command has; " +
			"remove the key, or run: meshsim fuzz FILE")
	}
	return requireRecordedOracle(c.scenario(), nil, c.Oracles, "fuzz")
}

// recordsCrashOfSelfCheck reports whether a record has a crash although its run was completed, as its digest shows.
// Without custom code, only a self-check can have crashed then.
func recordsCrashOfSelfCheck(s *schema.Scenario) bool {
	wasCompleted := s.Record != nil && s.Record.Digest != ""
	return wasCompleted && mayNeedAnyOracle(recordedFailure(s).Identity) && !runsUserCode(s)
}

// hasSelfChecks reports whether the campaign also looks for bugs of meshsim.
func (c *Campaign) hasSelfChecks() bool {
	s := c.scenario()
	if c.AllOracles == nil || s == nil {
		return c.AllOracles != nil
	}
	return !effective.SamplesOracles(s) || recordsOtherOracle(s, c.Oracles) || mayNeedAnyOracle(recordedFailure(s).Identity)
}

// builtInOracles returns a new list of the oracles from which the campaign chooses.
func (c *Campaign) builtInOracles() []Oracle {
	if c.hasSelfChecks() {
		return slices.Clone(c.AllOracles)
	}
	return Oracles()
}

// oracles returns the oracles for seeds of one scenario, and for custom nodes: the one that the
// record names, and those that the nodes can fail. Others that derive another scenario would
// expect of that what its author did not.
func (c *Campaign) oracles() []Oracle {
	var recorded Signature
	if c.Scenario != nil {
		recorded = Signature(recordedFailure(c.scenario()).Signature())
	}
	own := c.hasOwnProtocols()
	builtIn := c.builtInOracles()
	if !own && !c.hasSelfChecks() { // other code, such as a trust rule, can fail them only by being nondeterministic
		hasCode := c.hasUserCode() || c.Scenario != nil && runsUserCode(c.scenario())
		builtIn = slices.DeleteFunc(builtIn, func(o Oracle) bool {
			canFail := hasCode && oracle.CostOf(o).Repeats
			return !canFail && oracle.SignatureFor(o) != recorded
		})
	}
	return slices.DeleteFunc(append(builtIn, c.Oracles...), func(o Oracle) bool {
		forOtherNodes := o.Judges == BuiltInNodes && own || o.Judges == OwnNodes && !own
		generatedOnly := o.Judges != OwnNodes && oracle.CostOf(o).Derives
		return oracle.SignatureFor(o) != recorded && (forOtherNodes || generatedOnly && c.Scenario != nil)
	})
}

// hasOracles is false for a scenario without custom code, whose runs are then neither recorded nor repeated.
func (c *Campaign) hasOracles() bool { return len(c.oracles()) > 0 }

// repeatEvery is how many seeds share one use of the oracles that repeat a run, where those would take most of the time.
const repeatEvery = 5

// oraclesOfSeed returns those of c.oracles that check a seed without generated faults. The first seed gets
// them all, so that a failing seed also fails alone.
func (c *Campaign) oraclesOfSeed(seed sim.Seed) []Oracle {
	hasHosts := c.Scenario.Record == nil && assemble.HasHosts(c.scenario())
	hasFurtherOracles := len(c.Oracles) > 0 || c.hasSelfChecks()
	attacksBuiltInNodes := c.generatesAdversaries() && !c.hasOwnProtocols() && !hasFurtherOracles
	isRepeatedSeed := seed%repeatEvery == 1 || seed == c.Seed
	if (hasHosts || attacksBuiltInNodes) && !isRepeatedSeed {
		return slices.DeleteFunc(c.oracles(), func(o Oracle) bool { return oracle.CostOf(o).Repeats })
	}
	return c.oracles()
}

// oraclesFor returns the oracles for one run with generated faults. repeats allows those that run it again.
func (h *faultSearch) oraclesFor(how *schedule, repeats bool) []Oracle {
	switch {
	case how.bare:
		return h.Oracles // the user's
	case repeats:
		return h.oracles()
	}
	return slices.DeleteFunc(h.oracles(), func(o Oracle) bool {
		cost := oracle.CostOf(o)
		return cost.Repeats || cost.IgnoresFaults
	})
}
