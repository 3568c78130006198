package integration

import (
	"encoding/csv"
	"fmt"
	"math"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
	"meshsim/trace"
)

// given holds the reference data. Its README has the settings and the tolerances.
const given = "../testdata/given/store"

var (
	durations = map[string]string{"meetings": "7200s", "crowd": "3600s"}
	settings  = map[string][]string{
		"direct":   {"routing.strategy=spray_and_wait", "store.copies=1"},
		"epidemic": {"routing.strategy=epidemic"},
		"spray":    {"routing.strategy=spray_and_wait"},
		"prophet2": {"routing.strategy=prophet", "store.prophet={encounter=0.5,threshold=0,delta=0,gamma=0.999885791}"},
		"small":    {"store.size=8"},
		"slow":     {"link.bandwidth=16kbit/s"},
		"lifetime": {"store.lifetime=20m"},
	}
)

// readRows returns the rows of a CSV file by column name. An empty cell is infinite.
func readRows(t *testing.T, name string) (text []map[string]string, numbers []map[string]float64) {
	f, err := os.Open(given + "/" + name)
	require.NoError(t, err)
	defer f.Close()
	records, err := csv.NewReader(f).ReadAll()
	require.NoError(t, err)
	for _, record := range records[1:] {
		words, values := map[string]string{}, map[string]float64{}
		for i, cell := range record {
			words[records[0][i]], values[records[0][i]] = cell, math.Inf(1)
			if v, err := strconv.ParseFloat(cell, 64); err == nil {
				values[records[0][i]] = v
			}
		}
		text, numbers = append(text, words), append(numbers, values)
	}
	return text, numbers
}

// runGiven returns the metrics of a reference case, and each message's arrival in seconds.
func runGiven(t *testing.T, network, strategy, variant string) (*trace.Summary, []float64) {
	text := fmt.Sprintf(`version = 5
ties = "ordered"
duration = %q
topology = { kind = "contacts", path = "%s.contacts.txt" }
link = { bandwidth = "80Mbit/s" }
traffic = [{ file = "%[2]s.messages.csv" }]
`, durations[network], network)
	result, events := runIn(t, os.DirFS(given), text, slices.Concat(settings[strategy], settings[variant])...)
	var arrivals []float64
	rows := map[trace.EnvelopeID]int{} // the file lists the messages in the order of sending
	for _, e := range events {
		switch {
		case e.Flow.Name == "":
		case e.Kind == trace.EnvelopeSent:
			rows[e.ID], arrivals = len(arrivals), append(arrivals, math.Inf(1))
		case e.Kind == trace.EnvelopeDelivered:
			arrivals[rows[e.ID]] = time.Duration(e.T).Seconds()
		}
	}
	require.Len(t, arrivals, 80)
	return &result.Metrics, arrivals
}

func TestStoresAgainstTheONE(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, network := range testsize.Pick([]string{"crowd"}, []string{"crowd", "meetings"}) {
		_, expected := readRows(t, network+".arrivals.csv")
		cases, totals := readRows(t, network+".summary.csv")
		for i, c := range cases {
			strategy, variant := c["strategy"], c["case"]
			if settings[strategy] == nil || !testsize.Full && variant != "large" && strategy != "spray" {
				continue
			}
			t.Run(network+"/"+strategy+"/"+variant, func(t *testing.T) {
				m, arrivals := runGiven(t, network, strategy, variant)
				t.Logf("%d delivered, %d transfers", m.Traffic.Delivered, m.Store.Transfers)
				if variant != "large" {
					tolerance := map[string]float64{"lifetime": 2, "small": 8, "slow": 8}[variant]
					assert.InDelta(t, totals[i]["rules_delivered"], m.Traffic.Delivered, tolerance)
					return
				}
				column, tolerance, required := "one_"+strategy+"_large", 1.0, 80
				switch strategy {
				case "epidemic":
					column, tolerance = "earliest_s", 0.05
					assert.EqualValues(t, totals[i]["one_transfers"], m.Store.Transfers)
				case "prophet2":
					column = "rules_prophet2_large"
				}
				if network == "crowd" && (strategy == "spray" || strategy == "prophet2") {
					required = 75
				}
				agreed, worst := 0, 0.0
				for row, got := range arrivals {
					if want := expected[row][column]; got == want {
						agreed++
					} else if gap := math.Abs(got - want); gap <= tolerance {
						agreed, worst = agreed+1, max(worst, gap)
					}
				}
				t.Logf("%d arrivals agree with %s, within %.3f s", agreed, column, worst)
				assert.GreaterOrEqual(t, agreed, required)
			})
		}
	}
}
