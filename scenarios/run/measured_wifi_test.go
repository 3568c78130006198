package run_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func TestWarningsAboutBusyWiFi(t *testing.T) {
	testsize.FullOnly(t)
	const uploads = `version = 5
duration = "2s"
topology = { kind = "star", nodes = 5 }
radio.preset = "wifi"
traffic = [{ from = "n1..n4", to = "n0", rate = "30/s", size = 1000 }]
`
	const (
		hidden  = "hidden senders"
		adverts = "traffic=[] topology={kind='full',nodes=12} routing={strategy='link_state',hello_interval='50ms',advertise_interval='50ms'}"
	)
	for _, c := range []struct {
		set, text string
		warns     bool
	}{
		{"", hidden, true},
		{"traffic[0].rate=100/s", hidden, true},
		{"traffic[0].rate=10/s", hidden, false},
		{"traffic[0].rate=200/s topology.kind=full", hidden, false},
		{"traffic[0].rate=150/s traffic[0].from=n1", hidden, false},
		{"radio.preset=ieee802154", hidden, false},
		{"expect=[{at_end='radio.busy.max>0.1'}]", hidden, true},
		{adverts, "set routing.periodic = true", true},
		{adverts + " routing.periodic=true", "routing.periodic", false},
	} {
		s, err := load.Bytes([]byte(uploads), "x.toml", scenarios.WithSet(strings.Fields(c.set)...))
		require.NoError(t, err)
		got := strings.Join(scenariotest.MeasuredWarnings(scenariotest.Run(t, s, scenarios.Options{NoDigest: true})), "\n")
		assert.Equal(t, c.warns, strings.Contains(got, c.text), "%s: %s", c.set, got)
	}
}
