package validate

import (
	"slices"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// answer says which expectations make a measured warning unnecessary.
type answer struct {
	// intended are metrics, or groups of them, on which any expectation but == 0 shows that the
	// scenario means the warning's cause. A hint names the first.
	intended []string

	// checked reports whether a metric is one that the warning asks to check.
	checked func(path string) bool
}

// answers is indexed by the kind of warning. Runs apply it to their own expectations, and campaigns that
// divide the expectations between several runs to those of the whole file.
var answers = map[string]answer{
	"blocked_relay":  {intended: []string{"drops.no_route", "drops.blocked"}},
	"busy_channel":   {intended: []string{"radio.busy.max", "radio.busy", "radio.collision_ratio", "drops.collision", "drops.channel_busy", "drops.queue_full"}},
	"duty_cycle":     {intended: []string{"drops.duty_cycle", "traffic.lost_by.duty_cycle"}},
	"evicted_claims": {intended: []string{"trust.evicted.claims", "trust.evicted"}},
	"full_link":      {intended: []string{"traffic.in_flight", "drops.queue_full"}},
	overflowing:      {intended: []string{"drops.queue_full"}},
	fullOfControl:    {intended: []string{"control.bytes", "drops.queue_full"}},
	"hop_limit":      {intended: []string{"drops.hop_limit", "traffic.lost_by.hop_limit", "traffic.out_of_hops"}},
	"lockstep":       {intended: []string{"radio.collision_ratio", "drops.collision", "drops.half_duplex"}},

	"no_trust":    {checked: oneOf("trust.trusted_ratio", "trust.levels.trusted", "trust.levels.probing")},
	"undelivered": {checked: metricdef.CountsDeliveries}, // a run also asks which messages these count
}

const (
	fullOfControl = "full_link of control messages"
	overflowing   = "full_link that drops packets" // a bounded queue can't fail a check of traffic.in_flight
)

// Refine returns the kind to look up for a warning whose answer depends on a run's metrics.
func Refine(kind string, m *trace.Summary) string {
	switch {
	case kind != "full_link":
	case controlDominates(m):
		return fullOfControl
	case m.Drops[trace.QueueFull.String()] > 0:
		return overflowing
	}
	return kind
}

// controlDominates reports whether control messages make up most of a run's bytes.
func controlDominates(m *trace.Summary) bool { return 2*m.Control.Bytes > m.Links.Bytes }

// TrustDominates reports whether handshakes, trust and claims, outside sessions, were most of the bytes on a run's links.
func TrustDominates(m *trace.Summary) bool {
	by := m.ControlBytes
	return 2*(by["cip"]+by["cip_intents"]+by["cip_facts"]+by["lip"]) > m.Links.Bytes
}

func oneOf(paths ...string) func(string) bool {
	return func(path string) bool { return slices.Contains(paths, path) }
}

// IsAnswered reports whether a scenario's expectations answer a kind of warning.
func IsAnswered(s *schema.Scenario, kind string) bool {
	a := answers[kind]
	isAskedFor := func(use exprsyntax.Use) bool { return a.checked(metricdef.PathOf(use.Name)) }
	return intendsAny(s, a.intended) || a.checked != nil && readsAny(s, isAskedFor)
}

// IntendedBy returns the metrics on which an expectation marks the cause of a warning as intended.
func IntendedBy(kind string) []string { return slices.Clone(answers[kind].intended) }

// UnlessIntended returns a warning with a hint on how to silence it, or nothing if an expectation on
// one of the metrics shows that the scenario means it.
func UnlessIntended(s *schema.Scenario, warning string, metrics []string) []string {
	if intendsAny(s, metrics) {
		return nil
	}
	return []string{warning + " " + intendedHint(metrics[0])}
}

func intendsAny(s *schema.Scenario, metrics []string) bool {
	return slices.ContainsFunc(metrics, func(metric string) bool { return isIntended(s, metric) })
}

// readsAny reports whether the expression of an expectation reads a name that matches. Guards don't count.
func readsAny(s *schema.Scenario, matches func(exprsyntax.Use) bool) bool {
	return slices.ContainsFunc(s.Expects, func(x schema.Expect) bool {
		return slices.ContainsFunc(exprsyntax.UsesIn(*effective.Expression(&x)), matches)
	})
}
