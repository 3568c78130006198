package run

import (
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// watchBlockedRelays counts the packets between honest nodes that shortest_path loses at blocked relays.
func (r *execution) watchBlockedRelays(config *world.Config) {
	if effective.Strategy(r.Scenario).Name != "shortest_path" || r.Options.NewPolicy != nil || !config.Meets {
		return
	}
	dishonest := config.Dishonest
	config.OnBlockedRelay = func(origin, destination sim.NodeID) {
		if !slices.Contains(dishonest, origin) && !slices.Contains(dishonest, destination) {
			r.lostAtBlockedRelays++
		}
	}
}

// addTrustWarnings warns about results that make a defence look better or worse than it is.
func (r *execution) addTrustWarnings(res *Result) {
	if r.expects.ConvergedWithoutTrust() {
		res.warn("no_trust", "trust has converged, but no honest node trusts another; add an expectation on trust.trusted_ratio")
	}
	if r.lostAtBlockedRelays > 0 {
		warning := "shortest_path doesn't avoid blocked relays, and lost " + human.Plural(r.lostAtBlockedRelays, "packet", "packets") +
			` between honest nodes there; routing.strategy = "link_state" looks for a backup path`
		res.warn("blocked_relay", validate.UnlessIntended(r.withPassedExpectations(), warning, validate.IntendedBy("blocked_relay"))...)
	}
	if split := r.world.SplitByBlocks(); len(split.CutOff) > 0 {
		res.warn("split_by_blocks", blockSplitWarning(split))
	}
	if evicted := res.Metrics.Trust.Evicted.Claims; evicted > 0 && effective.Paces(r.Scenario) {
		warning := fmt.Sprintf("nodes gave up %d of their claims, because too many were unanswered or waiting for their turns; "+
			"make fewer claims, or set trust.pacing = false if the links have room", evicted)
		res.warn("evicted_claims", validate.UnlessIntended(r.withPassedExpectations(), warning, validate.IntendedBy("evicted_claims"))...)
	}
	if r.IgnoredBlock {
		res.warn("ignored_block",
			`mesh.Block had no effect, because the nodes of this scenario keep no trust levels; set handshake.auto = "neighbours"`)
	}
}

func blockSplitWarning(split world.BlockSplit) string {
	const maxNames = 4
	advice := "add a link that avoids the blocked nodes"
	if slices.ContainsFunc(split.Blocked, func(name string) bool { return slices.Contains(split.CutOff, name) }) {
		advice = "honest nodes are among the blocked; see trust.false_blocked"
	}
	return fmt.Sprintf("the blocks of %s have cut %s off from the others: %s; %s", human.List(split.Blocked, maxNames),
		human.Plural(int64(len(split.CutOff)), "honest node", "honest nodes"), human.List(split.CutOff, maxNames), advice)
}
