package integration

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func hopsOf(t require.TestingT, s *schema.Scenario) hops {
	m, err := topology.New(s)
	require.NoError(t, err)
	network := hops{}
	for _, l := range m.Links {
		network.add(m.Nodes[l.From].ID, m.Nodes[l.To].ID, int64(l.Latency.Least()), l.Loss, int64(l.Bandwidth))
	}
	return network
}

// topology and run read a file through a topology of the kind "file". An import differs on purpose in one way:
// it prefers a wire to a parallel radio link. Then the others must warn too.
func TestCommandsSeeTheSameNetwork(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		format := rapid.SampledFrom(linkFormats).Draw(t, "format")
		loss := rapid.SampledFrom(lossColumns).Draw(t, "loss")
		known := knownFiles.Draw(t, "network").with(rapid.SampledFrom(statusColumns).Draw(t, "status"))
		for _, m := range measurements {
			column := rapid.SampledFrom(slices.Concat(m.stated, m.doubtful)).Draw(t, "column")
			known = known.replacing(m.stated[0], column)
		}
		if format.extension == "csv" {
			known.title = rapid.SampledFrom(append([]string{""}, tableTitles...)).Draw(t, "title")
			known.endHeaders = rapid.SampledFrom(endHeaders).Draw(t, "ends")
		}
		for _, network := range rapid.Permutation(known.withBackups()).Draw(t, "backups")[:3] {
			f := network.as(format).with(loss).shuffled(t)
			name := "net." + format.extension
			text := f.String()
			want, _ := f.readBack()
			imported, importErr := edit.ImportFiles(scenariotest.Files(name, text), []string{name})
			topology := fmt.Sprintf(`topology = { kind = "file", path = %q }`, name)
			run, runErr := scenariotest.Parse(topology, name, text)
			if want == nil {
				require.Error(t, importErr, text)
				require.Error(t, runErr, text)
				continue
			}
			require.NoError(t, importErr, text)
			require.NoError(t, runErr, text)
			require.Equal(t, want, hopsOf(t, run), text)
			if !want.matches(hopsOf(t, imported)) {
				require.Contains(t, string(imported.TOML()), "both a wire and a radio link", text)
				require.Regexp(t, "also linked|parallel links", scenariotest.Warnings(run), text)
			}
		}
	})
}
