package radio

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/netmodel/mobility"
	"meshsim/sim"
)

func TestPathLossFollowsTheFormula(t *testing.T) {
	for _, row := range referenceRows(t, "theory/path_loss.csv") {
		cell := func(column string) float64 { return cellValue(t, row, column) }
		var at1m float64
		if row["model"] == "free_space" {
			at1m = 20 * math.Log10(4*math.Pi*cell("frequency_hz")/299_792_458)
		} else {
			at1m = cell("loss_db") - 10*cell("exponent")*math.Log10(cell("at_m"))
		}
		p := PathLoss{Exponent: cell("exponent"), At1m: Level(math.Round(1000 * at1m))}
		assert.InDelta(t, cell("formula_db"), float64(p.At(int64(cell("distance_m"))*mobility.Metre))/1000, 0.001, row)
	}
}

func TestRangeInvertsPathLoss(t *testing.T) {
	p := PathLoss{Exponent: 2.7, At1m: 40 * DB}
	for loss := p.At1m; loss < 250*DB; loss += 997 {
		assert.Equal(t, loss, p.At(p.Range(loss)))
	}
	assert.Equal(t, p.At1m, p.At(0))
	assert.Negative(t, p.Range(p.At1m-1))
	assert.EqualValues(t, int64(mobility.MaxCoordinate), p.Range(1000*DB))
}

func TestShadowIsNormalAndClamped(t *testing.T) {
	const n = 20_000
	p, stream := PathLoss{Shadowing: 8 * DB}, sim.Seed(1).Stream("shadow")
	var sum, squares float64
	for i := range uint64(n) {
		x := float64(p.Shadow(stream.Draw(sim.Key{N: i}, 0))) / 1000
		sum, squares = sum+x, squares+x*x
	}
	assert.InDelta(t, 0, sum/n, 0.2)
	assert.InDelta(t, 8, math.Sqrt(squares/n), 0.15)
	assert.Equal(t, []Level{-24 * DB, 24 * DB, 24 * DB}, []Level{p.Shadow(0), p.Shadow(math.MaxUint64), p.MaxShadow()})
}
