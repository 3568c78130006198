package linkmodel

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/netmodel"
)

func TestReferenceTransmission(t *testing.T) {
	t.Parallel()
	end, excess := constantRate(8_000_000_001).finish(0, nanobits(1))
	assert.Equal(t, [2]int64{1, 1}, [2]int64{int64(end), excess}, "rounded up")
	assert.Equal(t, netmodel.MaxLatency, 24*time.Hour, "the most that clamp knows")
}
