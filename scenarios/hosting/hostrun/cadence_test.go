package hostrun

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

func TestCadenceTellsRepeatsFromChanges(t *testing.T) {
	for name, c := range map[string]struct {
		ms         []time.Duration
		values     []float64
		isRepeated bool
	}{
		"the same value at any pace":  {[]time.Duration{0, 10, 900}, []float64{0, 0, 0}, true},
		"a measurement on a timer":    {[]time.Duration{0, 1000, 2010, 3000}, []float64{0.3, 0.1, 0.4, 0.2}, true},
		"a single report":             {[]time.Duration{5}, []float64{1}, false},
		"several in one instant":      {[]time.Duration{5, 5, 5, 5}, []float64{1, 1, 1, 1}, false},
		"progress at a steady pace":   {[]time.Duration{0, 100, 200, 300, 400, 500}, []float64{1, 2, 3, 4, 5, 6}, false},
		"changes on a few ticks":      {[]time.Duration{0, 900, 1100, 1300, 1500, 4000, 9000}, []float64{5, 9, 2, 7, 3, 8, 1}, false},
		"members that come and leave": {[]time.Duration{100, 200, 300, 12000, 15000}, []float64{1, 2, 3, 2, 3}, false},
	} {
		var cadence Cadence
		for i, at := range c.ms {
			cadence.Add(clock.Time(at*time.Millisecond), c.values[i])
		}
		assert.Equal(t, c.isRepeated, cadence.IsRepeated, name)
	}
}
