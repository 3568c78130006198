package run_test

import (
	"encoding/json"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/core/lazysign"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/internal/testhook"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

const signingRing = `version = 5
duration = "5s"
topology = { kind = "ring", nodes = 5 }
handshake.auto = "all"
trust.warnings = "proof"
knowledge.facts = [{ id = "f", known_by = "*" }, { id = "g", known_by = ["n0", "n1", "n2"] }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "500ms" }]
`

func runSigning(t *testing.T, s *scenarios.Scenario, o scenarios.Options) (result string, isLazy bool) {
	runWithWorld := testhook.RunWithWorld.(func(*schema.Scenario, scenarios.Options) (*run.Result, *world.World, error))
	r, w, err := runWithWorld((*schema.Scenario)(s), o)
	require.NoError(t, err)
	r.WallNS = 0
	text, err := json.Marshal(r)
	require.NoError(t, err)
	return string(text), lazysign.Enabled(w)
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
			s, err := scenarios.LoadBytes([]byte(signingRing+c.extra), "ring.toml")
			require.NoError(t, err)
			var payloads strings.Builder
			want, _ := runSigning(t, s, scenarios.Options{OnSent: func(e *mesh.Envelope) {
				payloads.Write(e.Payload.AppendJSON(nil))
			}})
			require.True(t, regexp.MustCompile(c.shows).MatchString(want+payloads.String()), "the run lacks %s", c.shows)
			got, isLazy := runSigning(t, s, scenarios.Options{})
			require.True(t, isLazy)
			assert.JSONEq(t, want, got)
		})
	}
}

func TestVisibleSignaturesAreNotPostponed(t *testing.T) {
	t.Parallel()
	s, err := scenarios.LoadBytes([]byte(signingRing), "ring.toml", scenarios.WithSet("duration=1s"))
	require.NoError(t, err)
	header, err := s.TraceHeader()
	require.NoError(t, err)
	wrap := func(env world.NodeEnv) (mesh.Node, error) { return env.BuiltIn() }
	for name, o := range map[string]scenarios.Options{
		"OnSent":    {OnSent: func(*mesh.Envelope) {}},
		"OnOffered": {OnOffered: func(*mesh.Envelope) {}},
		"NewNode":   {NewNode: wrap},
		"PerRun":    {PerRun: func([]string) scenarios.Code { return scenarios.Code{NewNode: wrap} }},
		"NewPolicy": {NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return mesh.Flood{}, nil }},
		"Trace": {Trace: func(names []string) (*trace.Writer, error) {
			return trace.NewWriter(io.Discard, names, header, trace.Filter{})
		}},
	} {
		_, isLazy := runSigning(t, s, o)
		assert.False(t, isLazy, name)
	}
	w, err := run.World((*schema.Scenario)(s), scenarios.Options{})
	require.NoError(t, err)
	assert.False(t, lazysign.Enabled(w), "run.World")
}
