package cli

import (
	"path/filepath"
	"regexp"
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

// The comment at the top of each file says what is decisive in it, and what is a decoy.
func TestFailuresAreShortAndTheirFixesDeployable(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct{ name, fix, says, omits string }{
		{name: "oneway", fix: "routing.dead_interval=2.5s", says: "over that path", omits: "etx"},
		{name: "hill", fix: "routing.max_hops=4", omits: `"update"`},
		{name: "flaky", fix: "routing.dead_interval=10s"},
		{name: "hangup", fix: "session.max_queue=64", omits: "rain"},
		{name: "witness", says: "none found", omits: "known_by"},
		{name: "late-boot", says: "none found", omits: "fault=[]"},
		{name: "claims", says: "the ratio is 80.95 %", omits: "counts"},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := filepath.Join("testdata", "short", c.name+".toml")
			run := meshsim("run", file, "--out", t.TempDir())
			require.Equal(t, exitFailed, run.status, run.stderr)
			assert.LessOrEqual(t, strings.Count(run.stdout+run.stderr, "\n"), maxBriefLines, run.stdout)
			assert.Equal(t, maxNextSteps, strings.Count(run.stdout, "\n  meshsim "))
			assert.Contains(t, run.stdout, c.says)
			if c.omits != "" {
				assert.NotContains(t, run.stdout, c.omits)
			}
			if c.fix != "" {
				assert.Contains(t, run.stdout, "--set "+c.fix+"\n")
				assert.Equal(t, exitPassed, meshsim("run", file, "--set", c.fix, "--no-file", "--no-rerun").status)
			}
			explained := meshsim("explain", file).stdout
			assert.LessOrEqual(t, len(lines(explained)), 60, explained)
			assert.NotRegexp(t, `rule \d|cause: #|counted by claims`, explained)
		})
	}
}

func TestARejectedPassIsNotHeadedAsAPass(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", "version = 5\nname = 's'\n"+tinyPair+flowToN1+`link.loss = "80%"
expect = [{ at_end = "traffic.sent > 0" }]`)
	for command, flag := range map[string]string{
		"run s.toml --deny-warnings":            "--deny-warnings",
		"run s.toml --runs 2 --deny-warnings":   "--deny-warnings",
		"sweep s.toml --runs 2 --deny-warnings": "--deny-warnings",
		"check s.toml --deny-warnings":          "--deny-warnings",
		"fuzz s.toml --runs 2 --deny-warnings":  "--deny-warnings",
	} {
		assert.Regexp(t, `^\w+: rejected by `+flag, outputOf(t, exitVacuous, command))
		assert.Regexp(t, `^\w+: (passed|same) `, outputOf(t, exitVacuous, command+" -q"), "scripts read this line")
	}
}

func TestASweepOverManyFailuresShowsTheSlowest(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "8s"
topology = { kind = "ring", nodes = 14 }
routing = { strategy = "link_state", max_hops = 16, dead_interval = "2s" }
measure.warmup = "1s"
links = [{ between = ["n0", "n1"], latency = "2ms" }]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "100ms" }]
fault = [{ kind = "partition", groups = [["n0"], ["n1"]], at = "2s" }]
expect = [{ at_end = "traffic.outage_ns <= '4s'" }]`)
	rows := func(flags ...string) []string {
		command := []string{"sweep", "s.toml", "--runs", "1", "--vary-each", "fault[0].groups", "--out", t.TempDir()}
		return regexp.MustCompile(`(?m)^  n\d+–n\d+ .*`).FindAllString(meshsim(append(command, flags...)...).stdout, -1)
	}
	require.Len(t, rows(), 5)
	assert.Regexp(t, `n0\W+n1\b`, strings.Join(rows()[:2], "\n"), "only two links carry the flow")
	assert.Len(t, rows("-v"), 14)
	assert.Len(t, rows("--set", `expect[0].at_end="traffic.outage_ns <= '500ms'"`), 5)
}

func TestOnlyADecisiveRatioIsStated(t *testing.T) {
	const ratio = "traffic.sent / (4 * traffic.sent)"
	for expr, want := range map[string]string{
		ratio + " >= '25.001%'":                       "so the ratio is 25 %",
		"true and 0.5 < " + ratio:                     "so the ratio is 0.25",
		ratio + " >= '150%'":                          "so the ratio is 25 %",
		"'1%' < " + ratio + " and " + ratio + " >= 1": "so the ratio is 0.25",
		"!(" + ratio + " > 0.5) and false":            "",
		"(" + ratio + " > 0.5 or true) && false":      "",
	} {
		got := meshsimReading("version = 5\n"+tinyPair+flowToN1+expecting("at_end", expr), "run", "-", "--no-file", "--no-rerun")
		require.Equal(t, exitFailed, got.status, got.stderr)
		assert.Equal(t, want, regexp.MustCompile(`so the ratio.*`).FindString(got.stdout), expr)
	}
}

// upwards forwards to the next node of a ring, and knows no detour.
type upwards struct{ next sim.NodeID }

func (u upwards) Next(_ mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	return append(buf, u.next)
}

func TestAFailureOfCustomCodeNamesOnlyTheFaultThatItNeeds(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "6s"
topology = { kind = "ring", nodes = 5 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "500ms" }]
fault = [{ name = "decoy", kind = "link_down", links = "n2-n3", at = "1s", until = "2s" },
         { name = "culprit", kind = "link_down", links = "n1-n2", at = "3s" }]
expect = [{ at_end = "traffic.availability == 1" }]`)
	code := scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) { return upwards{(env.Self + 1) % 5}, nil }}
	got := withCode(code, "run", "s.toml", "--no-file").unwrapped()
	assert.Contains(t, got, "it passes with built-in nodes")
	assert.Contains(t, got, `the failure also needs the link_down "culprit"`)
	assert.NotRegexp(t, `decoy" (from|began)|"decoy", which|n3`, strings.Split(got, " fault link_down")[0])
	assert.NotContains(t, got, "routing.strategy")
}
