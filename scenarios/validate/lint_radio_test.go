package validate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
)

const (
	radioPair = "version = 5\nduration = \"1h\"\n[topology]\nkind = \"line\"\nnodes = 2\n[radio]\npreset = \"long_fast\"\n"
	radioTown = "version = 5\nduration = \"4h\"\n[topology]\nkind = \"field\"\nnodes = 16\narea = \"4km\"\nrange = \"2km\"\n[radio]\npreset = \"short_fast\"\n"
)

func loadWith(text string, set ...string) (*schema.Scenario, error) {
	return load.Reader(nil, strings.NewReader(text), "x.toml", scenarios.WithSet(set...))
}

// chat is traffic from n0 to n1 whose messages are on the air for 682 ms.
func chat(keys string) string { return `traffic=[{from="n0",to="n1",size=40,` + keys + `}]` }

func TestRadioProblems(t *testing.T) {
	t.Parallel()
	const wire = `links=[{between=["n0","n1"],wired=true}]`
	fault := func(keys string) string { return `fault=[{at="1s",` + keys + `}]` }
	for _, c := range []struct{ set, want string }{
		{`radio={}`, `radio: needs preset, lora or bitrate`},
		{`radio={bitrate="1kbit/s",lora={sf=7}}`, `can't be combined with lora`},
		{`radio.bitrate=1kbit/s`, `can't be combined with the LoRa preset long_fast`},
		{`radio={preset="ieee802154",lora={sf=7}}`, `which is not LoRa`},
		{`radio.preamble=1ms`, `set lora.preamble`},
		{`radio.frame=256`, `is too large for LoRa`},
		{`radio.frame=16`, `allowed: more than header (16)`},
		{`radio.header=255`, `allowed: less than frame (255)`},
		{`radio.ack=256`, `does not fit in a frame`},
		{`radio={bitrate="1kbit/s",header=0,preamble="0s"}`, `so that every frame takes time`},
		{`radio.power=20`, `has no unit; allowed: a power such as "20dBm"`},
		{`radio.power=20dB`, `has the unit "dB" instead of dBm`},
		{`radio.capture=1,5dB`, `has a decimal comma`},
		{`radio.lora.bandwidth=200kHz`, `is not a supported bandwidth`},
		{`radio.window=[32,8]`, `has a minimum above its maximum`},
		{`radio.queue=0`, `allowed: 1 … 1000000, or "unlimited"`},
		{`topology={kind="field",nodes=2,area="1m"}`, `topology.range: is missing`},
		{`topology={kind="field",nodes=2,area="1m",range="1km"} & radio.loss_1m=40dB`, `can't be combined with topology.range`},
		{`routing={strategy="managed_flood",managed={window=[8,100]}}`, `must be powers of two`},
		{`links=[{from="n0",to="n1",wired=true}]`, `a pair has one kind of link`},
		{`links=[{between=["n0","n1"]}] & node=[{id="n0",radio=false}]`, `n0 has radio = false; add wired = true`},
		{fault(`kind="clog",links=["n0-n1"],delay="1s"`), `has the radio link n0->n1, but clog applies only to wires`},
		{fault(`kind="hold",links={random=1}`), `is more than the 0 pairs of nodes with a wire`},
		{fault(`kind="link_set",links=["n0-n1"],set={loss="1%",latency="1s"}`), `set.latency applies only to wires`},
		{fault(`kind="link_set",links=["n0-n1"],set={loss="1%",mtu=100}`), ``},
		{fault(`kind="hold",links={random=1}`) + " & " + wire, ``},

		{`link.latency=5ms & ` + wire, ``},
		{`link.loss=1%`, ``},
		{`radio.power=-40dBm`, `warning: radio: removes 2 directions of links`},

		{chat(`interval="20s"`) + ` & radio.duty_cycle=1% & duration=10m`, ``}, // the run measures that
		{chat(`interval="1h"`) + ` & radio.duty_cycle=0.01%`, `less air time per hour than the 690ms of one message`},
		{`handshake.auto=neighbours`, ``},
		{`handshake.auto=neighbours & trust.pacing=false`, `warning: handshake.retry = "1s": is shorter than the air time of a handshake message and its answer, which is about 13s; set trust.pacing = true; without it, "26s" would`},
		{`handshake.auto=neighbours & trust.pacing=false & handshake.retry=13s`, ``},
		{`handshake.auto=neighbours & trust.pacing=false & radio.preset=ieee802154`, ``},
		{chat(`interval="1m"`) + ` & routing.strategy=adaptive`, `warning: routing.ack_timeout = "500ms": is shorter than the air time`},
		{chat(`interval="1m"`) + ` & routing.strategy=adaptive & routing.ack_timeout=3s`, ``},
		{`traffic=[{from="n0",to="n3",size=40,interval="1m"}] & topology.nodes=4 & routing={strategy="adaptive",ack_timeout="3s"}`,
			`warning: routing.ack_timeout`},
	} {
		var got string
		if s, err := loadWith(radioPair, strings.Split(c.set, " & ")...); err != nil {
			got = err.Error()
			assert.NotContains(t, c.want, "warning", got)
		} else {
			got = scenariotest.Warnings(s)
		}
		if c.want == "" {
			assert.Empty(t, got, c.set)
		}
		assert.Contains(t, got, c.want, c.set)
	}
}

func TestRadioKeysNeedRadio(t *testing.T) {
	_, err := scenariotest.Parse(scenariotest.Line("2") + "[routing]\nstrategy = \"managed_flood\"\n")
	assert.ErrorContains(t, err, "requires [radio]")
}

func TestRadioKeysThatSeemToMatter(t *testing.T) {
	t.Parallel()
	const powers = `sweep.vary={"radio.power"=["0dBm","20dBm"]}`
	for set, want := range map[string]string{
		powers: `radio.power in the sweep, so none reaches further than another; to compare ranges, replace it with radio.loss_1m = "42.49dB"`,
		powers + ` topology={kind="field",nodes=16,area="4km"} radio.loss_1m=42.49dB`: "",
		`sweep.vary={"radio.power"=["0dBm"],"topology.range"=["3km"]}`:                "",
	} {
		s, err := loadWith(radioTown, strings.Fields(set)...)
		require.NoError(t, err, set)
		if want == "" {
			assert.Empty(t, scenariotest.Warnings(s), set)
		} else {
			assert.Contains(t, scenariotest.Warnings(s), want)
		}
	}
}
