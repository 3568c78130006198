package control

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
)

func TestARepeatedCandidateIsChargedButNotRun(t *testing.T) {
	for name, row := range map[string]struct {
		ownNodes bool
		verdict  string
		wantRuns int
	}{
		"built-in nodes": {false, scenarios.Failed, 2},
		"custom nodes":   {true, scenarios.Failed, 3},
		"interrupted":    {false, "", 3},
	} {
		c, runs := stubSearch(t, "", "traffic.lost == 0", alwaysFails), 0
		c.OwnNodes = row.ownNodes
		c.Run = func(*scenarios.Scenario) Outcome {
			runs++
			return Outcome{Verdict: row.verdict, Events: 10}
		}
		c.Try(tune("routing.max_hops", "2"), tune("routing.max_hops", "3"), tune("routing.max_hops", "2"))
		assert.Equal(t, row.wantRuns, runs, name)
		assert.Equal(t, Budget{Runs: 3, Events: 30}, c.Spent, name)
	}
}
