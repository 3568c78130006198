package cli

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

const walkersField = `version = 5
name = "walkers"
duration = "10m"
topology = { kind = "field", nodes = 8, area = ["300m", "200m"], range = "70m" }
traffic = [{ kind = "messages", from = "*", to = "random", rate = "1/m" }]
`

// inWalkers changes to a folder with the scenario walkers.toml.
func inWalkers(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "walkers.toml", walkersField+`mobility = [{ kind = "random_waypoint" }]`)
}

// decodeInto runs a command that must succeed, and decodes the JSON in the pattern's group.
func decodeInto(t *testing.T, v any, pattern string, args ...string) {
	t.Helper()
	got := meshsim(args...)
	match := regexp.MustCompile(pattern).FindStringSubmatch(got.stdout)
	require.NotNil(t, match, got.stderr)
	require.NoError(t, json.Unmarshal([]byte(match[1]), v))
}

const wholeOutput, sliderData = `(?s)(.+)`, `data-run="a">(.*?)</script>`

// The links of topology --at and of the report's slider are the pairs that are within range.
func TestFieldAtATime(t *testing.T) {
	inWalkers(t)
	require.Zero(t, meshsim("run", "walkers.toml", "--trace", "run.jsonl", "--trace-level", "summary").status)
	var slider struct {
		Step  float64
		Field struct{ Up []string }
	}
	decodeInto(t, &slider, sliderData, "report", "run.jsonl", "--out", "-")
	number := func(text string) int {
		const digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
		return 64*strings.IndexByte(digits, text[0]) + strings.IndexByte(digits, text[1])
	}
	counts := map[int]bool{}
	for _, step := range []int{1, 17, 60, 120} {
		var view struct {
			Links     int
			Positions []graphview.Position
		}
		decodeInto(t, &view, wholeOutput, "topology", "walkers.toml", "--json", "--at", fmt.Sprint(float64(step)*slider.Step, "s"))
		var inRange, shown [][2]int
		for b, q := range view.Positions {
			for a, p := range view.Positions[:b] {
				if math.Hypot(p.X-q.X, p.Y-q.Y) <= 70 {
					inRange = append(inRange, [2]int{a, b})
				}
			}
		}
		for span := range slices.Chunk([]byte(strings.Join(slider.Field.Up[:step], "")), 6) {
			if number(string(span[4:]))/2 > step {
				shown = append(shown, [2]int{number(string(span)), number(string(span[2:]))})
			}
		}
		assert.Len(t, inRange, view.Links, step)
		assert.ElementsMatch(t, inRange, shown, step)
		counts[view.Links] = true
	}
	assert.Greater(t, len(counts), 1, "the links must change")
}

func TestPlannedLinkIsDownBeforeItsFirstContact(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "plan.txt", "a contact +30 +40 1 2 1000\na contact +30 +40 2 1 1000\na contact +0 +100 2 3 1000\n")
	write(t, "plan.toml", "version = 5\nname = \"plan\"\nduration = \"100s\"\ntopology = { kind = \"contacts\", path = \"plan.txt\" }")
	var slider struct{ Down [][4]int }
	decodeInto(t, &slider, sliderData, "report", "plan.toml", "--out", "-")
	assert.Subset(t, slider.Down, [][4]int{{0, -1, 1, 30}, {0, -1, 40, 101}})
	assert.NotContains(t, slider.Down, [4]int{1, -1, 1, 101})
}

func TestFieldWithoutATime(t *testing.T) {
	inWalkers(t)
	assert.Regexp(t, `figures cover all links that are ever up.*\s+use --at TIME.*\s+degree`, meshsim("topology", "walkers.toml").stdout)
	assert.NotContains(t, meshsim("topology", "walkers.toml", "--at", "1s").stdout, "ever up")
	assert.Contains(t, meshsim("topology", "walkers.toml", "--format", "dot").stdout, `"walkers (all links that are ever up, positions at 0s), seed 1"`)
	assert.NotContains(t, meshsim("topology", "walkers.toml", "--at", "1m").stdout, "ever up")
	svg := meshsim("topology", "walkers.toml", "--format", "svg")
	assert.Contains(t, svg.stdout, "<title>walkers at 0s, seed 1</title>")
	assert.Equal(t, meshsim("topology", "walkers.toml", "--format", "svg", "--at", "0s"), svg)
}

func TestFieldOnEarth(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "islands.toml", `version = 5
duration = "1s"
topology = { kind = "field", range = "3km" }
node = [{ id = "a", lat = 0, lon = 179.99 }, { id = "b", lat = 0, lon = -179.99 }]`)
	text := meshsim("topology", "islands.toml").stdout
	assert.Contains(t, text, "2.22 km × 0 m, no node moves")
	assert.Contains(t, text, "b at lat 0, lon -179.99")
	got := meshsim("export", "islands.toml", "--table", "positions", "--to", "csv")
	assert.Regexp(t, `^time,node,x,y\n0,a,-1111\.95\d*,0\n0,b,1111\.95\d*,0\n$`, got.stdout)
	assert.Contains(t, got.stderr, "metres from their centre")
}

func TestExportedPositionsGiveTheSameContacts(t *testing.T) {
	inWalkers(t)
	write(t, "again.toml", walkersField+`mobility = [{ kind = "file", path = "positions.csv" }]`)
	require.Zero(t, meshsim("run", "walkers.toml", "--trace", "run.jsonl").status)
	require.Zero(t, meshsim("export", "run.jsonl", "--table", "positions", "--out", "positions.csv").status)
	meshOf := func(file string) *scenarios.Mesh {
		s, err := load.File(os.DirFS("."), file)
		require.NoError(t, err)
		m, err := topology.New(s)
		require.NoError(t, err)
		return m
	}
	want := meshOf("walkers.toml").Contacts
	assert.Greater(t, len(want), 50)
	assert.Equal(t, want, meshOf("again.toml").Contacts)

	got := meshsim("export", "three-nodes", "--table", "positions", "--to", "csv")
	assert.Equal(t, "time,node,x,y\n", got.stdout)
	assert.Contains(t, got.stderr, "the table is empty")
}

// The report and the metrics count stored messages independently.
func TestReportCountsStoredMessages(t *testing.T) {
	testsize.FullOnly(t)
	inWalkers(t)
	for _, strategy := range []string{"epidemic", "spray_and_wait", "prophet", "contact_graph"} {
		args := []string{"walkers.toml", "--set", "routing.strategy=" + strategy, "--set", "store.size=4", "--set", "store.lifetime=3m", "--set", "topology.range=30m"}
		var slider struct{ Stored []int }
		var result struct {
			Metrics struct {
				Store   struct{ Held int }
				Traffic struct {
					InFlight int `json:"in_flight"`
				}
			}
		}
		decodeInto(t, &result, wholeOutput, append([]string{"run", "--json"}, args...)...)
		args = append([]string{"report", "--out", "-"}, args...)
		decodeInto(t, &slider, sliderData, args...)
		assert.Positive(t, result.Metrics.Store.Held, strategy)
		assert.Equal(t, result.Metrics.Store.Held, slider.Stored[len(slider.Stored)-1], strategy)
		waiting := fmt.Sprintf("<b>%d</b> still waiting at the end, counted as not delivered", result.Metrics.Traffic.InFlight)
		assert.True(t, strings.Contains(meshsim(args...).stdout, waiting), "%s: %s", strategy, waiting)
	}
}
