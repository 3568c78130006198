package property_test

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/stat"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// simultaneousLie has a node that sends a true fact and a lie at the same instant.
// Without proofs, a lie gets it blocked only if it comes first.
const simultaneousLie = `topology = { kind = "full", nodes = 6 }
link = { latency = "10ms" }
handshake = { auto = "all" }
trust.warnings = "first_hand"
knowledge.facts = [{ id = "noon", domain = "clock", known_by = "*" }, { id = "budget", domain = "money", known_by = "*" }]
adversary = [{ nodes = "n5", behaviour = "lie", domain = "money" }]
expect = [{ at_end = "trust.missed_liars == 0" }]
`

func factsOnce(domain string) string {
	return fmt.Sprintf("[[traffic]]\nname = %q\nkind = \"facts\"\ndomain = %[1]q\nto = \"each\"\narrivals = \"periodic\"\ninterval = \"1s\"\nstart = \"1s\"\ncount = 1\n", domain)
}

// incast has eleven equivalent senders, and room for four of their simultaneous messages.
const incast = `topology = { kind = "star", nodes = 13 }
link = { latency = "5ms", bandwidth = "1Mbit/s", queue = 3 }
traffic = [{ from = "n1..n11", to = "n12", arrivals = "periodic", interval = "1s", count = 5 }]
`

// outcast has a hub whose uplink has room for three of eight simultaneous packets.
func outcast(to string) string {
	return fmt.Sprintf(`topology = { kind = "star", nodes = 9 }
link = { latency = "5ms" }
node_defaults.uplink = { bandwidth = "1Mbit/s", queue = 2 }
traffic = [{ from = "n0", to = %q, arrivals = "periodic", interval = "1s", count = 5 }]
`, to)
}

func crashOf(node string) string {
	return fmt.Sprintf("[[fault]]\nkind = \"crash\"\nnodes = %q\nat = \"0s\"\n", node)
}

// tieMeasure extracts a number from a run.
type tieMeasure func(r *scenarios.Result, events []trace.Event, names []string) float64

func deliveredFrom(node string) tieMeasure {
	return func(_ *scenarios.Result, events []trace.Event, names []string) (n float64) {
		for i := range events {
			if e := &events[i]; e.Kind == trace.EnvelopeDelivered && names[e.Origin] == node {
				n++
			}
		}
		return n
	}
}

// On a symmetric network, two variants that differ only in names or in the order of tables have
// the same mean over seeds. With ordered ties they don't, which shows that the test can fail.
func TestRandomTiesFavourNobody(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	passes := func(r *scenarios.Result, _ []trace.Event, _ []string) float64 {
		if r.Verdict == scenarios.Passed {
			return 1
		}
		return 0
	}
	lostAtCrash := func(r *scenarios.Result, _ []trace.Event, _ []string) float64 {
		return float64(r.Metrics.Drops["node_down"])
	}
	noticedFirst := func(peer string) tieMeasure {
		return func(_ *scenarios.Result, events []trace.Event, names []string) float64 {
			i := slices.IndexFunc(events, func(e trace.Event) bool { return e.Kind == trace.LinkDown && names[e.Node] == "n0" })
			if names[events[i].Peer] == peer {
				return 1
			}
			return 0
		}
	}
	const (
		direct    = "routing.strategy = \"direct\"\n"
		flood     = "routing.strategy = \"flood\"\n"
		bothLinks = "topology = { kind = \"star\", nodes = 3 }\nfault = [{ kind = \"link_down\", links = [\"n0-n1\", \"n0-n2\"], at = \"1s\" }]\n"
	)
	type variant struct {
		text    string
		measure tieMeasure
	}
	for name, pair := range map[string][2]variant{
		"order of tables":        {{simultaneousLie + factsOnce("clock") + factsOnce("money"), passes}, {simultaneousLie + factsOnce("money") + factsOnce("clock"), passes}},
		"sender":                 {{incast, deliveredFrom("n11")}, {incast, deliveredFrom("n3")}},
		"crashed sender":         {{incast + crashOf("n1"), deliveredFrom("n3")}, {incast + crashOf("n9"), deliveredFrom("n3")}},
		"crashed one of each":    {{direct + outcast("each") + crashOf("n1"), lostAtCrash}, {direct + outcast("each") + crashOf("n8"), lostAtCrash}},
		"crashed one of a flood": {{flood + outcast("*") + crashOf("n1"), lostAtCrash}, {flood + outcast("*") + crashOf("n8"), lostAtCrash}},
		"links of one fault":     {{bothLinks, noticedFirst("n1")}, {bothLinks, noticedFirst("n2")}},
	} {
		t.Run(name, func(t *testing.T) {
			sample := func(v variant, ties string, seeds int) (values []float64) {
				s := scenariotest.MustParse(t, fmt.Sprintf("ties = %q\n%s", ties, v.text))
				m, err := topology.New(s)
				require.NoError(t, err)
				for seed := range sim.Seed(seeds) {
					s.Seed = seed
					events, result := scenariotest.Record(t, s, trace.EnvelopeDelivered, trace.LinkDown)
					values = append(values, v.measure(result, events, m.IDs()))
				}
				return values
			}
			const seeds = 100
			a, varianceA := stat.MeanVariance(sample(pair[0], "random", seeds), nil)
			b, varianceB := stat.MeanVariance(sample(pair[1], "random", seeds), nil)
			require.Positive(t, min(varianceA, varianceB), "the seed decides")
			tolerance := 4 * math.Sqrt((varianceA+varianceB)/seeds)
			assert.InDelta(t, a, b, tolerance)
			bias := stat.Mean(sample(pair[0], "ordered", 3), nil) - stat.Mean(sample(pair[1], "ordered", 3), nil)
			assert.Greater(t, math.Abs(bias), tolerance, "ordered ties are biased")
		})
	}
}

