package analysis

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
	"meshsim/trace"
)

func TestRecordedEventsShareNoSlices(t *testing.T) {
	t.Parallel()
	var r Recording
	var want []trace.Event
	for i, nodes := range []int{0, 1, 3, pathsAtOnce - 1, pathsAtOnce + 1, 2} {
		e := trace.Event{Seq: uint64(i + 1), Because: []uint64{1}}
		e.Path = slices.Repeat([]sim.NodeID{sim.NodeID(i)}, nodes)
		want = append(want, e.Clone())
		r.Emit(&e)
		clear(e.Path)
		clear(e.Because)
	}
	assert.Equal(t, []sim.NodeID{1, 9}, append(r.Events[1].Path, 9))
	assert.Equal(t, want, r.Events)
}
