package trust

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

// The peer has made five false statements, so its score stays below the threshold.
func TestATruthNeverLowersALevel(t *testing.T) {
	for _, level := range []Level{Probing, Trusted} {
		for _, tolerance := range []int{0, 9} {
			b := &Beta{Threshold: sim.Percent(65), Tolerance: tolerance, peers: map[sim.NodeID]reputation{0: {s: 5 * one}}}
			assert.Equal(t, level, b.Judge(Evidence{Level: level, Kind: Verified}), "tolerance %d", tolerance)
		}
	}
}

func TestOnlyATrustedPeerStaysYoung(t *testing.T) {
	for level := range levelCount {
		table := NewTable(1)
		table.Anchor(0)
		table.SetYoung(0, true)
		table.Set(0, level)
		assert.Equal(t, level == Trusted, table.Young(0), level)
	}
}
