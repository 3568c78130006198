//go:build full

package reference

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"pgregory.net/rapid"

	"meshsim/sim"
)

// subjects has, for each subject, a function that draws a job in which it matters.
var subjects = []struct {
	name string
	draw func(*rapid.T) job
}{
	{"windows", drawWindowJob},
	{"tails", drawTailJob},
	{"totals", drawTotalsJob},
	{"deadlines", drawDeadlineJob},
	{"requests", drawRequestsJob},
	{"broadcasts", drawBroadcastJob},
	{"flows", drawFlowsJob},
	{"pairs", drawPairsJob},
	{"claims", drawClaimsJob},
	{"hops", drawHopsJob},
	{"routes", drawRoutesJob},
	{"gateways", drawGatewaysJob},
	{"trust", drawTrustJob},
	{"trust ratios", drawTrustRatiosJob},
}

// pick draws one of the values. Unlike rapid.SampledFrom, it draws the last as often as the first.
func pick[T any](t *rapid.T, label string, values ...T) T {
	indexes := make([]int, len(values))
	for i := range indexes {
		indexes[i] = i
	}
	return values[rapid.Permutation(indexes).Draw(t, label)[0]]
}

func drawWindowJob(t *rapid.T) job {
	j := drawTrafficJob(t)
	j.addChecks(t, trafficConditions(pick(t, "window", 2*second, second, 5*second), "")...)
	return j
}

// drawTailJob draws traffic that stops, with losses or a fault among its last messages.
func drawTailJob(t *rapid.T) job {
	j := drawMesh(t, "kind = 'line', nodes = 4")
	j.set("routing.strategy = '%s'", pick(t, "strategy", "shortest_path", "link_state"))
	j.set("link.loss = '%s'", pick(t, "loss", "0%", "4%"))
	j.set("traffic = [{ name = %q, from = 'n0', to = 'n3', start = '6s', stop = '%v', arrivals = '%s', interval = '400ms' }]",
		flowName, pick(t, "stop", 14*second, 22*second, 39*second), pick(t, "arrivals", "periodic", "poisson"))
	j.addFaults(t, pick(t, "faults", 0, 1, 1), pathFaults...)
	j.addChecks(t, trafficConditions(pick(t, "window", 5*second, 8*second), "")...)
	return j
}

func drawTotalsJob(t *rapid.T) job {
	j := drawTrafficJob(t)
	j.addChecks(t, trafficConditions(0, "")...)
	return j
}

// drawTrafficJob draws one flow from n0 to n3. It may be sparse or stop early, and may be the only source of events.
func drawTrafficJob(t *rapid.T) job {
	return drawUnicastJob(t, drawFlow(t, flowName, "from = 'n0', to = 'n3'"))
}

// drawRequestsJob draws requests from n0 to n3, beside messages or requests that must not count among them.
func drawRequestsJob(t *rapid.T) job {
	requests := fmt.Sprintf("kind = 'requests', deadline = '%v', ", timeLimit)
	j := drawUnicastJob(t,
		drawFlow(t, flowName, requests+"from = 'n0', to = 'n3'"),
		drawFlow(t, otherFlow, pick(t, "other kind", "", requests)+"from = 'n0', to = 'n1'"))
	flow := pick(t, "flow", "", flowName)
	j.addChecks(t, requestConditions(flow)...)
	j.addChecks(t, pick(t, "condition", trafficConditions(pick(t, "window", 0, 2*second), flow)...))
	return j
}

// drawBroadcastJob draws broadcasts that faults keep from some receivers, or that find one of them down.
func drawBroadcastJob(t *rapid.T) job {
	j := drawMesh(t, fmt.Sprintf("kind = '%s', nodes = %d", pick(t, "topology", "line", "ring"), broadcastNodes))
	j.set("routing.strategy = '%s'", pick(t, "strategy", "shortest_path", "link_state", "flood"))
	j.set("link.loss = '%s'", pick(t, "loss", "0%", "0%", "3%"))
	j.set("traffic = [%s]", drawFlow(t, flowName, "from = 'n0', to = '*'"))
	j.addFaults(t, pick(t, "faults", 1, 2, 2, 0), slices.Concat(pathFaults, endFaults, []string{slowLink})...)
	j.addChecks(t, drawThree(t, trafficConditions(pick(t, "window", 0, 2*second, 5*second), ""))...)
	return j
}

