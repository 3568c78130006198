package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPercentNeverHidesALoss(t *testing.T) {
	assert.Equal(t, " (99.999 %)", percent(99_999, 100_000))
	assert.Equal(t, " (100.00 %)", percent(100_000, 100_000))
}
