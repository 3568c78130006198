//go:build full

package linkmodel

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/netmodel"
)

func TestReferenceTransmission(t *testing.T) {
	t.Parallel()
	end, excess := integrate(new(constantRate(8_000_000_001)), 0, nanobitsPerByte)
	assert.Equal(t, [2]int64{1, 1}, [2]int64{int64(end), excess}, "rounded up")
	assert.Equal(t, netmodel.MaxLatency, 24*time.Hour, "the most that clamp knows")
}
