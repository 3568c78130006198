package waitsum

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
)

func TestSum(t *testing.T) {
	var s Sum
	at := func(now clock.Time) []time.Duration {
		total, longest := s.At(now)
		return []time.Duration{total, longest}
	}
	s.Begin(10, 10)
	s.Begin(15, 5)
	assert.Equal(t, []time.Duration{25, 15}, at(20))
	s.End(20, 10)
	assert.Equal(t, []time.Duration{25, 25}, at(30))
	s.End(30, 5)
	assert.Equal(t, []time.Duration{0, 0}, at(40))

	for range 4 {
		s.Begin(40, 40)
	}
	assert.Equal(t, time.Duration(clock.Never), at(clock.Never / 2)[0], "the total saturates")
}
