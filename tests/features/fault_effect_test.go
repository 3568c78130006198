package features_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// A fault has an effect even if it never ends, or only keeps something from happening.
func TestFaultEffectsWithoutEvents(t *testing.T) {
	t.Parallel()
	const (
		stream  = `traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "500ms" }]`
		meeting = `traffic = [{ kind = "handshakes", from = "n0", to = "n1", arrivals = "periodic", interval = "1s", start = "6s", count = 1 }]`
		flooder = `adversary = [{ nodes = "n0", behaviour = "flood", rate = "1/s" }]`
	)
	for name, c := range map[string]struct {
		fault, rest string
		want        trace.FaultEffect
	}{
		"endless pause of the receiver": {`kind = "pause", nodes = "n1"`, stream, trace.FaultEffect{Envelopes: 5}},
		"endless pause of the sender":   {`kind = "pause", nodes = "n0"`, stream, trace.FaultEffect{Inputs: 5}},
		"pause beyond the end":          {`kind = "pause", nodes = "n1", until = "1h"`, stream, trace.FaultEffect{Envelopes: 5}},
		"pause that ends in a crash":    {`kind = "pause", nodes = "n1" }, { at = "7s", kind = "crash", nodes = "n1"`, stream, trace.FaultEffect{Envelopes: 2}},
		"pause that takes over":         {`kind = "pause", nodes = "n1" }, { at = "1s", until = "6s", kind = "pause", nodes = "n1"`, stream, trace.FaultEffect{Envelopes: 9}},
		"pause of a bystander":          {`kind = "pause", nodes = "n2"`, stream, trace.FaultEffect{}},
		"crashed sender":                {`kind = "crash", nodes = "n0"`, stream, trace.FaultEffect{Inputs: 5}},
		"sender that crashes again":     {`kind = "crash", nodes = "n0", until = "6s", every = "2s"`, stream, trace.FaultEffect{Inputs: 3}},
		"crashed initiator":             {`kind = "crash", nodes = "n0"`, meeting, trace.FaultEffect{Inputs: 1}},
		"crashed flooder":               {`kind = "crash", nodes = "n0"`, flooder, trace.FaultEffect{Inputs: 1}},
		"crash of a bystander":          {`kind = "crash", nodes = "n2"`, stream, trace.FaultEffect{}},
		"endless hold":                  {`kind = "hold", links = "n0->n1"`, stream, trace.FaultEffect{Envelopes: 5}},
		"endless clog":                  {`kind = "clog", links = "n0->n1", delay = "1h"`, stream, trace.FaultEffect{Envelopes: 5}},
		"receiver with a wrong clock":   {`kind = "clock_skew", nodes = "n1", offset = "1h"`, meeting + "\nhandshake.tries = 1", trace.FaultEffect{Envelopes: 1}},
	} {
		s := scenariotest.MustParse(t, "topology = { kind = \"line\", nodes = 3 }\nrouting.strategy = \"direct\"\nfault = [{ at = \"5s\", "+c.fault+" }]\n"+c.rest)
		got := scenariotest.Run(t, s, scenarios.Options{}).Faults[0]
		assert.Equal(t, c.want, got.Effect, name)
		assert.Equal(t, c.want == trace.FaultEffect{}, got.Vacuous, name)
	}
}

// A paused node handles its submissions late, whether or not the first event is about a copy.
func TestPauseThatDelaysACommand(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 2 }
fault = [{ at = "1s", until = "3s", kind = "pause", nodes = "n0" }]
traffic = [{ kind = "handshakes", from = "n0", arrivals = "periodic", interval = "1s", start = "2s", count = 1 }]`)
	assert.EqualValues(t, 1, scenariotest.Run(t, s, scenarios.Options{}).Faults[0].Effect.Inputs)
}

// The handshakes after a restart change trust levels.
func TestFaultEffectOnTrust(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
fault = [{ at = "5s", until = "6s", kind = "crash", nodes = "n0", lose = "state" }]`)
	assert.Positive(t, scenariotest.Run(t, s, scenarios.Options{}).Faults[0].Effect.Trust)
}

