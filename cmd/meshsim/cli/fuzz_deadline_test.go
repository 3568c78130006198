package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
)

// anyFaultRing notices a silent cut after two to three seconds.
const anyFaultRing = `version = 5
name = "ring"
duration = "40s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", hello_interval = "1s", dead_interval = "3s" }
traffic = [{ from = "n0", to = "each", arrivals = "periodic", interval = "1s", start = "2s" }]
fuzz = { kinds = ["partition_twoway", "permanent_cut"] }
allow_warnings = ["undelivered"]
expect = [{ name = "back", settles = "routing.converged", after = "*", limit = "8s" }]`

func TestFuzzTimesTheRecoveryFromGeneratedFaults(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	write(t, "ring.toml", anyFaultRing)
	for _, judge := range []string{"all", "recovery"} {
		search := "fuzz ring.toml --faults --runs 1 --attempts 20 --judge " + judge
		got := outputOf(t, exitPassed, search)
		assert.Contains(t, got, `after the partition "`)
		assert.NotContains(t, got, "untimed_failover")
		assert.Contains(t, outputOf(t, exitVacuous, search+` --set fuzz.kinds=["partition_twoway"]`), "untimed_failover")
		outputOf(t, exitFailed, search+" --set routing.dead_interval=15s --out "+judge)
		assert.Contains(t, outputOf(t, exitFailed, "run --no-file "+judge+"/ring-1.fail.toml"), "the limit counts from when the fault")
	}
}

func TestADeadlineAfterAnyFaultNeedsNoName(t *testing.T) {
	scenario(t, "ring.toml", strings.Replace(anyFaultRing, `name = "back", `, "", 1))
	got := outputOf(t, exitPassed, "fuzz ring.toml --faults --runs 1 --deny-warnings")
	assert.Contains(t, got, `"routing.converged" took`)
}

func TestOnlyACutOnTheCheckedRouteTimesItsFailover(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "ring.toml", strings.Replace(anyFaultRing, "routing.converged", "route('n0', 'n1').up", 1))
	const search = `fuzz ring.toml --faults=permanent_cut --runs 1 --set fuzz.spare=["n0","n1"]`
	assert.Contains(t, outputOf(t, exitVacuous, search), "untimed_failover")
	outputOf(t, exitPassed, search+` --set routing={strategy="flood"}`) // no cut need break its routes
}

func TestRecoveryIsJudgedAlikeInAnySpelling(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "20s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ from = "n0", to = "n2", interval = "200ms" }]
measure.drain = "1s"`)
	for _, condition := range []string{
		"traffic.delivered == traffic.due",
		"100 * traffic.availability >= 99",
		"not (traffic.availability < 1 or traffic.redelivered > 100)",
		"let a = traffic.availability; a == 1 and traffic.redelivered < 100",
	} {
		const search = "fuzz s.toml --faults=partition --runs 1 --attempts 1 --deny-warnings --judge "
		check := `--set=expect=[{at_end="` + condition + `"}]`
		outputOf(t, exitPassed, search+"recovery", check)
		outputOf(t, exitFailed, search+"all", check)
	}
}

func TestFuzzSaysThatTheFirstSeedOverrunsItsTime(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	write(t, "ring.toml", anyFaultRing)
	got := meshsim("fuzz", "ring.toml", "--faults", "--judge", "all", "--workers", "1", "--time", "5ms", "--set", "duration=10m")
	assert.Contains(t, got.stderr, "--time 5ms has passed")
	assert.Contains(t, got.stdout, "1 seed starting at seed 1")
	assert.Empty(t, meshsim("fuzz", "ring.toml", "--faults", "--workers", "1", "--time", "1ns", "--json").stderr)
}

func TestFuzzSaysThatOnlyTheJudgeOfRecoveryRunsStorms(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", "version = 5\n"+tinyPair+flowToN1+`expect = [{ at_end = "traffic.delivered > 0" }]`)
	code := scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) { return upwards{1 - env.Self}, nil }}
	const note = "no bursts of link faults ran"
	search := []string{"fuzz", "s.toml", "--faults", "--runs", "1", "-v", "--attempts", "1"}
	asWritten := append(search, "--judge", "all")
	assert.Contains(t, withCode(code, asWritten...).unwrapped(), note)
	assert.NotContains(t, withCode(code, search...).unwrapped(), note)
	assert.NotContains(t, meshsim(asWritten...).unwrapped(), note)
}
