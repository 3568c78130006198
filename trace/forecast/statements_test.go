package forecast

import (
	"iter"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
)

func TestSchedulesAreReadOnlyIfAFactCouldBeVerified(t *testing.T) {
	for _, shared := range []bool{false, true} {
		read := false
		rules := Rules{
			Knows: [][]bool{{true, shared}}, Mistaken: make([]bool, 2), Local: true, Needed: 1,
			Handshakes: func(sim.NodeID, clock.Time) iter.Seq[Message] { return slices.Values([]Message{}) },
			Statements: func(sim.NodeID, clock.Time) iter.Seq[Message] {
				read = true
				return slices.Values([]Message{{To: 1, Due: 1}})
			},
		}
		outlook := rules.Outlook(State{
			Up: []bool{true, true}, Dishonest: make([]bool, 2), Holders: []sim.NodeID{0, 1},
			Opinion: func(_, _ sim.NodeID) Opinion { return Opinion{Probing: true, Met: true} },
		})
		assert.Equal(t, shared, read)
		assert.Equal(t, shared, outlook.Grows)
	}
}
