package features_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/gonum/stat"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/analysis"
)

// symmetricCase is a scenario in which one of several interchangeable nodes, SUBJECT, has a role.
type symmetricCase struct {
	name     string
	toml     string
	subjects [2]string // those that key order treats most differently
	measure  func(t *testing.T, s *schema.Scenario, subject string) float64
}

// sample returns the mean of the measure over seeds, and its standard error.
func (c *symmetricCase) sample(t *testing.T, ties, subject string, seeds int) (mean, stdErr float64) {
	text := fmt.Sprintf("version = 5\nties = %q\n%s", ties, strings.ReplaceAll(c.toml, "SUBJECT", subject))
	s, err := load.Bytes([]byte(text), "choices.toml")
	require.NoError(t, err)
	values := make([]float64, seeds)
	for i := range values {
		s.Seed = sim.Seed(i + 1)
		values[i] = c.measure(t, s, subject)
	}
	mean, deviation := stat.MeanStdDev(values, nil)
	return mean, stat.StdErr(deviation, float64(seeds))
}

// With random ties, the mean over seeds is the same whichever node has the role. The control
// shows that the same tolerance detects the bias of key order.
func TestNamesDoNotDecideChoices(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []symmetricCase{
		blackholeOnTorus("shortest_path"), blackholeOnTorus("link_state"), blackholeOnTorus("distance_vector"),
		{"adaptive next hops", adaptiveDiamond, [2]string{"n1", "n3"}, forwardedBySubject},
		{"votes on claims", pollMesh + liarsClaim, [2]string{"n1", "n8"}, falseClaimsAccepted},
		{"votes on facts", pollMesh + strangerProposes, [2]string{"n1", "n8"}, arrivalsAtSubject("FACT_PROPOSE")},
		{"broadcasts through an uplink", narrowUplink + "[[traffic]]\nfrom = 'n0'\nto = '*'\ninterval = '1s'\ncount = 4", [2]string{"n1", "n8"}, arrivalsAtSubject("MESSAGE")},
		{"hellos through an uplink", narrowUplink + "[routing]\nstrategy = 'link_state'", [2]string{"n1", "n8"}, arrivalsAtSubject("ROUTE_HELLO")},
		{"handshakes through an uplink", narrowUplink + "[handshake]\nauto = 'all'\nretry = '10s'", [2]string{"n1", "n8"}, arrivalsAtSubject("HELLO")},
		{"introductions through an uplink", narrowUplink + "[handshake]\nretry = '10s'\n[trust]\nanchors = 'n0..n8'\nintroductions = 'tell'\npacing = false", [2]string{"n1", "n8"}, arrivalsAtSubject("INTENT")},
		{"adverts for a new neighbour", lateLeaf("link_state", 20, 10), [2]string{"n10", "n9"}, routesToSubject},
		{"vectors for a new neighbour", lateLeaf("distance_vector", 36, 1), [2]string{"n10", "n9"}, routesToSubject},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			a, errA := c.sample(t, "random", c.subjects[0], 40)
			b, errB := c.sample(t, "random", c.subjects[1], 40)
			tolerance := 3 * math.Hypot(errA, errB)
			assert.InDelta(t, a, b, tolerance, "random ties")
			assert.Positive(t, min(a, b))

			a, _ = c.sample(t, "ordered", c.subjects[0], 5)
			b, _ = c.sample(t, "ordered", c.subjects[1], 5)
			assert.Greater(t, math.Abs(a-b), tolerance, "ordered ties")
		})
	}
}

// blackholeOnTorus counts the pairs of nodes whose path crosses the subject.
func blackholeOnTorus(strategy string) symmetricCase {
	return symmetricCase{"blackhole with " + strategy, fmt.Sprintf(`
duration = "4s"
topology = { kind = "torus", rows = 4, columns = 4 }
link = { latency = "10ms" }
routing = { strategy = %q }
traffic = [{ to = "each", arrivals = "periodic", interval = "100ms", start = "3500ms", count = 1 }]
adversary = [{ nodes = "SUBJECT", behaviour = "blackhole" }]
`, strategy), [2]string{"n0", "n9"}, func(t *testing.T, s *schema.Scenario, _ string) float64 {
		return float64(16*15 - scenariotest.Run(t, s, scenarios.Options{}).Metrics.Traffic.Delivered)
	}}
}

