//go:build full

package routemodel

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle/record"
)

func TestETXCostsAreChecked(t *testing.T) {
	t.Parallel()
	for strategy, model := range map[string]func(*record.Run) *finding{"shortest_path": Forwarding, "link_state": Routes, "distance_vector": Routes} {
		lines := fmt.Sprintf(`routing = { strategy = %q, metric = "etx", hello_interval = "50ms" }
links = [{ between = ["n0", "n1"], loss = "10%%", corrupt = "5%%" }]`, strategy)
		require.Nil(t, model(recordOf(t, lines)), strategy)
		require.NotNil(t, model(recordOf(t, lines, "routing.metric=latency")), strategy)
		require.NotNil(t, model(recordOf(t, lines, "links[0].corrupt=6%")), strategy)
	}
}
