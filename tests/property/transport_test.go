package property_test

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/generate"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

// The guarantees in docs/spec/guarantees.md. No generator sets a timer.
// Invariants check in every run that delivery is in order and at most once.
var transportGuarantees = []struct {
	name string
	draw func(*rapid.T) *schema.Scenario
	bug  wrongCode // that breaks the guarantee
}{
	{"everything arrives", lightSessions, giveUpOnSlowPeers},
	{"sessions fill a bottleneck", saturatingSessions, giveUpOnSlowPeers},
	{"all recovers from faults", func(t *rapid.T) *schema.Scenario {
		return troubledSessions(t, anyOf(t, "nodes", 5, 6, 8), anyOf(t, "claims", 80, 10))
	}, neverCatchUp},
}

func TestTransportGuarantees(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, g := range transportGuarantees {
		t.Run(g.name, func(t *testing.T) {
			generate.Check(t, g.draw, func(t *rapid.T, s *schema.Scenario) {
				r := scenariotest.Run(t, s, scenarios.Options{})
				require.Equal(t, scenarios.Passed, r.Verdict, "%+v", r.Expectations)
			})
		})
	}
}

var (
	largeMeshes = flag.Int("large-meshes", testsize.Pick(1, 3), "examples for TestFiftyNodesRecoverWithSessions")
	largeClaims = flag.Int("large-claims", 10, "claims in each of those examples")
)

// All pairs have sessions, so these meshes are too costly for a hundred examples. With -v, the test shows
// how long memory, claims and messages took to recover.
func TestFiftyNodesRecoverWithSessions(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for example := range *largeMeshes {
		s := rapid.Custom(func(t *rapid.T) *schema.Scenario { return troubledSessions(t, 50, *largeClaims) }).Example(example)
		for i := range s.Expects {
			x := &s.Expects[i]
			x.AtEnd, x.Settles, x.By = "", x.AtEnd, s.Duration
		}
		r := scenariotest.Run(t, s, scenarios.Options{})
		var took []time.Duration
		for _, x := range r.Expectations {
			took = append(took, max(0, time.Duration(x.AtNS)-s.Faults[len(s.Faults)-1].Until).Round(time.Second))
		}
		t.Log(s.Routing.Strategy, s.Link.Bandwidth, s.Link.Loss, took)
		assert.Equal(t, scenarios.Passed, r.Verdict, "example %d: %+v", example, r.Expectations)
	}
}

// The properties would prove nothing if fragile protocols passed them too.
func TestTransportGuaranteesCatchWrongCode(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, g := range transportGuarantees {
		t.Run(g.name, func(t *testing.T) {
			for example := range 30 {
				if g.bug.run(t, rapid.Custom(g.draw).Example(example)).Verdict == scenarios.Failed {
					return
				}
			}
			t.Fatal("no example catches it")
		})
	}
}

// giveUpOnSlowPeers makes a session discard its messages after a second of silence.
func giveUpOnSlowPeers(s *schema.Scenario, _ *scenarios.Options) {
	s.Session.Heartbeat = 250 * time.Millisecond
	s.Session.HeartbeatTimeout = time.Second
	s.Session.OnReconnect = "clear"
}

// neverCatchUp keeps nodes from asking for the records that they have missed.
func neverCatchUp(s *schema.Scenario, _ *scenarios.Options) {
	s.Memory = &schema.Memory{Sync: 24 * time.Hour}
}

// sessionDraft is the text of a scenario with sessions. Times are in seconds.
type sessionDraft struct {
	t    *rapid.T
	text strings.Builder
}

func newSessionDraft(t *rapid.T) *sessionDraft {
	d := &sessionDraft{t: t}
	d.add("seed = %d\nsession.enabled = true\nrouting.max_hops = 50", rapid.Uint32().Draw(t, "seed"))
	return d
}

func (d *sessionDraft) add(format string, args ...any) { fmt.Fprintf(&d.text, format+"\n", args...) }

func (d *sessionDraft) addList(key string, tables ...string) {
	d.add("%s = [{ %s }]", key, strings.Join(tables, " }, { "))
}

// addLinks sets all links. A bandwidth or mtu of 0 is unlimited.
func (d *sessionDraft) addLinks(latency, bandwidth float64, mtu int) {
	d.add("link.latency = %q", inSeconds(latency))
	if bandwidth > 0 {
		d.add(`link.bandwidth = "%.0fbit/s"`, bandwidth)
	}
	if mtu > 0 {
		d.add("link.mtu = %d", mtu)
	}
}

