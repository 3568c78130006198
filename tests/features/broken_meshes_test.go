package features_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/verdict/expect"
)

// Every mesh of this file is six fully connected nodes that run for a minute. It consists of
// one workload and at most one breakage.
const sixNodes = `version = 5
name = "six"
duration = "60s"
topology = { kind = "full", nodes = 6 }
link.latency = "10ms"
`

// Workloads.
const (
	withMessages = `
[[traffic]]
to = "each"
arrivals = "periodic"
interval = "250ms"
size = 1250
deadline = "1s"
`
	withRequests = `
[[traffic]]
kind = "requests"
type = "ASK"
rate = "4/s"
size = 1250
deadline = "1s"
`
	withSessions = withMessages + "[session]\nenabled = true\nmax_queue = 1000\n"
	withStores   = withMessages + "[routing]\nstrategy = \"spray_and_wait\"\n[store]\ncopies = 1\nlifetime = \"20s\"\n[measure]\ndrain = \"500ms\"\n"
	withTrust    = `
[handshake]
auto = "all"
[[knowledge.facts]]
id = "charter"
domain = "mesh"
known_by = "*"
[[traffic]]
kind = "facts"
domain = "mesh"
to = "each"
arrivals = "periodic"
interval = "30s"
start = "1s"
`
	withLiar = withTrust + `
[[knowledge.facts]]
id = "budget"
domain = "money"
known_by = "*"
[[traffic]]
kind = "facts"
domain = "money"
from = "n5"
to = "each"
arrivals = "periodic"
interval = "1s"
start = "10s"
count = 3
[[adversary]]
nodes = "n5"
behaviour = "lie"
domain = "money"
at = "10s"
`
	withClaims = withTrust + `
[[traffic]]
kind = "claims"
domain = "mesh"
rate = "1/s"
start = "5s"
stop = "50s"
`
	withFalseClaims = withClaims + `
[[knowledge.facts]]
id = "rumour"
domain = "news"
known_by = "n0..n4"
wrong_at = "n5"
[[traffic]]
kind = "claims"
domain = "news"
from = "n5"
to = "each"
arrivals = "periodic"
interval = "1s"
start = "10s"
count = 1
`
	withConsent = `
[[traffic]]
type = "HCP_INTENT"
from = "n0"
to = "n3"
arrivals = "periodic"
interval = "1s"
start = "10s"
count = 5
`
	withMemory = `
[[traffic]]
kind = "reflections"
from = "n0"
arrivals = "periodic"
interval = "1s"
start = "1s"
stop = "40s"
[[fault]]
kind = "crash"
nodes = "n1"
lose = "state"
at = "4.5s"
until = "5.5s"
`
)

// breakage is TOML that breaks a mesh. It follows the keys of sixNodes, or the workload if it
// begins with a table.
type breakage struct{ name, toml string }

func faultOf(name, keys string) breakage {
	return breakage{name, "[[fault]]\n" + strings.ReplaceAll(keys, "; ", "\n") + "\n"}
}

