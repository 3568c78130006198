package features_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

// runAndRerun runs a scenario and requires that it passes, and that its resolved form runs the same.
func runAndRerun(t *testing.T, text string) *scenarios.Result {
	t.Helper()
	s, err := scenariotest.Parse(text)
	require.NoError(t, err)
	r := scenariotest.Run(t, s, scenarios.Options{})
	require.Equal(t, scenarios.Passed, run.VerdictOfChecks(r), "%+v", r.Expectations)
	resolved, err := assemble.Resolved(s)
	require.NoError(t, err)
	require.Equal(t, r.Digest, scenariotest.Run(t, resolved, scenarios.Options{}).Digest)
	return r
}

func TestFaultsFollowNewIDs(t *testing.T) {
	t.Parallel()
	// b sends to a as b, b+r1 and b+r2.
	const pair = `
		topology = { kind = "links" }
		links = [{ between = ["a", "b"] }]
		traffic = [{ from = "b", to = "a", arrivals = "periodic", interval = "1s", start = "500ms" }]
		adversary = [{ nodes = "b", behaviour = "blackhole", rejoin_after = "3s", rejoins = 2 }]
		fault = [{ at = "0s", %s }]
		expect = [{ at_end = "traffic.delivered == %d" }]`
	for fault, delivered := range map[string]int{
		`kind = "partition", groups = [["a"], ["b"]]`:                                      0,
		`kind = "partition", groups = [["b"], ["*"]]`:                                      0,
		`kind = "partition", groups = [["a", "b+r1"], ["b"]]`:                              3,
		`kind = "partition", mode = "halves"`:                                              0,
		`kind = "isolate", nodes = "b"`:                                                    0,
		`kind = "isolate", nodes = "b+r1"`:                                                 7,
		`kind = "link_down", links = ["b->a"]`:                                             0,
		`kind = "link_down", links = ["a->b"]`:                                             10,
		`kind = "link_down", links = { random = 1 }`:                                       0,
		`kind = "crash", nodes = "b", until = "5s"`:                                        5,
		`kind = "crash", nodes = { all_but = ["a"] }, until = "5s"`:                        5,
		`kind = "flap", links = ["a-b"], mean_up = "1ms", mean_down = "10000s"`:            0,
		`kind = "churn", nodes = "b", mean_up = "1ms", mean_down = "10000s", until = "5s"`: 5,
	} {
		t.Run(fault, func(t *testing.T) { runAndRerun(t, fmt.Sprintf(pair, fault, delivered)) })
	}
}

func TestRandomAdversariesRejoinAndAreBlocked(t *testing.T) {
	t.Parallel()
	for percent, ids := range map[int]int{10: 2, 30: 6} {
		r := runAndRerun(t, fmt.Sprintf(`
			topology = { kind = "ring", nodes = 10 }
			adversary = [{ nodes = { random = "%d%%" }, behaviour = "blackhole", rejoin_after = "3s" }]
			action = [{ at = "1s", kind = "block", node = "honest", peer = "adversaries" }]
			expect = [{ at_end = "trust.detection_ratio == 1 && trust.false_blocked == 0" }]`, percent))
		assert.Len(t, r.Adversaries[0].Nodes, ids)
	}
}

func TestRandomAdversariesOverlapOnlyIfTheyMust(t *testing.T) {
	t.Parallel()
	for seed := range 5 {
		r := runAndRerun(t, fmt.Sprintf(`
			seed = %d
			topology = { kind = "ring", nodes = 10 }
			adversary = [
				{ nodes = { random = "40%%" }, behaviour = "blackhole" },
				{ nodes = { random = "40%%" }, behaviour = "grayhole", share = "50%%" },
				{ nodes = { random = "20%%" }, behaviour = "flood", rate = "1/s" },
				{ nodes = "n0", behaviour = "delay", by = "1ms" },
			]`, seed+1))
		entries := map[string]int{}
		for _, a := range r.Adversaries {
			for _, id := range a.Nodes {
				entries[id]++
			}
		}
		assert.Len(t, entries, 10, "the entries select 11 nodes, so only one is in two of them")
		assert.Len(t, r.Adversaries[2].Nodes, 2)
	}
}

func TestWarningsAboutIDsThatAreNotInUse(t *testing.T) {
	t.Parallel()
	const text = `
		topology = { kind = "ring", nodes = 4 }
		adversary = [{ nodes = "n1", behaviour = "blackhole", rejoin_after = "3s", rejoins = %d }]
		action = [{ at = "3s", kind = "block", node = "%s", peer = "n0" }]`
	warnings := func(rejoins int, node string) string {
		return scenariotest.Warnings(scenariotest.MustParse(t, fmt.Sprintf(text, rejoins, node)))
	}
	assert.Contains(t, warnings(4, "n1+r1"), "last new id would start at 12s")
	assert.Contains(t, warnings(2, "n1"), "abandons this id at 3s")
	assert.Contains(t, warnings(2, "n1+r2"), "takes this id only at 6s")
	assert.NotContains(t, warnings(2, "n1+r1"), " id ")
}
