package mobility

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
)

func TestRandomWaypointIsUniform(t *testing.T) {
	model := RandomWaypoint{Area{2000 * Metre, 500 * Metre}, 3600 * Metre, 3 * 3600 * Metre, 10 * time.Second, 30 * time.Second}
	tr, legs := model.Track(Point{}, sim.Seed(1).Stream("move"), 2_000_000*second, math.MaxInt)
	require.Len(t, tr, 2*legs+1)
	var xs, ys, speeds, pauses []float64
	for i := 1; i < len(tr); i += 2 {
		from, to, rested := tr[i-1], tr[i], tr[i+1]
		require.Equal(t, Point{rested.T, to.X, to.Y}, rested)
		xs, ys = append(xs, float64(to.X)/Metre), append(ys, float64(to.Y)/Metre)
		speeds = append(speeds, math.Hypot(float64(to.X-from.X), float64(to.Y-from.Y))/Metre/to.T.Sub(from.T).Seconds())
		pauses = append(pauses, rested.T.Sub(to.T).Seconds())
	}
	for name, c := range map[string]struct {
		samples   []float64
		low, high float64
	}{"x": {xs, 0, 2000}, "y": {ys, 0, 500}, "speed": {speeds, 1, 3}, "pause": {pauses, 10, 30}} {
		slices.Sort(c.samples)
		n, worst := float64(len(c.samples)), 0.0
		for i, v := range c.samples {
			worst = max(worst, math.Abs((v-c.low)/(c.high-c.low)-float64(i)/n))
		}
		require.Less(t, worst, 1.95/math.Sqrt(n), "%s: Kolmogorov–Smirnov distance", name)
	}
}

func TestRandomWaypointExtremes(t *testing.T) {
	random := sim.Seed(1).Stream("move")
	restless := RandomWaypoint{Area: Area{1, 1}, MinSpeed: 1e14, MaxSpeed: 1e14}
	tr, legs := restless.Track(Point{}, random, second, 100)
	require.Nil(t, tr)
	require.Equal(t, 100, legs)

	const year = 365 * 24 * time.Hour
	snail := RandomWaypoint{Area: Area{MaxCoordinate, MaxCoordinate}, MinSpeed: 3600 * Metre / 1000, MaxSpeed: 3600 * Metre / 1000}
	tr, _ = snail.Track(Point{}, random, clock.Time(year), 100)
	x, y := tr.At(clock.Time(year))
	require.InDelta(t, year.Seconds()*Metre/1000, math.Hypot(float64(x), float64(y)), 2)
}