var (
	nothingArrives = breakage{"nothing arrives", "link.loss = \"100%\"\n"}
	backlog        = breakage{"a growing backlog", "link.bandwidth = \"5kbit/s\"\n"}
	oscillation    = breakage{"endless oscillation", "trust.decay = \"10s\"\n"}
	nobodyMeets    = faultOf("nobody meets", `kind = "isolate"; nodes = "*"; at = "0s"`)
	fewMeet        = faultOf("only two nodes meet", `kind = "isolate"; nodes = "n1..n4"; at = "0s"`)
	halfDead       = faultOf("half the nodes dead", `kind = "crash"; nodes = "n2..n4"; at = "8s"`)
	allDead        = faultOf("all honest nodes dead", `kind = "crash"; nodes = "n0..n4"; at = "8s"`)
	halfCutOff     = faultOf("half the nodes cut off", `kind = "isolate"; nodes = "n2..n4"; at = "8s"`)
	halfPaused     = faultOf("half the nodes paused", `kind = "pause"; nodes = "n2..n4"; at = "8s"`)
	heldLinks      = faultOf("links that hold everything", `kind = "hold"; links = ["n0-n1", "n0-n2", "n0-n3", "n1-n2", "n3-n4"]; at = "8s"`)
	stalledSession = faultOf("a stalled session", `kind = "crash"; nodes = "n2"; lose = "identity"; at = "8s"; until = "9s"`)
	neverSyncs     = faultOf("a node that never catches up", `kind = "crash"; nodes = "n2"; lose = "state"; at = "20s"; until = "21s"; [[fault]]; kind = "isolate"; nodes = "n2"; at = "20s"`)
	colluders      = breakage{"three colluding liars", `[[knowledge.facts]]
id = "secret"
domain = "money"
known_by = "n2..n4"
[[adversary]]
nodes = "n2..n4"
behaviour = "lie"
domain = "money"
at = "0s"
[[action]]
at = "5s"
node = "n2"
kind = "claim"
peer = "n0"
fact = "secret"
[[fault]]
kind = "crash"
nodes = "n0"
lose = "state"
at = "20s"
until = "21s"
`}

	undelivered = []breakage{nothingArrives, backlog, halfDead, halfCutOff, halfPaused, heldLinks}
	unfinished  = []breakage{backlog, halfPaused, heldLinks}
)

