package meshtest_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// splitByLiar fails because blocking n1 splits the honest nodes before n4 has met them all.
// A shorter run would fail without the liar, since the link would have no time to recover.
const splitByLiar = `version = 5
duration = "90s"
topology.kind = "links"
links = [{ between = ["n0", "n1"] }, { between = ["n1", "n2"] }, { between = ["n1", "n3"] }, { between = ["n0", "n4"] }]
routing.strategy = "link_state"
handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "10s" }]
adversary = [{ nodes = "n1", behaviour = "lie", at = "10s" }]
fault = [{ kind = "link_down", links = ["n0<->n4"], at = "2ms", until = "30.002s" }]
expect = [{ name = "converges", at_end = "trust.converged" }]
`

// twoLosses changes its main cause of loss when shrinking removes the larger fault.
const twoLosses = `version = 5
duration = "10s"
topology = { kind = "line", nodes = 4 }
link.loss = "20%"
traffic = [{ from = "n0", to = "n3", rate = "10/s" }]
fault = [{ kind = "crash", nodes = "n2", at = "1s", until = "8s" }]
expect = [{ name = "arrives", at_end = "traffic.delivery_ratio > 0.99" }]
`

func TestCheckShrinksAsTheCommandDoes(t *testing.T) {
	testsize.FullOnly(t)
	for name, text := range map[string]string{"liar": splitByLiar, "cause": twoLosses} {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.LoadBytes([]byte(text), "s.toml")
			require.NoError(t, err)
			want, err := campaign.Shrinker{Attempts: 300}.Shrink((*schema.Scenario)(s))
			require.NoError(t, err)
			r := try(t, func(r *recorder) {
				meshtest.Check(r, scenarios.Options{}, func(*rapid.T) *scenarios.Scenario { return s }, nil)
			})
			got, err := scenarios.Load(nil, "testdata/recorded/scenario.fail.toml")
			require.NoError(t, err, r.log.String())
			got.Record, got.Comment = nil, nil
			assert.Equal(t, string(want.Scenario.TOML()), string((*schema.Scenario)(got).TOML()))
			assert.Len(t, got.Adversaries, len(s.Adversaries))
		})
	}
}

func TestFuzzKeepsTheFailureOfAnotherScenario(t *testing.T) {
	testsize.FullOnly(t)
	const text = `version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
expect = [{ at_end = "traffic.sent < 0" }]
`
	r := try(t, func(r *recorder) {
		for _, file := range []string{"a.toml", "b.toml", "a.toml", "b.toml"} {
			assert.NoError(t, os.WriteFile(file, []byte(text), 0o666))
			meshtest.Fuzz(r, file, 1, scenarios.Options{})
		}
	})
	files, err := filepath.Glob("testdata/recorded/*.fail.toml")
	require.NoError(t, err)
	assert.Len(t, files, 2, r.log.String())
}
