package schema

import (
	"reflect"
	"slices"
	"strings"
)

// Some keys must be given wherever their default would decide a verdict. They have the tag omit:"noted".
// If such a key is omitted, its field gets a private copy of the default word, which only its address tells apart.
// That mark follows the value through copies of a scenario and edits of its lists, and any assignment removes it.

// omittedWords has those copies, by their text.
var omittedWords = map[string]string{}

// omittedWord returns the copy that stands for an omitted key with this default.
func omittedWord(standard string) string {
	if _, exists := omittedWords[standard]; !exists {
		omittedWords[standard] = strings.Clone(standard)
	}
	return omittedWords[standard]
}

// IsOmitted reports whether neither a text nor Go code has chosen the value of routing.strategy, lose or consent.
func IsOmitted(word string) bool {
	mark, exists := omittedWords[word]
	return word == "" || exists && reflect.ValueOf(word).Pointer() == reflect.ValueOf(mark).Pointer()
}

// OmitsLatency reports whether neither a text nor Go code has chosen link.latency.
func (s *Scenario) OmitsLatency() bool {
	isDefault := Schemas[TypeOfLink].ByKey["latency"].IsDefault(reflect.ValueOf(s.Link.Latency))
	return s.Link.Latency.Kind == nil || s.origin.omitsLatency && isDefault
}

// DerivesLatencies reports whether a map or coordinates give the latencies of links. Where they give none,
// the default is no choice of the user's.
func (s *Scenario) DerivesLatencies() bool {
	_, isMap := s.Topology.Kind.(LinkFile)
	listed, _ := s.Topology.Kind.(OwnLinks)
	return isMap || listed.FromMap || s.Link.Geo
}

// keepsGivenDefault reports whether the text has a noted key although its value is the default. The canonical form
// has it only if the scenario may need it, because the text identifies the scenario. Whether a crash needs lose
// depends on Go code, which is no part of the text.
func keepsGivenDefault(s *Scenario, f *Field, v reflect.Value) bool {
	if f.Key == "latency" && f == Schemas[TypeOfLink].ByKey["latency"] {
		return s.DerivesLatencies() && !s.OmitsLatency()
	}
	if !f.notesOmission || IsOmitted(v.String()) {
		return false
	}
	switch {
	case s.origin.WritesGivenKeys:
		return true
	case f.Key == "strategy":
		return slices.ContainsFunc(s.Expects, s.mayTimeRecovery)
	case f.Key == "consent":
		return slices.ContainsFunc(s.Actions, func(a Action) bool {
			human, _ := a.Kind.(SetHuman)
			return human.Consent == "revoked"
		})
	}
	return false
}

// mayTimeRecovery is true for at least those expectations for which validation demands a strategy.
func (s *Scenario) mayTimeRecovery(x Expect) bool {
	if x.After != "" || strings.Contains(x.AtEnd, "outage_ns") || strings.Contains(x.AtEnd, "convergence_ns") {
		return true
	}
	hasDeadline := x.From > 0 || x.Settles != "" && x.By > 0
	return hasDeadline && slices.ContainsFunc(s.Faults, func(f Fault) bool { return f.IsEndless(s.Duration) })
}