// naturalExpectations has, for each family of metrics, what a user would write to say that the
// mesh works, and the meshes in which that is plainly untrue.
var naturalExpectations = []struct {
	workload, expr string
	broken         []breakage
}{
	{withMessages, "traffic.delivery_ratio >= '99%'", undelivered},
	{withMessages, "traffic.availability >= '99%'", append(undelivered, allDead)},
	{withMessages, "traffic.unsent == 0", []breakage{allDead}},
	{withMessages, "traffic.expected == traffic.due", []breakage{allDead}},
	{withMessages, "traffic.honest.delivery_ratio >= '99%'", undelivered},
	{withMessages, "traffic.connected.delivery_ratio >= '99%'", undelivered},
	{withMessages, "traffic.connected.delivered == traffic.connected.expected - traffic.connected.undecided", undelivered},
	{withMessages, "traffic.delivered == traffic.expected - traffic.undecided", undelivered},
	{withMessages, "traffic.delivered > 0.99 * traffic.sent", undelivered},
	{withMessages, "traffic.lost == 0", undelivered},
	{withMessages, "traffic.loss < '1%'", undelivered},
	{withMessages, "traffic.late == 0", undelivered},
	{withMessages, "traffic.in_time('100ms') >= '99%'", undelivered},
	{withMessages, "traffic.latency_ns.max < '100ms'", undelivered},
	{withMessages, "traffic.latency_ns.p95 < '100ms'", undelivered},
	{withMessages, "traffic.latency_ns.mean < '100ms'", undelivered},
	{withMessages, "traffic.hops.max <= 2", []breakage{nothingArrives}},
	{withMessages, "traffic.out_of_hops == 0", []breakage{nothingArrives}},
	{withMessages, "traffic.duplicates + traffic.redelivered == 0", []breakage{nothingArrives}},
	{withMessages, "traffic.last_delivery_ns > '59s'", []breakage{nothingArrives}},
	{withMessages, "traffic.in_flight < 50", unfinished},
	{withMessages, "traffic.waiting.queues + traffic.waiting.nodes == 0", unfinished},
	{withMessages, "traffic.lost_by.partition == 0", []breakage{halfCutOff}},
	{withMessages, "all(nodes, node(#).traffic.delivery_ratio > '99%')", undelivered},
	{withMessages, "last('1s').traffic.delivery_ratio >= '99%'", undelivered},
	{withMessages, "last('1s').traffic.loss <= '1%'", undelivered},
	{withMessages, "last('1s').traffic.latency_ns.p99 < '2s'", undelivered},
	{withMessages, "drops.loss + drops.partition == 0", []breakage{nothingArrives, halfCutOff}},
	{withMessages, "copies.dropped == 0", []breakage{nothingArrives, halfDead, halfCutOff}},
	{withMessages, "copies.delivered > 0.99 * copies.created", undelivered},
	{withMessages, "copies.in_flight < 50", unfinished},
	{withMessages, "link('n0', 'n2').loss < '1%'", []breakage{nothingArrives, halfCutOff}},
	{withMessages, "link('n0', 'n2').queue_max < 20", []breakage{backlog}},
	{withMessages, "route('n0', 'n2').up", []breakage{nothingArrives, halfDead, halfCutOff, halfPaused, heldLinks}},

	{withRequests, "traffic.requests.unanswered == 0", undelivered},
	{withRequests, "traffic.requests.timed_out == 0", undelivered},
	{withRequests, "traffic.requests.answered == traffic.requests.sent - traffic.requests.undecided", undelivered},
	{withRequests, "traffic.requests.round_trip_ns.p95 < '100ms'", undelivered},

	{withStores, "traffic.delivery_ratio >= '99%'", []breakage{nobodyMeets, halfCutOff}},

	{withSessions, "traffic.delivery_ratio >= '99%'", append(undelivered, stalledSession)},
	{withSessions, "traffic.latency_ns.max < '1s'", append(undelivered, stalledSession)},
	{withSessions, "traffic.waiting.sessions < 50", append(undelivered, stalledSession)},
	{withSessions, "sessions.lost == 0", append(undelivered, stalledSession)},
	{withSessions, "sessions.stalled == 0", append(undelivered, stalledSession)},
	{withSessions, "sessions.opened == 30 and sessions.closed == 0", []breakage{nothingArrives, halfDead, halfCutOff, stalledSession}},
	{withSessions, "sessions.overflow == 0", []breakage{nothingArrives, nobodyMeets}},
	{withSessions, "sessions.reconnects + sessions.retransmits == 0", []breakage{nothingArrives, nobodyMeets}},
	{withSessions, "sessions.fairness > 0.95", []breakage{nothingArrives, halfDead, halfCutOff, stalledSession}},
	{withSessions, "session('n0', 'n2').up", []breakage{nothingArrives, halfDead, halfCutOff, stalledSession}},

	{withTrust, "handshakes.failed == 0", []breakage{nothingArrives, nobodyMeets, fewMeet}},
	{withTrust, "handshakes.completed == handshakes.started - handshakes.abandoned", []breakage{nothingArrives, nobodyMeets, fewMeet}},
	{withTrust, "handshakes.pending + handshakes.overdue == 0", []breakage{nothingArrives, nobodyMeets, fewMeet}},
	{withTrust, "control.drops == 0", []breakage{nothingArrives, nobodyMeets, halfCutOff}},
	{withTrust, "trust.converged", []breakage{nothingArrives, nobodyMeets, fewMeet, oscillation}},
	{withTrust, "trust.converged_at_ns < '50s'", []breakage{nothingArrives, nobodyMeets, fewMeet, oscillation}},
	{withTrust, "trust.oscillations == 0", []breakage{nobodyMeets, oscillation}},
	{withTrust, "trust.levels.trusted == 30", []breakage{nobodyMeets, fewMeet, halfDead, oscillation}},
	{withTrust, "trust.levels.unknown + trust.levels.probing == 0", []breakage{nobodyMeets, fewMeet, oscillation}},
	{withTrust, "trust.trusted_ratio == 1", []breakage{nobodyMeets, fewMeet, halfDead, allDead, oscillation}},
	{withTrust, "trust.met == 30", []breakage{nobodyMeets, fewMeet, halfDead}},
	{withTrust, "all(nodes, # == 'n0' or trust(#, 'n0') >= 'trusted')", []breakage{nobodyMeets, fewMeet, halfDead, oscillation}},
	{withTrust, "trust.false_blocked + trust.levels.blocked == 0", []breakage{nothingArrives, nobodyMeets}},
	{withTrust, "trust.false_accusations == 0", []breakage{nothingArrives, nobodyMeets}},
	{withTrust, "trust.evicted.introductions + trust.evicted.relays + trust.evicted.requests + trust.evicted.polls + trust.evicted.claims == 0", []breakage{nothingArrives, nobodyMeets}},
	{withLiar, "trust.missed_liars == 0", []breakage{nobodyMeets, halfCutOff}},
	{withLiar, "trust.tolerated_lies <= 2", []breakage{nobodyMeets, nothingArrives}},
	{withLiar, "trust.judged_lies > 0", []breakage{nobodyMeets}},
	{withLiar, "trust.met_liars == 5", []breakage{nobodyMeets, fewMeet}},
	{withLiar, "trust.trusted_liars == 0", []breakage{nobodyMeets, halfCutOff}},
	{withLiar, "trust.eclipse_ratio < '10%'", []breakage{nobodyMeets, halfCutOff}},
	{withLiar, "trust.detection_ratio == 1", []breakage{nobodyMeets, fewMeet, halfCutOff, allDead}},
	{withLiar, "trust.blocked_attackers == trust.attacker_pairs", []breakage{nobodyMeets, fewMeet, halfCutOff, allDead}},
	{withLiar, "trust.exposed_ratio == 1", []breakage{nothingArrives, nobodyMeets, allDead}},
	{withLiar, "trust.met_attackers == 5", []breakage{nobodyMeets, fewMeet, halfDead}},
	{withLiar, "trust.false_positive_ratio == 0", []breakage{nothingArrives, nobodyMeets, allDead}},
	{withLiar, "trust.distrust_ns.max < '5s'", []breakage{nobodyMeets, halfCutOff}},
	{withLiar, "trust.distrust_ns.mean < '5s'", []breakage{nobodyMeets, halfCutOff}},

	{withStores, "store.overhead_ratio < 0.1", []breakage{nothingArrives}},

	{withClaims, "claims.accepted == claims.received", []breakage{nothingArrives, nobodyMeets, halfDead, halfCutOff, halfPaused}},
	{withClaims, "claims.accepted == claims.sent", []breakage{nothingArrives, nobodyMeets, halfDead, halfCutOff, halfPaused}},
	{withClaims, "claims.decided_ratio >= '95%'", []breakage{nothingArrives, nobodyMeets, halfDead, halfCutOff, halfPaused, heldLinks}},
	{withClaims, "claims.unsent == 0", []breakage{halfDead}},
	{withClaims, "claims.honest_unsent == 0", []breakage{halfDead}},
	{withClaims, "claims.honest_rejected == 0", []breakage{nothingArrives, nobodyMeets, halfCutOff}},
	{withClaims, "claims.lost == 0", []breakage{nothingArrives, nobodyMeets, halfDead, halfCutOff, halfPaused}},
	{withClaims, "claims.in_flight + claims.overdue == 0", []breakage{halfPaused, heldLinks}},
	{withClaims, "claims.pending + claims.disputed + claims.rejected + claims.dropped == 0", []breakage{nothingArrives, nobodyMeets, halfCutOff}},
	{withClaims, "claims.true_rejected == 0", []breakage{nothingArrives, nobodyMeets, halfCutOff}},
	{withClaims, "claims.decision_ns.max < '5s'", []breakage{nothingArrives, nobodyMeets, halfCutOff}},
	{withClaims, "claims.send_to_decision_ns.max < '5s'", []breakage{nothingArrives, nobodyMeets, halfCutOff, halfPaused, heldLinks}},
	{withFalseClaims, "claims.false_accepted == 0", []breakage{colluders}},

	{withMemory, "memory.completeness == 1", []breakage{nothingArrives, halfCutOff, halfPaused, neverSyncs}},
	{withConsent, "consent.accepted == 5", []breakage{nothingArrives, halfCutOff, halfPaused}},
	{withConsent, "consent.refused + consent.deferred + consent.check_in == 0", []breakage{nothingArrives, halfCutOff, halfPaused}},
	{withMemory, "memory.behind == 0", []breakage{nothingArrives, halfCutOff, halfPaused, neverSyncs}},
	{withMemory, "memory.sync_latency_ns.max < '10s'", []breakage{nothingArrives, neverSyncs}},
}

