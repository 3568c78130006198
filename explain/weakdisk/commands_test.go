package weakdisk

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
)

func TestDefaultDisksBecomeExt4(t *testing.T) {
	s, differs := onExt4(&schema.Scenario{
		NodeDefaults: schema.NodeDefaults{Command: []string{"daemon"}},
		Nodes:        []schema.Node{{ID: "a", Command: []string{"ctl"}}, {ID: "b", Go: new("function"), Disk: new("real")}},
	})
	assert.True(t, differs)
	assert.Equal(t, "ext4", s.NodeDefaults.Disk)
	assert.Nil(t, s.Nodes[0].Disk, "it inherits ext4")
	assert.Equal(t, new("real"), s.Nodes[1].Disk)
}
