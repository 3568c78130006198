package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

func TestHaltAtTheLastStep(t *testing.T) {
	var e Engine[int]
	e.At(1, 0)
	e.At(2, 0)
	assert.Equal(t, StopHalted, e.Run(Limit{Until: clock.Never, Steps: 1}, func(*int) { e.Halt() }))
}
