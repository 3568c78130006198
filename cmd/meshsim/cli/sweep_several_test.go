package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// oneLink has a latency of exactly 10ms, and passes below 20ms.
const oneLink = `version = 5
name = "pair"
duration = "1s"
topology = { kind = "line", nodes = 2 }
link.latency = "10ms"
traffic = [{ from = "n0", to = "n1", rate = "20/s" }]
expect = [{ name = "quick", at_end = "traffic.latency_ns.max < 20e6" }]
`

// fastAndSlow writes two scenarios of the same name, of which only the first passes.
func fastAndSlow(t *testing.T) {
	scenario(t, "fast.toml", oneLink)
	write(t, "slow.toml", strings.Replace(oneLink, "10ms", "30ms", 1))
}

func TestSweepComparesScenarios(t *testing.T) {
	testsize.FullOnly(t)
	fastAndSlow(t)
	const both = "sweep fast.toml slow.toml --runs 6 --out "
	got := outputOf(t, exitFailed, both+"whole")
	assert.Contains(t, got, "With scenario = slow.toml instead of fast.toml, traffic.latency_ns.max changes by +20ms (higher).")
	assert.Contains(t, got, "run slow.toml --seed 1")

	outputOf(t, exitFailed, both+"a --shard 0/2")
	outputOf(t, exitFailed, both+"b --shard 1/2")
	assert.Contains(t, outputOf(t, exitFailed, "sweep merge a b --out merged"), "changes by +20ms")
	assert.Equal(t, read(t, "whole/runs.csv"), read(t, "merged/runs.csv"))

	write(t, "third.toml", strings.Replace(oneLink, "20e6", "25e6", 1))
	got = outputOf(t, exitFailed, "sweep . --runs 6 --out merged")
	assert.Contains(t, got, "stored runs: 12 of 12 reused")
	assert.Contains(t, got, "The expectations of third.toml differ from those of fast.toml")
	outputOf(t, exitPassed, "diff whole merged")

	write(t, "fast.toml", strings.Replace(oneLink, "10ms", "15ms", 1))
	outputOf(t, exitFailed, both+"later")
	assert.Contains(t, outputOf(t, exitFailed, "diff whole later"), "fast.toml")
}

func TestSweepRefusesScenariosThatItCannotPair(t *testing.T) {
	fastAndSlow(t)
	for key, problem := range map[string]string{
		`sweep.seeds = "1..3"`:                  "fast.toml has seeds 1..20, but other.toml has 1..3",
		`sweep.vary."link.loss" = ["0%", "1%"]`: "differ in sweep.vary",
		`each_failure.at = "500ms"`:             "only one of fast.toml and other.toml",
	} {
		write(t, "other.toml", oneLink+key)
		got := meshsim("sweep", "fast.toml", "other.toml")
		assert.Equal(t, exitBadInput, got.status, key)
		assert.Contains(t, got.stderr, problem)
	}
}

func TestFaultOfOneScenarioDoesNotVouchForAnother(t *testing.T) {
	const fault = `fault = [{ name = "cut", kind = "link_down", links = ["n0-n1"], at = "800ms" }]`
	scenario(t, "acts.toml", oneLink+fault)
	write(t, "late.toml", oneLink+strings.Replace(fault, "800ms", "5s", 1))
	assert.Contains(t, outputOf(t, exitVacuous, "sweep acts.toml late.toml --runs 1"), `fault "cut" never acted in late.toml`)
}

func TestRunGivesSeveralScenariosManySeeds(t *testing.T) {
	fastAndSlow(t)
	got := outputOf(t, exitFailed, "run fast.toml slow.toml --runs 3 --no-rerun --junit r.xml")
	assert.Regexp(t, `(?s)slow.toml 0 % of 3 runs passed; seed 1: .*wrote pair-1.fail.toml.*fast.toml 100 % of 3 runs passed`, got)
	assert.Equal(t, 3, strings.Count(read(t, "r.xml"), "<failure"))
	outputOf(t, exitFailed, "run pair-1.fail.toml --no-rerun --no-file")

	write(t, "lint.toml", oneLink+`routing.dead_interval = "20s"`)
	denied := meshsim("run", "fast.toml", "lint.toml", "--runs", "2", "--deny-warnings", "--json")
	require.Equal(t, exitVacuous, denied.status)
	first := document(t, denied.stdout)["runs"].([]any)[0].(map[string]any)
	assert.Equal(t, []any{"lint.toml", false, 2.0}, []any{first["file"], first["ok"], first["passed"]})
}

func TestSweepRejectsInputsBeforeAnyRun(t *testing.T) {
	scenario(t, "s.toml", oneLink)
	got := meshsim(strings.Fields("sweep s.toml --vary node_defaults.start=0s,1h --deny-warnings --out o")...)
	assert.Equal(t, exitVacuous, got.status)
	assert.Contains(t, got.stderr, `--deny-warnings rejects "scenario:node_defaults.start:after_end"`)
	assert.NoDirExists(t, "o")
}

func TestEditOfAllowedWarningsKeepsRuns(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", warnsThrice)
	const sweep = "sweep s.toml --runs 2 --json --out "
	for _, step := range []struct {
		allowed string
		reused  float64
	}{
		{``, 0},
		{`"scenario:routing.dead_interval"`, 2},
		{`"unread_default_params"`, 2},
		{`"scenario:routing.dead_interval","undelivered","unread_default_params"`, 2},
		{`"undelivered"`, 2},
		{``, 0}, // only a run can tell whether it would excuse its losses
		{`"cut_off"`, 0},
		{`"scenario:fault[0]"`, 0},
	} {
		set := " --set allow_warnings=[" + step.allowed + "]"
		kept := document(t, meshsim(strings.Fields(sweep+"kept"+set)...).stdout)
		require.NoError(t, os.RemoveAll("fresh"))
		fresh := document(t, meshsim(strings.Fields(sweep+"fresh"+set)...).stdout)
		merged := document(t, meshsim(strings.Fields("sweep merge kept --json --out merged")...).stdout)
		again := document(t, meshsim(strings.Fields("sweep merge merged --json --out again")...).stdout)
		assert.Equal(t, step.reused, kept["reused"], set)
		assert.Equal(t, read(t, "fresh/runs.csv"), read(t, "kept/runs.csv"), set)
		for _, d := range []map[string]any{kept, merged, again} {
			assert.Equal(t, fresh["all_warnings"], d["all_warnings"], set)
			assert.Equal(t, fresh["warnings"], d["warnings"], set)
		}
	}
}

func TestSweepShowsFiveWorstPoints(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", oneLink)
	const many = "sweep s.toml --runs 1 --vary link.latency=1ms,2ms,3ms,4ms,5ms,6ms,7ms,8ms,9ms,10ms,11ms,12ms,13ms,14ms," +
		"21ms,22ms,23ms,24ms,25ms,26ms,27ms"
	got := outputOf(t, exitFailed, many)
	assert.Regexp(t, `(?s) 27ms 1 0 of 1.* 23ms 1 0 of 1`, got)
	assert.Equal(t, 5, strings.Count(got, " of 1 "))
	assert.Contains(t, got, "16 more, of which 2 failed")
	assert.Equal(t, 21, strings.Count(outputOf(t, exitFailed, many+" -v"), " of 1 "))

	got = outputOf(t, exitFailed, "sweep s.toml --runs 1 --vary link.latency=1ms,2ms,3ms,4ms,5ms,6ms,21ms")
	assert.Regexp(t, `(?s) 1ms 1 1 of 1.* 6ms 1 1 of 1.* 21ms 1 0 of 1`, got, "a small grid shows its trend")
}
