package verdicts_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// The run of a drawnMesh.
const (
	drawnWarmUp = 4 * time.Second
	drawnEnd    = 40 * time.Second
)

// drawnMesh is a scenario in the terms of the recount, which shares no code with the meter.
type drawnMesh struct {
	nodes  int
	links  [][2]int
	faults []drawnFault
	text   string
}

type drawnFault struct {
	kind      string
	link      [2]int // a fault of a node has it twice
	at, until time.Duration
}

func drawMesh(t *rapid.T) (m drawnMesh) {
	m.nodes = rapid.IntRange(4, 6).Draw(t, "nodes")
	for n := range m.nodes {
		m.links = append(m.links, [2]int{n, (n + 1) % m.nodes})
	}
	if rapid.Bool().Draw(t, "chord") {
		m.links = append(m.links, [2]int{0, 2})
	}
	var b strings.Builder
	fmt.Fprintf(&b, "version = 5\nduration = '%v'\nmeasure.warmup = '%v'\ntopology.kind = 'links'\nlink.loss = '%d%%'\nrouting = { %s }\n",
		drawnEnd, drawnWarmUp, rapid.SampledFrom([]int{0, 5}).Draw(t, "loss"), rapid.SampledFrom([]string{
			"strategy = 'link_state', dead_interval = '6s'", "strategy = 'distance_vector', dead_interval = '5s'",
			"strategy = 'shortest_path'", "strategy = 'flood', max_hops = 2",
		}).Draw(t, "routing"))
	fmt.Fprintf(&b, "seed = %d\ntraffic = [{ from = 'n0', to = 'each', interval = '200ms', arrivals = '%s' }, { from = 'n2', to = 'n1', interval = '300ms' }]\n",
		rapid.IntRange(1, 99).Draw(t, "seed"), rapid.SampledFrom([]string{"periodic", "poisson"}).Draw(t, "arrivals"))
	b.WriteString("expect = [{ at_end = \"traffic.outage_ns <= '4s'\" }]\n")
	for _, l := range m.links {
		fmt.Fprintf(&b, "[[links]]\nbetween = ['n%d', 'n%d']\n", l[0], l[1])
	}
	for i := range rapid.IntRange(1, 3).Draw(t, "faults") {
		f := drawnFault{kind: rapid.SampledFrom([]string{"partition", "crash", "link_down", "one_way", "link_set"}).Draw(t, "kind")}
		f.link = rapid.SampledFrom(m.links).Draw(t, "link")
		f.at = time.Duration(rapid.IntRange(5, 25).Draw(t, "at"))*time.Second + time.Duration(70+i)*time.Millisecond
		f.until = f.at + time.Duration(12-rapid.IntRange(0, 11).Draw(t, "brevity"))*time.Second
		fmt.Fprintf(&b, "[[fault]]\nkind = '%s'\nat = '%v'\nuntil = '%v'\n", strings.Replace(f.kind, "one_way", "link_down", 1), f.at, f.until)
		switch f.kind {
		case "one_way":
			fmt.Fprintf(&b, "links = ['n%d->n%d']\n", f.link[1], f.link[0])
		case "partition":
			fmt.Fprintf(&b, "groups = [['n%d'], ['n%d']]\n", f.link[0], f.link[1])
		case "crash":
			f.link[1] = f.link[0]
			fmt.Fprintf(&b, "nodes = 'n%d'\n", f.link[0])
		case "link_set":
			b.WriteString("set.loss = '30%'\n")
			fallthrough
		default:
			fmt.Fprintf(&b, "links = ['n%d-n%d']\n", f.link[0], f.link[1])
		}
		m.faults = append(m.faults, f)
	}
	m.text = b.String()
	return m
}

// period counts the changes up to a time.
func (m drawnMesh) period(t time.Duration) (n int) {
	for _, f := range m.faults {
		for _, change := range []time.Duration{f.at, f.until} {
			if change <= t {
				n++
			}
		}
	}
	return n
}

