package edit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/internal/scenariotest"
	"meshsim/scenarios/schema"
)

func TestImportRadios(t *testing.T) {
	town := "name,lat,lon\n"
	for i := range 12 { // a grid with 3 to 4 km between neighbours
		town += fmt.Sprintf("hill%d,%.2f,%.2f\n", i, 47+0.03*float64(i/4), 8+0.05*float64(i%4))
	}
	const ferry = "time,node,x,y\n0,a,0,0\n0,b,9000,0\n0,c,0,0\n1000,c,0,0\n2000,c,9000,0\n3600,c,9000,1\n"
	for _, c := range []struct{ file, set, warning string }{
		{town, "radio.preset=long_fast topology.range=5km", ""},
		{town, "radio.preset=long_slow radio.duty_cycle=1% topology.range=4km", ""},
		{town, "radio.preset=long_fast radio.loss_1m=40dB routing.strategy=flood", ""},
		{town + "far,48,9\n", "radio.preset=ieee802154 topology.range=5km", "the largest connected group has only 12 of the 13 nodes"},
		{"source,target\na,b\nb,c\nc,d\n", "radio.preset=long_fast", ""},
		{ferry, "radio.preset=long_fast topology.range=2km", ""},
	} {
		s, err := scenarios.ImportReader(strings.NewReader(c.file), "nodes.csv", "csv", scenarios.WithSet(strings.Fields(c.set)...))
		require.NoError(t, err, c.set)
		if c.warning == "" {
			assert.Empty(t, scenariotest.Warnings(s), c.set)
		} else {
			assert.Contains(t, (*schema.Scenario)(s).Origin().Notes[0].Message, c.warning)
		}
		result := scenariotest.Run(t, s, scenarios.Options{})
		assert.Equal(t, scenarios.Passed, result.Verdict, c.set)
		assert.Less(t, result.Metrics.Radio.Busy.Max, 0.1, c.set)
	}
	_, err := scenarios.ImportReader(strings.NewReader(town), "nodes.csv", "csv", scenarios.WithSet("radio.preset=long_fast", "radio.header=255", "topology.range=5km"))
	assert.ErrorContains(t, err, "--set: radio.header = 255")
}
