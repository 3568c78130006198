package run_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/testmem"
)

const signingRing = `version = 5
duration = "5s"
topology = { kind = "ring", nodes = 5 }
handshake.auto = "all"
trust.warnings = "proof"
knowledge.facts = [{ id = "f", known_by = "*" }, { id = "g", known_by = ["n0", "n1", "n2"] }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "500ms" }]
`

func runSigning(t *testing.T, s *schema.Scenario, o scenarios.Options) string {
	r, err := run.Run(s, o)
	require.NoError(t, err)
	r.WallNS = 0
	text, err := json.Marshal(r)
	require.NoError(t, err)
	return string(text)
}

func TestPostponedSignaturesChangeNoResult(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ extra, shows string }{
		"quoted proposals": {``, `"relay_of":`},
		"proof":            {`adversary = [{ nodes = "n0", behaviour = "lie", at = "2s" }]`, `"proof":\[`},
		"forgeries":        {`adversary = [{ nodes = "n0", behaviour = "tamper", share = "30%" }]`, `"bad_signature":[1-9]`},
		"replays":          {`adversary = [{ nodes = "n0", behaviour = "replay" }]`, `"replay":[1-9]`},
	} {
		t.Run(name, func(t *testing.T) {
			s, err := load.Bytes([]byte(signingRing+c.extra), "ring.toml")
			require.NoError(t, err)
			var payloads strings.Builder
			want := runSigning(t, s, scenarios.Options{OnSent: func(e *mesh.Envelope) {
				payloads.Write(e.Payload.AppendJSON(nil))
			}})
			require.True(t, regexp.MustCompile(c.shows).MatchString(want+payloads.String()), "the run lacks %s", c.shows)
			assert.JSONEq(t, want, runSigning(t, s, scenarios.Options{}))
		})
	}
}

func TestOnlyInvisibleSignaturesArePostponed(t *testing.T) {
	s, err := load.Bytes([]byte(signingRing), "ring.toml", scenarios.WithSet("duration=1s"))
	require.NoError(t, err)

	// Watching a signature would compute it, but its allocation can be counted.
	const handshakes = 10
	allocations := func(o scenarios.Options) float64 { return testmem.AllocsPerRun(1, func() { runSigning(t, s, o) }) }
	unwatched, hook := allocations(scenarios.Options{}), func(*mesh.Envelope) {}
	assert.Greater(t, allocations(scenarios.Options{OnSent: hook}), unwatched+3*handshakes)
	assert.Greater(t, allocations(scenarios.Options{OnOffered: hook}), unwatched+3*handshakes)

	var keyring *mesh.Keyring
	wrap := func(env world.NodeEnv) (mesh.Node, error) {
		keyring = env.Keyring
		return env.BuiltIn()
	}
	for name, o := range map[string]scenarios.Options{
		"NewNode": {NewNode: wrap},
		"PerRun":  {PerRun: func([]string) scenarios.Code { return scenarios.Code{NewNode: wrap} }},
	} {
		runSigning(t, s, o)
		assert.False(t, keyring.PostponesSignatures(), name)
	}
	w, err := run.World(s, scenarios.Options{})
	require.NoError(t, err)
	assert.False(t, w.Keyring().PostponesSignatures(), "run.World")
}
