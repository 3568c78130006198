package selfcheck

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/watched"
	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// These tests follow the tables of strategies and faults, so they report a new row that the oracles
// don't know. A campaign would do so only on some seeds.

// forked has a path from a to z and two dead ends, which a strategy may prefer. Its messages come
// faster than the rate limit allows.
const forked = `version = 5
duration = "2s"
topology = { kind = "links" }
links = [{ between = ["a", "b"] }, { between = ["b", "c"] }, { between = ["b", "d"] }, { between = ["b", "e"] }, { between = ["d", "z"] }]
traffic = [{ from = "a", to = "z", arrivals = "periodic", interval = "100ms", count = 12 }]
fault = [{ at = "300ms", until = "900ms", kind = %q, %s }]
routing = { strategy = %q, rate_limit = "8/s", rate_burst = 3 }
`

// examineForked runs forked with a fault and a strategy, and requires that no oracle reports a violation.
func examineForked(t *testing.T, fault, keys, routing string) *scenarios.Result {
	t.Helper()
	s, err := load.Bytes(fmt.Appendf(nil, forked, fault, keys, routing), "forked.toml")
	require.NoError(t, err)
	builtIn := slices.DeleteFunc(Oracles(), func(o oracle.Oracle) bool { return o.Judges == oracle.OwnNodes })
	c, found, _ := oracle.Examine(s, builtIn, oracle.Options{Thorough: true})
	require.Empty(t, found.Signature, found.Detail)
	return c.Result
}

func TestOraclesAcceptEveryStoreStrategy(t *testing.T) {
	t.Parallel()
	for _, s := range strategy.All() {
		if s.Stores {
			t.Run(s.Name, func(t *testing.T) {
				result := examineForked(t, "link_down", `links = "b-d"`, s.Name)
				assert.Positive(t, result.Metrics.Store.Transfers)
			})
		}
	}
}

// faultKeys has the keys of the faults that need other keys than nodes.
var faultKeys = map[string]string{
	"partition":  `groups = [["a"], ["*"]]`,
	"link_down":  `links = "a-b"`,
	"link_set":   `links = "a-b", set = { loss = "50%" }`,
	"clog":       `links = "a-b", delay = "150ms"`,
	"hold":       `links = "a-b"`,
	"clock_skew": `nodes = "b", offset = "1s"`,
	"churn":      `nodes = "b", mean_up = "100ms", mean_down = "100ms"`,
	"flap":       `links = "a-b", mean_up = "100ms", mean_down = "100ms"`,
}

func TestOraclesAcceptEveryFault(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, kind := range schema.Kinds[reflect.TypeFor[schema.FaultKind]()] {
		if schema.NeedsHosts(kind.Zero.(schema.FaultKind)) {
			continue
		}
		for _, routing := range []string{"shortest_path", "epidemic"} {
			t.Run(kind.Name+" "+routing, func(t *testing.T) {
				result := examineForked(t, kind.Name, cmp.Or(faultKeys[kind.Name], `nodes = "b"`), routing)
				assert.False(t, result.Faults[0].Vacuous)
			})
		}
	}
}

func TestEveryStoreStrategyHasItsOwnRule(t *testing.T) {
	t.Parallel()
	for _, s := range strategy.All() {
		prefix := fmt.Sprintf("[%s] `%s`", strategies[s.Name].rule, s.Name)
		isWatched := slices.ContainsFunc(watched.Rules, func(w watched.Watch) bool { return strings.HasPrefix(w.Rule, prefix) && w.By != "" })
		assert.True(t, isWatched || !s.Stores, "watched.Rules needs a row with a watcher that begins with %s", prefix)
	}
}
