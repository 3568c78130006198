package property_test

import (
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
	"meshsim/trust"
)

// What each of the three main properties adds to the checks of meshtest must catch the classic bugs, on the examples that its own test runs.
// Only the property's complaint counts, not an invariant or an expectation.
func TestPropertiesCatchWrongCode(t *testing.T) {
	t.Parallel()
	routing := propertySearch{routingGuarantee, smallSizes}
	hops := propertySearch{hopLimitGuarantee, smallSizes}
	trusting := propertySearch{trustGuarantee, smallTrustSizes}
	const (
		staleRoute      = "remains, but there is no path"
		undeservedTrust = "is trusted, want probing"
		extraMessage    = "arrived is true, want false"
		lostMessage     = "arrived is false, want true"
	)
	for _, c := range []struct {
		name      string
		search    propertySearch
		bug       wrongCode
		complaint string // a regular expression
	}{
		{"trust at the handshake", trusting, wrongModel(trustAtHandshake), undeservedTrust},
		{"a quorum one too low", trusting, shiftQuorum(-1), undeservedTrust},
		{"a quorum one too high", trusting, shiftQuorum(+1), "is probing, want trusted"},
		{"belief without a check", trusting, believeUnknownFacts, undeservedTrust},
		{"belief in a known lie", trusting, wrongModel(believeLies), "is trusted, want blocked"},
		{"conviction without proof", trusting, convictWithoutProof, "is blocked, want trusted"},
		{"never blocking", trusting, wrongModel(neverBlock), "want blocked"},
		{"a dead neighbour is kept", routing, keepDeadNeighbours, staleRoute},
		{"an ignored retraction", routing, wrongNode(ignoreRetractions), staleRoute},
		{"a routing loop", routing, routeInCircles, lostMessage},
		{"a hop limit one too high", hops, shiftHopLimit(+1), extraMessage},
		{"an ignored limit of a flow", hops, ignoreLimitOfFlows, extraMessage},
		{"a hop limit one too low", hops, shiftHopLimit(-1), lostMessage},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.True(t, c.search.catches(t, c.bug, regexp.MustCompile(c.complaint)), "no example catches it")
		})
	}
}

// propertySearch describes the examples of a property's test.
type propertySearch struct {
	guarantee
	sizes []int
}

// catches runs the examples with a bug until the property makes the complaint.
func (p propertySearch) catches(t *testing.T, bug wrongCode, complaint *regexp.Regexp) (caught bool) {
	example := 0
	for _, nodes := range p.sizes {
		rapid.Check(t, func(rt *rapid.T) {
			if caught {
				return
			}
			example++
			s := p.draw(rt, gen.Connected(nodes-p.addedNodes))
			sinks, holds := p.property(s)
			r := bug.run(rt, (*schema.Scenario)(s), sinks...)
			if err := holds(r); err != nil {
				t.Logf("example %d: %v", example, err)
				caught = complaint.MatchString(err.Error())
			}
		})
	}
	return caught
}

// wrongCode gives the nodes a bug, through their code or their settings. The property sees the original scenario.
type wrongCode func(*schema.Scenario, *scenarios.Options)

// run runs a copy of the scenario with the bug.
func (bug wrongCode) run(t require.TestingT, s *schema.Scenario, sinks ...trace.Sink) *scenarios.Result {
	wrong, options := s.Clone(), scenarios.Options{Sinks: sinks}
	bug(wrong, &options)
	r, err := run.Run(wrong, options)
	require.NoError(t, err)
	for _, i := range r.Invariants { // a run that is cut short would fail any property
		require.NotEqual(t, scenarios.Failed, i.Verdict, "%s: %s", i.Name, i.Detail)
	}
	return r
}

func shiftQuorum(by int64) wrongCode {
	return func(s *schema.Scenario, _ *scenarios.Options) { s.Trust.Quorum = enoughExperts + by }
}

func shiftHopLimit(by int64) wrongCode {
	return func(s *schema.Scenario, _ *scenarios.Options) {
		s.Routing.MaxHops = max(1, s.Routing.MaxHops+by) // 0 would mean the default
	}
}

func ignoreLimitOfFlows(s *schema.Scenario, _ *scenarios.Options) {
	s.Traffic[0].MaxHops, s.Traffic[1].MaxHops = 0, 0
}

// believeUnknownFacts makes all nodes confirm the newcomer's fact without asking an expert.
func believeUnknownFacts(s *schema.Scenario, _ *scenarios.Options) {
	s.Knowledge.Facts[1].KnownBy = schema.NodeList{"*"}
}

func keepDeadNeighbours(s *schema.Scenario, _ *scenarios.Options) { s.Routing.Dead = time.Hour }

func trustAtHandshake(e trust.Evidence) trust.Level {
	if e.Kind == trust.Handshake && e.Level == trust.Unknown {
		return trust.Trusted
	}
	return trust.Next(e.Level, e.Kind)
}

func believeLies(e trust.Evidence) trust.Level {
	if e.Kind == trust.Conflict || e.Kind == trust.Malicious {
		return e.Level
	}
	return trust.Next(e.Level, e.Kind)
}

func neverBlock(e trust.Evidence) trust.Level {
	if next := trust.Next(e.Level, e.Kind); next != trust.Blocked {
		return next
	}
	return trust.Probing
}
