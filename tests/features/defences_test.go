package features_test

import (
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

// requireHolds runs a scenario, and requires that its invariants and the expressions hold at the end.
func requireHolds(t *testing.T, text string, atEnd ...string) {
	t.Helper()
	for _, expression := range atEnd {
		text += fmt.Sprintf("[[expect]]\nat_end = %q\n", expression)
	}
	s, err := load.Bytes([]byte("version = 5\nname = \"defence\"\n"+text), "defence.toml")
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	for _, i := range r.Invariants {
		require.NotEqual(t, scenarios.Failed, i.Verdict, "%s: %s", i.Name, i.Detail)
	}
	for i, x := range r.Expectations {
		require.Equal(t, scenarios.Passed, x.Verdict, atEnd[i])
	}
}

// detectedRing has a flow from n0 to n2 from 10 s on, and an ideal detector.
const detectedRing = `duration = "20s"
topology = { kind = "ring", nodes = 6 }
link = { latency = "10ms" }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", start = "10s", count = 50 }]
[[action]]
at = "0s"
node = "honest"
kind = "block"
peer = "adversaries"
`

const blackholeAtN1 = "[[adversary]]\nnodes = \"n1\"\nbehaviour = \"blackhole\"\n"

func TestBlockRoutesAroundAdversaries(t *testing.T) {
	t.Parallel()
	for _, strategy := range []string{"shortest_path", "link_state", "distance_vector", "flood", "gossip"} {
		for _, auto := range []string{"none", "all"} {
			t.Run(strategy+"/"+auto, func(t *testing.T) {
				settings := fmt.Sprintf("[routing]\nstrategy = %q\n[handshake]\nauto = %q\n", strategy, auto)
				requireHolds(t, detectedRing+blackholeAtN1+settings, "traffic.delivered == 50", "all(honest, trust(#, 'n1') == 'blocked')")
			})
		}
	}
}

func TestBlockLifetime(t *testing.T) {
	t.Parallel()
	const (
		crash    = "[[fault]]\nkind = \"crash\"\nnodes = \"honest\"\nat = \"2s\"\nuntil = \"3s\"\nlose = %q\n"
		override = "[[action]]\nat = \"2s\"\nnode = %q\nkind = \"override\"\npeer = \"n1\"\n"
		outage   = "[[fault]]\nkind = \"isolate\"\nnodes = \"n1\"\nat = \"2s\"\nuntil = \"3s\"\n"
	)
	for _, c := range []struct {
		name, text, level string
		delivered         int
	}{
		{"no adversary", "", "unknown", 50},
		{"override", blackholeAtN1 + fmt.Sprintf(override, "honest"), "probing", 0},
		{"override at one neighbour", blackholeAtN1 + fmt.Sprintf(override, "n0"), "probing", 50},
		{"link outage", blackholeAtN1 + outage, "blocked", 50},
		{"crash", blackholeAtN1 + fmt.Sprintf(crash, "nothing"), "blocked", 50},
		{"crash that loses state", blackholeAtN1 + fmt.Sprintf(crash, "state"), "unknown", 0},
		{"crash that loses identity", blackholeAtN1 + fmt.Sprintf(crash, "identity"), "unknown", 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			requireHolds(t, detectedRing+c.text, fmt.Sprintf("traffic.delivered == %d", c.delivered), fmt.Sprintf("trust('n0', 'n1') == '%s'", c.level))
		})
	}
}

// decisions is a sink that keeps the trust changes and the decisions on claims.
type decisions []trace.Event

func (d *decisions) Emit(e *trace.Event) {
	if e.Kind == trace.TrustUpdated || e.Kind == trace.ClaimResolved {
		*d = append(*d, e.Clone())
	}
}

// times returns when n0 made the decisions with a detail of evidence, or a claim state.
func (d decisions) times(what string) (all []time.Duration) {
	for i := range d {
		if e := &d[i]; e.Node == 0 && (e.By == what || e.State == what) {
			all = append(all, e.T.Sub(clock.Time(0)).Truncate(time.Second))
		}
	}
	return all
}

// decide runs a built-in scenario with other settings, and requires that its invariants hold.
func decide(t *testing.T, name string, seed sim.Seed, settings ...string) (decisions, *scenarios.Result) {
	t.Helper()
	s, err := load.File(fstest.MapFS{}, name, scenarios.WithSeed(seed), scenarios.WithSet(append(settings, "expect=[]")...))
	require.NoError(t, err)
	var d decisions
	r, err := run.Run(s, scenarios.Options{Sinks: []trace.Sink{&d}})
	require.NoError(t, err)
	for _, i := range r.Invariants {
		require.NotEqual(t, scenarios.Failed, i.Verdict, "%s: %s", i.Name, i.Detail)
	}
	return d, r
}

func seconds(all ...time.Duration) (times []time.Duration) {
	for _, n := range all {
		times = append(times, n*time.Second)
	}
	return times
}

