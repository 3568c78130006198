package scenarios_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
	"meshsim/trace"
)

// ringOfEight returns a scenario in which n0 reaches n2 within the hop limit, but not by the other way round.
func ringOfEight(strategy string, more ...any) string {
	return fmt.Sprintf(`version = 5
duration = "30s"
topology = { kind = "ring", nodes = 8 }
routing = { strategy = %q, max_hops = 4 }
knowledge.facts = [{ id = "charter", known_by = "*" }]
`, strategy) + fmt.Sprint(more...)
}

// sends returns traffic from n0, at the seconds from 10 on.
func sends(kind, to string, count int) string {
	const timing = `arrivals = "periodic", interval = "1s", start = "10s"`
	return fmt.Sprintf("traffic = [{ kind = %q, from = 'n0', to = %q, count = %d, %s }]\n", kind, to, count, timing)
}

func TestOutOfHops(t *testing.T) {
	const (
		some     = -1 // any positive number
		sessions = "session.enabled = true\n"
		trusting = "handshake.auto = 'all'\n"

		cut      = `{ kind = "partition", groups = [["n1"], ["n2"]], at = "5s" }`
		down     = `{ kind = "link_down", links = ["n1<->n2"], at = "5s" }`
		briefly  = `{ kind = "link_down", links = ["n1<->n2"], at = "9.9s", until = "10.1s" }`
		held     = `{ kind = "hold", links = ["n1<->n2"], at = "5s" }`
		crash    = `{ kind = "crash", nodes = "n2", at = "5s" }`
		lastCut  = `{ kind = "isolate", nodes = "n3", at = "1s"`
		cutFarIn = `{ kind = "partition", groups = [["n3"], ["n2"]], oneway = true, at = "5s" }`
	)
	faults := func(list ...string) (text string) {
		for _, f := range list {
			text += f + ","
		}
		return "fault = [" + text + "]\n"
	}
	messages := sends("messages", "n2", 5)
	flood := func(more ...any) string { return ringOfEight("flood", more...) }
	routed := func(more ...any) string { return ringOfEight("shortest_path", more...) }
	line := func(strategy, more string) string {
		return fmt.Sprintf(`version = 5
duration = "30s"
topology = { kind = "line", nodes = 4 }
routing = { strategy = %q, max_hops = 2 }
knowledge.facts = [{ id = "charter", known_by = "*" }]
`, strategy) + more
	}
	// In spur, the limit stops copies at n2, but only the isolated n4 misses any.
	spur := func(isolation, more string) string {
		return `duration = "30s"
topology.kind = "links"
links = [{ between = ["n0", "n1"] }, { between = ["n1", "n2"] }, { between = ["n2", "n3"] }, { between = ["n3", "n0"] },
  { between = ["n0", "n4"] }]
routing = { strategy = "epidemic", max_hops = 2 }
` + sends("messages", "*", 5) + faults(`{ kind = "isolate", nodes = "n4", `+isolation+" }") + more
	}
	lastContact := func(start, end string) string {
		return fmt.Sprintf(`duration = "30s"
topology = { kind = "contacts", path = "c.csv" }
routing = { strategy = "epidemic", max_hops = 2 }
files."c.csv" = '''
source,target,start,end
n0,n1,0s,30s
n1,n2,0s,30s
n2,n3,%s,%s
'''
`, start, end) + sends("messages", "*", 5)
	}
	for _, c := range []struct {
		name, scenario string
		want           int64
	}{
		{"a routed message", routed(messages, faults(down)), 5},
		{"a request", routed(sends("requests", "n2", 5), faults(down)), 5},

		{"a flood's spare copies", flood(messages), 0},
		{"a flood's detour behind a nearer cut", flood(messages, faults(cut)), 5},
		{"a broadcast's detour, for n2 and n3", flood(sends("messages", "*", 5), faults(cut)), 10},
		{"a broadcast under routing", routed(sends("messages", "*", 5), faults(cut)), 10},
		{"an adaptive flood that a hold keeps from ending", ringOfEight("adaptive", messages, faults(held)), 5},
		{"a flood that a hold keeps from ending", flood(messages, faults(held)), 5},
		{"a detour to a crashed receiver", flood(messages, faults(crash)), 0},
		{"a detour to a late receiver", flood(messages, "node = [{ id = 'n2', start = '20s' }]"), 0},
		{"a detour to a receiver that stays paused", flood(messages, faults(`{kind="pause", nodes="n2", at="5s"}`)), 0},
		{"a detour to a receiver whose links lose everything",
			flood(messages, faults(`{ kind = "link_set", links = ["n1-n2", "n2-n3"], set.loss = "100%", at = "5s" }`)), 0},
		{"a detour over a link that was repaired", flood(messages, faults(cut,
			`{ kind = "link_set", links = "n2-n3", set.loss = "100%", at = "5s" }`,
			`{ kind = "link_set", links = "n2-n3", set.loss = "0%", at = "6s" }`)), 5},
		{"a detour over a cut", flood(messages, faults(cut, cutFarIn)), 0},
		{"a detour over a link that is down",
			flood(messages, faults(cut, `{ kind = "link_down", links = ["n3->n2"], at = "5s" }`)), 0},
		{"a detour over a link that stays held",
			flood(messages, faults(cut, `{ kind = "hold", links = ["n3->n2"], at = "5s" }`)), 0},
		{"a detour against a one-way cut",
			flood(messages, faults(cut, `{kind="partition", groups=[["n2"], ["n3"]], oneway=true, at="5s"}`)), 5},
		{"a detour over a cut that ends before the packet would get there", flood("link.latency = '100ms'\n",
			messages, faults(cut, `{ kind = "link_down", links = ["n3->n2"], at = "5s", until = "14.45s" }`)), 1},
		{"a detour beside a loss that comes later", flood(sends("messages", "n3", 5),
			`links = [{ between = ["n2", "n3"], corrupt = "100%", latency = "500ms" }]`), 5},
		{"a way back through nodes that had the packet", line("flood", `
			traffic = [{ from = "n2", to = "n3", interval = "1s" }]
			links = [{ between = ["n2", "n3"], loss = "100%" }]`), 0},
		{"a detour through a mute node", flood(messages, faults(cut), "node = [{ id = 'n3', role = 'mute' }]"), 0},

		{"a stranded session", routed(sessions, messages, faults(down)), 5},
		{"a stranded session that floods", flood(sessions, messages, faults(cut)), 5},
		{"a stranded session whose floods are held", flood(sessions, messages, faults(held)), 5},
		{"a stranded session whose sender crashes",
			routed(sessions, messages, faults(down, `{ kind = "crash", nodes = "n0", at = "20s" }`)), 5},
		{"a session that recovers", routed(sessions, messages, faults(briefly)), 0},
		{"a crash after the session has recovered", routed(sessions, sends("messages", "n2", 15),
			faults(briefly, `{ kind = "crash", nodes = "n2", at = "20s" }`)), 0},
		{"a session that floods to a crashed receiver", flood(sessions, messages, faults(crash)), 0},

		{"claims", routed(trusting, sends("claims", "n2", 5), faults(down)), 5},
		{"claims in a session", routed(trusting, sessions, sends("claims", "n2", 5), faults(down)), 5},
		{"flooded claims", flood(trusting, sends("claims", "n2", 5), faults(cut)), 5},
		{"spare copies of claims", flood(trusting, sends("claims", "n2", 5)), 0},
		{"a claim whose retry arrives", routed(trusting, sends("claims", "n2", 1), faults(briefly)), 0},
		{"a claim whose sender crashes before the retry", routed(trusting, sends("claims", "n2", 1),
			faults(briefly, `{ kind = "crash", nodes = "n0", at = "10.1s" }`)), 1},
		{"a fact whose retry arrives", routed(trusting, sends("facts", "n2", 1), faults(briefly)), 0},
		{"a fact whose sender crashes before the retry", routed(trusting, sends("facts", "n2", 1),
			faults(briefly, `{ kind = "crash", nodes = "n0", at = "10.1s" }`)), 1},
		{"facts among messages with a higher limit", routed(trusting, faults(down), `traffic = [
			{ kind = "facts", from = "n0", to = "n2", arrivals = "periodic", interval = "9s", start = "10s" },
			{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms", max_hops = 8 }]`), some},
		{"facts", routed(trusting, sends("facts", "n2", 5), faults(down)), some},
		{"handshakes", routed(sends("handshakes", "n2", 1), faults(down)), some},
		{"handshakes whose spare copies meet the limit first", flood(`
			links = [{ between = ["n1", "n2"], latency = "1s" }]
			traffic = [{ kind = "handshakes", from = "n0", to = "n2", interval = "1s", count = 1 }]`), 0},
		{"answers to handshakes", routed(sends("handshakes", "n2", 1), "node = [{ id = 'n2', max_hops = 1 }]"), some},
		{"automatic handshakes", line("shortest_path", trusting+sends("facts", "n1", 5)), some},
		{"handshakes with neighbours", line("shortest_path", "handshake.auto = 'neighbours'\n"+sends("facts", "n1", 5)), 0},

		{"stored messages", line("epidemic", sends("messages", "n3", 5)), 5},
		{"stored broadcasts to a node that stays isolated", spur(`at = "1s"`, ""), 0},
		{"stored broadcasts that expire during an isolation", spur(`at = "1s", until = "25s"`, "store.lifetime = '5s'"), 0},
		{"stored broadcasts beyond the limit", line("epidemic", sends("messages", "*", 5)), 5},
		{"stored broadcasts beyond the limit and a cut", line("epidemic", sends("messages", "*", 5)+faults(lastCut+"}")), 0},
		{"stored broadcasts beyond the limit and a cut that ends",
			line("epidemic", sends("messages", "*", 5)+faults(lastCut+`, until = "20s" }`)), 5},
		{"stored broadcasts beyond the limit and a later contact", lastContact("20s", "25s"), 5},
		{"stored broadcasts beyond the limit and an earlier contact", lastContact("1s", "5s"), 0},
		{"stored claims", line("epidemic", sends("claims", "n3", 5)), some},
		{"claims without a plan", line("contact_graph", sends("claims", "n3", 5)), some},
		{"claims with a plan", line("contact_graph", sends("claims", "n2", 5)), 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := runText(t, c.scenario, scenarios.Options{}).Metrics.Traffic.OutOfHops
			if c.want == some {
				assert.Positive(t, got)
			} else {
				assert.Equal(t, c.want, got)
			}
		})
	}
}

