package property_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

// secondFact is a custom rule that trusts a peer once two of its facts are verified.
type secondFact struct {
	trust.StateMachine
	verified map[sim.NodeID]int
}

func (m secondFact) Judge(e trust.Evidence) trust.Level {
	if e.Kind == trust.Verified {
		if m.verified[e.Peer]++; m.verified[e.Peer] < 2 {
			return e.Level
		}
	}
	return m.StateMachine.Judge(e)
}

// growingTrust is a scenario whose faults and attacks begin and end within 30 s.
type growingTrust struct {
	toml       string // without a duration
	liar       sim.NodeID
	moves      bool
	customRule bool
}

func drawGrowingTrust(r *rand.Rand) growingTrust {
	var lines []string
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	add := func(options ...string) { lines = append(lines, pick(options...)) }
	nodes := 4 + r.IntN(4)
	g := growingTrust{liar: sim.NoNode, moves: r.IntN(4) == 0, customRule: r.IntN(4) == 0}

	add(fmt.Sprintf("version = 5\nseed = %d\nexpect = [{ at_end = 'trust.converged' }]", 1+r.IntN(1e6)))
	if g.moves {
		add(fmt.Sprintf("topology = { kind = 'field', nodes = %d, area = '100m', range = '65m' }", nodes))
		add("mobility = [{ kind = 'random_waypoint', speed = '1m/s', pause = '0s' }]")
	} else {
		add(fmt.Sprintf("topology = { kind = %q, nodes = %d }", pick("ring", "line", "star"), nodes))
	}
	add("link.bandwidth = '64kbit/s'", "link.bandwidth = '1Mbit/s'")
	add("", "", "link.loss = '5%'")
	add("", "", "routing.strategy = 'link_state'", "session.enabled = true")
	add("handshake.auto = 'all'", "handshake.auto = 'neighbours'")
	add("", "", "trust.verify = 'quorum'\ntrust.anchors = ['n0', 'n1', 'n2']\ntrust.quorum = "+pick("1", "2"))
	add("", "", "trust.introductions = 'tell'", "trust.introductions = 'meet'")
	if g.customRule {
		add("[[knowledge.facts]]\nid = 'common'\nknown_by = '*'")
	} else {
		add("", "", "", "trust.model = 'beta'\ntrust.threshold = '72%'", pick("trust.decay = '2m'", "trust.votes = 'disjoint'"))
	}
	for fact := range 1 + r.IntN(3) {
		add(fmt.Sprintf("[[knowledge.facts]]\nid = 'f%d'\nknown_by = %q", fact, pick("*", "*", "n0..n2", "n2..n3")))
	}
	add("[[traffic]]\nkind = 'facts'")
	add("arrivals = 'periodic'", "arrivals = 'poisson'")
	add("interval = '20s'", "interval = '40s'\nto = 'each'")
	add("", "", "count = 3", "stop = '90s'")
	add("", "", "[[traffic]]\nkind = 'handshakes'\ninterval = '30s'\ncount = 4")
	add("", "", "[[fault]]\nkind = 'partition'\ngroups = [['n0', 'n1'], ['*']]\nat = '3s'\nuntil = '20s'",
		fmt.Sprintf("[[fault]]\nkind = 'crash'\nnodes = 'n1'\nlose = %q\nat = '8s'\nuntil = '28s'", pick("state", "nothing")))
	if r.IntN(3) == 0 {
		g.liar = 3
		add("[[adversary]]\nnodes = 'n3'\nbehaviour = 'lie'\nat = '10s'")
	}
	g.toml = strings.Join(lines, "\n")
	return g
}

// run returns the result, and the time of the last change of a level between honest nodes.
func (g growingTrust) run(t *testing.T, duration time.Duration) (result *scenarios.Result, changed clock.Time) {
	watch := scenariotest.SinkFunc(func(e *trace.Event) {
		if e.Kind == trace.TrustUpdated && e.From != e.To && e.Node != g.liar && e.Peer != g.liar {
			changed = e.T
		}
	})
	options := scenarios.Options{Sinks: []trace.Sink{watch}, NoDigest: true, OutcomeOnly: true}
	if g.customRule {
		options.NewTrust = func(world.NodeEnv) (trust.Model, error) { return secondFact{verified: map[sim.NodeID]int{}}, nil }
	}
	s, err := load.File(scenariotest.Files("f.toml", fmt.Sprintf("duration = %q\n%s", duration, g.toml)), "f.toml")
	require.NoError(t, err)
	result = scenariotest.Run(t, s, options)
	return result, changed
}

// The converse doesn't hold, because a mesh that is split for good never changes either.
func TestConvergedTrustStaysInALongerRun(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	examples := testsize.Pick(10, 150)
	var passes, moving, custom int
	for seed := range uint64(examples) {
		r := rand.New(rand.NewPCG(seed, 1))
		g := drawGrowingTrust(r)
		_, lastChange := g.run(t, 10*time.Minute)
		for _, seconds := range []int{36 + r.IntN(25), 61 + r.IntN(70), 131 + r.IntN(170)} {
			cut := time.Duration(seconds) * time.Second
			short, _ := g.run(t, cut)
			warns := slices.ContainsFunc(run.Measured(short.AllWarnings), func(w run.Notice) bool { return w.Kind == "unforeseen_trust" })
			if short.Verdict != scenarios.Passed || warns {
				continue
			}
			assert.LessOrEqual(t, lastChange, clock.Time(cut), "example %d, custom rule %v:\n%s", seed, g.customRule, g.toml)
			passes++
			if g.moves {
				moving++
			}
			if g.customRule {
				custom++
			}
		}
	}
	assert.GreaterOrEqual(t, passes, examples/2, "passes without a warning")
	assert.GreaterOrEqual(t, min(moving, custom), examples/30, "those with moving nodes, or with a custom rule")
}
