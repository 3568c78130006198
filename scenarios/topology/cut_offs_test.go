package topology_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
)

// cable is a link of a drawn map.
type cable struct {
	from, to int
	ducts    []string
}

// drawCables returns a connected map, in which many pairs have several cables.
func drawCables(t *rapid.T, nodes int) (cables []cable) {
	ducts := rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"bridge", "Main St", "duct1"}), 0, 3, rapid.ID)
	for node := 1; node < nodes; node++ {
		for range rapid.IntRange(1, 3).Draw(t, "cables") {
			cables = append(cables, cable{rapid.IntRange(max(node-2, 0), node-1).Draw(t, "peer"), node, ducts.Draw(t, "ducts")})
		}
	}
	cables[0].ducts = []string{"bridge"}
	return cables
}

// drawTable lists each cable once or twice. Two rows have different latencies, and may divide the ducts between them.
func drawTable(t *rapid.T, cables []cable) string {
	var rows []string
	separator := rapid.SampledFrom([]string{";", ", ", " | "}).Draw(t, "separator")
	for id, c := range cables {
		parts := [][]string{c.ducts}
		if rapid.Bool().Draw(t, "is repeated") {
			cut := rapid.IntRange(0, len(c.ducts)).Draw(t, "cut")
			parts = [][]string{c.ducts[:cut], c.ducts[cut:]}
		}
		for _, ducts := range parts {
			latency := rapid.IntRange(1, 9).Draw(t, "latency")
			rows = append(rows, fmt.Sprintf("L%d,s%d,s%d,%d,%q", id, c.from, c.to, latency, strings.Join(ducts, separator)))
		}
	}
	return "cable,from,to,latency_ms,Duct\n" + strings.Join(rapid.Permutation(rows).Draw(t, "rows"), "\n")
}

// cutOff returns the nodes that the cables don't join to the first.
func cutOff(nodes int, cables []cable) string {
	reached := make([]bool, nodes)
	reached[0] = true
	for range nodes {
		for _, c := range cables {
			either := reached[c.from] || reached[c.to]
			reached[c.from], reached[c.to] = either, either
		}
	}
	return fmt.Sprint(reached)
}

func TestFailuresCutOffWhatTheCablesSay(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(r *rapid.T) {
		nodes := rapid.IntRange(2, 6).Draw(r, "nodes")
		cables := drawCables(r, nodes)
		var want []string
		for i := range cables {
			want = append(want, "link "+cutOff(nodes, slices.Delete(slices.Clone(cables), i, i+1)))
		}
		for _, duct := range []string{"bridge", "Main St", "duct1"} {
			rest := slices.DeleteFunc(slices.Clone(cables), func(c cable) bool { return slices.Contains(c.ducts, duct) })
			if len(rest) < len(cables) {
				want = append(want, "DUCT="+duct+" "+cutOff(nodes, rest))
			}
		}

		s := scenariotest.MustParse(t, strings.Replace(failingTable, `links = "*"`, `links = "*", groups = ["DUCT"]`, 1), "l.csv", drawTable(r, cables))
		failures, err := topology.FailuresOf(s)
		require.NoError(r, err)
		var got []string
		for _, f := range failures {
			isCut := func(c cable) bool {
				return slices.ContainsFunc(f.Faults, func(fault schema.Fault) bool {
					split, ok := fault.Kind.(schema.Partition)
					return ok && fault.Parallel == "" && fmt.Sprint(split.Groups) == fmt.Sprintf("[[s%d] [s%d]]", c.from, c.to)
				})
			}
			name := f.Name
			if f.Kind == topology.LinkFailure {
				name = "link"
			}
			got = append(got, name+" "+cutOff(nodes, slices.DeleteFunc(slices.Clone(cables), isCut)))
		}
		require.ElementsMatch(r, want, got)
	})
}