// A fault that drops and delays nothing is vacuous only if the run used nothing that it changed.
func TestUncertainFaultEffects(t *testing.T) {
	t.Parallel()
	const (
		flood    = `routing.strategy = "flood"`
		direct   = `routing.strategy = "direct"`
		epidemic = `routing.strategy = "epidemic"`
		sessions = direct + "\nsession.enabled = true"
		radio    = direct + "\nradio.preset = \"ieee802154\""
	)
	for name, c := range map[string]struct {
		fault, rest string
		uncertain   bool
	}{
		"lost contact of a store":      {`kind = "link_down", links = "n1-n0"`, epidemic, true},
		"ignored link change":          {`kind = "link_down", links = "n1-n2"`, direct, false},
		"link change under sessions":   {`kind = "link_down", links = "n1-n2"`, sessions, false},
		"removed loss":                 {`kind = "link_set", links = "n0-n1", set.loss = "0%"`, direct + "\nlink.loss = \"100%\"", true},
		"removed loss of an idle link": {`kind = "link_set", links = "n1-n2", set.loss = "0%"`, direct + "\nlink.loss = \"100%\"", false},
		"removed loss of a radio":      {`kind = "link_set", links = "n0-n1", set.loss = "0%"`, radio + "\nlink.loss = \"100%\"", true},
		"raised mtu":                   {`kind = "link_set", links = "n0-n1", set.mtu = 1500`, direct + "\nlink.mtu = 10", true},
		"mtu that sizes segments":      {`kind = "link_set", links = "n1-n2", set.mtu = 600`, sessions, true},
		"lost state":                   {`kind = "crash", nodes = "n1", until = "2s", lose = "state"`, flood, true},
		"lost state of an idle node":   {`kind = "crash", nodes = "n2", until = "2s", lose = "state"`, direct, false},
		"restart that loses nothing":   {`kind = "crash", nodes = "n1", until = "2s"`, flood, false},
		"restart that a peer learns":   {`kind = "crash", nodes = "n1", until = "2s"`, sessions, true},
		"skew of a receiving store":    {`kind = "clock_skew", nodes = "n0", offset = "1s"`, `routing.strategy = "contact_graph"`, true},
		"skew of a plain receiver":     {`kind = "clock_skew", nodes = "n0", offset = "1s"`, direct, false},
		"skew of an idle store":        {`kind = "clock_skew", nodes = "n2", offset = "1s"`, `routing.strategy = "contact_graph"`, false},
		"frame that nobody misses":     {`kind = "isolate", nodes = "n2"`, radio, false},
	} {
		s := scenariotest.MustParse(t, `topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n1", to = "n0", arrivals = "periodic", interval = "1s", start = "5s" }]
fault = [{ at = "1s", `+c.fault+" }]\n"+c.rest)
		got := scenariotest.Run(t, s, scenarios.Options{}).Faults[0]
		assert.Equal(t, trace.FaultEffect{Uncertain: c.uncertain}, got.Effect, name)
		assert.Equal(t, !c.uncertain, got.Vacuous, name)
	}
}

// The fault "it" changes the deliveries only together with something else.
func TestMaskedFaultsAreUncertain(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"detour that is needed later": `topology = { kind = "ring", nodes = 3 }
links = [{ between = ["n0", "n2"], latency = "1s" }]
fault = [{ name = "it", at = "1s", kind = "link_down", links = "n0-n2" }, { at = "2s", kind = "link_down", links = "n0-n1" }]`,
		"link that another fault took down first": `topology = { kind = "line", nodes = 2 }
routing.strategy = "epidemic"
fault = [{ name = "it", at = "2s", kind = "link_down", links = "n0-n1" }, { at = "1s", until = "3s", kind = "link_down", links = "n0-n1" }]`,
		"contact that never begins": `topology = { kind = "contacts", path = "contacts.csv" }
routing.strategy = "epidemic"
fault = [{ name = "it", at = "1s", kind = "link_down", links = "n0-n1" }]`,
		"frame that no longer collides": `topology = { kind = "line", nodes = 4 }
routing.strategy = "direct"
radio = { preset = "ieee802154", access = "aloha", retries = 0 }
fault = [{ name = "it", at = "1s", kind = "link_down", links = "n2->n1" }]
[[traffic]]
from = "n2"
to = "n3"
arrivals = "periodic"
interval = "1s"
start = "5s"`,
	} {
		s := scenariotest.MustParse(t, text+`
[[traffic]]
from = "n0"
to = "n1"
arrivals = "periodic"
interval = "1s"
start = "5s"`, "contacts.csv", "source,target,start,end\nn0,n1,6s,9s\n")
		with := scenariotest.Run(t, s, scenarios.Options{})
		assert.Equal(t, trace.FaultEffect{Uncertain: true}, with.Faults[0].Effect, name)
		s.Faults = s.Faults[1:]
		assert.NotEqual(t, with.Metrics.Traffic.Delivered, scenariotest.Run(t, s, scenarios.Options{}).Metrics.Traffic.Delivered, name)
	}
}
