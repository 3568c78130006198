package validate

import (
	"slices"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// Subjects returns what a scenario with its defaults has, for expectations that nothing
// of it went wrong.
func Subjects(s *schema.Scenario) []expect.Subject {
	claims := schema.HasTraffic[schema.Claims](s) || hasAction[schema.Claim](s)
	mistaken := slices.ContainsFunc(s.Knowledge.Facts, hasMistakes) || hasAdversary[schema.Lie](s)
	_, field := s.Topology.Kind.(schema.FieldTopology)
	var all []expect.Subject
	for _, row := range []struct {
		subject expect.Subject
		present bool
	}{
		{expect.Messages, slices.ContainsFunc(s.Traffic, func(t schema.Traffic) bool { return t.Counts() })},
		{expect.Requests, schema.HasTraffic[schema.Requests](s)},
		{expect.Handshakes, assemble.Handshaking(s)},
		{expect.Liars, slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { return a.Behaviour != nil && assemble.ExposedBy(a.Behaviour) != "" })},
		{expect.Attackers, len(s.Adversaries) > 0},
		{expect.Claims, claims},
		{expect.FalseClaims, claims && mistaken},
		{expect.Sessions, s.Session.Enabled},
		{expect.Records, schema.HasTraffic[schema.Reflections](s)},
		{expect.ConsentRequests, AsksForConsent(s)},
		{expect.Stores, s.Routing.Stores()},
		{expect.Field, field},
		{expect.Radios, s.Radio != nil},
		{expect.CheckedPaths, s.Trust.Votes == "disjoint"},
		{expect.MuteNodes, slices.ContainsFunc(s.Nodes, func(n schema.Node) bool { return n.Role == "mute" })},
	} {
		if row.present {
			all = append(all, row.subject)
		}
	}
	return all
}

// AsksForConsent reports whether an action or a traffic entry sends requests to a human.
func AsksForConsent(s *schema.Scenario) bool {
	return slices.ContainsFunc(applicationTypes(s), func(typ string) bool { return mesh.RequestTo(typ) == msgtype.HCP })
}

// mayHaveEvidence reports whether anything could make a built-in node accuse or block a peer.
// To avoid false alarms, every action and adversary counts.
func mayHaveEvidence(s *schema.Scenario) bool {
	return schema.HasTraffic[schema.Facts](s) || schema.HasTraffic[schema.Claims](s) ||
		len(s.Actions) > 0 || s.Trust.OnReplay == "malicious" || len(s.Adversaries) > 0
}

// hasDeadline implements expect.Env.HasDeadline.
func hasDeadline(s *schema.Scenario, of observe.Part, requests bool) bool {
	return slices.ContainsFunc(s.Traffic, func(t schema.Traffic) bool {
		_, asks := t.Kind.(schema.Requests)
		return t.Deadline != 0 && asks == requests && (of.Flow == "" || of.Flow == t.Name) && (of.Class == "" || of.Class == t.Class)
	})
}
