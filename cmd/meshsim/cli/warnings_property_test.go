package cli

import (
	"encoding/json"
	"fmt"
	"html"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run/tally"
	"meshsim/tests/testsize"
)

// doubtfulScenarios generates scenarios whose warnings depend on the seed and on link.bandwidth.
var doubtfulScenarios = rapid.Custom(func(t *rapid.T) string {
	text := `version = 5
name = "s"
duration = "3s"
link.bandwidth = "10kbit/s"
traffic = [{ from = "n0", to = "n3", rate = "10/s", size = 200 }]
`
	for _, choices := range [][]string{
		{`topology = { kind = "field", nodes = 4, area = ["100m", "100m"], range = "50m" }`, `topology = { kind = "line", nodes = 4 }`},
		{`routing.dead_interval = "20s"`, "routing.max_hops = 1", ""},
		{"node_defaults.params = { unread = 1 }", ""},
		{`link.loss = "5%"`, `expect = [{ eventually = "traffic.sent > 0", by = "1h" }]`, ""},
	} {
		text += rapid.SampledFrom(choices).Draw(t, "line") + "\n"
	}
	return text
})

// warningsAlone makes one run of f/s.toml for each set of flags. It returns the texts of their warnings by kind.
func warningsAlone(t *testing.T, runs []string) map[string][]string {
	texts := map[string][]string{}
	for _, flags := range runs {
		got := meshsim(strings.Fields("run f/s.toml --json --no-file " + flags)...)
		require.NotEqual(t, exitBadInput, got.status, got.stdout)
		var r warningsDocument
		require.NoError(t, json.Unmarshal([]byte(got.stdout), &r))
		require.Len(t, document(t, got.stdout)["warnings"], len(r.All))
		for _, w := range r.All {
			texts[w.Kind] = append(texts[w.Kind], w.Text)
		}
	}
	return texts
}

type warningsDocument struct {
	All tally.Warnings `json:"all_warnings"`
}

// countKinds adds up the runs of each kind in all lists of warnings in a JSON value.
func countKinds(value any, runs map[string]int) {
	switch v := value.(type) {
	case []any:
		for _, element := range v {
			countKinds(element, runs)
		}
	case map[string]any:
		list, _ := v["all_warnings"].([]any)
		for _, entry := range list {
			w := entry.(map[string]any)
			n, _ := w["runs"].(float64) // a single run has no count
			runs[w["kind"].(string)] += max(1, int(n))
		}
		if list == nil { // otherwise it sums up the lists below it
			countKinds(v["runs"], runs)
		}
	}
}

func TestManyRunsReportTheWarningsOfTheirRuns(t *testing.T) {
	testsize.FullOnly(t)
	seeds := []string{"--seed 1", "--seed 2", "--seed 3"}
	var points []string
	for _, seed := range seeds {
		points = append(points, seed+" --set link.bandwidth=1Mbit/s", seed+" --set link.bandwidth=2Mbit/s")
	}
	for example := range testsize.Pick(1, 6) {
		t.Run(fmt.Sprint(example), func(t *testing.T) {
			t.Chdir(t.TempDir())
			require.NoError(t, os.Mkdir("f", 0o777))
			write(t, "f/s.toml", doubtfulScenarios.Example(example))
			ofFirst, ofSeeds, ofPoints := warningsAlone(t, seeds[:1]), warningsAlone(t, seeds), warningsAlone(t, points)
			require.NotEmpty(t, ofSeeds)
			assertReports(t, "run f", ofFirst)
			assertReports(t, "check f", ofFirst)
			assertReports(t, "run f/s.toml --seeds 1..3", ofSeeds)
			assertReports(t, "fuzz f/s.toml --runs 3", ofSeeds)
			assertReports(t, "sweep f/s.toml --seeds 1..3 --vary link.bandwidth=1Mbit/s,2Mbit/s --out o", ofPoints)
			require.NoError(t, os.Rename("o", "part"))
			assertReports(t, "sweep merge part --out o", ofPoints)
		})
	}
}

