package routing

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
)

func TestRetransmissionStartsOverForANewNeighbour(t *testing.T) {
	l := NewLinkState(rigConfig())
	g := newRig(t, l)
	g.start(1)
	g.advert(3, 7, 4, 0, 8)
	g.ticks(33)
	g.makeAdjacent(2)
	var got []uint64
	for tick := uint64(1); tick <= 8; tick++ {
		g.resetLog()
		g.hello(2, 100+tick, 1)
		g.ticks(1)
		if strings.Contains(strings.Join(g.messages, "\n"), `"origin":"n007"`) {
			got = append(got, tick)
		}
	}
	assert.Equal(t, []uint64{2, 4, 6, 8}, got)
}

func TestRestartForgetsStarvedRoutes(t *testing.T) {
	d := NewDistanceVector(rigConfig(), &mesh.StableStorage{})
	g := newRig(t, d)
	g.start(1)
	g.makeAdjacent(2)
	g.vector(2, vectorTo(7, 1, 10))
	g.settle()
	g.vector(2, vectorTo(7, 1, 500))
	g.ticks(1)
	require.NotEmpty(t, g.messagesOf(typeSeqnoRequest))
	g.start(2)
	assert.Empty(t, d.starved.ranked(g.router.Ranking()))
}