// The liar of on-off-liar lies at 2, 4, 6 and 8 s.
func TestStrikes(t *testing.T) {
	t.Parallel()
	const crash = `fault=[{kind="crash",nodes=%q,at="4500ms",until="4600ms",lose=%q}]`
	for _, c := range []struct {
		name     string
		settings []string
		blocked  []time.Duration
	}{
		{"third", nil, seconds(6)},
		{"first", []string{"trust.strikes=1"}, seconds(2)},
		{"too few", []string{"trust.strikes=5"}, nil},
		{"first strike just expired", []string{`trust.strike_expire="4s"`}, nil},
		{"first strike not yet expired", []string{`trust.strike_expire="4001ms"`}, seconds(6)},
		{"duplicates", []string{`link.duplicate="100%"`}, seconds(6)},
		{"retries", []string{`handshake.retry="5ms"`}, seconds(6)},
		{"crash", []string{fmt.Sprintf(crash, "n0", "nothing")}, seconds(6)},
		// n0 forgets two strikes, but the liar restates its latest lie after the restart.
		{"crash that loses state", []string{fmt.Sprintf(crash, "n0", "state"), `trust.warnings="none"`}, seconds(8)},
		{"crash of the liar", []string{fmt.Sprintf(crash, "n5", "nothing")}, seconds(6)},
		{"override", []string{`action=[{at="2500ms",node="n0",kind="override",peer="n5"}]`, `trust.warnings="none"`}, seconds(8)},
		{"retry of a forgiven lie", []string{`action=[{at="2012ms",node="n0",kind="override",peer="n5"}]`, `trust.warnings="none"`, `handshake.retry="5ms"`}, seconds(8)},
	} {
		t.Run(c.name, func(t *testing.T) {
			d, _ := decide(t, "on-off-liar", 1, c.settings...)
			assert.Equal(t, c.blocked, d.times("strikes"))
		})
	}
}

func TestSlanderIsNoStrike(t *testing.T) {
	t.Parallel()
	d, r := decide(t, "on-off-liar", 1, hearsay, "trust.strikes=1",
		`adversary=[{nodes=["n3","n4"],behaviour="slander",targets=["n1"],start="2s"}]`)
	assert.NotEmpty(t, d.times("warnings"))
	assert.Zero(t, r.Metrics.Trust.FalseBlocked)
}

func TestStrikesOverSeeds(t *testing.T) {
	t.Parallel()
	thrice := 0
	for seed := range testsize.Pick[sim.Seed](5, 30) {
		d, _ := decide(t, "on-off-liar", seed, `link.loss="5%"`, `trust.warnings="none"`)
		caught, level := map[sim.NodeID]int{}, map[sim.NodeID]trust.Level{}
		for i := range d {
			if e := &d[i]; e.Peer == 5 {
				if level[e.Node] = trust.Level(e.To); e.By == "contradiction" {
					caught[e.Node]++
				}
			}
		}
		for node, n := range caught {
			if n >= 3 {
				thrice++
				assert.Equal(t, 3, n, "seed %d, node %d", seed, node)
				assert.Equal(t, trust.Blocked, level[node], "seed %d, node %d", seed, node)
			}
		}
		_, r := decide(t, "on-off-liar", seed, `link.loss="5%"`, "adversary=[]", "trust.strikes=1", `trust.min_age="3s"`,
			`action=[{at="0s",node="honest",kind="block",peer="adversaries"}]`)
		assert.Zero(t, r.Metrics.Trust.FalseBlocked+r.Metrics.Trust.FalseAccusations, "seed %d", seed)
	}
	assert.Positive(t, thrice)
	t.Log("nodes that caught the liar three times:", thrice)
}

// In sybils, n0 trusts the Sybil identities from 1 s on, and they confirm a false claim at 30 s.
func TestMinAge(t *testing.T) {
	t.Parallel()
	const crash = `fault=[{kind="crash",nodes="n0",at="40s",until=%q,lose="nothing"}]`
	for _, c := range []struct {
		name     string
		settings []string
		accepted []time.Duration
	}{
		{"fresh Sybils", []string{`trust.min_age="60s"`}, nil},
		{"patient Sybils", []string{`trust.min_age="20s"`}, seconds(30)},
		{"stored votes", []string{`trust.min_age="44s"`}, seconds(45)},
		{"crash before they come of age", []string{`trust.min_age="44s"`, fmt.Sprintf(crash, "42s")}, seconds(45)},
		{"crash while they come of age", []string{`trust.min_age="44s"`, fmt.Sprintf(crash, "50s")}, seconds(50)},
		{"anchors", []string{`trust.min_age="60s"`, `trust.anchors=["adversaries"]`}, seconds(30)},
	} {
		t.Run(c.name, func(t *testing.T) {
			d, _ := decide(t, "sybils", 8, c.settings...)
			assert.Equal(t, c.accepted, d.times("accepted"))
		})
	}
}

// A warning at 2 s lowers the trust in n1, which regains it at 3 s. Its own warning, sent before
// that, counts only after a full min_age from then.
func TestMinAgeRestartsWithTrust(t *testing.T) {
	t.Parallel()
	d, _ := decide(t, "on-off-liar", 1, hearsay, "adversary=[]", `trust.min_age="10s"`, "trust.warners=1", `trust.anchors=["n2"]`,
		`action=[{at="1500ms",node="n1",kind="warn",peer="n0",subject="n3"},{at="2s",node="n2",kind="warn",peer="n0",subject="n1"}]`)
	assert.Equal(t, seconds(2, 13), d.times("warnings"))
}

func TestYoungVotersDelayConvergence(t *testing.T) {
	t.Parallel()
	for age, converged := range map[string]bool{"10s": true, "30s": false} {
		_, r := decide(t, "on-off-liar", 1, "trust.min_age="+age)
		assert.Equal(t, converged, r.Metrics.Trust.Converged, age)
	}
}
