package managed

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// The strategy as a whole is tested in tests/features/radio_strategies_test.go.

func TestWindowGrowsWithTheSNR(t *testing.T) {
	f := Flood{SNR: [2]int32{-20_000, 10_000}, Window: [2]int{8, 256}}
	for snr, want := range map[int32]int{-90_000: 3, -20_000: 3, -14_001: 3, -14_000: 4, 0: 6, 9_999: 7, 10_000: 8, 90_000: 8} {
		assert.Equal(t, want, f.exponent(snr), "at %d", snr)
	}
}
