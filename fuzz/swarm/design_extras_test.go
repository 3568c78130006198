package swarm

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

func TestATenthOfLargeScenariosAreFullSize(t *testing.T) {
	t.Parallel()
	for i := range testsize.Pick[sim.Seed](1, 20) {
		count := 0
		for seed := 137 * i; seed < 137*i+Period; seed++ {
			if !FullSize(seed) {
				continue
			}
			count++
			s := Draw(seed)
			assert.InDelta(t, 45, len(must(topology.New(s)).Nodes), 5, "seed %d", seed)
			for _, f := range s.Faults {
				assert.False(t, f.Every > 0 || f.Until == 0 && schema.RecursByItself(f.Kind), "seed %d: %s never ends", seed, f.Name)
				assert.LessOrEqual(t, max(f.At, f.Until)+time.Second, s.Duration, "seed %d: %s ends late", seed, f.Name)
			}
		}
		assert.GreaterOrEqual(t, count, Period/10)
	}
}

func TestEveryRoleSendsWithAndWithoutAcknowledgements(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	seen := map[string]bool{}
	for _, s := range window(1) {
		for _, n := range s.Nodes {
			for _, traffic := range s.Traffic {
				if n.Role != "" && traffic.Ack != nil && slices.Contains(traffic.From.IDs, n.ID) {
					seen[fmt.Sprint(n.Role, *traffic.Ack)] = true
				}
			}
		}
	}
	assert.Len(t, seen, 2*len(words("node.role")))
}
