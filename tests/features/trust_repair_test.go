package features_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/library"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// acquainted has six nodes that state a fact to each other once, at 2 s.
const acquainted = `version = 5
duration = "30s"
topology = { kind = "full", nodes = 6 }
link.latency = "5ms"
handshake.auto = "all"
knowledge.facts = [{ id = "charter", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "5s", start = "2s", count = 1 }]
`

// verdictAtEnd runs acquainted with further settings, and judges an expression.
func verdictAtEnd(t *testing.T, atEnd string, settings []string, sinks ...trace.Sink) string {
	t.Helper()
	text := acquainted + fmt.Sprintf("expect = [{ at_end = %q }]", atEnd)
	s, err := load.Bytes([]byte(text), "acquainted.toml", scenarios.WithSet(settings...))
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{Sinks: sinks})
	require.NoError(t, err)
	for _, i := range r.Invariants {
		require.NotEqual(t, scenarios.Failed, i.Verdict, "%s: %s", i.Name, i.Detail)
	}
	return r.Expectations[0].Verdict
}

func restartAt10s(nodes, lose string) string {
	return fmt.Sprintf(`fault=[{ kind = "crash", nodes = %q, at = "10s", until = "11s", lose = %q }]`, nodes, lose)
}

func isolated(node, at, until string) string {
	return fmt.Sprintf(`fault=[{ kind = "isolate", nodes = %q, at = %q, until = %q }]`, node, at, until)
}

// hearsay lets warnings count without a proof.
const hearsay = "trust.warnings=first_hand"

// warnN0AboutN5 makes so many nodes warn at 9 s, beginning with n1.
func warnN0AboutN5(warners int) string {
	var actions []string
	for i := range warners {
		actions = append(actions, fmt.Sprintf(`{ at = "9s", node = "n%d", kind = "warn", peer = "n0", subject = "n5" }`, i+1))
	}
	return "action=[" + strings.Join(actions, ", ") + "]"
}

// n5LiesOnce makes n5 tell the truth at 2 s, and lie at 7 s.
var n5LiesOnce = []string{"traffic[0].count=2", `adversary=[{ nodes = "n5", behaviour = "lie", at = "5s" }]`}

func TestTrustHeals(t *testing.T) {
	t.Parallel()
	const allTrust, pairTrusts, twoNodes = "trust.levels.trusted == 30", "trust.levels.trusted == 2", "topology.nodes=2"
	const forgiveN0 = `action=[{ at = "15s", node = "honest", kind = "override", peer = "n0" }]`
	newKey := []string{
		`topology={ kind = "ring", nodes = 5 }`, restartAt10s("n0", "identity"), forgiveN0, "action[0].at=25s", "duration=40s",
	}
	longPartition := []string{twoNodes, isolated("n0", "0s", "700s")}
	for _, c := range []struct {
		name, atEnd string
		settings    []string
	}{
		{"one node forgets", allTrust, []string{restartAt10s("n0", "state")}},
		{"all nodes forget", allTrust, []string{restartAt10s("*", "state")}},
		{"with sessions", allTrust, []string{restartAt10s("n0", "state"), "session.enabled=true"}},
		{"with a quorum", allTrust, []string{restartAt10s("n0", "state"), "trust.verify=quorum", `trust.anchors=["n1..n3"]`}},
		{"a crash ends the author's retries", allTrust, []string{`fault=[{ kind = "isolate", nodes = "n0", at = "1s", until = "10s" },` +
			`{ kind = "crash", nodes = "n0", at = "10s", until = "11s", lose = "nothing" }]`}},
		{"retries outlast a partition", pairTrusts, append(longPartition, "duration=1000s")},
		{"a route is a sign of life", pairTrusts, append(longPartition, "duration=705s", "routing.strategy=link_state")},
		{"a message is a sign of life", pairTrusts, append(longPartition, "duration=705s",
			`action=[{ at = "701s", node = "n0", kind = "override", peer = "n1" }]`)},
		{"claims outlast a partition", "claims.received == 1", append(longPartition, "duration=1000s",
			`action=[{ at = "1s", node = "n0", kind = "claim", peer = "n1", fact = "charter" }]`)},
		{"warnings outlast a partition", "trust('n0', 'n5') == 'blocked'",
			[]string{isolated("n0", "5s", "200s"), hearsay, warnN0AboutN5(4), "duration=330s"}},
		{"three warners don't block a stranger", "trust('n0', 'n5') == 'probing'", []string{isolated("n5", "0s", "30s"), hearsay, warnN0AboutN5(3)}},
		{"four warners do", "trust('n0', 'n5') == 'blocked'", []string{isolated("n5", "0s", "30s"), hearsay, warnN0AboutN5(4)}},
		{"a witness warns", "trust('n2', 'n5') == 'blocked'", append(n5LiesOnce, hearsay, "trust.warners=1", warnN0AboutN5(1))},
		{"a new key under link_state", "trust.levels.trusted == 20", append(newKey, "routing.strategy=link_state")},
		{"a new key under distance_vector", "trust.levels.trusted == 20", append(newKey, "routing.strategy=distance_vector")},
		{"a new key is warned again", "trust('n0', 'n5') == 'blocked'", append(n5LiesOnce, "trust.strikes=1",
			forgiveN0, restartAt10s("n0", "identity"))},
		{"a clock is set back", "trust('n0', 'n1') == 'probing'", []string{
			"trust.decay=5s", "duration=14s", `fault=[{ kind = "clock_skew", nodes = "n0", at = "1s", until = "4s", offset = "25s" }]`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			assert.Equal(t, scenarios.Passed, verdictAtEnd(t, c.atEnd, c.settings))
		})
	}
}

