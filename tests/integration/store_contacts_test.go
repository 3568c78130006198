package integration

import (
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/trace"
)

// runBacklog runs a contact plan in which a has messages of 1 kB for z before the first contact.
func runBacklog(t *testing.T, contacts string, messages int, set ...string) (*scenarios.Result, []trace.Event) {
	t.Helper()
	return runIn(t, fstest.MapFS{"plan.csv": {Data: []byte("source,target,start,end,bandwidth\n" + contacts)}}, fmt.Sprintf(`version = 5
duration = "200s"
topology = { kind = "contacts", path = "plan.csv" }
link = { bandwidth = "800kbit/s" }
routing = { strategy = "epidemic" }
traffic = [{ from = "a", to = "z", arrivals = "periodic", interval = "1ms", count = %d, size = 1000 }]
`, messages), set...)
}

func TestPayloadFillsAContact(t *testing.T) {
	t.Parallel()
	const room = 200 // messages in 2 s
	type set = []string
	for name, c := range map[string]struct {
		set   set
		least int64
	}{
		"a short round trip": {nil, 0.85 * room},
		"a long round trip":  {set{"link.latency=50ms"}, 0.8 * room},
		"a small mtu":        {set{"link.mtu=1000"}, 0.85 * room},
		"a queue of one":     {set{"link.latency=50ms", "link.queue=1"}, 0.8 * room},
		"an uplink":          {set{"link.bandwidth=unlimited", `node_defaults.uplink={bandwidth="800kbit/s",queue=1}`}, 0.85 * room},
		"loss":               {set{"link.loss=5%"}, 0.8 * room},
		"spray_and_wait":     {set{"routing.strategy=spray_and_wait"}, 0.85 * room},
		"prophet":            {set{"routing.strategy=prophet"}, 0.85 * room},
		"contact_graph":      {set{"routing.strategy=contact_graph", "link.queue=1"}, room},
		"both directions":    {set{"traffic[0].from=*", "traffic[0].to=random", "link.queue=1"}, 2 * 0.8 * room},
	} {
		t.Run(name, func(t *testing.T) {
			result, _ := runBacklog(t, "a,z,10s,12s,\n", 250, c.set...)
			assert.GreaterOrEqual(t, result.Metrics.Traffic.Delivered, c.least)
		})
	}
}

func TestPayloadFillsARadioContact(t *testing.T) {
	t.Parallel()
	for preset, contact := range map[string]string{"ieee802154": "a,z,10s,14s,\n", "short_fast": "a,z,10s,110s,\n"} {
		radio := []string{"link={}", "radio.preset=" + preset}
		offered, _ := runBacklog(t, contact, 150, radio...)
		planned, _ := runBacklog(t, contact, 150, append(radio, "routing.strategy=contact_graph")...)
		room := planned.Metrics.Traffic.Delivered
		assert.InDelta(t, 100, room, 25, preset)
		assert.GreaterOrEqual(t, float64(offered.Metrics.Traffic.Delivered), 0.8*float64(room), preset)
	}
}

// offeredBytes returns the size of the offers from some time on.
func offeredBytes(events []trace.Event, from time.Duration) (bytes int64) {
	for _, e := range events {
		if e.Kind == trace.EnvelopeSent && e.Type == "STORE_OFFER" && time.Duration(e.T) >= from {
			bytes += e.Size
		}
	}
	return bytes
}

func TestOffersOmitWhatTheNeighbourHas(t *testing.T) {
	t.Parallel()
	const twice = "a,z,10s,20s,\na,z,30s,40s,\n"
	_, events := runBacklog(t, twice, 20)
	assert.Less(t, offeredBytes(events, 30*time.Second), int64(150), "two empty offers")

	for name, set := range map[string]string{
		"a crash":     "fault=[" + crash("z", "22s", "25s", "state") + "]",
		"a lost tail": `fault=[{kind="link_set",at="10003ms",until="20s",links=["a->z"],set={loss="100%"}}]`,
	} {
		_, events = runBacklog(t, twice, 20, set)
		late := 0
		for _, e := range events {
			if e.Kind == trace.EnvelopeDelivered && e.Flow.Name != "" && time.Duration(e.T) > 30*time.Second {
				late++
			}
		}
		assert.Equal(t, 20, late, name)
	}
}

func TestSprayKeepsTheCopiesOfAFailedTransfer(t *testing.T) {
	t.Parallel()
	const cut = "a,b,10s,10008ms,\na,c,20s,20008ms,\na,d,30s,30008ms,\n" // too short for 10 ms
	result, _ := runBacklog(t, cut+"a,e,40s,41s,\ne,z,50s,51s,\n", 1, "routing.strategy=spray_and_wait")
	assert.EqualValues(t, 1, result.Metrics.Traffic.Delivered)
	assert.EqualValues(t, 2, result.Metrics.Store.Transfers)

	result, _ = runBacklog(t, "a,b,10s,50s,\nb,z,60s,61s,\n", 1, "routing.strategy=spray_and_wait", "store.copies=2",
		`fault=[{kind="link_set",at="0s",until="20s",links=["a->b"],set={mtu=500}}]`)
	assert.EqualValues(t, 1, result.Metrics.Traffic.Delivered, "the repeat carries the lost copy")
}

