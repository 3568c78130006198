package clock

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// A slow clock shows some readings twice, and a wait must not end at the earlier instant.
func TestZeroWaitOnADriftingClock(t *testing.T) {
	for now := range Time(30) {
		assert.Zero(t, Clock{drift: -MaxDrift}.Until(now, 0), "at %v", now)
	}
}
