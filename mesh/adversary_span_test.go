package mesh

import (
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/clock"
)

// The model walks through time and counts the switches.
func TestRecurringSpan(t *testing.T) {
	for _, s := range []Span{{From: 0, To: 2, Every: 5}, {From: 3, To: 7, Every: 5}, {From: 9, To: 10, Every: 2}, {From: 3, To: 7}} {
		was, switches := s.From == 0, uint64(0)
		for now := range clock.Time(30) {
			on := false
			for k := range clock.Time(30) {
				shift := k * clock.Time(s.Every)
				on = on || s.From+shift <= now && now < s.To+shift
			}
			if on != was {
				was, switches = on, switches+1
			}
			require.Equal(t, on, s.Contains(now), "%v at %d", s, now)
			require.Equal(t, switches, s.switches(now), "%v at %d", s, now)
		}
	}
}