// drawFlowsJob draws two flows that faults hit differently, and checks one of them or their sum.
func drawFlowsJob(t *rapid.T) job {
	j := drawUnicastJob(t,
		drawFlow(t, flowName, "from = 'n0', to = 'n3'"),
		drawFlow(t, otherFlow, pick(t, "other ends", "from = 'n0', to = 'n1'", "from = 'n3', to = 'n2'", "from = 'n3', to = 'n0'")))
	window := pick(t, "window", 0, 2*second, 5*second)
	j.addChecks(t, drawThree(t, trafficConditions(window, pick(t, "flow", "", "", flowName, otherFlow)))...)
	return j
}

// drawPairsJob draws two flows on a line. Crashes disconnect some of their pairs, and one link is bad for a while.
func drawPairsJob(t *rapid.T) job {
	j := drawMesh(t, "kind = 'line', nodes = 4")
	j.set("routing.strategy = 'shortest_path'")
	j.set("traffic = [%s, %s]", drawFlow(t, flowName, "from = 'n0', to = 'each'"),
		drawFlow(t, otherFlow, pick(t, "other ends", "from = 'n0', to = 'n3'", "from = 'n3', to = 'n2'")))
	j.addFaults(t, 1, "kind = 'link_set', links = 'n2-n3', set = { loss = '60%' }", slowLink)
	if pick(t, "sessions", false, false, true) {
		j.set("session.enabled = true")
	} else if node := pick(t, "crash", "", "n1", "n2", "n3"); node != "" {
		keys := fmt.Sprintf("kind = '%s', nodes = '%s'", pick(t, "kind", "crash", "crash", "pause"), node)
		j.faults = append(j.faults, fault{name: "crash", keys: keys, at: 30 * second})
	}
	if pick(t, "accepts cuts", false, true) {
		j.set(acceptsCuts)
	}
	for _, flow := range []string{"", flowName, otherFlow} {
		j.checks = append(j.checks, check{condition: worstPairAtLeast(pick(t, "percent", 60, 80, 95), flow), form: "at_end"})
	}
	return j
}

// drawThree keeps jobs with many messages cheap.
func drawThree(t *rapid.T, conditions []condition) []condition {
	return rapid.Permutation(conditions).Draw(t, "conditions")[:3]
}

func drawUnicastJob(t *rapid.T, flows ...string) job {
	j := drawMesh(t, pick(t, "topology", "kind = 'line', nodes = 4", "kind = 'ring', nodes = 7"))
	j.set("routing.strategy = '%s'", pick(t, "strategy", "shortest_path", "shortest_path", "link_state"))
	j.set("link.loss = '%s'", pick(t, "loss", "0%", "0%", "0%", "3%"))
	j.set("traffic = [%s]", strings.Join(flows, ", "))
	faults := slices.Concat(pathFaults, []string{slowLink})
	if pick(t, "sessions", false, false, true) {
		j.set("session.enabled = true")
	} else { // the model doesn't know what a crash does to a session
		faults = append(faults, endFaults...)
	}
	j.addFaults(t, pick(t, "faults", 1, 2, 2, 0), faults...)
	return j
}

// pathFaults cut the shortest path from n0 to n3.
var pathFaults = []string{
	"kind = 'partition', groups = [['n2'], ['n3']]", "kind = 'link_down', links = 'n0-n1'", "kind = 'crash', nodes = 'n1'",
	"kind = 'pause', nodes = 'n2'", "kind = 'hold', links = 'n1-n2'",
}

var endFaults = []string{"kind = 'crash', nodes = 'n0'", "kind = 'pause', nodes = 'n0'", "kind = 'crash', nodes = 'n3'"}

const slowLink = "kind = 'link_set', links = 'n1-n2', set = { latency = '2s' }"

