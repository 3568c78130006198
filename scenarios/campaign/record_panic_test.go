package campaign

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
)

func TestARecordNamesAnUnexpectedPanic(t *testing.T) {
	t.Parallel()
	s := recording(t, "")
	o := scenarios.Options{NewNode: func(world.NodeEnv) (mesh.Node, error) { panic("no node 7") }}
	assert.Equal(t, "crash: no node 7", run.RunForRecord(s, "expectation late", o).Failure)
	assert.Equal(t, "crash: no node 3", run.RunForRecord(s, "crash: no node 3", o).Failure, "the same failure")
}
