package campaign_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
)

// A failure is named after what became of the messages that its expectation is about.
func TestSignatureNamesTheCauseOfLoss(t *testing.T) {
	t.Parallel()
	const text = `version = 5
duration = "10s"
[topology]
kind = "line"
nodes = 4
[routing]
strategy = "shortest_path"
[handshake]
auto = "neighbours"
[[traffic]]
class = "far"
from = "n0"
to = "n3"
rate = "20/s"
start = "2s"
[[traffic]]
class = "near"
from = "n0"
to = "n1"
rate = "200/s"
start = "2s"
[[links]]
between = ["n0", "n1"]
loss = "20%"
[[adversary]]
nodes = "n2"
behaviour = "blackhole"
[[expect]]
name = "all arrive"
`
	for expression, want := range map[string]campaign.Signature{
		"traffic.delivery_ratio > 0.9":             "expectation all arrive: loss",
		"traffic.classes.far.delivery_ratio > 0.9": "expectation all arrive: adversary",
		"traffic.classes.near.lost == 0":           "expectation all arrive: loss",
		"control.envelopes == 0":                   "expectation all arrive",
	} {
		s, err := load.Bytes([]byte(text+"at_end = \""+expression+"\"\n"), "x.toml")
		require.NoError(t, err)
		assert.Equal(t, want, campaign.SignatureOf(run.Run(s, scenarios.Options{})), expression)
	}
}

func TestUnsentMessagesAreNotUnderWay(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ expression, drain, want string }{
		{"traffic.delivered == traffic.due", "0s", "node_down"},
		{"traffic.delivered >= 80", "1s", "node_down"},
		{"traffic.delivered == traffic.expected", "0s", "messages under way at the end"},
	} {
		s := mustLoad(t, `version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
link.latency = "300ms"
measure.drain = "`+c.drain+`"
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "crash", nodes = "n0", at = "0s", until = "5s" }]
expect = [{ name = "all", at_end = "`+c.expression+`" }]`)
		assert.EqualValues(t, "expectation all: "+c.want, failingRun(s, false), c.expression)
	}
}
