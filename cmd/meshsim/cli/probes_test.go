package cli

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
)

// learner is a policy that uses its neighbours in turn.
type learner struct {
	turn       int
	fromProbes bool
}

func (l *learner) Next(v mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if l.fromProbes || !e.IsProbe() {
		l.turn++
	}
	all := v.Neighbours()
	for i := range all {
		if n := all[(i+l.turn)%len(all)]; v.Usable(e, n) {
			return append(buf, n)
		}
	}
	return buf
}

const learnsFrom = "TEST_POLICY_LEARNS_FROM"

// exitIfLearner lets the test binary act as a user's program, because check starts its own executable again.
func exitIfLearner() {
	source := os.Getenv(learnsFrom)
	if source == "" {
		return
	}
	os.Exit(MainWith(scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &learner{fromProbes: source == "probes"}, nil
	}}))
}

const probedScenario = `version = 5
duration = "3s"
topology = { kind = "full", nodes = 4 }
traffic = [{ rate = "5/s" }]
expect = [{ always = "route('n0', 'n2').up" }]
`

func TestLearningFromProbesNeverPasses(t *testing.T) {
	testsize.FullOnly(t)
	self, err := os.Executable()
	require.NoError(t, err)
	for _, source := range []string{"messages", "probes"} {
		t.Chdir(t.TempDir())
		require.NoError(t, os.WriteFile("mesh.toml", []byte(probedScenario), 0o666))
		for _, c := range []struct {
			command string
			status  int
		}{
			{"run mesh.toml", exitVacuous},
			{"run .", exitVacuous},
			{"run mesh.toml --runs 2", exitVacuous},
			{"check mesh.toml", exitNotDeterministic},
			{"sweep mesh.toml --out runs --seeds 1..3", exitVacuous},
			{"sweep mesh.toml --out runs --seeds 2..3 --reuse", exitVacuous},
			{"fuzz mesh.toml --runs 1", exitFailed},
		} {
			t.Run(source+"/"+c.command, func(t *testing.T) {
				cmd := exec.Command(self, strings.Fields(c.command)...)
				cmd.Env = append(os.Environ(), learnsFrom+"="+source)
				out, err := cmd.CombinedOutput()
				if source == "messages" {
					assert.NoError(t, err, "%s", out)
					return
				}
				assert.Equal(t, c.status, cmd.ProcessState.ExitCode(), "%s", out)
				assert.Regexp(t, "IsProbe|harmless_probes", string(out))
			})
		}
	}
}

func TestRerunsWarnOfSlowRouteChecksOnce(t *testing.T) {
	testsize.FullOnly(t)
	self, err := os.Executable()
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("s.toml", []byte(`version = 5
duration = "10s"
topology = { kind = "line", nodes = 10 }
routing = { max_hops = 16, local_state = false }
traffic = [{ from = "n0", to = "n9", rate = "40/s" }]
expect = [{ always = "routing.reachability > 0" }, { at_end = "traffic.delivered == 0" }]
`), 0o666))
	commands := []string{"run s.toml --no-rerun --no-file --trace t.jsonl", "report t.jsonl", "explain t.jsonl"}
	for _, command := range commands[:testsize.Pick(2, 3)] {
		cmd := exec.Command(self, strings.Fields(command)...)
		var stderr strings.Builder
		cmd.Env, cmd.Stderr = append(os.Environ(), learnsFrom+"=messages"), &stderr
		exitStatus(t, cmd.Run())
		assert.Equal(t, 1, strings.Count(stderr.String(), "route checks make this run slow"), "%s: %s", command, &stderr)
	}
}

func TestDisturbedRunHasOneVerdict(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("s.toml", []byte(probedScenario), 0o666))
	code := scenarios.Options{NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return &learner{fromProbes: true}, nil }}
	output := func(command string) string {
		got := withCode(code, strings.Fields(command)...)
		return got.stdout + got.stderr
	}
	output("run s.toml --trace t.jsonl")
	assert.True(t, strings.Contains(read(t, "t.jsonl"), `"verdict":"vacuous"`))
	assert.NotContains(t, output("replay t.jsonl"), "verdict changed")
	for _, source := range []string{"s.toml", "t.jsonl"} {
		assert.Contains(t, output("explain "+source), "vacuous")
		output("report " + source + " -o page.html")
		title, _, _ := strings.Cut(read(t, "page.html"), "</title>")
		assert.Contains(t, title, "vacuous")
	}
	assert.Equal(t, 3, strings.Count(output("run s.toml --seeds 1..3 --json"), `"harmless_probes"`))
	output("sweep s.toml --out runs --seeds 1..3")
	assert.Contains(t, output("sweep s.toml --out runs --seeds 1..3 --reuse"), "3 of 3 reused")
}
