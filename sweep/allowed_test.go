package sweep

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
)

func TestAnEntryThatAcceptsALoadDecidesARun(t *testing.T) {
	ofLoads := []string{"scenario:link.bandwidth", "scenario:node[0].uplink:overloaded", "scenario:traffic[1].rate:busy_channel"}
	others := []string{"full_link", "scenario:routing.dead_interval"}
	deciding, accepting := splitAllowed(&schema.Scenario{AllowWarnings: append(ofLoads, others...)})
	assert.ElementsMatch(t, ofLoads, deciding)
	assert.ElementsMatch(t, others, accepting)
}
