package netmodel

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

func TestAHeldCopyIsLostOnlyWithItsSender(t *testing.T) {
	const sender, receiver = sim.NodeID(0), sim.NodeID(1)
	for _, crashed := range []sim.NodeID{sender, receiver} {
		n := single(t, LinkSpec{})
		n.Begin(0, HoldFault{onlyLink})
		held := carry(n, 0, 100, 1)
		require.Equal(t, Kept, held.Fate)

		var lost, released []Ticket
		n.Crash(ms, crashed, func(r Revision) { lost = append(lost, r.Ticket) })
		n.End(0)
		n.Release(func(ticket Ticket) { released = append(released, ticket) })
		if crashed == sender {
			assert.Equal(t, []Ticket{held.Ticket}, lost)
			assert.Empty(t, released)
		} else {
			assert.Empty(t, lost)
			assert.Equal(t, []Ticket{held.Ticket}, released)
		}
	}
}
