package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// A reader needs no second look at the scenario to see what went wrong, or what a suggested change replaces.
func TestAFailedRunExplainsItsTerms(t *testing.T) {
	testsize.FullOnly(t)
	const (
		line = `version = 5
duration = "6s"
topology = { kind = "line", nodes = 4 }
`
		messages = `traffic = [{ from = "n0", to = "n3", size = 1000, arrivals = "periodic", interval = "100ms", stop = "3s" }]
`
		requests = `traffic = [{ kind = "requests", from = "n0", to = "n3", arrivals = "periodic", interval = "500ms", stop = "3s" }]
`
		splitByTwo = `version = 5
duration = "3s"
topology = { kind = "KIND", nodes = 7 }
fault = [{ kind = "crash", nodes = "n2", at = "2s" }, { kind = "link_down", links = ["n5-n6"], at = "1s" }]
expect = [{ stays = "route('n3', 'n0').up", from = "500ms" }]`
		allArrive = `expect = [{ at_end = "traffic.availability == 1" }]`
	)
	for name, c := range map[string]struct {
		scenario string
		want     []string
	}{
		"a slow link": {
			scenario: line + messages + `expect = [{ at_end = "traffic.latency_ns.max < '100ms'" }]
fault = [{ name = "slow", kind = "link_set", links = ["n1->n2"], set = { bandwidth = "50kbit/s" }, at = "1s", until = "2s" },
  { kind = "clock_skew", nodes = "n3", offset = "1ms", at = "1s" }]`,
			want: []string{
				`the slowest message took \S+, of which it waited \S+ in the queue of the link n1 → n2`,
				`link_set "slow" from 1s to 2s: links = \["n1->n2"\], set.bandwidth = "50kbit/s"`,
			},
		},
		"a delayed response": {
			scenario: line + requests + `expect = [{ at_end = "traffic.requests.round_trip_ns.max < '200ms'" }]
fault = [{ kind = "clog", links = ["n2->n1"], delay = "400ms", at = "1s", until = "2s" }]`,
			want: []string{`the longest round trip took \S+, of which it spent 4\d\dms on the link n2 → n1`},
		},
		"a lost request": {
			scenario: line + requests + `expect = [{ at_end = "traffic.requests.unanswered == 0" }]
adversary = [{ nodes = "n2", behaviour = "blackhole", at = "2s" }]`,
			want: []string{
				`the oldest unanswered request had its last drop at 2\S*s: n2, an adversary, drops it`,
				`the scenario gives n2 the behaviour "blackhole" from 2s`,
			},
		},
		"a long path": {
			scenario: line + messages + `expect = [{ always = "envelope.hops <= 2" }]`,
			want:     []string{`had taken the path n0 → n1 → n2 → n3`},
		},
		"the settings of a link": {
			scenario: line + messages + `links = [{ between = ["n1", "n2"], mtu = 500 }]
` + allArrive,
			want: []string{`the scenario sets links\[0\].mtu = 500`},
		},
		"a default that follows another key": {
			scenario: line + messages + `session = { enabled = true, heartbeat = "100ms", heartbeat_timeout = "500ms" }
fault = [{ kind = "hold", links = ["n2->n1"], at = "2s", until = "4s" }]
expect = [{ stays = "session('n0', 'n3').up", from = "1s" }]`,
			want: []string{`sets session.heartbeat = "100ms", and the default is "10s"`, `"500ms", and the default is "40s"`, `, taken together`,
				`the change costs no deliveries`, `add --set session.heartbeat=10s --set session.heartbeat_timeout=40s`},
		},
		"a setting of one node": {
			scenario: line + messages + `node = [{ id = "n1", start = "1h" }]
` + allArrive,
			want: []string{`to try it, remove start from node n1\n`},
		},
		"a split that needs two faults": {
			scenario: strings.Replace(splitByTwo, "KIND", "ring", 1),
			want:     []string{`split +the crash of n2 and the failure of n5<->n6 cut off`},
		},
		"a split that needs one of two faults": {
			scenario: strings.Replace(splitByTwo, "KIND", "line", 1),
			want:     []string{`split +the crash of n2 cuts off n0, n1\n`},
		},
		"a full send queue": {
			scenario: line + messages + `session = { enabled = true, max_queue = 2 }
fault = [{ kind = "link_down", links = ["n1-n2"], at = "1s", until = "3s" }]
` + allArrive,
			want: []string{`the send queue stayed full for 100ms`},
		},
		"a default that --set can spell out": {
			scenario: `version = 5
duration = "8s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", hello_interval = "100ms", dead_interval = "5s" }
fault = [{ name = "cut", kind = "partition", groups = [["n0"], ["n1"]], at = "2s" }]
expect = [{ settles = "route('n0', 'n1').up", after = "cut", limit = "2s" }]`,
			want: []string{`dead_interval = "5s", and the default is "1s"; to try it, add --set routing.dead_interval=1s\n`},
		},
		"a better network": {
			scenario: line + messages + `link.latency = "50ms"
expect = [{ at_end = "traffic.latency_ns.max < '100ms'" }]`,
			want: []string{`the slowest message took 150ms\n`, `this change of link.latency is not a fix`},
		},
		"two kinds of loss": {
			scenario: line + `traffic = [{ from = ["n0", "n1"], to = "n3", arrivals = "periodic", interval = "100ms", stop = "3s" }]
fault = [{ kind = "crash", nodes = "n1", at = "1s", until = "2s" }]
` + allArrive,
			want: []string{`messages were not sent:\n.*\n.*deliveries are missing:\n +\d+ × `},
		},
		"a costly fix": {
			scenario: line + messages + `adversary = [{ nodes = "n2", behaviour = "blackhole", at = "1s", until = "2s" }]
` + allArrive,
			want: []string{`session.enabled = true(?s:.*)side effect the mean latency of delivered messages grows \d+-fold`},
		},
		"a setting that caps its metric": {
			scenario: line + `radio = { preset = "wifi" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "500ms" }]
routing.strategy = "link_state"
fault = [{ kind = "partition", groups = [["n0"], ["n1"]], at = "3s", until = "4s" }]
expect = [{ at_end = "radio.retries <= 6" }]`,
			want: []string{`frames repeated an earlier one`, `side effect the setting radio.retries limits the metric of the same name`},
		},
		"a missed deadline that the check has timed": {
			scenario: line + `routing.strategy = "link_state"
fault = [{ name = "f", kind = "link_down", links = ["n1-n2"], at = "1s", until = "2s" }]
expect = [{ settles = "route('n0', 'n3').up", after = "f", limit = "1ms" }]`,
			want: []string{`after its deadline, and true again from .*\n(  (cause| {5}).*\n)*  (split|trigger|fix) `},
		},
		"a missed deadline": {
			scenario: line + `fault = [{ kind = "link_down", links = ["n1-n2"], at = "0s", until = "3s" }]
expect = [{ eventually = "route('n0', 'n3').up", by = "2s" }]`,
			want: []string{`late +it becomes true at 3s, after its deadline\n  trigger +it passes without`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := meshsimReading(c.scenario, "run", "-", "--out", t.TempDir())
			assert.Equal(t, exitFailed, got.status, got.stderr)
			for _, want := range c.want {
				assert.Regexp(t, want, got.stdout)
			}
		})
	}
}
