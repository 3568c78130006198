// Package effective returns the values of scenario keys whose defaults are applied only when they are read.
// Such keys stay unset unless they are given, so that older scenarios keep their hashes.
// It also names each behaviour that depends on the scenario's version.
package effective

import (
	"cmp"
	"time"

	"meshsim/internal/core/strategy"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trust"
)

// LatestVersion is the newest version of the scenario format.
const LatestVersion = 5

// RepairsRoutes returns the value of routing.repair.
func RepairsRoutes(s *schema.Scenario) bool { return enabledSince(s, 3, s.Routing.Repair) }

// AssumesLocalState returns the value of routing.local_state. perRun is whether the code comes from Options.PerRun,
// whose purpose is to share state.
func AssumesLocalState(s *schema.Scenario, perRun bool) bool {
	return enabledSince(s, 5, s.Routing.LocalState) && (!perRun || s.Routing.LocalState != nil)
}

// DampsRoutes returns the value of routing.damping.
func DampsRoutes(s *schema.Scenario) bool { return enabledSince(s, 4, s.Routing.Damping) }

// UsesETX reports whether routing.metric is etx, and applies to the strategy.
func UsesETX(s *schema.Scenario) bool {
	return s.Routing.Metric == "etx" && strategy.Of(s.Routing.Strategy).Reads("routing.metric")
}

// DeadInterval returns the value of routing.dead_interval.
func DeadInterval(s *schema.Scenario) time.Duration {
	switch {
	case s.Routing.Dead != 0:
		return s.Routing.Dead
	case RepairsRoutes(s):
		return 10 * s.Routing.Hello
	}
	return 4 * s.Routing.Hello
}

// RepairsTrust returns the value of trust.repair.
func RepairsTrust(s *schema.Scenario) bool { return enabledSince(s, 3, s.Trust.Repair) }

// Paces returns the value of trust.pacing.
func Paces(s *schema.Scenario) bool { return enabledSince(s, 5, s.Trust.Pacing) }

// KnowledgeFirst returns the value of trust.knowledge_first.
func KnowledgeFirst(s *schema.Scenario) bool { return enabledSince(s, 4, s.Trust.KnowledgeFirst) }

// Proofs reports whether warnings carry proof.
func Proofs(s *schema.Scenario) bool {
	return s.TrustWarnings() == "proof"
}

// AsksUncountedVoters reports whether nodes ask voters again if the paths of their votes overlap.
func AsksUncountedVoters(s *schema.Scenario) bool {
	return s.Version >= 4 && s.Trust.Votes == "disjoint"
}

// ResilientSessions reports whether sessions probe, outlast silence, and fit their segments to slow links.
func ResilientSessions(s *schema.Scenario) bool { return s.Version >= 5 }

// ResilientMemory reports whether shared memory compares checksums, asks neighbours, and fits its chunks to the links.
func ResilientMemory(s *schema.Scenario) bool { return s.Version >= 5 }

// RestoresLostState reports whether consent survives crashes, and nodes renew handshakes that only their peers remember.
func RestoresLostState(s *schema.Scenario) bool { return s.Version >= 5 }

// CurrentNeighbours reports whether a node's neighbours are its current contacts, instead of all that it ever has.
func CurrentNeighbours(s *schema.Scenario) bool { return s.Version >= 5 || s.Routing.SilentBreaks }

// EnforcesTTL returns the value of node_defaults.enforce_ttl.
func EnforcesTTL(s *schema.Scenario) bool { return enabledSince(s, 3, s.NodeDefaults.EnforceTTL) }

// ClockSpread returns the value of node_defaults.clock_spread. The spread keeps programs that seed their
// jitter with the time from acting in lockstep.
func ClockSpread(s *schema.Scenario) time.Duration {
	switch {
	case s.NodeDefaults.ClockSpread != nil:
		return *s.NodeDefaults.ClockSpread
	case s.Version >= 3:
		return time.Millisecond
	}
	return 0
}

// RefusesMisreadings reports whether an expression that can't mean what it says is an error, not a warning.
func RefusesMisreadings(s *schema.Scenario) bool { return s.Version >= 5 }

// ServersMustStart returns the value of node_defaults.must_start.
func ServersMustStart(s *schema.Scenario) bool { return enabledSince(s, 3, s.NodeDefaults.MustStart) }

// DrawsOnOffLiars reports whether some generated liars switch on and off as often as they speak.
func DrawsOnOffLiars(s *schema.Scenario) bool { return s.Version >= 5 }

// ServersForgetReports reports whether each start of a server discards the numbers that it printed before.
func ServersForgetReports(s *schema.Scenario) bool { return s.Version >= 3 }

// HasAllPlaceholders reports whether commands expand the newer placeholders too, and reject misspelt ones.
func HasAllPlaceholders(s *schema.Scenario) bool { return s.Version >= 3 }

// HostsKeepKeys reports whether a host that needs no handshake keeps its key when its disk is erased.
func HostsKeepKeys(s *schema.Scenario) bool { return s.Version >= 3 }

// SessionsUseHighestHopLimit reports whether a session's control packets get the highest limit of its ends and traffic.
func SessionsUseHighestHopLimit(s *schema.Scenario) bool { return s.Version >= 3 }

// SybilsAlwaysCollude reports whether Sybils back each other even while they are not lying.
func SybilsAlwaysCollude(s *schema.Scenario) bool { return s.Version >= 3 }

// UnreliableCodePreventsPass reports whether a run is vacuous if users' code has made its result unreliable.
func UnreliableCodePreventsPass(s *schema.Scenario) bool { return s.Version >= 4 }

// DiffJudgesCauses reports whether a doubled cause of loss prevents a pass when sweeps of this scenario version are compared.
func DiffJudgesCauses(version int64) bool { return version >= 4 }

// enabledSince returns the value of a key that is true by default from the given version on.
func enabledSince(s *schema.Scenario, version int64, key *bool) bool {
	if key != nil {
		return *key
	}
	return s.Version >= version
}

// Beta returns a new Beta model with a scenario's parameters, or their defaults.
func Beta(s *schema.Scenario) *trust.Beta {
	beta := &trust.Beta{Threshold: sim.Percent(65), Forgetting: sim.Percent(5), Tolerance: int(cmp.Or(s.Trust.Tolerance, 4))}
	if s.Trust.Threshold != nil {
		beta.Threshold = *s.Trust.Threshold
	}
	if s.Trust.Forgetting != nil {
		beta.Forgetting = *s.Trust.Forgetting
	}
	return beta
}
