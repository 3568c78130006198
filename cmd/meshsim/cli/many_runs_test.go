package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// relayed sends messages along a line, whose only relay is n1.
const relayed = `version = 5
name = "relayed"
duration = "10s"
topology = { kind = "line", nodes = 3 }
traffic = [{ name = "data", from = "n0", to = "n2", rate = "2/s" }]
`

const fastEnough = `expect = [{ name = "fast", at_end = "traffic.latency_ns.p99 < '10ms'" }]` + "\n"

func TestCommandsCombineVerdictsAlike(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		set    string
		status int
		mixed  string // the kind of the runs that don't pass, if others do
		text   string
	}{
		{"link.loss=0%", exitPassed, "", ": passed"},
		{"link.loss=5%", exitVacuous, "unknown", `of 8 runs left a check unknown (vacuous); with seed `},
		{"traffic[0].rate=0.1/s", exitPassed, "unexercised", ": passed"},
		{"traffic[0].rate=0.00001/s", exitVacuous, "", `every run was vacuous, so nothing was tested; with seed 1, expectation "fast"`},
	} {
		scenario(t, "s.toml", relayed+fastEnough)
		var counts []any
		// The second sweep reads its runs from the journal.
		for _, command := range []string{"fuzz --runs 8", "run --seeds 1..8", "sweep --seeds 1..8", "sweep --seeds 1..8"} {
			args := strings.Fields(command + " s.toml --set " + c.set)
			got := meshsim(args...)
			assert.Equal(t, c.status, got.status, "%v: %s", args, got.stderr)
			assert.Contains(t, got.stdout, c.text, args)
			d := document(t, meshsim(append(args, "--json")...).stdout)
			if ok, has := d["ok"]; has {
				assert.Equal(t, c.status == exitPassed, ok, args)
			}
			if points, ok := d["points"].([]any); ok {
				d = points[0].(map[string]any)
			}
			counts = append(counts, d["verdicts"])
			assert.Equal(t, counts[0], d["verdicts"], args)
		}
		if verdicts := counts[0].(map[string]any); c.mixed != "" {
			assert.Positive(t, verdicts["passed"], c.set)
			assert.Positive(t, verdicts[c.mixed], c.set)
			seed := fmt.Sprint(verdicts["example"].(map[string]any)["seed"])
			assert.Equal(t, exitVacuous, meshsim("run", "s.toml", "--set", c.set, "--seed", seed).status)
		}
	}
}

func TestAFaultThatSilencesTheSenderIsNotTolerated(t *testing.T) {
	scenario(t, "s.toml", relayed+`fault = [{ kind = "crash", nodes = { random = 1 }, at = "0s" }]
expect = [{ at_end = "traffic.loss <= traffic.lost" }]`)
	got := meshsim("run", "s.toml", "--seeds", "1..8")
	assert.Equal(t, exitVacuous, got.status)
	assert.Contains(t, got.stdout, "left a check unknown")
	assert.NotContains(t, got.stdout, "(0 % of")
}

func TestManyRunsPrintMeasuredWarnings(t *testing.T) {
	scenario(t, "s.toml", relayed+"routing.max_hops = 1")
	for _, command := range []string{"run s.toml --seeds 1..2", "run s.toml three-nodes"} {
		assert.Contains(t, meshsim(strings.Fields(command)...).stdout, "routing.max_hops = 1 cost", command)
	}
}

func TestUnexercisedSeedsAreSkippedInReports(t *testing.T) {
	scenario(t, "s.toml", relayed+fastEnough)
	args := strings.Fields("run s.toml --seeds 1..8 --set traffic[0].rate=0.1/s --junit r.xml --annotate")
	got := meshsim(args...)
	require.Equal(t, exitPassed, got.status)
	assert.NotContains(t, got.stderr, "::error")
	assert.Contains(t, read(t, "r.xml"), "<skipped")
	assert.NotContains(t, read(t, "r.xml"), "<failure")
	assert.Equal(t, exitVacuous, meshsim(append(args, "--strict")...).status)
}