func TestContactGraphRespectsVolumes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ contacts, set string }{
		"a second pass":       {"a,z,10s,10025ms,\na,z,50s,60s,\n", "seed=1"},
		"an earlier detour":   {"a,z,10s,10025ms,\na,b,5s,6s,\nb,z,50s,60s,\n", "seed=1"},
		"a later hop is slow": {"a,b,5s,6s,\nb,z,7s,7005ms,\na,z,50s,60s,\n", "seed=1"},
		"a rate per contact":  {"a,z,10s,11s,20kbit/s\na,z,50s,51s,1Mbit/s\n", "seed=1"},
		"an unplanned end":    {"a,z,10s,11s,\na,z,50s,60s,\n", `fault=[{kind="link_down",links=["a->z"],at="10025ms",until="20s"}]`},
	} {
		result, _ := runBacklog(t, c.contacts, 10, "routing.strategy=contact_graph", c.set)
		assert.EqualValues(t, 10, result.Metrics.Traffic.Delivered, name)
		assert.EqualValues(t, 0, result.Metrics.Store.Held, name)
	}
}

func TestProphetLearnsDuringALastingContact(t *testing.T) {
	t.Parallel()
	set := line("routing.strategy=prophet", "topology.nodes=4", "traffic[0].to=n3", "duration=10m")
	result, _ := runIn(t, plans, ferry, set...)
	assert.EqualValues(t, 3, result.Metrics.Traffic.Delivered)
	result, _ = runIn(t, plans, ferry, append(set, "store.prophet.exchange=1h")...)
	assert.Zero(t, result.Metrics.Traffic.Delivered)
}

func TestAPausedDestinationRefusesAnExpiredMessage(t *testing.T) {
	t.Parallel()
	result, _ := runBacklog(t, "a,z,10s,20s,\n", 1, "store.lifetime=30s", `fault=[{kind="pause",nodes="z",at="10008ms",until="40s"}]`,
		`expect=[{at_end="drops.expired == 2"}]`)
	assert.Zero(t, result.Metrics.Traffic.Delivered)
}

func TestRetriesOnARadioLeaveLockstep(t *testing.T) {
	t.Parallel()
	result, _ := runBacklog(t, "a,z,10s,200s,\n", 1, "link={}", `radio={preset="short_fast",access="aloha"}`, "store.retry=5s")
	assert.EqualValues(t, 1, result.Metrics.Traffic.Delivered)
}

func TestStoresResumeAtOnce(t *testing.T) {
	t.Parallel()
	const (
		uplink = `node_defaults.uplink=80kbit/s`
		behind = `traffic=[{from="a",to="b",arrivals="periodic",interval="1s",count=1,size=1000000},` +
			`{from="a",to="z",start="4s",arrivals="periodic",interval="1s",count=5,size=100}]`
	)
	for name, c := range map[string]struct {
		contacts string
		set      []string
	}{
		"a contact ends during a transfer": {"a,b,10s,12s,\na,z,20s,60s,\n", []string{uplink, behind}},
		"a fault cuts a planned transfer": {"a,b,0s,200s,\na,z,20s,60s,\n", []string{
			uplink, behind, "routing.strategy=contact_graph", `fault=[{kind="link_down",links=["a->b"],at="15s"}]`,
		}},
		"the sender restarts": {"a,b,0s,3s,\na,z,20s,60s,\n", []string{
			uplink, behind, `fault=[{kind="crash",nodes="a",at="2s",until="3500ms",lose="nothing"}]`,
		}},
		"a fault raises the rate": {"a,z,10s,12s,\n", []string{
			"link.bandwidth=1kbit/s", `fault=[{kind="link_set",links=["a<->z"],at="5s",set={bandwidth="1Mbit/s"}}]`,
		}},
		"a radio's neighbour returns": {"a,z,0s,10h,\n", []string{
			"link={}", "radio.preset=short_fast", "duration=101m", `fault=[{kind="crash",nodes="z",at="60s",until="100m"}]`,
			`traffic=[{from="a",to="z",start="100s",arrivals="periodic",interval="60s",count=5,size=50}]`,
		}},
	} {
		t.Run(name, func(t *testing.T) {
			result, _ := runBacklog(t, c.contacts, 5, c.set...)
			assert.EqualValues(t, 5, result.Metrics.Traffic.Delivered)
		})
	}
}

func TestProphetLeavesASlowRadioFree(t *testing.T) {
	t.Parallel()
	result, _ := runIn(t, fstest.MapFS{}, `version = 5
duration = "3h"
topology = { kind = "full", nodes = 5 }
radio.preset = "long_fast"
routing.strategy = "prophet"
expect = [{ at_end = "radio.busy.max < 0.1" }]
`)
	assert.Equal(t, scenarios.Passed, result.Verdict)
}
