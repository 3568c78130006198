package features_test

import (
	"encoding/csv"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
)

// movementRows returns the rows of a table of reference data, without its header.
func movementRows(t *testing.T, name string) [][]string {
	f, err := os.Open("../testdata/given/movement/" + name)
	require.NoError(t, err)
	defer f.Close()
	rows, err := csv.NewReader(f).ReadAll()
	require.NoError(t, err)
	return rows[1:]
}

func floatCell(t *testing.T, cell string) float64 {
	v, err := strconv.ParseFloat(cell, 64)
	require.NoError(t, err)
	return v
}

// linkChanges returns the times, in seconds, at which each link comes up and goes down in turn.
func linkChanges(names []string, events []trace.Event, end float64) map[string][]float64 {
	changes := map[string][]float64{}
	for _, e := range events {
		if e.Kind != trace.LinkUp && e.Kind != trace.LinkDown {
			continue
		}
		link := names[e.Node] + "->" + names[e.Peer]
		if e.Kind == trace.LinkDown && changes[link] == nil {
			changes[link] = []float64{0}
		}
		changes[link] = append(changes[link], time.Duration(e.T).Seconds())
	}
	for link, times := range changes {
		if len(times)%2 == 1 {
			changes[link] = append(times, end)
		}
	}
	return changes
}

func TestMovementAgainstReference(t *testing.T) {
	for name, end := range map[string]float64{"walkers": 600, "edges": 150} {
		t.Run(name, func(t *testing.T) {
			text := fmt.Sprintf(`version = 5
duration = "%gs"
topology = { kind = "field", range = "100m" }
mobility = [{ kind = "file", path = "../testdata/given/movement/%s.ns_movements" }]`, end, name)
			s, err := load.Bytes([]byte(text), "x.toml")
			require.NoError(t, err)
			m, err := topology.New(s)
			require.NoError(t, err)
			for _, row := range movementRows(t, name+".positions.csv") {
				node, ok := m.Lookup(row[1])
				require.True(t, ok)
				x, y := m.Tracks[node].At(clock.Time(floatCell(t, row[0]) * 1e9))
				assert.InDeltaSlice(t, []float64{floatCell(t, row[2]), floatCell(t, row[3])}, []float64{float64(x) / mobility.Metre, float64(y) / mobility.Metre}, 1e-4, "%v", row)
			}

			want, total, contacts := map[string][]float64{}, 0.0, movementRows(t, name+".contacts.csv")
			for _, row := range contacts {
				up, down := floatCell(t, row[2]), floatCell(t, row[3])
				for _, link := range []string{row[0] + "->" + row[1], row[1] + "->" + row[0]} {
					want[link] = append(want[link], up, down)
				}
				total += down - up
			}
			result, events := scenariotest.Events(t, text)
			got := linkChanges(m.IDs(), events, end)
			require.Len(t, m.Links, len(want))
			for i := range m.Links {
				link := m.LinkName(&m.Links[i])
				if got[link] == nil {
					got[link] = []float64{0, end}
				}
				require.Len(t, got[link], len(want[link]), link)
				assert.InDeltaSlice(t, want[link], got[link], 2e-6, link)
			}
			assert.EqualValues(t, len(contacts), result.Metrics.Mobility.Contacts)
			assert.InDelta(t, 2*total/end/float64(len(m.Nodes)), result.Metrics.Mobility.Degree.Mean, 1e-6)
		})
	}
}

func TestExpectationsOnMobility(t *testing.T) {
	const (
		pass = "topology = { kind = \"field\", range = \"100m\" }\nnode = [{ id = \"a\", x = \"0m\", y = \"0m\" }]\nmobility = [{ kind = \"file\", path = \"b.csv\" }]\n"
		ring = "topology = { kind = \"ring\", nodes = 3 }\n"
	)
	miss := strings.Replace(pass, `y = "0m"`, `y = "1km"`, 1)
	for _, c := range []struct{ text, expression, verdict string }{
		{pass, "mobility.contacts == 1 && mobility.contact_ns.max == '2s' && mobility.degree.mean == 0.2", scenarios.Passed},
		{pass + "measure.warmup = \"5s\"\n", "mobility.contact_ns.max == '1s' && mobility.degree.mean == 0.2", scenarios.Passed},
		{pass + "measure.warmup = \"6s\"\n", "mobility.contacts == 0", scenarios.Passed},
		{miss, "mobility.contacts > 0", scenarios.Failed},
		{miss, "mobility.contact_ns.max < '1s'", scenarios.Vacuous},
		{ring, "mobility.contacts < 5", scenarios.Vacuous},
		{ring, "mobility.degree.mean < 5", scenarios.Vacuous},
	} {
		s := scenariotest.MustParse(t, c.text+"[[expect]]\nat_end = \""+c.expression+"\"", "b.csv", "time,node,x,y\n0,b,-500,0\n10,b,500,0\n")
		result, err := run.Run(s, scenarios.Options{})
		require.NoError(t, err)
		assert.Equal(t, c.verdict, result.Expectations[0].Verdict, c.expression)
		assert.Equal(t, c.text == ring, result.Metrics.Mobility == nil)
	}
	_, err := scenariotest.Parse(ring + "[[expect]]\nalways = \"mobility.contacts < 5\"")
	assert.ErrorContains(t, err, "at_end")
}
