package selfcheck

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/schema"
)

// The oracles keep their own list of strategies, so that a wrong row can't hide a bug.
func TestOraclesKnowEveryStrategy(t *testing.T) {
	var names []string
	for _, s := range strategy.All() {
		names = append(names, s.Name)
		assert.Equal(t, s.Offers, offers(&schema.Routing{Strategy: s.Name}), s.Name)
		assert.Equal(t, s.Plans, strategies[s.Name].plans, s.Name)
	}
	assert.ElementsMatch(t, names, slices.Collect(maps.Keys(strategies)))
}
