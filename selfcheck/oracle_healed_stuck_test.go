package selfcheck

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// heldLine has a hold fault that the tests move past the end of the faults. The first message rests
// in stores for the whole run, so it is older than any stuck packet.
const heldLine = `version = 5
duration = "1s"
topology = { kind = "line", nodes = 3 }
link = { latency = "1ms" }
routing = { strategy = "%s" }
traffic = [{ kind = "messages", from = ["n0"], to = "n2", arrivals = "periodic", interval = "1s", start = "10ms", count = 1 }]
fault = [{ kind = "hold", links = ["n1->n2"], at = "100ms", until = "200ms" }]
`

func TestHealedCitesTheStuckPacket(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ strategy, holdFrom, event string }{
		"message":            {"flood", "2s", `at 5m1s, n1 → \S+: sent +MESSAGE`},
		"during the faults":  {"flood", "5ms", `at 11ms, n1 → \S+: forwarded +MESSAGE`},
		"offer":              {"epidemic", "2s", `at 5m1s, n1: sent +STORE_OFFER`},
		"after the messages": {"epidemic", "301.0005s", `at 5m1.001s, n1: sent +STORE_WANT`},
		"hello":              {"link_state", "2s", `at 2\.\d+s, n1: sent +ROUTE_HELLO`},
	} {
		t.Run(name, func(t *testing.T) {
			p := &tape{t: t, scenario: must(load.Bytes(fmt.Appendf(nil, heldLine, c.strategy), "held.toml"))}
			p.run()
			require.Empty(t, p.objection("healed"))
			p.settings = []string{"fault[0].at=" + c.holdFrom, "fault[0].until=1h"}
			assert.Regexp(t, `packets are stuck.*\nrule: \[N11\].*\nevent: .*`+c.event, p.objection("healed"))
		})
	}
}

// The allowed scenario tests nothing unless a repeat is in flight at the end.
func TestOfferIsRepeatedAtTheEnd(t *testing.T) {
	t.Parallel()
	s := must(load.File(nil, "testdata/allowed/offer-repeated-at-the-end.toml"))
	variant, _ := beforeRun(s).healedVariant()
	m := must(run.Run(variant, scenarios.Options{})).Metrics
	assert.Greater(t, m.Copies.InFlight, m.Store.Held)
}

// Two nodes exchange packets that take one second each. Every packet is young, so only its chain
// can make it stuck.
func TestAgeOfAPacketIncludesItsChain(t *testing.T) {
	t.Parallel()
	const second = clock.Time(time.Second)
	for name, c := range map[string]struct {
		wait      clock.Time // between an arrival and the next packet
		faultsEnd clock.Time
		stuck     int
	}{
		"endless responses":     {0, 0, 1},
		"repeats by a timer":    {1, 0, 0},
		"delayed under a fault": {0, 8 * second, 0},
	} {
		ages := &packetAges{limit: 5 * time.Second, faultsEnd: c.faultsEnd, end: clock.Never}
		seq, now := uint64(0), second
		emit := func(kind trace.Kind, p trace.Payload) {
			seq++
			ages.Emit(&trace.Event{Kind: kind, T: now, Seq: seq, Cause: seq - 1, Payload: p})
		}
		for i := range byte(10) {
			id, path := trace.EnvelopeID{i}, []sim.NodeID{sim.NodeID(i % 2), sim.NodeID(1 - i%2)}
			emit(trace.EnvelopeSent, trace.Payload{ID: id, Path: path[:1], Copies: 1})
			emit(trace.EnvelopeTransmitted, trace.Payload{ID: id, Path: path, Arrive: now + second})
			if i < 9 {
				now += second
				emit(trace.EnvelopeDelivered, trace.Payload{ID: id, Path: path})
				now += c.wait
			}
		}
		assert.Len(t, ages.stuck(now), c.stuck, name)
	}
}

// A link whose rate is 0 plans an arrival that never comes. That excuses a packet only until the
// traffic of the first phase has had time to drain.
func TestPacketStalledByAFaultIsStuck(t *testing.T) {
	t.Parallel()
	const faultsEnd = clock.Time(time.Second)
	ages := &packetAges{limit: maxDrain, faultsEnd: faultsEnd, end: clock.Never}
	path := []sim.NodeID{0, 1}
	ages.Emit(&trace.Event{Kind: trace.EnvelopeSent, Seq: 1, Payload: trace.Payload{Path: path[:1], Copies: 1}})
	ages.Emit(&trace.Event{Kind: trace.EnvelopeTransmitted, Seq: 2, Cause: 1, Payload: trace.Payload{Path: path, Arrive: clock.Never}})
	end := faultsEnd.Add(2 * maxDrain)
	assert.Empty(t, ages.stuck(end-1))
	assert.Equal(t, []delivery.Packet{{Seq: 2}}, ages.stuck(end))
}
