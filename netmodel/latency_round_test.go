package netmodel

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/sim"
)

// Scales of hours make the last digits of the power count, so that both ways are taken.
func TestRoundExpIsRoundOfExp(t *testing.T) {
	t.Parallel()
	b, stream := Bounds{Min: 3, Max: MaxLatency}, sim.Seed(1).Stream("test/round")
	for n := range uint64(200_000) {
		draws := stream.Block(sim.Key{N: n}, 0, 0)
		scale := float64(1 + draws[0]>>(18+draws[1]%46))
		x := sim.Normal(draws[2]) * []float64{0.1, 1, 10, 300}[draws[3]%4]
		if want := b.round(scale * sim.Exp(x)); b.roundExp(scale, x) != want {
			require.Equal(t, want, b.roundExp(scale, x), "%v·e^%v", scale, x)
		}
	}
}
