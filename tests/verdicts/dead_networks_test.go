package verdicts

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace/metricdef"
	"meshsim/verdict/expect"
)

const messagesAndRequests = `
[[traffic]]
from = "n1"
to = "n2"
arrivals = "periodic"
interval = "250ms"
deadline = "1s"
[[traffic]]
kind = "requests"
from = "n2"
to = "n1"
arrivals = "periodic"
interval = "250ms"
deadline = "1s"
`

// withLiar has handshakes, an anchor, and true and false claims.
const withLiar = `
routing.strategy = "shortest_path"
handshake.auto = "neighbours"
trust = { settle = "1s", anchors = ["n1"] }
knowledge.facts = [{ id = "f", known_by = "*" }]
knowledge.sources = [{ uri = "s", tier = "high", says = ["f"] }]
adversary = [{ nodes = "n3", behaviour = "lie" }]
[[traffic]]
kind = "facts"
from = ["n2", "n3"]
to = "n0"
arrivals = "periodic"
interval = "200ms"
start = "1s"
[[traffic]]
kind = "claims"
source = "s"
from = ["n1", "n3"]
to = "n0"
arrivals = "periodic"
interval = "400ms"
start = "500ms"
`

// withRecords has a node that must catch up.
const withRecords = `
memory.sync_interval = "1s"
[[traffic]]
kind = "reflections"
from = "n0"
arrivals = "periodic"
interval = "2s"
start = "500ms"
[[fault]]
kind = "crash"
nodes = "n4"
at = "400ms"
until = "600ms"
`

const withIntents = `
[[traffic]]
type = "HCP_INTENT"
from = "n1"
to = "n2"
arrivals = "periodic"
interval = "500ms"
`

// healthyNetworks together exercise every metric.
var healthyNetworks = []struct {
	name, keys string
	metrics    []string // parts of the names to check; nil for all
}{
	{"plain", withLiar, nil},
	{"sessions", "session.enabled = true" + withLiar, nil},
	{"records", withRecords, []string{"memory."}},
	{"intents", withIntents, []string{"consent."}},
	{"stores", `routing.strategy = "epidemic"`, []string{"store.", "drops."}},
	{"radios", "routing.strategy = \"shortest_path\"\nradio.preset = \"ieee802154\"", []string{"radio.", "drops."}},
}

// naturalCheck requires a metric to be about as good as in a healthy run.
type naturalCheck struct {
	metric string
	schema.Expect
}

// naturalChecks returns two checks for each metric that has a good direction and a value.
func naturalChecks(healthy *scenarios.Result, only []string) (all []naturalCheck) {
	table := expect.NewTable(nil)
	table.Include(func(string, expect.Subject) bool { return true })
	for i, value := range table.Values(&healthy.Metrics) {
		name := table.Names[i]
		if value == nil || !hasDirection(name) || only != nil && !containsAny(name, only...) {
			continue
		}
		row := metricdef.OfName(name)
		expr := fmt.Sprintf("%s <= 1.2 * %v", name, value)
		switch {
		case value == true:
			expr = name
		case row.Good == metricdef.Higher && fmt.Sprint(value) == "0":
			continue
		case name == "trust.levels.trusted" || name == "trust.trusted_ratio" || name == "trust.met": // anchors provide most of these pairs
			expr = fmt.Sprintf("%s >= %v", name, value)
		case row.Good == metricdef.Higher:
			expr = fmt.Sprintf("%s >= 0.9 * %v", name, value)
		}
		all = append(all, naturalCheck{name, schema.Expect{Name: "at_end " + expr, AtEnd: expr}})
		switch {
		case name == "trust.converged_at_ns", strings.HasSuffix(name, ".out_of_hops"): // only at_end can read them
		case needsTime(name):
			all = append(all, naturalCheck{name, schema.Expect{Name: "stays " + expr, Stays: expr, From: 9500 * time.Millisecond}})
		default:
			all = append(all, naturalCheck{name, schema.Expect{Name: "always " + expr, Always: expr}})
		}
	}
	return all
}

