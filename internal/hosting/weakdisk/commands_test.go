package weakdisk

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestCommandsImplyPrivateDisks(t *testing.T) {
	s, differs := onExt4(&scenarios.Scenario{
		NodeDefaults: schema.NodeDefaults{Command: []string{"daemon"}},
		Nodes:        []schema.Node{{ID: "a", Command: []string{"ctl"}}, {ID: "b", Go: new("function")}},
	})
	assert.True(t, differs)
	assert.Equal(t, "ext4", s.NodeDefaults.Disk)
	assert.Equal(t, new("ext4"), s.Nodes[0].Disk)
	assert.Equal(t, new("real"), s.Nodes[1].Disk)
}