// volumes are the metrics that count activity or cost. No value of theirs says that a mesh works.
var volumes = []string{
	"radio.frames", "radio.acks", "radio.heard", "radio.air_ns",
	"traffic.hops.mean", "traffic.waiting.links", "links.transmissions", "links.bytes", "control.envelopes", "control.transmissions",
	"control.bytes", "handshakes.deferred", "trust.transitions", "trust.convinced", "claims.false_received", "memory.records",
	"data.transmissions", "data.bytes", "control_bytes.",
	"store.transfers", "store.transfers_per_message", "store.held", "store.peak", "store.peak_bytes",
	"mobility.contacts", "mobility.contact_ns.", "mobility.degree.mean",
}

// judge runs a mesh with each expression in two forms, and returns the results of at_end
// followed by those of stays. Each expression has a run of its own, since one expectation can
// declare the losses that another one ignores.
func judge(t *testing.T, workload string, b breakage, expr string) []expect.Result {
	text := sixNodes + b.toml + workload
	if strings.HasPrefix(b.toml, "[") {
		text = sixNodes + workload + b.toml
	}
	text += fmt.Sprintf("[[expect]]\nname = 'at the end'\nat_end = %q\n", expr)
	if !strings.Contains(expr, ".waiting.") && !strings.Contains(expr, "out_of_hops") && !strings.Contains(expr, "converged_at") {
		text += fmt.Sprintf("[[expect]]\nname = 'in the last second'\nstays = %q\nfrom = '59s'\n", expr)
	}
	s, err := load.Bytes([]byte(text), "six.toml")
	require.NoError(t, err)
	return scenariotest.Run(t, s, scenarios.Options{OutcomeOnly: true, NoDigest: true}).Expectations
}

