package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/scenariotest"
)

func TestSilentBreaksNeedContacts(t *testing.T) {
	t.Parallel()
	const (
		still = `topology = { kind = "field", nodes = 8, area = "200m", range = "120m" }
routing = { strategy = "link_state", silent_breaks = true }
`
		moving = still + `mobility = [{ kind = "random_waypoint", speed = "3m/s", pause = "0s" }]`
	)
	assert.Contains(t, scenariotest.Warnings(scenariotest.MustParse(t, still)), "applies only to contact plans and moving nodes")
	assert.Empty(t, scenariotest.Warnings(scenariotest.MustParse(t, moving)))
}
