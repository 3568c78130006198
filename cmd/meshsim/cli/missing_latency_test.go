package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
)

func TestMissingLatencyMakesItsChecksVacuous(t *testing.T) {
	withNamedMaps(t)
	const run = "run blank_latency.toml --deny-warnings"
	assert.Contains(t, outputOf(t, exitVacuous, run), "packets crossed b->c, whose latency is missing")
	for check, status := range map[string]int{
		`at_end="traffic.in_time('20ms') == 1"`:           exitVacuous,
		`always="envelope.latency < '20ms'"`:              exitVacuous,
		`at_end="traffic.flows.t1.latency_ns.p50 < '1s'"`: exitVacuous,
		`at_end="traffic.latency_ns.max < '2ms'"`:         exitVacuous,
		`at_end="traffic.delivery_ratio == 1"`:            exitPassed,
	} {
		outputOf(t, status, run, "--set", "expect=[{"+check+"}]")
	}
	for _, cure := range []string{"link.latency=1ms", `allow_warnings=["no_latency"]`, "traffic[0].to=b"} {
		outputOf(t, exitPassed, run+" --set "+cure)
	}
}

// The text of a scenario usually omits a value that equals the default.
func TestCopiesKnowWhetherALatencyIsMissing(t *testing.T) {
	withNamedMaps(t)
	for status, set := range map[int][]string{exitVacuous: nil, exitPassed: {"link.latency=1ms"}} {
		s, err := load.File(nil, "blank_latency.toml", scenarios.WithSet(set...))
		require.NoError(t, err)
		write(t, "copy.toml", string(s.TOML()))
		outputOf(t, status, "run copy.toml")
	}
	write(t, "given.toml", read(t, "blank_latency.toml")+`link.latency = "1ms"`)
	outputOf(t, exitPassed, "sweep given.toml --runs 1 --vary traffic[0].size=100,200")
}

func TestALatencyStaysMissingWhenTheMapIsConverted(t *testing.T) {
	withNamedMaps(t)
	for _, file := range []string{"copy.dot", "copy.graphml"} {
		outputOf(t, exitPassed, "topology blank_latency.csv --out "+file)
		outputOf(t, exitVacuous, "run blank_latency.toml --set topology.path="+file)
	}

	outputOf(t, exitPassed, "scenario import blank_latency.csv --out imported.toml")
	s, err := load.File(nil, "blank_latency.toml")
	require.NoError(t, err)
	listed, err := edit.Explicit(s) // as shrink does
	require.NoError(t, err)
	write(t, "listed.toml", string(listed.TOML()))
	for _, file := range []string{"imported.toml", "listed.toml"} {
		run := "run " + file + ` --set expect=[{at_end="traffic.latency_ns.max<'1s'"}]`
		outputOf(t, exitVacuous, run)
		outputOf(t, exitPassed, run+" --set link.latency=1ms")
	}
}

func TestOlderFailureFileKeepsItsLatency(t *testing.T) {
	withNamedMaps(t)
	outputOf(t, exitFailed, `run blank_latency.toml --no-rerun --set link.latency=1ms --set expect=[{at_end="traffic.latency_ns.max<'2ms'"}]`)
	asEngine17 := strings.NewReplacer("latency = \"1ms\"\n", "", fmt.Sprint("engine = ", scenarios.Engine), "engine = 17")
	write(t, "old.fail.toml", asEngine17.Replace(read(t, "scenario-1.fail.toml")))
	outputOf(t, exitFailed, "run old.fail.toml --no-rerun")
}

func TestGeoTimesTheLinksThatHaveCoordinates(t *testing.T) {
	withNamedMaps(t)
	write(t, "s.toml", `version = 5
duration = "5s"
topology = { kind = "file", path = "coast.gml" }
link.geo = true
traffic = [{ from = "Lisbon", to = "Boston", interval = "100ms" }]
expect = [{ at_end = "traffic.latency_ns.min > '25ms' and traffic.latency_ns.max < '27ms'" }]
`)
	const note = "there are no coordinates for n4 (Upstream)"
	assert.Contains(t, outputOf(t, exitPassed, "run s.toml"), note)
	assert.Contains(t, outputOf(t, exitPassed, "run s.toml --set traffic[0].to=Upstream --set link.latency=26ms"), note)
	outputOf(t, exitVacuous, "run s.toml --set traffic[0].from=Upstream")

	assert.Contains(t, outputOf(t, exitPassed, "scenario new t.toml --network coast.gml"), note)
	assert.Contains(t, read(t, "t.toml"), "link.geo = true")
	assert.NotContains(t, read(t, "t.toml"), "in_time")
}