// adaptiveDiamond has two equally good paths, through n1 and n3.
const adaptiveDiamond = `
duration = "2s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "adaptive" }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
`

func forwardedBySubject(t *testing.T, s *schema.Scenario, subject string) (n float64) {
	m, err := topology.New(s)
	require.NoError(t, err)
	record := &analysis.Recording{}
	scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{record}})
	for _, e := range record.Events {
		if e.Kind == trace.EnvelopeForwarded && m.Nodes[e.Node].ID == subject {
			n++
		}
	}
	return n
}

// pollMesh is a full mesh in which n0 does not know the fact, and has to ask its anchors.
const pollMesh = `
duration = "2s"
topology = { kind = "full", nodes = 10 }
knowledge.facts = [{ id = "budget", domain = "money", known_by = "n1..n9" }]
`

// liarsClaim has a false claim of n9, which the subject confirms. A quorum is one vote.
const liarsClaim = `
trust = { quorum = 1, anchors = "n0..n9" }
handshake = { auto = "all" }
traffic = [{ kind = "claims", domain = "money", from = "n9", to = "n0", interval = "100ms", start = "1s", count = 1 }]
adversary = [{ nodes = ["n9", "SUBJECT"], behaviour = "lie", domain = "money" }]
`

const strangerProposes = `
trust = { quorum = 1, anchors = "n0..n8" }
handshake = { auto = "all" }
traffic = [{ kind = "facts", domain = "money", from = "n9", to = "n0", interval = "100ms", start = "1s", count = 1 }]
`

// narrowUplink is a star whose hub n0 drops all but the first few copies of a burst.
const narrowUplink = `
duration = "5s"
topology = { kind = "star", nodes = 9 }
node = [{ id = "n0", uplink = { bandwidth = "1Mbit/s", queue = 3 } }]
`

// lateLeaf is a star whose leaf n1 starts late, behind a link that drops the end of a burst.
func lateLeaf(strategy string, nodes, queue int) string {
	return fmt.Sprintf(`
duration = "6s"
topology = { kind = "star", nodes = %d }
routing = { strategy = %q, advertise_interval = "1m" }
node = [{ id = "n1", start = "3s" }]
links = [{ from = "n0", to = "n1", bandwidth = "1Mbit/s", queue = %d }]
`, nodes, strategy, queue)
}

// routesToSubject counts the routes to the subject that n1 learns.
func routesToSubject(t *testing.T, s *schema.Scenario, subject string) (n float64) {
	node := nodeNamed(t, s, subject)
	events, _ := scenariotest.Record(t, s, trace.RouteChanged)
	for _, e := range events {
		if e.Node == 1 && e.Destination == node {
			n++
		}
	}
	return n
}

func nodeNamed(t *testing.T, s *schema.Scenario, name string) sim.NodeID {
	m, err := topology.New(s)
	require.NoError(t, err)
	node, _ := m.Lookup(name)
	return node
}

func falseClaimsAccepted(t *testing.T, s *schema.Scenario, _ string) float64 {
	return float64(scenariotest.Run(t, s, scenarios.Options{}).Metrics.Claims.FalseAccepted)
}

// arrivalsAtSubject counts the messages of a type that the subject gets from n0.
func arrivalsAtSubject(typ string) func(*testing.T, *schema.Scenario, string) float64 {
	return func(t *testing.T, s *schema.Scenario, subject string) (n float64) {
		node := nodeNamed(t, s, subject)
		events, _ := scenariotest.Record(t, s, trace.EnvelopeDelivered)
		for _, e := range events {
			if e.Type == typ && e.Origin == 0 && e.Node == node {
				n++
			}
		}
		return n
	}
}
