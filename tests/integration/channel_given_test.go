package integration

import (
	"encoding/csv"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// A givenRow is a row of reference data, by column name.
type givenRow map[string]string

func (r givenRow) number(t testing.TB, column string) float64 {
	v, err := strconv.ParseFloat(r[column], 64)
	require.NoError(t, err, column)
	return v
}

// givenRows reads a file of reference data. Their README has the settings and the tolerances.
func givenRows(t testing.TB, name string) []givenRow {
	text, err := os.ReadFile("../testdata/given/" + name)
	require.NoError(t, err)
	records, err := csv.NewReader(strings.NewReader(string(text))).ReadAll()
	require.NoError(t, err)
	var rows []givenRow
	for _, record := range records[1:] {
		row := givenRow{}
		for i, cell := range record {
			row[records[0][i]] = cell
		}
		rows = append(rows, row)
	}
	require.NotEmpty(t, rows)
	return rows
}

// givenField returns the topology and the nodes of a reference layout.
func givenField(t testing.TB, name string, roles bool) string {
	var text strings.Builder
	text.WriteString("[topology]\nkind = \"field\"\n")
	for _, row := range givenRows(t, name+".csv") {
		fmt.Fprintf(&text, "[[node]]\nid = %q\nx = \"%sm\"\ny = \"%sm\"\n", row["node"], row["x_m"], row["y_m"])
		if roles {
			fmt.Fprintf(&text, "role = %q\n", row["role"])
		}
	}
	return text.String()
}

// loadChannel loads a scenario whose ties are ordered, like those of the reference programs.
func loadChannel(t testing.TB, text string, set ...string) *schema.Scenario {
	s, err := load.Bytes([]byte("version = 5\nties = \"ordered\"\n"+text), "x.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

// runChannel runs a scenario, which must keep its invariants.
func runChannel(t testing.TB, s *schema.Scenario, seed int) *trace.Summary {
	return runChannelWith(t, s, seed, scenarios.Options{})
}

func runChannelWith(t testing.TB, s *schema.Scenario, seed int, o scenarios.Options) *trace.Summary {
	o.NoDigest = true
	s.Seed = sim.Seed(seed)
	result, err := run.Run(s, o)
	require.NoError(t, err)
	require.Equal(t, scenarios.Passed, result.Verdict, "%+v", result.Invariants)
	return &result.Metrics
}

// channelMeans are the figures that the reference programs report.
type channelMeans struct{ delivered, frames, collided, latency float64 }

// meanOverSeeds averages the runs with seeds 1 to n. The latency is in seconds.
func meanOverSeeds(t *testing.T, s *schema.Scenario, n int) channelMeans {
	return meanOverSeedsWith(t, s, n, scenarios.Options{})
}

func meanOverSeedsWith(t *testing.T, s *schema.Scenario, n int, o scenarios.Options) (mean channelMeans) {
	for seed := 1; seed <= n; seed++ {
		m := runChannelWith(t, s, seed, o)
		mean.delivered += float64(m.Traffic.Delivered) / float64(m.Traffic.Expected) / float64(n)
		mean.frames += m.Radio.FramesPerMessage / float64(n)
		mean.collided += m.Radio.CollisionRatio / float64(n)
		mean.latency += float64(m.Traffic.LatencyNS.Mean) / 1e9 / float64(n)
	}
	return mean
}
