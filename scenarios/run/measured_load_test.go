package run_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// Each wire carries 25 messages per second.
const thinLine = `version = 5
duration = "20s"
topology = { kind = "line", nodes = 3 }
link.bandwidth = "100kbit/s"
traffic = [{ name = "bulk", from = "n0", to = "n2", arrivals = "periodic", rate = "50/s", size = 500 }]`

// Each message is on the air for 682 ms.
const slowPair = `version = 5
duration = "10m"
topology = { kind = "line", nodes = 2 }
radio.preset = "long_fast"
traffic = [{ name = "chat", from = "n0", to = "n1", arrivals = "periodic", interval = "1s", size = 40 }]`

// runWithLoad runs a scenario with overrides that spaces separate.
func runWithLoad(t *testing.T, text, set string) *scenarios.Result {
	t.Helper()
	const flows = "source,destination,start,interval,size,count\nn0,n1,0s,1s,20,2\nn1,n0,0s,20ms,500,200\n"
	s, err := load.File(scenariotest.Files("x.toml", text, "f.csv", flows), "x.toml", scenarios.WithSet(strings.Fields(set)...))
	require.NoError(t, err, set)
	return scenariotest.Run(t, s, scenarios.Options{})
}

// assertLoadWarning checks that a run has one warning about load, which matches a pattern, or none if that is empty.
func assertLoadWarning(t *testing.T, text, set, want string) {
	t.Helper()
	warnings := slices.DeleteFunc(slices.Clone(runWithLoad(t, text, set).Warnings), func(w string) bool {
		return !strings.Contains(w, "was full") && !strings.Contains(w, "was busy")
	})
	if want == "" {
		assert.Empty(t, warnings, set)
	} else if assert.Len(t, warnings, 1, set) {
		assert.Regexp(t, want, warnings[0], set)
	}
}

func TestWarningAboutOverloadedWires(t *testing.T) {
	t.Parallel()
	const (
		light  = `{from="n0",to="n2",rate="2/s",size=500}`
		steady = `from="n0",to="n2",arrivals="periodic",interval="60ms",size=500`
	)
	for _, c := range []struct{ set, want string }{
		{"", `^link n0->n1 was full.* 200 % of its bandwidth. Its main load is traffic "bulk"; lower traffic\[0\].rate`},
		{"link.queue=20", "^link n0->n1 .* 200 %"},
		{"link.queue=0", `^link n0->n1 .*traffic\[0\].rate`},
		{"duration=1s", "200 %|20[0-9] %"},
		{"traffic[0].rate=25/s", ""},
		{"traffic[0].rate=26/s", "104 %"},
		{"traffic[0].rate=25/s link.header=50", "110 %"},
		{"link.bandwidth=2kbit/s traffic[0].rate=1/s link.queue=3", "^link n0->n1"},
		{`links=[{from="n1",to="n2",bandwidth="10kbit/s"}] traffic[0].rate=30/s`, "^link n1->n2"},
		{"routing.strategy=flood traffic[0].to=*", "^link n0->n1"},
		{`traffic=[{file="f.csv"}]`, `^link n1->n0 .*traffic\[0\].file`},
		{"link={} node_defaults.uplink=100kbit/s traffic[0].stop=3s", "^the uplink of n0 .* 20. %"},
		{`link={} node=[{id="n1",downlink="100kbit/s"}] traffic[0].stop=3s`, "^the downlink of n1 .* 20. %"},
		{`node_defaults.uplink=10Mbit/s traffic[0].stop=3s`, "^link n0->n1"},
		{`expect=[{at_end="traffic.in_flight>0"}]`, ""},
		{`expect=[{at_end="traffic.in_flight<9999"}] link.queue=5`, "drops.queue_full"},
		{"duration=2s traffic[0].rate=30/s link.queue=4", "^link n0->n1 .* 12. %"},

		// Only the time in which sources send counts.
		{`duration=10m traffic=[` + light + `,{from="n0",to="n2",rate="50/s",size=500,start="1m",stop="69s"}]`, `traffic\[1\].rate`},
		{`traffic=[{` + steady + `,stop="10s"},{` + steady + `,start="10s"}]`, ""},
		{`traffic=[{` + steady + `,stop="13s"},{` + steady + `,start="7s"}]`, "13. %"},

		// A burst drains.
		{"traffic[0].rate=1000/s traffic[0].count=100", ""},
		{`traffic[0].rate=1000/s traffic[0].count=50 links=[{from="n1",to="n2",bandwidth="50kbit/s"}]`, ""},
		{"traffic[0].count=1 traffic[0].size=90000", ""},
		{"duration=1m traffic[0].rate=40/s traffic[0].stop=1500ms", ""},

		// It may overflow a short queue, but a lower rate helps only if the wire is busy.
		{"link.queue=4 traffic[0].rate=1000/s traffic[0].count=100", `traffic\[0\].rate`},
		{`link.queue=0 topology={kind="star",nodes=15} traffic=[{from="n2..n14",to="n1",arrivals="periodic",interval="10s",size=100}]`, ""},
	} {
		assertLoadWarning(t, thinLine, c.set, c.want)
	}
}

func TestRandomArrivalsBelowTheBandwidthAreNoOverload(t *testing.T) {
	t.Parallel()
	for seed := range 20 {
		poisson := fmt.Sprintf("seed=%d traffic[0].arrivals=poisson ", seed)
		assertLoadWarning(t, thinLine, poisson+"traffic[0].rate=20/s", "")
		assertLoadWarning(t, thinLine, poisson+"traffic[0].rate=2/s link.bandwidth=10kbit/s", "")
	}
}

