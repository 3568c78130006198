// Package effective returns the values of scenario keys whose defaults are applied only when they are read.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package effective

import (
	"cmp"
	"time"

	"meshsim/netmodel"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trust"
)

// AssumesLocalState returns the value of routing.local_state. perRun is whether the code comes from Options.PerRun,
// whose purpose is to share state.
func AssumesLocalState(s *schema.Scenario, perRun bool) bool {
	return isOn(s.Routing.LocalState) && (!perRun || s.Routing.LocalState != nil)
}

// Metric returns the value of routing.metric, or its default if the key doesn't apply to the strategy.
func Metric(s *schema.Scenario) netmodel.Metric {
	var metric netmodel.Metric
	switch s.Routing.Metric {
	case "etx":
		metric = netmodel.ByETX
	case "hops":
		metric = netmodel.ByHops
	}
	if metric != netmodel.ByLatency && !Strategy(s).Weighs {
		return netmodel.ByLatency
	}
	return metric
}

// UsesETX reports whether routes avoid lossy links.
func UsesETX(s *schema.Scenario) bool { return Metric(s) == netmodel.ByETX }

// Paces returns the value of trust.pacing.
func Paces(s *schema.Scenario) bool { return isOn(s.Trust.Pacing) }

// Proofs reports whether warnings carry proof.
func Proofs(s *schema.Scenario) bool { return Warnings(s) == "proof" }

// EnforcesTTL returns the value of node_defaults.enforce_ttl.
func EnforcesTTL(s *schema.Scenario) bool { return isOn(s.NodeDefaults.EnforceTTL) }

// ClockSpread returns the value of node_defaults.clock_spread. The spread keeps programs that seed their
// jitter with the time from acting in lockstep.
func ClockSpread(s *schema.Scenario) time.Duration {
	if spread := s.NodeDefaults.ClockSpread; spread != nil {
		return *spread
	}
	return time.Millisecond
}

// isOn returns the value of a key that is true by default.
func isOn(key *bool) bool { return key == nil || *key }

// TrustModel returns a blank model of the kind that trust.model names.
func TrustModel(s *schema.Scenario) trust.Model {
	if s.Trust.Model == "beta" {
		return Beta(s)
	}
	return trust.StateMachine{}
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
