package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/tests/scenariotest"
)

func TestACustomOracleGetsTheNotesOfItsOwnRuns(t *testing.T) {
	t.Parallel()
	s := scenariotest.MustParse(t, "topology = { kind = 'line', nodes = 2 }\nnode_defaults.params.unread = 1")
	var own, ofCampaign []string
	c := &Case{options: Options{OnNote: func(_, note string) { ofCampaign = append(ofCampaign, note) }}}

	c.Run((*scenarios.Scenario)(s), scenarios.Options{OnNote: func(_, note string) { own = append(own, note) }})
	assert.Len(t, own, 1)
	assert.Empty(t, ofCampaign)

	c.Run((*scenarios.Scenario)(s), scenarios.Options{})
	assert.Equal(t, own, ofCampaign)
}
