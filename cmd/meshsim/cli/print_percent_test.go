package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/cmd/meshsim/cli/internal/console"
)

func TestPercentNeverHidesALoss(t *testing.T) {
	assert.Equal(t, " (99.999 %)", console.Percent(99_999, 100_000))
	assert.Equal(t, " (100.00 %)", console.Percent(100_000, 100_000))
}
