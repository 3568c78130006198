package meshtest_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
)

func TestFuzzLogsUnjudgedFlows(t *testing.T) {
	r := fuzzText(t, `version = 5
duration = "10s"
topology = { kind = "line", nodes = 4 }
fuzz = { kinds = ["permanent_crash"], spare = ["n0", "n1", "n3"] }
traffic = [{ name = "a", from = "n0", to = "n1", rate = "2/s" }, { name = "b", from = "n0", to = "n3", rate = "2/s" }]
expect = [{ at_end = "traffic.flows.a.lost == 0" }]`, 1, scenarios.Options{})
	assert.False(t, r.failed, r.log.String())
	assert.Contains(t, r.log.String(), `the traffic "b" lost messages`)
}
