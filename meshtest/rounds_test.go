package meshtest_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func nodesOf(s *scenarios.Scenario) int64 { return s.Topology.Kind.(schema.OwnLinks).Nodes }

func TestASavedFailureIsNoNewExample(t *testing.T) {
	setFlag(t, "rapid.checks", "1")
	setFlag(t, "rapid.seed", "1")
	setFlag(t, "rapid.shrinktime", "0s")
	setFlag(t, "rapid.nofailfile", "false")
	isBroken, largest := true, 0
	promise := withoutExtremes(meshtest.Promise{Nodes: 7, Configure: func(s *scenarios.Scenario) {
		if nodesOf(s) == 7 && s.Links[len(s.Links)-1].To != "n0" { // not the hub
			largest++
			if isBroken {
				s.Expects = []schema.Expect{{AtEnd: "traffic.delivered == 0"}}
			}
		}
	}})
	count := func() int {
		largest = 0
		meshtest.CheckRouting(&recorder{T: t}, scenarios.Options{}, promise)
		return largest
	}
	require.True(t, try(t, func(r *recorder) { meshtest.CheckRouting(r, scenarios.Options{}, promise) }).failed)
	isBroken = false
	withReplay := count()
	require.NoError(t, os.RemoveAll("testdata"))
	assert.Greater(t, withReplay, count())
}

func TestNoExampleStartsAfterTheDeadline(t *testing.T) {
	r := try(t, func(r *recorder) {
		meshtest.CheckRouting(overdue{r, new(1)}, scenarios.Options{}, meshtest.Promise{Configure: func(*scenarios.Scenario) { t.Error("drawn") }})
	})
	assert.True(t, r.failed)
	assert.True(t, strings.HasPrefix(r.log.String(), "the search ran no example; raise -timeout"), r.log.String())
}