func (m drawnMesh) hasSteadyPath(from, to sim.NodeID, t time.Duration) bool {
	links := slices.Clone(m.links)
	for _, f := range m.faults {
		if f.at > t || f.until <= t {
			continue
		}
		if f.kind == "link_set" {
			return false
		}
		links = slices.DeleteFunc(links, func(l [2]int) bool { return l == f.link || f.kind == "crash" && slices.Contains(l[:], f.link[0]) })
	}
	reached := map[int]bool{int(from): true}
	for range m.nodes {
		for _, l := range links {
			either := reached[l[0]] || reached[l[1]]
			reached[l[0]], reached[l[1]] = either, either
		}
	}
	return reached[int(to)]
}

type streamKey struct {
	flow     string
	from, to sim.NodeID
}

// row is a row of the table deliveries.
type row struct {
	sent, arrived time.Duration // arrived is 0 if it didn't
	atRandom      bool
}

// rowsSink returns a sink that fills rows, and the function that completes them.
func rowsSink(nodes int, rows map[streamKey][]row) (trace.Sink, func()) {
	tracker := delivery.NewTracker(nodes, 1<<20, delivery.Hooks[row]{
		OnDelivered: func(m *delivery.Message[row], e *trace.Event) { m.Data.arrived = time.Duration(e.T) },
		OnEnded: func(m *delivery.Message[row]) {
			m.Data.sent, m.Data.atRandom = time.Duration(m.Sent), m.Lost() > 0 && m.Cause(m.Destination) == trace.Loss.LossCause()
			if key := (streamKey{m.Flow.Name, m.Origin, m.Destination}); m.Data.sent >= drawnWarmUp {
				rows[key] = append(rows[key], m.Data)
			}
		},
	})
	return tracker, tracker.Finish
}

// silencesOf applies the steps 1 to 5 of the specification to a stream, and counts the trials and misses of step 6.
func (m drawnMesh) silencesOf(key streamKey, rows []row) (silences [][]time.Duration, trials, misses float64) {
	cuts := []time.Duration{0, drawnEnd + 1}
	for _, r := range rows {
		if r.arrived > 0 {
			cuts = append(cuts, r.arrived)
		}
	}
	slices.Sort(cuts)
	for i, end := range cuts[1:] {
		between := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.sent < cuts[i] || r.sent >= end })
		if len(between) == 0 {
			continue
		}
		byPeriod := map[int][]time.Duration{}
		for _, r := range between[:len(between)-1] {
			if !r.atRandom && m.hasSteadyPath(key.from, key.to, r.sent) {
				byPeriod[m.period(r.sent)] = append(byPeriod[m.period(r.sent)], r.sent)
			}
		}
		for _, silence := range byPeriod {
			silences = append(silences, silence)
		}
		isBetweenArrivals := i > 0 && end <= drawnEnd
		if isBetweenArrivals && m.period(cuts[i]) == m.period(end) && m.hasSteadyPath(key.from, key.to, end) {
			trials++
			misses += float64(len(byPeriod))
		}
	}
	return silences, trials, misses
}

// recount returns the figure, and the longest silence even if it may be chance.
func (m drawnMesh) recount(rows map[streamKey][]row) (figure, longestSilence time.Duration) {
	flowTrials, flowMisses := map[string]float64{}, map[string]float64{}
	for key := range rows {
		_, trials, misses := m.silencesOf(key, rows[key])
		flowTrials[key.flow] += trials
		flowMisses[key.flow] += misses
	}
	for key := range rows {
		silences, trials, misses := m.silencesOf(key, rows[key])
		p := max((flowMisses[key.flow]+1)/(flowTrials[key.flow]+2), misses/(trials+2))
		for _, sent := range silences {
			n := len(sent)
			if longestSilence = max(longestSilence, sent[n-1]-sent[0]); n < 3 || math.Pow(p, float64(n)) > 1e-9 {
				continue
			}
			var pauses []time.Duration
			for i := range n - 1 {
				pauses = append(pauses, sent[i+1]-sent[i])
			}
			slices.Sort(pauses)
			figure = max(figure, sent[n-1]-sent[0]-pauses[n-2]+pauses[n-3])
		}
	}
	return figure, longestSilence
}

