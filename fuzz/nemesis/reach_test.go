package nemesis

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
)

func TestReachCountsOutagesThatTheRoutingCanNotice(t *testing.T) {
	for routing, long := range map[string]time.Duration{
		`strategy = "flood"`:                                 600 * time.Millisecond,
		`strategy = "link_state"`:                            10 * time.Second,
		`strategy = "link_state", hello_interval = "10ms"`:   600 * time.Millisecond,
		`strategy = "distance_vector", dead_interval = "3s"`: 3 * time.Second,
	} {
		g := onLine(t, 1, "fuzz = { kinds = ['link_down'], spare = ['n3..n15'] }\nrouting = { "+routing+" }")
		faults := g.RollLinks(nil).Faults
		faults[0].Until = faults[0].At + long - 1
		faults[1].Until = faults[1].At + long
		reach := g.Reach(faults)
		assert.Empty(t, reach.Long.Nodes)
		assert.Len(t, reach.Long.Links, 2)
		assert.EqualValues(t, faults[0].Kind.(schema.LinkDown).Links, reach.Long.Links.Missed(), routing)
	}
}

func TestReachOmitsPartsThatNoKindTakesDown(t *testing.T) {
	reach := onLine(t, 1, `fuzz = { kinds = ["pause"], spare = ["n0"] }`).Reach(nil)
	assert.Len(t, reach.Long.Nodes.Missed(), 15)
	assert.Equal(t, []string{"n0"}, reach.Spared.Nodes.Missed())
	assert.Empty(t, reach.Long.Links)
	assert.Empty(t, reach.Spared.Links)
	assert.Empty(t, reach.Permanent.Nodes)
}

func TestReachTellsPermanentFromLong(t *testing.T) {
	g := onLine(t, 1, "fuzz.kinds = ['crash', 'permanent_crash']\nrouting.strategy = 'link_state'")
	reach := g.Reach(g.RollNodes(nil).Faults)
	assert.Len(t, reach.Permanent.Nodes.Missed(), 15, "the others restart")
	assert.Len(t, reach.Long.Nodes.Missed(), 16, "the run ends within a dead interval of the last crash")
}
