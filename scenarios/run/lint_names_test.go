package run_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios/run/tally"
	"meshsim/tests/scenariotest"
)

// reportedNames returns the names of the warnings about a network file that the entries don't accept.
func reportedNames(t require.TestingT, file, text string, entries ...string) (names []string) {
	const scenario = "link.latency = '2ms'\ntopology = { kind = 'file', path = %[1]q }\nfiles.%[1]q = %[2]q"
	s, err := scenariotest.Parse(fmt.Sprintf(scenario, file, text+"\n")) // In an embedded file, no mistake is an error.
	require.NoError(t, err)
	s.AllowWarnings = entries
	for _, n := range tally.Lints(s) {
		if !n.Allowed && n.Key == "" {
			names = append(names, n.Kind)
		}
	}
	return names
}

// cell is a mistake in one link.
type cell struct{ column, value string }

// linksWith returns a file that has a link for each cell.
func linksWith(file string, cells []cell) string {
	columns := []string{"owner", "los", "status", "loss", "bandwidth"}
	csv, json := []string{"source,target,latency," + strings.Join(columns, ",")}, []string{}
	for i, c := range cells {
		row := make([]string, len(columns))
		row[slices.Index(columns, c.column)] = c.value
		csv = append(csv, fmt.Sprintf("hub,n%d,1ms,%s", i, strings.Join(row, ",")))
		json = append(json, fmt.Sprintf(`{"source": "hub", "target": "n%d", "latency": "1ms", %q: %q}`, i, c.column, c.value))
	}
	if file == "l.csv" {
		return strings.Join(csv, "\n")
	}
	return `{"links": [` + strings.Join(json, ",\n") + "]}"
}

func TestAnAcceptedNameHidesNothingElse(t *testing.T) {
	mistakes := []cell{
		{"owner", "7"}, {"los", "40%"}, {"status", "down"}, {"status", "planned"}, {"loss", "timeout"},
		{"loss", "much"}, {"loss", "n/a"}, {"loss", "140%"}, {"bandwidth", "n/a"}, {"bandwidth", "fast"},
	}
	healthy := cell{"status", "active"}
	rapid.Check(t, func(t *rapid.T) {
		file := rapid.SampledFrom([]string{"l.csv", "l.json"}).Draw(t, "file")
		drawn := rapid.Permutation(mistakes).Draw(t, "mistakes")
		first := reportedNames(t, file, linksWith(file, []cell{drawn[0], healthy}))
		second := reportedNames(t, file, linksWith(file, []cell{healthy, drawn[1]}))
		require.Len(t, first, 1)
		require.Len(t, second, 1)
		later := rapid.Permutation([]cell{drawn[0], drawn[0], drawn[1], healthy}).Draw(t, "later")
		require.Equal(t, second, reportedNames(t, file, linksWith(file, later), first...))
	})
}

func TestAnEntryAcceptsTheNamesThatContinueIt(t *testing.T) {
	unknown := linksWith("l.csv", []cell{{"owner", "7"}, {"los", "4%"}, {"status", "planned"}})
	assert.Empty(t, reportedNames(t, "l.csv", unknown, "file:l.csv"))
	assert.Equal(t, []string{"file:l.csv:los:unknown"}, reportedNames(t, "l.csv", unknown, "file:l.csv:status", "file:l.csv:owner"))
	assert.Len(t, reportedNames(t, "l.csv", unknown, "file:l.csv:", "file:l.csv:lo", "file:l.csv:status:unknown_value=plan"), 3)

	dead := linksWith("l.json", []cell{{"status", "up"}, {"status", "down"}})
	assert.Empty(t, reportedNames(t, "l.json", dead, "file:l.json:links.status"))
	assert.Len(t, reportedNames(t, "l.json", dead, "file:l.json:links"), 1)
}