// requireAgreement compares a run with the recount, and returns the length of its longest outage.
func (m drawnMesh) requireAgreement(t rapid.TB) (measured time.Duration) {
	onlyWithPath := scenarios.WithSet(`allow_warnings=["cut_off"]`) // outage_cuts_test.go has the other outages
	s, err := load.Bytes([]byte(m.text), "drawn.toml", onlyWithPath)
	require.NoError(t, err, m.text)
	rows := map[streamKey][]row{}
	sink, finish := rowsSink(m.nodes, rows)
	result := scenariotest.Run(t, s, scenarios.Options{Sinks: []trace.Sink{sink}}).Expectations[0]
	finish()

	if longest := result.Outage.Longest; longest != nil {
		measured = longest.Length
	}
	figure, longestSilence := m.recount(rows)
	require.Equal(t, figure, measured, m.text)
	require.Equal(t, figure > 4*time.Second, result.Verdict == scenarios.Failed, m.text)
	if longestSilence > 4*time.Second {
		require.NotEqual(t, scenarios.Passed, result.Verdict, m.text)
	}
	return measured
}

func TestOutageAgainstRecount(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	outages := 0
	rapid.Check(t, func(t *rapid.T) {
		if drawMesh(t).requireAgreement(t) > 0 {
			outages++
		}
	})
	require.GreaterOrEqual(t, outages, 2, "too few meshes had an outage")
}

// At one end of this outage, n0->n1 loses a message by chance. The cut of n1->n0 is not to blame for that.
func TestRandomLossOppositeACutDoesNotProlongAnOutage(t *testing.T) {
	t.Parallel()
	m := drawnMesh{
		nodes: 4,
		links: [][2]int{{0, 1}, {1, 2}, {2, 3}, {3, 0}},
		faults: []drawnFault{
			{"partition", [2]int{1, 2}, 22070 * time.Millisecond, 34070 * time.Millisecond},
			{"one_way", [2]int{0, 1}, 21071 * time.Millisecond, 27071 * time.Millisecond},
		},
		text: `seed = 5
duration = "40s"
measure.warmup = "4s"
topology.kind = "links"
links = [{ between = ["n0", "n1"] }, { between = ["n1", "n2"] }, { between = ["n2", "n3"] }, { between = ["n3", "n0"] }]
link.loss = "5%"
routing = { strategy = "distance_vector", dead_interval = "5s" }
traffic = [{ from = "n0", to = "each", interval = "200ms", arrivals = "periodic" }, { from = "n2", to = "n1", interval = "300ms" }]
fault = [
  { kind = "partition", groups = [["n1"], ["n2"]], at = "22.07s", until = "34.07s" },
  { kind = "link_down", links = ["n1->n0"], at = "21.071s", until = "27.071s" },
]
expect = [{ at_end = "traffic.outage_ns <= '4s'" }]
`,
	}
	require.Equal(t, 3200*time.Millisecond, m.requireAgreement(t))
}

// The sender records a loss, but the receiver records corruption. Either is an outage if it hits every packet.
func TestTotalLossInOneDirectionIsAnOutage(t *testing.T) {
	t.Parallel()
	for _, routing := range []string{`strategy = "shortest_path"`, `strategy = "flood", max_hops = 2`} {
		for _, harm := range []string{"loss", "corrupt"} {
			text := fmt.Sprintf(`duration = "10s"
topology = { kind = "ring", nodes = 5 }
routing = { %s }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "link_set", links = ["n0->n1"], set.%s = "100%%", at = "4s" }]
expect = [{ at_end = "traffic.outage_ns <= '4s'" }]
`, routing, harm)
			s, err := load.Bytes([]byte(text), "cut.toml")
			require.NoError(t, err, text)
			require.Equal(t, scenarios.Failed, scenariotest.Run(t, s, scenarios.Options{}).Expectations[0].Verdict, text)
		}
	}
}
