package selfcheck

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/fuzz/oracle/watched"
	"meshsim/selfcheck/rules"
	"meshsim/trace/observe"
)

// Every name in watched.Rules is an oracle or an invariant, and every rule oracle is in watched.Rules.
func TestWatchersExist(t *testing.T) {
	t.Parallel()
	var names []string
	for _, o := range Oracles() {
		names = append(names, o.Name)
	}
	for _, i := range observe.InvariantDocs {
		assert.NotContains(t, names, i.Name, "an oracle and an invariant have one name")
		names = append(names, i.Name)
	}
	for _, w := range watched.Rules {
		for _, by := range strings.Fields(w.By) {
			assert.Contains(t, names, by, w.Rule)
		}
	}
	for _, r := range rules.All {
		assert.True(t, slices.ContainsFunc(watched.Rules, func(w watched.Watch) bool { return slices.Contains(strings.Fields(w.By), r.Name) }), "%s watches nothing", r.Name)
	}
}
