package features_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

const judgingMesh = `version = 5
duration = "30s"
topology = { kind = "full", nodes = 6 }
routing.strategy = "shortest_path"
link.latency = "5ms"
handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "100ms", start = "2s", count = 1 }]
`

// judgedRun is the outcome of a run, and its changes of trust.
type judgedRun struct {
	*scenarios.Result
	routers  map[sim.NodeID]*mesh.Router
	updates  []trace.Event
	violated []string
	accepted map[string]int // claims, by their sender
	badPaths int
}

func (r *judgedRun) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.TrustUpdated:
		r.updates = append(r.updates, *e)
	case e.Kind == trace.ClaimResolved && e.State == "accepted":
		sender, _, _ := strings.Cut(e.Claim, "/")
		r.accepted[sender]++
	case e.Kind == trace.EnvelopeDropped && e.Reason == trace.BadPath:
		r.badPaths++
	}
}

func runJudging(t require.TestingT, text string, o scenarios.Options, settings ...string) *judgedRun {
	s, err := load.Bytes([]byte(text), "judging.toml", scenarios.WithSet(settings...))
	require.NoError(t, err)
	r := &judgedRun{routers: map[sim.NodeID]*mesh.Router{}, accepted: map[string]int{}}
	o.Sinks = []trace.Sink{r}
	if o.NewNode == nil {
		o.NewNode = func(env world.NodeEnv) (mesh.Node, error) {
			node, err := env.BuiltIn()
			r.routers[env.Self], _ = node.(*mesh.Router)
			return node, err
		}
	}
	r.Result, err = run.Run(s, o)
	require.NoError(t, err)
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Failed {
			r.violated = append(r.violated, i.Name)
		}
	}
	return r
}

func (r *judgedRun) level(node, peer sim.NodeID) trust.Level {
	return r.routers[node].TrustTable().Level(peer)
}

func withTrustModel(m trust.Model) scenarios.Options {
	return scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return m, nil }}
}

// factsWrongAt returns the settings with which each node states 30 facts in turn.
func factsWrongAt(nodes func(fact int) string) []string {
	var facts []string
	for i := range 30 {
		facts = append(facts, fmt.Sprintf(`{ id = "f%02d", known_by = "*", wrong_at = %s }`, i, nodes(i)))
	}
	return []string{"knowledge.facts=[" + strings.Join(facts, ", ") + "]", "traffic[0].count=30", "trust.warnings=none"}
}

func TestBetaLevelsFollowTheRecurrence(t *testing.T) {
	const wrongAt = "012301405012010500120100504434" // by fact
	settings := factsWrongAt(func(fact int) string { return fmt.Sprintf(`"n%c"`, wrongAt[fact]) })
	run := runJudging(t, judgingMesh, scenarios.Options{}, append(settings, "trust.model=beta")...)
	assert.Empty(t, run.violated)
	levels := map[trust.Level]bool{}
	for node := range sim.NodeID(6) {
		for peer := range node {
			var r, s float64
			want := trust.Probing
			for fact := 0; fact < len(wrongAt) && want != trust.Blocked; fact++ {
				mistaken := sim.NodeID(wrongAt[fact] - '0')
				agree := mistaken != node && mistaken != peer
				r, s = 0.95*r, 0.95*s
				if agree {
					r++
				} else {
					s++
				}
				switch good := (r+1)/(r+s+2) >= 0.65; {
				case agree && good:
					want = trust.Trusted
				case !agree && !good && s > 4:
					want = trust.Blocked
				case !agree && !good:
					want = trust.Probing
				}
			}
			levels[want] = true
			assert.Equal(t, want, run.level(node, peer), "n%d about n%d", node, peer)
		}
	}
	assert.True(t, levels[trust.Trusted] && levels[trust.Blocked])
}

func TestStateMachineBlocksAsItsMarkovChainPredicts(t *testing.T) {
	testsize.FullOnly(t)
	const n, w, seeds = 10, 1, 12
	q := 2.0 * w * (n - w) / (n * (n - 1))
	trusted, probing := 0.0, 1.0
	for range 30 {
		trusted, probing = (trusted+probing)*(1-q), trusted*q
	}
	settings := factsWrongAt(func(int) string { return "{ random = 1 }" })
	blocked := 0.0
	for seed := range seeds {
		r := runJudging(t, judgingMesh, scenarios.Options{}, append(settings, "topology.nodes=10", "duration=6s", fmt.Sprint("seed=", seed))...)
		for _, e := range r.updates {
			if trust.Level(e.To) == trust.Blocked {
				blocked++
			}
		}
	}
	assert.InDelta(t, 1-trusted-probing, blocked/(seeds*n*(n-1)), 0.05)
}

