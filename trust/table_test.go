package trust

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

// Blocked relies on a count, which every change of a level must keep right.
func TestTableKnowsWhoIsBlocked(t *testing.T) {
	table := NewTable(3)
	for i, step := range []struct {
		change  func()
		blocked []sim.NodeID
	}{
		{func() { table.Apply(0, Malicious) }, []sim.NodeID{0}},
		{func() { table.Apply(0, Malicious) }, []sim.NodeID{0}},
		{func() { table.Apply(1, Malicious) }, []sim.NodeID{0, 1}},
		{func() { table.Forget(2) }, []sim.NodeID{0, 1}},
		{func() { table.Apply(0, Override) }, []sim.NodeID{1}},
		{func() { table.Forget(1) }, nil},
		{func() { table.Apply(2, Malicious) }, []sim.NodeID{2}},
		{func() { table.Anchor(2) }, nil},
	} {
		step.change()
		var blocked []sim.NodeID
		for peer := range sim.NodeID(table.Len()) {
			if table.Blocked(peer) {
				blocked = append(blocked, peer)
			}
		}
		require.Equal(t, step.blocked, blocked, "step %d", i)
		require.Equal(t, len(blocked), table.blocked, "step %d", i)
	}
}
