package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

func TestCrashInADerivedRunPointsToFuzz(t *testing.T) {
	s := scenariotest.MustParse(t, scenariotest.Line("2"))
	s.Record = run.RunForRecord(s, "crash: no such link", scenarios.Options{})
	s.Record.Identity = nil
	scenario(t, "x.fail.toml", string(s.TOML()))
	for _, command := range []string{"explain", "keep"} {
		got := meshsim(command, "x.fail.toml")
		assert.Equal(t, exitBadInput, got.status, command)
		assert.Contains(t, got.stderr, "fuzz x.fail.toml --seed 1 --runs 1", command)
	}
}

func TestKeepPointsToADerivedRunThatCanFail(t *testing.T) {
	scenario(t, "x.fail.toml", quiet+"[record]\nfailure = 'oracle recovers'")
	withoutExpectation := string(scenariotest.MustParse(t, scenariotest.Line("2")).TOML())
	for derived, want := range map[string]string{
		failing:            "keep x.recovers.fail.toml",
		withoutExpectation: "fuzz x.fail.toml",
	} {
		write(t, "x.recovers.fail.toml", derived)
		assert.Contains(t, meshsim("keep", "x.fail.toml").stderr, want)
	}
}

func TestRunPointsToTheDerivedRunThatFailed(t *testing.T) {
	scenario(t, "x.fail.toml", quiet+"[record]\nfailure = 'oracle recovers'")
	write(t, "x.recovers.fail.toml", failing)
	write(t, "other.toml", quiet)
	for _, command := range []string{"run x.fail.toml", "run x.fail.toml other.toml"} {
		assert.Contains(t, outputOf(t, exitVacuous, command), "run x.recovers.fail.toml", command)
	}
	assert.Contains(t, outputOf(t, exitVacuous, "run x.fail.toml --json"), `"ok":false`)
	outputOf(t, exitVacuous, "run x.fail.toml --runs 1")
}

func TestKeepOpensARecordThatANewScenarioWouldBeRefusedFor(t *testing.T) {
	scenario(t, "x.fail.toml", `duration = "5s"
topology = { kind = "line", nodes = 3 }
fault = [{ name = "cut", kind = "link_down", links = "n0-n1", at = "1s" }]
expect = [{ settles = "route('n0', 'n2').up", after = "cut", limit = "1s" }]
record = { engine = 17, failure = "no route" }`)
	assert.Contains(t, outputOf(t, exitPassed, "keep x.fail.toml"), ".kept.toml")
}

func TestCommandsFindTheSelfCheckOfAFailureFile(t *testing.T) {
	t.Chdir(t.TempDir())
	scenario(t, "x.fail.toml", quiet+"[record]\nfailure = 'oracle healed'")
	for _, command := range []string{"shrink", "blame", "explain"} {
		got := meshsim(command, "x.fail.toml")
		assert.NotZero(t, got.status, command)
		assert.NotContains(t, got.stderr, "not available", command)
	}
	got := meshsim("fuzz", "x.fail.toml", "--runs", "1", "-v")
	assert.Regexp(t, "only for generated scenarios.*clean_flood", got.stdout)
	assert.NotContains(t, got.stdout, "healed", "it ran")
}