func TestNoBrokenMeshPasses(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, row := range naturalExpectations {
		t.Run(row.expr, func(t *testing.T) {
			t.Parallel()
			healthy := judge(t, row.workload, breakage{}, row.expr)[0]
			assert.Equal(t, scenarios.Passed, healthy.Verdict, "healthy: %s; %s", healthy.Value, healthy.Note)
			for _, b := range row.broken {
				for _, r := range judge(t, row.workload, b, row.expr) {
					assert.NotEqual(t, scenarios.Passed, r.Verdict, "%s, %s: %s", b.name, r.Form, r.Value)
				}
			}
		})
	}
}

func TestVolumesCanBeRead(t *testing.T) {
	for _, r := range judge(t, withClaims+withMessages, breakage{}, "control_bytes.cip + control_bytes.cip_facts + control_bytes.cip_intents + control_bytes.lip == control.bytes"+
		" and control_bytes.lip > 0 and data.transmissions > 0 and data.bytes + control.bytes == links.bytes") {
		assert.Equal(t, scenarios.Passed, r.Verdict, "%s: %s", r.Form, r.Value)
	}
}

func TestEveryMetricMeetsABrokenMesh(t *testing.T) {
	// The statistics of a time, and the counts by cause, each share one definition.
	family := regexp.MustCompile(`^(.*_ns\.|.*lost_by\.|drops\.|control_bytes\.)\w+$`)
	named := map[string]bool{}
	var exprs []string
	for _, row := range naturalExpectations {
		exprs = append(exprs, row.expr)
	}
	for _, row := range channelExpectations {
		exprs = append(exprs, row.exprs)
	}
	for _, expr := range exprs {
		for _, name := range regexp.MustCompile(`[\w.]+`).FindAllString(expr, -1) {
			named[family.ReplaceAllString(name, "$1")] = true
		}
	}
	for _, metric := range expect.Metrics() {
		metric = family.ReplaceAllString(strings.Replace(metric, "traffic.honest.", "traffic.", 1), "$1")
		assert.NotEqual(t, named[metric], slices.Contains(volumes, metric), "%s needs a row in naturalExpectations, or else a place in volumes", metric)
	}
}
