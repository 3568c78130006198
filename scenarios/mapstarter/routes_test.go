package mapstarter

import (
	"fmt"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
)

// The maps have few distinct latencies, so that routes tie, and may be split.
func TestLongestRouteAgreesWithTheSurvey(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const nodes = 7
		table := "source,target,latency\nn0,n1,1ms\n"
		for a := 2; a < nodes; a++ {
			for b := range a {
				if ms := rapid.IntRange(1, 8).Draw(t, "latency"); ms <= 3 {
					table += fmt.Sprintf("n%d,n%d,%dms\n", a, b, ms)
				}
			}
		}
		s, err := load.File(fstest.MapFS{
			"map.csv":  {Data: []byte(table)},
			"map.toml": {Data: []byte("version = 5\nduration = '1s'\ntopology = { kind = 'file', path = 'map.csv' }")},
		}, "map.toml")
		require.NoError(t, err)
		m, err := topology.New(s)
		require.NoError(t, err)
		g, err := m.Graph()
		require.NoError(t, err)

		hops, isConnected := longestRoute(g)
		want := surveyOf(m, g)
		require.Equal(t, want.longest.hops, hops)
		require.Equal(t, want.missing == nil, isConnected)
	})
}
