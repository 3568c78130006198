//go:build full

package routemodel

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

// A malformed advert is read as links without a cost. The search must end, so that the oracle of
// the encoding can report it.
func TestLinksWithoutCostAreIgnored(t *testing.T) {
	t.Parallel()
	m := &linkStateModel{learner: &learner{learnerRun: &learnerRun{}}, adverts: []storedAdvert{
		{links: []routingEntry{{node: 1, cost: 5}}},
		{links: []routingEntry{{node: 0, cost: 5}, {node: 2, cost: noCost}}},
		{links: []routingEntry{{node: 1, cost: 5}}},
	}}
	paths := m.shortestPaths()
	assert.Equal(t, sim.NodeID(1), paths[1].next)
	assert.Equal(t, sim.NoNode, paths[2].next)
}