// assertReports checks that each output of a command has exactly one warning of each wanted kind.
func assertReports(t *testing.T, command string, want map[string][]string) {
	type output struct{ text, marker string } // the marker occurs once per warning
	var outputs []output
	text := process(t, nil, strings.Fields(command)...)
	outputs = append(outputs, output{text.stdout + text.stderr, "  warning  "})
	var machine outcome
	if strings.HasPrefix(command, "sweep") {
		machine = meshsim(strings.Fields(command + " --json")...)
		outputs = append(outputs, output{html.UnescapeString(read(t, "o/report.html")), "Warning in "})
	} else {
		machine = process(t, nil, strings.Fields(command+" --json --annotate --junit r.xml --code-quality q.json")...)
		outputs = append(outputs,
			output{strings.ReplaceAll(machine.stderr, "%25", "%"), "::warning "},
			output{html.UnescapeString(read(t, "r.xml")), "warning: "},
			output{fmt.Sprint(codeQualityIssues(t)), "meshsim: warning"})
	}
	runs := map[string]int{}
	countKinds(document(t, machine.stdout), runs)
	assert.Len(t, runs, len(want), command)
	for kind, texts := range want {
		assert.Equal(t, len(texts), runs[kind], "%s: runs with %s", command, kind)
	}
	for _, o := range outputs {
		assert.Equal(t, len(want), strings.Count(o.text, o.marker), "%s:\n%s", command, o.text)
		for kind, texts := range want {
			isShown := func(text string) bool { return strings.Contains(o.text, text) }
			assert.True(t, slices.ContainsFunc(texts, isShown), "%s omits %s:\n%s", command, kind, o.text)
		}
	}
}

func codeQualityIssues(t *testing.T) (issues []map[string]any) {
	require.NoError(t, json.Unmarshal([]byte(read(t, "q.json")), &issues))
	return issues
}

func TestMeasuredWarningComesFirstAndKeepsItsFingerprint(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "file", path = "links.csv" }
assume = ["x=km"]
traffic = [{ from = "a", to = "b", rate = "10/s" }]
`)
	write(t, "links.csv", "source,target,latency\na,b,5\n")
	var measured []map[string]any
	for _, loss := range []string{"30%", "60%"} {
		got := meshsim("run", "s.toml", "--code-quality", "q.json", "--set", "link.loss="+loss)
		issues := codeQualityIssues(t)
		require.Len(t, issues, 3, got.stderr)
		assert.Contains(t, issues[0]["description"], "were not delivered")
		assert.Contains(t, fmt.Sprint(issues[2]["location"]), "links.csv")
		measured = append(measured, issues[0])
	}
	assert.NotEqual(t, measured[0]["description"], measured[1]["description"])
	assert.Equal(t, measured[0]["fingerprint"], measured[1]["fingerprint"])
}

func TestSweepTellsApartTheLintsOfOneKey(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "10s"
topology = { kind = "line", nodes = 2 }
measure.warmup = "1s"
traffic = [{ from = "n0", to = "n1", interval = "100ms", stop = "5s", start = "4s" }]
`)
	got := meshsim("sweep", "s.toml", "--seeds", "1..2", "--vary", "measure.warmup=6s,7s,10s")
	for _, want := range []string{"the window begins", "cover the whole run"} {
		assert.Equal(t, 1, strings.Count(got.stdout+got.stderr, want), got)
	}
}

func TestBothListsCountSuppressedLintsOnEverySeed(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "1s"
topology = { kind = "line", nodes = 3 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n2", rate = "10/s", count = 1 }]
expect = [{ at_end = "drops.hop_limit > 5" }]
`)
	s, err := load.File(nil, "s.toml")
	require.NoError(t, err)
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 9, Runs: 3}).Run()
	require.NoError(t, err)
	assert.Contains(t, fmt.Sprint(r.AllWarnings), "in 3 runs, first at seed 9: routing.max_hops = 1: is too low")
	assert.Contains(t, fmt.Sprint(r.Warnings), "in 3 runs, first at seed 9: routing.max_hops = 1: is too low")
}