// drawDeadlineJob draws faults in quick succession, on and off the path, while routing looks for a detour.
func drawDeadlineJob(t *rapid.T) job {
	j := drawMesh(t, "kind = 'full', nodes = 6")
	j.set("routing = { strategy = 'link_state', dead_interval = '%v' }", pick(t, "dead interval", 3*second, 12*second))
	j.set("traffic = [{ name = %q, from = 'n0', to = 'n3', arrivals = 'periodic', interval = '700ms', start = '4s' }]", flowName)
	at := 10 * second
	for i := range pick(t, "faults", 2, 3, 3) {
		f := fault{name: fmt.Sprint("fault", i+1), at: at}
		f.keys = pick(t, "fault", "kind = 'partition', groups = [['n0'], ['n3']]", "kind = 'partition', groups = [['n4'], ['n5']]")
		if length := pick(t, "length", 0, 0, 4*second, 4*second, duration); length > 0 {
			f.keys = pick(t, "temporary fault", f.keys, "kind = 'link_set', links = 'n1-n2', set = { latency = '9ms' }")
			f.until = at + length
		}
		j.faults = append(j.faults, f)
		at += pick(t, "gap", 2*second, 3*second, 16*second)
	}
	for _, c := range trafficConditions(pick(t, "window", 2*second, 5*second), "") {
		form := pick(t, "form", "settles", "within")
		j.checks = append(j.checks, check{condition: c, form: form, after: "*", limit: pick(t, "limit", 9*second, 20*second)})
	}
	return j
}

// drawClaimsJob draws claims that wait for a decision until their sender has earned trust.
func drawClaimsJob(t *rapid.T) job {
	stop := timeKey("stop", pick(t, "stop", 0, 50*second, 15*second, 9*second))
	j := drawTrustingMesh(t, fmt.Sprintf("{ kind = 'claims', domain = 'roads', from = 'n1', to = 'n0', %s%s }",
		pick(t, "schedule", "arrivals = 'periodic', interval = '1s'", "arrivals = 'periodic', interval = '7s'"), stop))
	if pick(t, "stuck", false, true) { // the early claims find no witness, and stay pending for good
		j.set("trust = { anchors = ['n0..n4'], verify_timeout = '1h' }")
		split := "kind = 'partition', groups = [['n0', 'n1'], '*']"
		j.faults = append(j.faults, fault{name: "split", keys: split, at: 3 * second, until: 9 * second})
	}
	j.addFaults(t, pick(t, "faults", 0, 1), "kind = 'isolate', nodes = 'n1'", "kind = 'hold', links = 'n0-n1'")
	for _, c := range claimConditions {
		j.checks = append(j.checks, check{condition: c, form: "at_end"})
	}
	return j
}

func drawTrustJob(t *rapid.T) job {
	j := drawTrustingMesh(t, "")
	j.addFaults(t, pick(t, "faults", 1, 2), "kind = 'isolate', nodes = 'n1'", "kind = 'pause', nodes = 'n1'")
	if pick(t, "liar", false, true) {
		j.set("adversary = [{ nodes = 'n1', behaviour = 'lie', at = '%v' }]", pick(t, "lies at", 20*second, 40*second))
	}
	j.addChecks(t, isTrusted, isTrusted)
	return j
}

// drawTrustRatiosJob draws liars that only n0 may block, and crashes of n0 or of most nodes.
func drawTrustRatiosJob(t *rapid.T) job {
	j := drawTrustingMesh(t, "")
	j.addFaults(t, pick(t, "faults", 1, 2, 0), "kind = 'crash', nodes = 'n0'", "kind = 'crash', nodes = 'n0', lose = 'state'",
		"kind = 'crash', nodes = ['n0', 'n3', 'n4']", "kind = 'isolate', nodes = 'n3'")
	if pick(t, "liars", false, true) {
		j.liars = []sim.NodeID{1, 2}
		j.set("adversary = [{ nodes = ['n1', 'n2'], behaviour = 'lie', at = '%v' }]", pick(t, "lies at", 5*second, 55*second))
		j.set("action = [{ at = '7s', kind = 'block', node = 'n0', peer = 'n1' }]")
		j.addChecks(t, exposedAtLeast(pick(t, "exposed", 50, 100)))
	}
	j.addChecks(t, trustedAtLeast(pick(t, "trusted", 50, 100)))
	return j
}