func runText(t *testing.T, text string, code scenarios.Options) *scenarios.Result {
	s, err := load.Bytes([]byte(text), "hops.toml", scenarios.WithNodes(code))
	require.NoError(t, err)
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	return r
}

func TestADetourKeepsTheCauseOfTheLoss(t *testing.T) {
	const cut = `fault = [{ kind = "partition", groups = [["n1"], ["n2"]], at = "5s" }]`
	traffic := runText(t, ringOfEight("flood", sends("messages", "n2", 5), cut), scenarios.Options{}).Metrics.Traffic
	assert.EqualValues(t, 5, traffic.LostBy.Of(trace.Partition.LossCause()))
	assert.EqualValues(t, 5, traffic.Flows["t1"].OutOfHops)
}

// shortSighted is an announcer whose packets run out of hops at the first neighbour.
type shortSighted struct{ announcer }

func (n shortSighted) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Arrive {
		out.Drop(in.Envelope, trace.HopLimit)
		return
	}
	n.announcer.Step(now, in, out)
}

// The packets are addressed to neighbours, so nothing ties them to the pair n0 and n2.
func TestAWholeNodesPacketMayCarryAnyMessage(t *testing.T) {
	newNode := func(env world.NodeEnv) (mesh.Node, error) { return shortSighted{announcer{env}}, nil }
	r := runText(t, ringOfEight("flood", sends("messages", "n2", 5)), scenarios.Options{NewNode: newNode})
	assert.EqualValues(t, 5, r.Metrics.Traffic.OutOfHops)
}