// hasDirection excludes the numbers that only describe the sample of a distribution.
func hasDirection(name string) bool {
	return metricdef.OfName(name).Good != metricdef.Neither && !containsAny(name, "_ns.count", "_ns.censored", "_ns.sum")
}

// needsTime reports whether a metric is worse early in a healthy run, so that no user would
// check its final value with always. Such metrics are totals, goals and averages.
func needsTime(name string) bool {
	row := metricdef.OfName(name)
	if row.Good == metricdef.Higher {
		return row.Range != metricdef.Fraction || !strings.HasPrefix(name, "traffic.")
	}
	return containsAny(name, "missed_liars", "behind", ".min", ".mean", ".p50", ".p9", "per_message", "_ratio", "radio.duty", "radio.busy")
}

func containsAny(name string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(name, part) })
}

// judge returns the results of the checks. Times get a run of their own, because a check on loss
// would excuse them for ignoring lost messages.
func judge(t *testing.T, text string, checks []naturalCheck) map[naturalCheck]expect.Result {
	results := map[naturalCheck]expect.Result{}
	for _, times := range []bool{false, true} {
		s := scenariotest.MustParse(t, text)
		batch := slices.DeleteFunc(slices.Clone(checks), func(c naturalCheck) bool { return strings.Contains(c.metric, "_ns.") != times })
		for _, c := range batch {
			s.Expects = append(s.Expects, c.Expect)
		}
		for i, r := range scenariotest.Run(t, s, scenarios.Options{NoDigest: true, OutcomeOnly: true}).Expectations {
			results[batch[i]] = r
		}
	}
	return results
}

func TestNoMetricPassesOnADeadNetwork(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, nodes := range testsize.Pick([]int{5}, []int{5, 50}) {
		passed := map[string]bool{}
		for _, network := range healthyNetworks {
			t.Run(fmt.Sprint(nodes, "/", network.name), func(t *testing.T) {
				text := fmt.Sprintf("topology = { kind = \"star\", nodes = %d }\n%s%s", nodes, network.keys, messagesAndRequests)
				checks := naturalChecks(scenariotest.Run(t, scenariotest.MustParse(t, text), scenarios.Options{}), network.metrics)
				var exercised []naturalCheck
				results := judge(t, text, checks)
				for _, c := range checks {
					if r := results[c]; !r.NoSubject && c.metric != needsAnHour {
						assert.Equal(t, expect.Passed, r.Verdict, "healthy: %s: %s; %s", c.Name, r.Value, r.Note)
						exercised, passed[c.metric] = append(exercised, c), true
					}
				}
				checkDeaths(t, text, exercised)
			})
		}
		for _, name := range expect.Metrics() {
			assert.True(t, passed[name] || !hasDirection(name) || name == needsAnHour, "healthy: no network of %d nodes exercises %s", nodes, name)
		}
	}
}

// needsAnHour is unknown in these short runs.
const needsAnHour = "radio.worst_hour_duty"

// checkDeaths stops all nodes in each way, at the start and in mid-run.
func checkDeaths(t *testing.T, text string, checks []naturalCheck) {
	for _, kind := range []string{"isolate", "crash", "pause"} {
		for _, at := range []string{"0s", "3.1s"} {
			results := judge(t, text+fmt.Sprintf("[[fault]]\nkind = %q\nnodes = \"*\"\nat = %q\n", kind, at), checks)
			for _, c := range checks {
				r, excuse := results[c], metricdef.OfName(c.metric).Holds
				excused := excuse.FromStart || excuse.Why != "" && at != "0s"
				if r.Verdict == expect.Passed && !excused && !r.FailsWithUnsent {
					t.Errorf("%s at %s: %s passes: %s; %s", kind, at, c.Name, r.Value, r.Note)
				}
			}
		}
	}
}
