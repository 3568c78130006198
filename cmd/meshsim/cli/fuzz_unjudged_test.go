package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDeadFlowWithoutExtraTimeGetsANote(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "line", nodes = 4 }
fuzz = { kinds = ["permanent_crash"], spare = ["n0", "n1", "n3"] }
traffic = [{ name = "a", from = "n0", to = "n1", rate = "2/s" }, { name = "b", from = "n0", to = "n3", rate = "2/s" }]
expect = [{ at_end = "traffic.flows.a.lost == 0" }]`)
	o := meshsim("fuzz", "s.toml", "--faults", "--deny-warnings", "--runs", "1")
	assert.Zero(t, o.status)
	assert.Contains(t, o.stdout, `the traffic "b" lost messages`)
}
