package selfcheck

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/assemble"
	"meshsim/trace"
)

// friendly is a mesh in which three of four know a fact, and nobody is asked about it.
const friendly = `version = 5
duration = "2s"
[topology]
kind = "full"
nodes = 4
[handshake]
auto = "all"
[trust]
verify = "local"
[knowledge]
facts = [{ id = "f1", known_by = ["n0", "n1", "n2"] }]
sources = [{ uri = "https://x", tier = "low", says = ["f1"] }]
[[traffic]]
kind = "facts"
to = "each"
arrivals = "periodic"
interval = "500ms"
start = "500ms"
[[traffic]]
kind = "claims"
source = "https://x"
to = "each"
arrivals = "periodic"
interval = "500ms"
start = "600ms"
`

// Trust, warnings and tiers without ground are seen.
func TestJudgedSeesDoctoredEvents(t *testing.T) {
	t.Parallel()
	first := func(c *inspection, is func(*trace.Event) bool) *trace.Event {
		i := slices.IndexFunc(c.Events, func(e trace.Event) bool { return is(&e) })
		require.GreaterOrEqual(t, i, 0)
		return &c.Events[i]
	}
	addWarning := func(c *inspection) {
		e := *first(c, func(e *trace.Event) bool { return e.Kind == trace.ClaimReceived && e.Node == 0 && e.Peer == 1 })
		e.Kind, e.Subject = trace.Warned, 2
		c.Events = append(c.Events, e)
	}
	for says, doctor := range map[string]func(c *inspection){
		"the trust of n3 in n0 is trusted, but the evidence supports at most probing": func(c *inspection) {
			first(c, func(e *trace.Event) bool { return e.Kind == trace.TrustUpdated && e.Node == 3 && e.Peer == 0 }).To++
		},
		"n0 accepts a proof against n2, which is truthful": addWarning,
		"n1 warns about n2 without having caught it": func(c *inspection) {
			c.Scenario.Trust.Warnings = "first_hand"
			addWarning(c)
		},
		`treats the source "https://x" as tier high, but its table says low`: func(c *inspection) {
			first(c, func(e *trace.Event) bool { return e.Kind == trace.ClaimReceived }).Tier = "high"
		},
	} {
		c := ranCase(t, friendly)
		require.Empty(t, judged(c))
		doctor(c)
		assert.Contains(t, judged(c), says)
		assert.Equal(t, c.Schema(), evidenceOf(c))
	}
}

// A warning has a ground if who gives it caught the peer, or an operator asked for it;
// where nodes pass warnings on none needs one.
func TestJudgedKnowsTheGroundsOfWarnings(t *testing.T) {
	t.Parallel()
	withoutProofs := strings.Replace(friendly, "[trust]", "[trust]\nwarnings = 'first_hand'", 1)
	caught := strings.Replace(withoutProofs, `"n2"] }]`, `"n2"], wrong_at = ["n2"] }]`, 1)
	c := ranCase(t, caught)
	require.Empty(t, judged(c))
	is := func(e trace.Event) bool {
		return e.Kind == trace.TrustUpdated && e.To.String() == "blocked" && e.Peer == 2
	}
	require.True(t, slices.ContainsFunc(c.Events, is), "n2 contradicts itself to nobody")
	warned := func(c *inspection) bool {
		return slices.ContainsFunc(c.Events, func(e trace.Event) bool { return e.Kind == trace.Warned && e.Subject == 2 })
	}
	require.True(t, warned(c))
	c.Events = slices.DeleteFunc(c.Events, is)
	assert.Contains(t, judged(c), "warns about n2 without having caught it")
	c.Scenario.Trust.Warnings = "relay"
	assert.Empty(t, judged(c))

	c = ranCase(t, withoutProofs+"[[action]]\nkind = \"warn\"\nat = \"1s\"\nnode = \"n0\"\npeer = \"n1\"\nsubject = \"n2\"\n")
	require.True(t, warned(c))
	require.Empty(t, judged(c))
	c.Events = slices.DeleteFunc(c.Events, func(e trace.Event) bool { return e.Kind == trace.Action })
	assert.Contains(t, judged(c), "n0 warns about n2 without having caught it")
}

// A run that ends otherwise than the closure of its knowledge is seen, whether nodes
// trust too little or too much.
func TestClosureSeesOtherLevels(t *testing.T) {
	t.Parallel()
	c := ranCase(t, friendly)
	require.True(t, c.hasClosure())
	knowing, end := c.closureVariant()
	require.Empty(t, c.compareClosure(knowing, end))
	ignorant := knowing.Clone()
	ignorant.Knowledge.Facts[0].KnownBy = []string{"n0", "n1"}
	less := must(assemble.Closure(ignorant))
	assert.Contains(t, c.compareClosure(ignorant, end), "the trust of n0 in n2 is probing; expected: trusted (basis: local)")
	assert.Contains(t, c.compareClosure(knowing, less), "the trust of n0 in n2 is trusted; expected: probing")
	assert.NotEqual(t, c.Schema(), evidenceOf(c))
}