// sendTimes records when n0 sends messages of a type.
type sendTimes struct {
	typ   string
	times []time.Duration
}

func (s *sendTimes) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent && e.Node == 0 && e.Type == s.typ {
		s.times = append(s.times, time.Duration(e.T))
	}
}

// A second conflict would block n5, and a second proof would restore its trust.
func TestRestatementCountsOnce(t *testing.T) {
	t.Parallel()
	for name, settings := range map[string][]string{
		"a lie":          n5LiesOnce,
		"a forgiven lie": append(n5LiesOnce, `action=[{ at = "9s", node = "n0", kind = "override", peer = "n5" }]`),
		"a truth":        {hearsay, warnN0AboutN5(2)},
	} {
		for _, restart := range []string{restartAt10s("n5", "state"), restartAt10s("n0", "nothing")} {
			assert.Equal(t, scenarios.Passed, verdictAtEnd(t, "trust('n0', 'n5') == 'probing'", append(settings, restart)),
				"%s, %s", name, restart)
		}
	}
}

func TestRetriesToADeadPeerSlowDown(t *testing.T) {
	t.Parallel()
	hellos, proposals := &sendTimes{typ: "HELLO"}, &sendTimes{typ: "FACT_PROPOSE"}
	verdictAtEnd(t, "trust.converged", []string{
		"topology.nodes=2", "duration=600s", isolated("n1", "0s", "600s"), "handshake.tries=1", "handshake.jitter=0%", "traffic[0].count=2",
	}, hellos, proposals)
	const s = time.Second
	assert.Equal(t, []time.Duration{0, 11 * s, 32 * s, 73 * s, 154 * s, 275 * s, 436 * s}, hellos.times)
	assert.Len(t, proposals.times, 3+7, "only the latest statement outlasts its three rounds")
}

// n0 hears n1 all the time, but n1 refuses its new key.
func TestSignsOfLifeDoNotPreventBackoff(t *testing.T) {
	t.Parallel()
	hellos := &sendTimes{typ: "HELLO"}
	verdictAtEnd(t, "trust.converged", []string{
		"topology.nodes=2", "duration=10m", restartAt10s("n0", "identity"), "traffic[0].count=1000",
	}, hellos)
	assert.Less(t, len(hellos.times), 4+8+16+32, "the retries start over three times")
}

func TestBuiltInTrustScenariosUnderLearntRoutes(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	adapted := map[string][]string{
		"identity-override": {"expect[6].at_end=copies.dropped == drops.identity_conflict + drops.bad_signature" +
			" + drops.no_route + drops.node_down"},
		"decay": {"expect[1].by=20s"}, // hellos are heard until the isolation begins
	}
	group := slices.IndexFunc(library.Groups, func(g library.Group) bool { return g.Name == "trust" })
	for _, name := range append([]string{"identity-override", "liar"}, library.Groups[group].Scenarios...) {
		for _, strategy := range []string{"link_state", "distance_vector"} {
			t.Run(name+" "+strategy, func(t *testing.T) {
				s, err := load.File(fstest.MapFS{}, name,
					scenarios.WithSet(append(adapted[name], "routing.strategy="+strategy)...))
				require.NoError(t, err)
				r, err := run.Run(s, scenarios.Options{})
				require.NoError(t, err)
				assert.Equal(t, scenarios.Passed, r.Verdict, "%+v", r.Expectations)
			})
		}
	}
}