func TestWarningAboutOverloadedChannels(t *testing.T) {
	t.Parallel()
	const (
		hidden = `topology.nodes=3 traffic=[{from=["n0","n2"],to="n1",size=40,interval="4s"}] duration=1h`
		acked  = `radio.preset=ieee802154 duration=20s traffic[0].interval=8ms`
	)
	for _, c := range []struct{ set, want string }{
		{"", `68.* Its main load is traffic "chat"; raise traffic\[0\].interval`},
		{"duration=2h traffic[0].stop=5m", `68.*traffic\[0\].interval`},
		{"duration=2h traffic[0].interval=1ms traffic[0].count=300", `traffic\[0\].interval`},
		{"traffic[0].count=10", ""},
		{"radio.queue=20 traffic[0].interval=1ms traffic[0].count=110", `traffic\[0\].interval`},
		{`links=[{between=["n0","n1"],wired=true}]`, ""},
		{`expect=[{at_end="radio.busy.max>0.5"}]`, ""},

		// Between 25 and 40 %, only collisions make a load harmful.
		{"traffic[0].interval=2s", ""},
		{acked, ""},
		{hidden, `at n1.*traffic\[0\].interval`},

		{`traffic=[] routing={strategy="distance_vector",hello_interval="2s",advertise_interval="5m"}`, "raise routing.hello_interval"},
		{`traffic=[] routing={strategy="link_state",hello_interval="1m",advertise_interval="1m"} topology={kind="full",nodes=6}`,
			"routing.periodic = true.* raise routing.advertise_interval"},
		{"traffic=[] registry.announce_interval=2s", "raise registry.announce_interval"},
		{`traffic[0].interval=5m session={enabled=true,heartbeat="5s",heartbeat_timeout="5m",rto_min="10s",reconnect_min="10s"}`,
			"raise session.heartbeat"},
	} {
		assertLoadWarning(t, slowPair, c.set, c.want)
	}
}

func TestAnAcceptedLoadHidesNoOther(t *testing.T) {
	t.Parallel()
	const (
		twoWires      = `links=[{from="n1",to="n2",bandwidth="20kbit/s"}] `
		slowedByFault = `link={bandwidth="10Mbit/s",queue=10} fault=[{kind="link_set",links=["n0-n1"],at="1s",set={bandwidth="10kbit/s"}}] `
		twoChats      = `radio.collisions=false ` +
			`traffic=[{from="n0",size=40,interval="1s"},{from="n1",size=40,arrivals="periodic",interval="%s"}] `
	)
	allow := func(names ...string) string {
		return `allow_warnings=["scenario:` + strings.Join(names, `","scenario:`) + `"]`
	}
	for _, c := range []struct{ text, set, want string }{
		{thinLine, allow("link.bandwidth:overloaded"), ""},
		{thinLine, allow("link.bandwidth"), ""},
		{thinLine, "link={} node_defaults.uplink=100kbit/s " + allow("node_defaults.uplink:overloaded"), ""},
		{thinLine, twoWires + allow("link.bandwidth:overloaded"), "^link n1->n2"},
		{thinLine, twoWires + allow("links[0].bandwidth:overloaded"), "^link n0->n1"},
		{thinLine, twoWires + allow("link.bandwidth:overloaded", "links[0].bandwidth:overloaded"), ""},
		{thinLine, `routing={strategy="link_state",hello_interval="1ms"} duration=2s ` + allow("link.bandwidth"), "hello_interval"},
		{thinLine, slowedByFault + allow("link.bandwidth:overloaded"), "^link n0->n1"},

		{slowPair, allow("traffic[0].interval:busy_channel"), ""},
		{slowPair, fmt.Sprintf(twoChats, "20s") + allow("traffic[0].interval:busy_channel"), ""},
		{slowPair, fmt.Sprintf(twoChats, "1200ms") + allow("traffic[0].interval:busy_channel"), `raise traffic\[1\].interval`},
	} {
		assertLoadWarning(t, c.text, c.set, c.want)
	}
}

func TestTheLoadOfCustomCodeIsNamedAsSuch(t *testing.T) {
	t.Parallel()
	chatty := scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		return []mesh.Protocol{&repeatedPing{startPing{env.Neighbours}}}, nil
	}}
	s := loadWithKeys(t, thinLine, "link.queue=3", "traffic[0].rate=1/s")
	passesWithWarnings(t, s, chatty, `Its main load is your code's messages of type "PING"`, 1)
}

// repeatedPing answers each early ping with two.
type repeatedPing struct{ startPing }

func (p *repeatedPing) Take(c *mesh.Context, _ *mesh.Envelope, _ sim.NodeID) trace.Reason {
	for i := 0; i < 2 && c.Now < clock.Time(100*time.Millisecond); i++ {
		c.SendControl("PING", mesh.NewBytes([]byte{1}), p.to)
	}
	return trace.NoReason
}

func TestOnlyALastingOverloadMarksItsQueue(t *testing.T) {
	t.Parallel()
	for span, want := range map[string]int{"stop=2s": 0, "stop=20s": 1, "start=58s": 1} {
		result := runWithLoad(t, thinLine, "duration=60s traffic[0]."+span)
		assert.Len(t, result.OverloadedQueues, want, span)
	}
}