func (d *sessionDraft) expect(duration float64, atEnd ...string) *schema.Scenario {
	d.add("duration = %q", inSeconds(duration))
	for _, x := range atEnd {
		d.add("[[expect]]\nat_end = %q", x)
	}
	s, err := load.Bytes([]byte(d.text.String()), "drawn.toml")
	require.NoError(d.t, err)
	return s
}

func inSeconds(s float64) time.Duration { return time.Duration(s * 1e9) }

func anyOf[T any](t *rapid.T, label string, values ...T) T {
	return rapid.SampledFrom(values).Draw(t, label)
}

// segmentsOf returns how many segments a message needs.
func segmentsOf(size, mtu int, bandwidth float64) int {
	limit := 1 << 30
	if bandwidth > 0 {
		limit = max(4000, int(bandwidth/8))
	}
	if mtu > 0 {
		limit = min(limit, mtu)
	}
	const overhead = 493
	return 1 + (size-1)/(limit-overhead)
}

// lightSessions has periodic flows that fill at most half of any link.
func lightSessions(t *rapid.T) *schema.Scenario {
	d := newSessionDraft(t)
	nodes, shape := anyOf(t, "nodes", 2, 3, 5, 8), anyOf(t, "shape", "line", "star")
	latency, bandwidth := anyOf(t, "latency", .001, .02, .1, .6), anyOf(t, "bandwidth", 9600, 64e3, 250e3, 1e6, 1e7, 0)
	size, mtu := anyOf(t, "size", 20, 200, 1000, 5000, 50_000, 1_000_000), anyOf(t, "mtu", 0, 1280, 1500, 9000)
	d.add("topology = { kind = %q, nodes = %d }", shape, nodes)
	d.addLinks(latency, bandwidth, mtu)

	var pairs [][2]int
	for i := range nodes * nodes {
		if from, to := i/nodes, i%nodes; from != to {
			pairs = append(pairs, [2]int{from, to})
		}
	}
	flows := min(len(pairs), anyOf(t, "flows", 1, 3, 10, 30), 1_000_000/size)
	const heartbeats = 240 // bit/s
	if bandwidth > 0 {
		flows = min(flows, int(bandwidth/(4*heartbeats)))
	}
	pairs = rapid.Permutation(pairs).Draw(t, "pairs")[:flows]

	segments, hops := float64(segmentsOf(size, mtu, bandwidth)), float64(nodes-1)
	if shape == "star" {
		hops = 2
	}
	roundTrip, interval := 2*hops*latency, 0.05
	if bandwidth > 0 {
		d.add("link.queue = %s", anyOf(t, "queue", `"unlimited"`, "20"))
		bits, sharing := 8*(float64(size)+800*segments), float64(flowsOnBusiestLink(shape, nodes, pairs))
		roundTrip += hops * bits / segments / bandwidth
		interval = max(interval, sharing*bits/(bandwidth/2-sharing*heartbeats))
	}
	interval = max(interval, roundTrip/4, roundTrip*segments/32)
	count := max(2, min(100, 1500/flows/int(segments)))
	var traffic []string
	for _, p := range pairs {
		traffic = append(traffic, fmt.Sprintf(`from = "n%d", to = "n%d", arrivals = "periodic", interval = %q, count = %d, size = %d`,
			p[0], p[1], inSeconds(interval), count, size))
	}
	d.addList("traffic", traffic...)
	return d.expect(float64(count+1)*interval+60+10*roundTrip, fmt.Sprint("traffic.delivered == ", count*flows))
}

func flowsOnBusiestLink(shape string, nodes int, pairs [][2]int) int {
	flows := make([]int, nodes) // by the higher end of the link
	for end := 1; end < nodes; end++ {
		for _, p := range pairs {
			low, high := min(p[0], p[1]), max(p[0], p[1])
			if shape == "line" && low < end && end <= high || shape == "star" && (end == low || end == high) {
				flows[end]++
			}
		}
	}
	return slices.Max(flows)
}