func drawTrustingMesh(t *rapid.T, moreTraffic string) job {
	j := drawMesh(t, fmt.Sprintf("kind = 'ring', nodes = %d", trustingNodes))
	j.set("handshake.auto = 'all'")
	j.set("knowledge.facts = [{ id = 'charter', domain = 'talk', known_by = '*' }, { id = 'bridge', domain = 'roads', known_by = { all_but = ['n0'] } }]")
	j.set("traffic = [{ kind = 'facts', domain = 'talk', to = 'each', arrivals = 'periodic', interval = '10s', start = '%v' }, %s]",
		pick(t, "facts from", second, second, 12*second, 45*second), moreTraffic)
	return j
}

// drawHopsJob draws a ring whose hop limit may rule out the detour, in one direction or both.
func drawHopsJob(t *rapid.T) job {
	j := drawMesh(t, "kind = 'ring', nodes = 7")
	j.set("routing.max_hops = %d", pick(t, "max_hops", 3, 4))
	j.set("%s", pick(t, "transport", "routing.strategy = 'shortest_path'", "session.enabled = true", "routing.strategy = 'epidemic'"))
	j.set("traffic = [%s]", drawFlow(t, flowName, pick(t, "ends", "from = 'n0', to = 'n1'", "from = 'n0', to = 'n3'")))
	if links := pick(t, "cut", "n0-n1", "n1->n0", ""); links != "" {
		j.faults = []fault{{name: "cut", keys: fmt.Sprintf("kind = 'link_down', links = '%s'", links), at: 13 * second}}
	}
	j.checks = []check{{condition: noneOutOfHops, form: "at_end"}}
	return j
}

func drawRoutesJob(t *rapid.T) job {
	j := drawMesh(t, "kind = 'line', nodes = 4")
	j.addFaults(t, pick(t, "faults", 1, 2, 3), pathFaults...)
	j.set("routing.strategy = 'shortest_path'")
	j.addChecks(t, routeIsUp, routeIsUp)
	return j
}

func drawMesh(t *rapid.T, topology string) job {
	j := job{warmup: pick(t, "warm-up", 0, 0, 11*second), drain: pick(t, "drain", 0, second, 8*second)}
	j.set("seed = %d", rapid.IntRange(1, 99).Draw(t, "seed"))
	j.set("topology = { %s }", topology)
	return j
}

func drawFlow(t *rapid.T, name, keys string) string {
	return fmt.Sprintf("{ name = %q, %s, start = '4s', arrivals = '%s', interval = '%v'%s }", name, keys,
		pick(t, "arrivals", "periodic", "poisson"), pick(t, "interval", second, 400*ms, 3*second, 7*second),
		timeKey("stop", pick(t, "stop", 0, 0, 50*second, 25*second)))
}

func (j *job) addFaults(t *rapid.T, n int, kinds ...string) {
	for i := range n {
		f := fault{name: fmt.Sprint("fault", i+1), keys: pick(t, "fault", kinds...)}
		f.at = pick(t, "at", 13*second, 14500*ms, 21*second, 38*second) + time.Duration(i)*10*ms
		if length := pick(t, "length", 3*second, 600*ms, 17*second, 0, duration); length > 0 {
			f.until = f.at + length
			f.every = pick(t, "every", 0, 0, 0, length+9*second)
		}
		j.faults = append(j.faults, f)
	}
}

// addChecks checks each condition in every form that the job allows.
func (j *job) addChecks(t *rapid.T, conditions ...condition) {
	for _, c := range conditions {
		when := pick(t, "when", 12*second, 20*second, 45*second)
		j.checks = append(j.checks,
			check{condition: c, form: "at_end"},
			check{condition: c, form: "always"},
			check{condition: c, form: "stays", from: when},
			check{condition: c, form: "eventually", by: when},
			check{condition: c, form: "settles", by: when})
		if len(j.faults) > 0 {
			after, limit := pick(t, "after", "fault1", "fault1", "*"), pick(t, "limit", 4*second, 12*second)
			j.checks = append(j.checks,
				check{condition: c, form: "within", after: after, limit: limit},
				check{condition: c, form: "settles", after: after, limit: limit})
		}
	}
}