func TestRestatementsDoNotRaiseAScore(t *testing.T) {
	crash := `fault=[{ kind = "crash", nodes = "n1", at = "20s", until = "21s", lose = %q }]`
	override := `action=[{ at = "9s", node = "n0", kind = "override", peer = "n1" }]`
	for _, lose := range []string{"nothing", "state"} {
		for _, before := range []string{"seed=1", "trust.decay=15s", override} {
			r := runJudging(t, judgingMesh, scenarios.Options{}, "trust.model=beta", before, fmt.Sprintf(crash, lose))
			assert.Empty(t, r.violated)
			for node := range sim.NodeID(2) {
				other := r.routers[node].Dossiers()[0]
				assert.Equal(t, "trusted", other.Trust, "%s, %s", lose, before)
				assert.Equal(t, "score 0.667 from 1.00 true and 0.00 false statements", other.Model, "%s, %s", lose, before)
			}
		}
	}
}

// ballotStuffer doubles the votes, and invents two more.
type ballotStuffer struct{ trust.StateMachine }

func (ballotStuffer) Count(votes []trust.Vote) []trust.Vote {
	return append(append(votes, votes...), trust.Vote{Peer: 1}, trust.Vote{Peer: 999})
}

func TestModelsThatRemoveNoVoteKeepTheDigest(t *testing.T) {
	testsize.FullOnly(t)
	for _, name := range []string{"sybils", "sybils-quorum-3", "on-off-liar", "false-citation", "forgetful-claims"} {
		s, err := load.File(fstest.MapFS{}, name)
		require.NoError(t, err)
		want, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		for _, model := range []trust.Model{nil, struct{ trust.StateMachine }{}, ballotStuffer{}} {
			got, err := run.Run(s, withTrustModel(model))
			require.NoError(t, err)
			assert.Equal(t, want.Digest, got.Digest, "%s with %T", name, model)
		}
	}
}

// fixedAnswer answers one kind of evidence with one level.
type fixedAnswer struct {
	trust.StateMachine
	kind  trust.Event
	level trust.Level
}

func (m fixedAnswer) Judge(e trust.Evidence) trust.Level {
	if e.Kind == m.kind {
		return m.level
	}
	return m.StateMachine.Judge(e)
}

func TestLimitsOfATrustModel(t *testing.T) {
	introduced := []string{"handshake.auto=neighbours", "topology.kind=line", "trust.introductions=tell"}
	blocked := []string{`action=[{ at = "9s", node = "n0", kind = "block", peer = "n2" }]`}
	struck := []string{"trust.strikes=2", "traffic[0].count=2", `knowledge.facts[0].wrong_at="n2"`}
	for _, c := range []struct {
		kind         trust.Event
		answer, want trust.Level
		settings     []string
		violated     string
	}{
		{trust.Verified, trust.Unknown, trust.Unknown, nil, "trust_transitions"},
		{trust.Introduction, trust.Trusted, trust.Trusted, introduced, "trust_handshake"},
		{trust.Handshake, trust.Trusted, trust.Trusted, nil, ""},
		{trust.Handshake, trust.Unknown, trust.Trusted, nil, ""},
		{trust.Handshake, trust.Blocked, trust.Blocked, nil, ""},
		{trust.Block, trust.Trusted, trust.Blocked, blocked, ""},
		{trust.Conflict, trust.Trusted, trust.Blocked, struck, ""},
	} {
		r := runJudging(t, judgingMesh, withTrustModel(fixedAnswer{kind: c.kind, level: c.answer}), c.settings...)
		assert.Equal(t, c.violated, strings.Join(r.violated, " "), "%v after %v", c.answer, c.kind)
		assert.Equal(t, c.want, r.level(0, 2), "%v after %v", c.answer, c.kind)
	}
}

func TestABrokenTrustModelFailsTheRun(t *testing.T) {
	s, err := load.Bytes([]byte(judgingMesh), "judging.toml")
	require.NoError(t, err)
	_, err = run.Run(s, scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return nil, errors.New("no weights") }})
	assert.ErrorContains(t, err, "no weights")
	_, err = run.Run(s, withTrustModel(fixedAnswer{kind: trust.Verified, level: 9}))
	assert.ErrorContains(t, err, "fixedAnswer returned the level 9")
}