// saturatingSessions offers a bottleneck 160 % of its capacity.
func saturatingSessions(t *rapid.T) *schema.Scenario {
	d := newSessionDraft(t)
	senders, bandwidth := anyOf(t, "senders", 1, 2, 4, 8), anyOf(t, "bandwidth", 9600, 64e3, 250e3, 1e6, 1e7)
	size, mtu := anyOf(t, "size", 20, 100, 200, 1000, 5000, 50_000), anyOf(t, "mtu", 0, 1280, 1500, 9000)
	segments := segmentsOf(size, mtu, bandwidth)
	perMessage := float64(8*(size+400*segments)) / bandwidth
	latency := min(anyOf(t, "latency", .002, .02, .1, .6), 10*perMessage/float64(segments))
	d.add(`topology = { kind = "star", nodes = %d }`, senders+2)
	d.addLinks(.001, 0, mtu)
	d.addList("links", fmt.Sprintf(`between = ["n0", "n1"], bandwidth = "%.0fbit/s", latency = %q, queue = %s`,
		bandwidth, inSeconds(latency), anyOf(t, "queue", "32", "100", `"unlimited"`)))
	d.addList("traffic", fmt.Sprintf(`from = { all_but = ["n0", "n1"] }, to = "n1", interval = %q, size = %d`,
		inSeconds(perMessage*float64(senders)/1.6), size))
	const window = 256 // segments of each session may have arrived, but wait behind a gap when the run ends
	capacity := max(30*senders, (3000+window*senders)/segments)
	return d.expect(perMessage*float64(capacity), fmt.Sprint("10 * traffic.delivered >= ", 7*capacity))
}

// troubledSessions has messages, claims and records during faults. n0 to n3 are the receiver, authors and
// witnesses, so they keep their state.
func troubledSessions(t *rapid.T, nodes, claims int) *schema.Scenario {
	d := newSessionDraft(t)
	lengths, deadline := []int{2, 15, 30, 60, 600}, 300
	bandwidth := anyOf(t, "bandwidth", 250e3, 1e6, 0)
	if nodes == 50 {
		if bandwidth > 0 { // n0 may have to ask every peer about every claim, one question per turn
			deadline += claims * nodes * nodes * 6400 / int(bandwidth)
		}
		lengths = lengths[:4]
		d.add(`topology = { kind = "small_world", nodes = 50, k = 4, rewire = "30%%" }`)
		d.add("routing.strategy = %q", anyOf(t, "strategy", "link_state", "distance_vector"))
	} else {
		d.add("topology = { kind = %q, nodes = %d }", anyOf(t, "shape", "line", "ring", "star"), nodes)
		d.add("routing.strategy = %q", anyOf(t, "strategy", "link_state", "distance_vector", "shortest_path"))
	}
	d.addLinks(anyOf(t, "latency", .001, .02, .1), bandwidth, anyOf(t, "mtu", 1500, 0))
	d.add("link.loss = %q", anyOf(t, "loss", "5%", "2%", "0%"))
	d.add("session.read_interval = %q", anyOf(t, "time to read", "0s", "200ms"))
	d.add(`handshake.auto = "all"`)
	d.addList("knowledge.facts", `id = "charter", domain = "common", known_by = "*"`, `id = "news", domain = "news", known_by = "n1..n3"`)

	var faults []string
	end := 40
	for range rapid.IntRange(1, 3).Draw(t, "faults") {
		node := rapid.IntRange(0, nodes-1).Draw(t, "node")
		kinds := []string{
			`kind = "isolate", nodes = "n%d"`, `kind = "pause", nodes = "n%d"`, `kind = "crash", nodes = "n%d"`,
			`kind = "partition", oneway = true, groups = [["n%d"], ["*"]]`, `kind = "partition", oneway = true, groups = [["*"], ["n%d"]]`,
		}
		if node > 3 {
			kinds = slices.Insert(kinds, 0, `kind = "crash", lose = "state", nodes = "n%d"`)
		}
		at := end + rapid.IntRange(1, 10).Draw(t, "gap")
		end = at + anyOf(t, "length", lengths...)
		faults = append(faults, fmt.Sprintf(anyOf(t, "fault", kinds...)+`, at = "%ds", until = "%ds"`, node, at, end))
	}
	d.addList("fault", faults...)
	d.add(`allow_warnings = ["unsent_claims"]`) // the faults may stop the sender, and the guarantee covers only what it sends
	spread := func(count int) string {
		return fmt.Sprintf(`, arrivals = "periodic", interval = %q, start = "30s", stop = "%ds"`, inSeconds(float64(end-30)/float64(count)), end)
	}
	d.addList("traffic",
		`kind = "facts", domain = "common", to = "each", arrivals = "periodic", interval = "1s", start = "10s", count = 1`,
		`kind = "claims", domain = "news", from = "n1", to = "n0"`+spread(claims),
		`kind = "reflections", from = "n2"`+spread(40),
		fmt.Sprint("size = ", anyOf(t, "size", 20, 200, 3000))+spread(20))
	return d.expect(float64(end+deadline), "memory.completeness == 1", "claims.accepted == claims.sent", "traffic.in_flight == 0")
}
