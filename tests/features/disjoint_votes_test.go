package features_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

// In backedLie, n0 makes a true claim, and n7 a false one that its Sybils back.
const backedLie = `version = 5
duration = "12s"
topology = { kind = "small_world", nodes = 10, k = 4, rewire = "20%" }
link.latency = "5ms"
routing = { strategy = "shortest_path", max_hops = 32 }
handshake.auto = "all"
trust = { votes = "disjoint", verify_timeout = "500ms" }
knowledge.facts = [{ id = "charter", domain = "true", known_by = "*" }, { id = "vault", domain = "false", known_by = "adversaries" }]
traffic = [
  { kind = "facts", domain = "true", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "claims", domain = "true", from = "n0", to = "each", arrivals = "periodic", interval = "1s", start = "4s", count = 1 },
  { kind = "claims", domain = "false", from = "n7", to = "each", arrivals = "periodic", interval = "1s", start = "4s", count = 1 },
]
adversary = [{ nodes = "n7", behaviour = "sybil", count = 3, at = "3s" }]
`

// hiddenRelay removes itself from the paths of the envelopes that it forwards, from some time on.
type hiddenRelay struct {
	mesh.Node
	from clock.Time
}

func (h hiddenRelay) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	h.Node.Step(now, in, out)
	if in.Kind != mesh.Arrive || now < h.from {
		return
	}
	for i := range out.Acts {
		if a := &out.Acts[i]; a.Kind == mesh.ActSend && a.Envelope == in.Envelope {
			forged := mesh.NewEnvelope()
			forged.Become(in.Envelope)
			forged.Hops = forged.Hops[:len(forged.Hops)-1]
			a.Envelope = forged
		}
	}
}

func hidingN7(from clock.Time) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		if env.Names[env.Self] != "n7" {
			return nil, nil
		}
		node, err := env.BuiltIn()
		return hiddenRelay{node, from}, err
	}}
}

var voteTransports = []string{"session.enabled=false", "session.enabled=true", "routing.strategy=flood"}

func TestDisjointVotesStopSybils(t *testing.T) {
	testsize.FullOnly(t)
	for _, transport := range voteTransports {
		t.Run(transport, func(t *testing.T) {
			r := runJudging(t, backedLie, scenarios.Options{}, transport, "trust.votes=all")
			assert.Equal(t, map[string]int{"n0": 9, "n7": 9}, r.accepted)

			r = runJudging(t, backedLie, scenarios.Options{}, transport)
			assert.Equal(t, map[string]int{"n0": 9}, r.accepted)
			assert.Empty(t, r.violated)
			claim := r.routers[0].WaitingClaims()[0]
			assert.Equal(t, []string{"n7+1"}, claim.Agree)
			assert.Equal(t, []mesh.UncountedVote{
				{Peer: "n7+2", Shared: "n7", With: "n7+1"}, {Peer: "n7+3", Shared: "n7", With: "n7+1"},
			}, claim.Uncounted)

			r = runJudging(t, backedLie, hidingN7(3e9), transport)
			assert.Zero(t, r.accepted["n7"])
			assert.Positive(t, r.badPaths)
		})
	}
}

// pathForger writes a direct path into the messages that it sends through sessions.
type pathForger struct{ mesh.Node }

func (f pathForger) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	f.Node.Step(now, in, out)
	for _, a := range out.Acts {
		if a.Kind == mesh.ActOffer {
			a.Envelope.Hops = append(a.Envelope.Hops, a.Envelope.Destination)
		}
	}
}

func TestPathsForgedInsideSessionsAreIgnored(t *testing.T) {
	testsize.FullOnly(t)
	forgers := 0
	forging := scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		if !strings.HasPrefix(env.Names[env.Self], "n7+") {
			return nil, nil
		}
		forgers++
		node, err := env.BuiltIn()
		return pathForger{node}, err
	}}
	r := runJudging(t, backedLie, forging, "session.enabled=true")
	require.Positive(t, forgers)
	assert.Equal(t, map[string]int{"n0": 9}, r.accepted)
}

func TestHonestPathsPassTheCheck(t *testing.T) {
	testsize.FullOnly(t)
	for _, strategy := range []string{"gossip", "distance_vector", "link_state", "adaptive", "epidemic"} {
		r := runJudging(t, backedLie, scenarios.Options{}, "routing.strategy="+strategy, "duration=1s")
		assert.Zero(t, r.badPaths, strategy)
	}
}

func TestSybilsOnFewerNodesThanTheQuorumNeverWin(t *testing.T) {
	testsize.FullOnly(t)
	attacks := rapid.Custom(func(t *rapid.T) []string {
		hosts := rapid.IntRange(1, 2).Draw(t, "hosts")
		transport := rapid.SampledFrom(voteTransports).Draw(t, "transport")
		maxNodes := 50
		if transport == "routing.strategy=flood" {
			maxNodes = 14
		}
		return []string{
			transport,
			"adversary[0].nodes=" + []string{1: `"n7"`, 2: `["n7", "n3"]`}[hosts],
			fmt.Sprint("trust.quorum=", hosts+1),
			fmt.Sprint("seed=", rapid.Uint32().Draw(t, "seed")),
			fmt.Sprint("topology.nodes=", rapid.IntRange(8, maxNodes).Draw(t, "nodes")),
			fmt.Sprint("adversary[0].count=", rapid.IntRange(2, 5).Draw(t, "sybils")),
			fmt.Sprintf(`link.loss="%d%%"`, rapid.IntRange(0, 5).Draw(t, "loss")),
			"trust.model=" + rapid.SampledFrom([]string{"state_machine", "beta"}).Draw(t, "model"),
		}
	})
	for i := range testsize.Pick(10, 30) { // fewer than rapid.Check would run
		settings := attacks.Example(i)
		r := runJudging(t, backedLie, scenarios.Options{}, settings...)
		require.Empty(t, r.violated, settings)
		require.Positive(t, r.accepted["n0"], settings)
		require.Zero(t, r.Metrics.Claims.FalseAccepted, settings)
	}
}

func TestSybilsShareOneWarning(t *testing.T) {
	warn := func(at int, node string) string {
		return fmt.Sprintf(`{ at = "%ds", node = %q, kind = "warn", peer = "n0", subject = "n5" },`, at, node)
	}
	warnings := "action=[" + warn(5, "n7+1") + warn(6, "n1") + warn(7, "n7+2") + warn(8, "n2") + "]"
	for votes, want := range map[string]trust.Level{"all": trust.Blocked, "disjoint": trust.Probing} {
		r := runJudging(t, backedLie, scenarios.Options{}, `topology={ kind = "full", nodes = 8 }`, warnings,
			"trust.warnings=first_hand", "trust.votes="+votes)
		assert.Equal(t, want, r.level(0, 5), votes)
	}
}

func TestSybilsNeverAccuseEachOther(t *testing.T) {
	testsize.FullOnly(t)
	for _, span := range []string{`at = "3s"`, `at = "0s"`, `at = "0s", until = "3s"`} {
		r := runJudging(t, backedLie, scenarios.Options{}, `trust={ verify_timeout = "3s" }`,
			`adversary=[{ nodes = "n7", behaviour = "sybil", count = 3, `+span+` }]`)
		accused := slices.ContainsFunc(r.updates, func(e trace.Event) bool {
			return trust.Event(e.Evidence) == trust.Conflict || trust.Event(e.Evidence) == trust.Malicious
		})
		assert.False(t, accused, span)
	}
}
