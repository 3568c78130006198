package process

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

type silentObserver struct{}

func (silentObserver) Spins()             {}
func (silentObserver) Yields(uintptr)     {}
func (silentObserver) WaitsForOtherHost() {}

// The process has no kernel, like those outside linux/amd64.
func TestColdCacheDoesNotShiftSpin(t *testing.T) {
	type uncached struct{ Numbers []int }
	var rounds [2]int
	for i := range rounds {
		p := start(t, 1)
		p.Join(new(Locks), silentObserver{})
		finish(p, func() {
			_, err := json.Marshal(uncached{})
			assert.NoError(t, err)
			for began := time.Now(); time.Since(began) == 0; {
				rounds[i]++
			}
		})
	}
	assert.Equal(t, rounds[0], rounds[1])
}
