package jitter

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func TestWaitsFillTheirRanges(t *testing.T) {
	stream := sim.Seed(1).Stream("radio/a/jitter")
	var retries, heartbeats []time.Duration
	for n := range uint64(1000) {
		retries, heartbeats = append(retries, Retry(&stream, n, 100)), append(heartbeats, Heartbeat(&stream, n, 100))
	}
	assert.Equal(t, []time.Duration{100, 150}, []time.Duration{slices.Min(retries), slices.Max(retries)})
	assert.Equal(t, []time.Duration{90, 100}, []time.Duration{slices.Min(heartbeats), slices.Max(heartbeats)})
}

func TestWaitsAreExactWithoutARadio(t *testing.T) {
	assert.Equal(t, time.Second, Retry(nil, 5, time.Second))
	assert.Equal(t, time.Second, Heartbeat(nil, 5, time.Second))
}