func TestKindsOfVacuousExpectations(t *testing.T) {
	testsize.FullOnly(t)
	const silent, lossy = "traffic[0].rate=0.00001/s", "link.loss=100%"
	for _, c := range []struct {
		expect, set string
		unexercised bool
	}{
		{`at_end = "traffic.latency_ns.p99 < '1s'"`, silent, true},
		{`at_end = "traffic.latency_ns.p99 < '1s'"`, lossy, false},
		{`at_end = "traffic.latency_ns.p99 < '1s'"`, "link.loss=30%", false},
		{`at_end = "traffic.lost == 0"`, "link.latency=1h", false},
		{`at_end = "traffic.flows.data.lost == 0"`, silent, true},
		{`eventually = "traffic.delivery_ratio > 0.5"`, silent, true},
		{`always = "envelope.latency < '1s'"`, silent, true},
		{`always = "envelope.latency < '1s'"`, lossy, false},
		{`always = "traffic.sent > 0", while = "traffic.sent > 1000"`, "link.loss=0%", true},
		{`always = "traffic.latency_ns.max < '1s'", while = "traffic.delivered > 0"`, lossy, false},
		{`always = "traffic.lost == 0", while = "traffic.latency_ns.max > '1s'"`, lossy, false},
		{`at_end = "last('1ms').traffic.lost == 0"`, "link.loss=0%", true},
		{`at_end = "last('1ms').traffic.lost == 0"`, "link.latency=1h", false},
		{`at_end = "last('1ms').traffic.lost == 0 && traffic.latency_ns.p99 < '1s'"`, "link.loss=30%", false},
		{`at_end = "trust.converged"`, lossy, false},
	} {
		got := meshsimReading(relayed+"expect = [{ "+c.expect+" }]", "run", "-", "--json", "--no-file", "--set", c.set)
		require.Equal(t, exitVacuous, got.status, "%v: %s", c, got.stderr)
		result := document(t, got.stdout)["expectations"].([]any)[0].(map[string]any)
		assert.Equal(t, c.unexercised, result["unexercised"] == true, c)
	}
}

// The runs in which a crash of the relay loses few messages pass, and must not outweigh the others.
func TestHarmfulFaultsKeepFuzzFromPassing(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", relayed+fastEnough+`fuzz.spare = ["n0", "n2"]`)
	got := meshsim(strings.Fields("fuzz s.toml --faults=crash --judge all --runs 4 --json --junit r.xml")...)
	require.Equal(t, exitVacuous, got.status, got.stderr)
	verdicts := document(t, got.stdout)["verdicts"].(map[string]any)
	assert.Positive(t, verdicts["passed"])
	assert.Contains(t, read(t, "r.xml"), "left a check unknown")

	seed := fmt.Sprint(verdicts["example"].(map[string]any)["seed"])
	again := meshsim(strings.Fields("fuzz s.toml --faults=crash --judge all --runs 1 --seed " + seed)...)
	assert.Equal(t, exitVacuous, again.status)
	assert.Contains(t, again.stdout, "with seed "+seed+`, expectation "fast"`)
}

func TestGeneratedFaultsHitMeasuredMessages(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", relayed+`expect = [{ at_end = "traffic.lost == 0" }]`+"\nmeasure.warmup = \"7s\"")
	args := strings.Fields("fuzz s.toml --faults --runs 10 --fail-fast --attempts 1")
	assert.Equal(t, exitFailed, meshsim(args...).status)
	got := meshsim(append(args, "--set", "fuzz.heal_by=7s")...)
	assert.Equal(t, exitPassed, got.status, "faults within the warm-up: %v", got)
	assert.Contains(t, got.stderr, "is within measure.warmup (7s)")
}

func TestFuzzNamesUntestedKinds(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "radio.toml", relayed+`radio.preset = "long_fast"`)
	got := meshsim(strings.Fields("fuzz radio.toml --faults=delay,pause --runs 20")...)
	assert.Contains(t, got.stdout, "no run can test the kind delay: it needs a wired link")
	assert.NotContains(t, got.stdout, "never had an effect")

	write(t, "late.toml", strings.Replace(relayed, "rate =", `start = "9s", rate =`, 1)+`routing.strategy = "flood"`)
	got = meshsim(strings.Fields("fuzz late.toml --faults=loss --runs 2 --json")...)
	assert.Equal(t, exitVacuous, got.status)
	faults := document(t, got.stdout)["faults"].(map[string]any)
	assert.Equal(t, []any{[]any{}, []any{"loss"}}, []any{faults["not_injected"], faults["no_effect"]})
}

func TestComparedPassRatesInJSON(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", longDetour+`expect = [{ at_end = "traffic.delivery_ratio > 0.9" }]`)
	o := meshsim("sweep", "s.toml", "--compare", "routing.max_hops=20,8", "--seeds", "1..3", "--json")
	all := document(t, o.stdout)["differences"].([]any)
	assert.Subset(t, all[len(all)-1], map[string]any{"metric": "passed", "change": -1., "pairs": 3.})
}