// Starts come first at their instant, then faults and actions as they are written, then the rest;
// and a link keeps the order of its packets.
func TestRandomTiesKeepPrescribedOrders(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, `ties = "random"
topology = { kind = "full", nodes = 4 }
link = { latency = "0s", zero_latency = true }
traffic = [
  { name = "a", to = "each", arrivals = "periodic", interval = "1s", count = 1 },
  { name = "b", to = "each", arrivals = "periodic", interval = "1s", count = 1 },
]
fault = [{ name = "z", kind = "pause", nodes = "n3", at = "0s", until = "1s" }, { name = "y", kind = "pause", nodes = "n2", at = "0s", until = "1s" }]
action = [{ at = "0s", kind = "submit", node = "n1", peer = "n0" }, { at = "0s", kind = "submit", node = "n0", peer = "n1" }]
`)
	for seed := range sim.Seed(30) {
		s.Seed = seed
		events, _ := scenariotest.Record(t, s)
		var order []string
		transmitted, delivered := map[[2]sim.NodeID][]string{}, map[[2]sim.NodeID][]string{}
		for _, e := range events {
			switch e.Kind {
			case trace.NodeUp:
				order = append(order, "start")
			case trace.FaultBegin:
				order = append(order, e.Payload.Name)
			case trace.Action:
				order = append(order, fmt.Sprint("action of ", e.Node))
			case trace.EnvelopeTransmitted:
				link := [2]sim.NodeID{e.Node, e.Peer}
				transmitted[link] = append(transmitted[link], e.Flow.Name)
				if e.Flow.Name == "a" || e.Flow.Name == "b" {
					order = append(order, "traffic")
				}
			case trace.EnvelopeDelivered:
				link := [2]sim.NodeID{e.Peer, e.Node}
				delivered[link] = append(delivered[link], e.Flow.Name)
			}
		}
		require.Equal(t, []string{"start", "z", "y", "action of 1", "action of 0", "traffic"}, slices.Compact(order))
		require.Equal(t, transmitted, delivered)
	}
}

// Without one message, all other events stay the same and in the same order, although nearly all
// of them are tied.
func TestOmittedMessageChangesNoTie(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		s := scenariotest.MustParse(t, fmt.Sprintf(`ties = "random"
seed = %d
topology = { kind = "ring", nodes = 5 }
link = { latency = %q, zero_latency = true, loss = "10%%", duplicate = "10%%" }
routing.strategy = %q
traffic = [{ name = "t", to = %q, arrivals = "periodic", interval = "5ms", count = 3 }]
`, rapid.IntRange(0, 1000).Draw(t, "seed"), rapid.SampledFrom([]string{"0s", "5ms"}).Draw(t, "latency"),
			rapid.SampledFrom([]string{"shortest_path", "flood"}).Draw(t, "strategy"), rapid.SampledFrom([]string{"random", "each"}).Draw(t, "to")))
		with, names := recorded(t, s)
		gone := *rapid.SampledFrom(submissions(with)).Draw(t, "omitted message")
		without := twinsOf(t, s, with, names, &gone).without
		with = slices.DeleteFunc(with, func(e trace.Event) bool { return e.Kind.OfEnvelope() && e.Origin == gone.Origin && e.N == gone.N })
		require.Equal(t, len(with), len(without))
		for i := range with {
			require.Equal(t, appendEvent(nil, &with[i]), appendEvent(nil, &without[i]), "event %d", i)
		}
	})
}

func TestTopFileDecidesTies(t *testing.T) {
	for _, tt := range []struct {
		top, included string
		random        bool
	}{
		{"", "", true},
		{"ties = 'ordered'", "ties = 'random'", false},
		{"ties = 'random'", "ties = 'ordered'", true},
		{"", "ties = 'ordered'", false}, // included like any other key
	} {
		s, err := load.File(scenariotest.Files(
			"top.toml", tt.top+"\nduration = '10s'\ninclude = ['net.toml']\n", "net.toml", tt.included+"\n"+incast), "top.toml")
		require.NoError(t, err)
		ties := "ordered"
		if tt.random {
			ties = "random"
		}
		want := scenariotest.Run(t, scenariotest.MustParse(t, fmt.Sprintf("ties = %q\n%s", ties, incast)), scenarios.Options{}).Digest
		assert.Equal(t, want, scenariotest.Run(t, s, scenarios.Options{}).Digest, "%+v", tt)

		whole, err := assemble.SelfContained(s)
		require.NoError(t, err)
		header, err := run.TraceHeader(s)
		require.NoError(t, err)
		for _, text := range [][]byte{whole.TOML(), []byte(header.ScenarioTOML)} {
			stored, err := load.Bytes(text, "stored.toml")
			require.NoError(t, err)
			assert.Equal(t, want, scenariotest.Run(t, stored, scenarios.Options{}).Digest, "%+v", tt)
		}
	}
}
