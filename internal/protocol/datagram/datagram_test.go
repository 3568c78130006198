package datagram

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func TestOnlyDatagramsMayRepeat(t *testing.T) {
	log := NewLog(OfHost)
	log.Track(1, OfHost, "")
	log.Track(2, "TCP", "")
	log.Track(3, OfHost, "a flow of the scenario")
	for id, want := range []bool{false, true, false, false} {
		assert.Equal(t, want, log.Repeat(uint64(id), 0), id)
	}
	assert.False(t, log.Repeat(1, 0), "a second repeat")
	assert.True(t, log.Repeat(1, 5), "another node")
}

func TestARepeatHasThePathOfTheFirstCopy(t *testing.T) {
	log, first, other := NewLog(OfHost), []sim.NodeID{1, 2}, []sim.NodeID{3, 2}
	log.Track(1, OfHost, "")
	assert.False(t, log.IsRepeat(1, 2, first), "no copy has arrived")
	log.Accepted(1, 2, first)
	log.Accepted(1, 2, other)
	assert.False(t, log.IsRepeat(1, 2, other))
	assert.True(t, log.IsRepeat(1, 2, first))
}

func TestTheLogForgetsOnlyOldDatagrams(t *testing.T) {
	log := NewLog(OfHost)
	for id := range uint64(2*generation + 1) {
		log.Track(id, OfHost, "")
	}
	assert.False(t, log.Repeat(generation-1, 0))
	assert.True(t, log.Repeat(generation, 0))
}
