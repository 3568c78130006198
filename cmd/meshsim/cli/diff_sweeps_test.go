package cli

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const healingRing = `version = 5
duration = "30s"
topology = { kind = "ring", nodes = 5 }
link = { latency = "10ms", loss = "1%" }
routing = { strategy = "link_state", dead_interval = "9s" }
traffic = [{ rate = "2/s", start = "1s" }]
fault = [{ name = "split", kind = "partition", groups = [["n0", "n1"], ["*"]], at = "3s", until = "16s" }]
expect = [{ name = "routes recover", within = "routing.converged", after = "split", limit = "12s" }]
`

func TestDiffOfSweeps(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "mesh.toml", healingRing)
	require.Equal(t, exitPassed, meshsim("sweep", "mesh.toml", "--out", "main").status)
	for _, c := range []struct {
		sweep, diff string
		status      int
		want        string
	}{
		{"", "", exitPassed, `0 of \d+ metrics worse, 0 better`},
		{"--set link.latency=12ms", "", exitFailed, `latency_ns.mean .* worse\n(?s:.*)run mesh.toml --set link.latency=12ms --seed \d`},
		{"--set link.latency=12ms", "--tolerance 30%", exitPassed, "no regression"},
		{"--set link.latency=12ms", "--metric traffic.availability", exitPassed, "0 of 1 metrics"},
		{"--set link.loss=0%", "--metric traffic.availability", exitPassed, `traffic.availability .* better`},
		{"--set link.latency=12ms --metric traffic.latency_ns.min", "", exitFailed, `latency_ns.min .* worse`},
		{"--set link.loss=0% --set link.latency=12ms", "", exitFailed, "note: more messages arrive"},
		{"--runs 1 --set expect[0].within=last('2s').traffic.loss<1", "", exitVacuous, `last\('2s'\).traffic.loss is compared only`},
		{"--runs 1 --set expect[0].within=routing.reachability==1", "", exitVacuous, "only the second sweep recorded routing.reachability"},
		{"--runs 1 --vary duration=16001ms,30s", "", exitVacuous, "vacuous runs with new combinations or seeds: 1"},
		{"--set routing.hello_interval=3s", "", exitFailed, `routes_recover.took_ns .* worse`},
		{"--set routing.max_hops=1", "--metric links.bytes", exitFailed, `20 runs broke.*"routes recover"`},
		{"--set routing.max_hops=1", "-v", exitFailed, `latency_ns.mean .* −.* no clear change`},
		{"--set link.loss=100% --set expect=[]", "--metric traffic.latency_ns.mean", exitFailed, `lost its value in 20 runs +worse`},
		{"--set expect=[]", "", exitVacuous, "only the first sweep recorded expect.routes_recover"},
		{"--seeds 16..21", "", exitVacuous, "common seeds: 5"},
		{"--runs 1 --vary link.loss=1%,2%", "", exitVacuous, "lacks the combination"},
		{"--runs 1 --vary routing.max_hops=1,8", "", exitFailed, "1 run broke, first seed 1 at routing.max_hops = 1"},
		{"--set expect=[]", "--metric links.bytes", exitVacuous, "expectations fell from 1 to 0"},
		{"--set traffic[0].rate=1/s", "", exitPassed, "traffic.delivered fell only along with traffic.due"},
		{"--runs 6", "--metric trust.detection_ratio", exitVacuous, "no paired run has a value"},
		{"--shard 0 --shards 2", "", exitVacuous, "only shard"},
		{"--runs 1", "--metric traffic.latncy", exitBadInput, "neither sweep recorded it"},
		{"--runs 1", "--tolerance 5", exitBadInput, "a percentage"},
	} {
		require.NoError(t, os.RemoveAll("pr"))
		meshsim(strings.Fields("sweep mesh.toml --out pr " + c.sweep)...)
		got := meshsim(strings.Fields("diff main pr " + c.diff)...)
		assert.Equal(t, c.status, got.status, "%v\n%s", c, got.stdout)
		assert.Regexp(t, c.want, got.stdout+got.stderr)
	}
}

func TestDiffFindsASecondFailureInRunsThatAlreadyFail(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "mesh.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 2 }
traffic = [{ interval = "10ms", count = 3 }]
expect = [{ at_end = "traffic.sent == 1" }, { name = "fast", at_end = "traffic.latency_ns.max < '2ms'" }]`)
	meshsim("sweep", "mesh.toml", "--out", "main")
	meshsim("sweep", "mesh.toml", "--out", "same")
	meshsim("sweep", "mesh.toml", "--out", "pr", "--set", "link.latency=3ms")
	assert.Equal(t, exitPassed, meshsim("diff", "main", "same").status)
	got := meshsim("diff", "main", "pr", "--metric", "links.bytes")
	assert.Equal(t, exitFailed, got.status)
	assert.Contains(t, got.stdout, `20 runs broke, first seed 1: failed, on expectation "fast"`)
}

func TestDiffFindsASmallFlowThatDied(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "mesh.toml", `version = 5
duration = "4s"
topology = { kind = "line", nodes = 3 }
traffic = [
  { name = "bulk", from = "n0", to = "n1", interval = "1ms", count = 900 },
  { name = "alarm", from = "n0", to = "n2", interval = "1ms", count = 1 },
]`)
	meshsim("sweep", "mesh.toml", "--runs", "6", "--out", "main")
	meshsim("sweep", "mesh.toml", "--runs", "6", "--out", "pr", "--set", "routing.max_hops=1")
	assert.Regexp(t, `flows.alarm.availability .* worse`, meshsim("diff", "main", "pr").stdout)
}

func TestDiffOfRecoveriesThatWereCutShort(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "mesh.toml", `version = 5
duration = "9s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", start = "4s", interval = "1s", arrivals = "periodic", count = 3 }]
fault = [{ name = "f", kind = "crash", nodes = "n0", at = "1s", until = "2s", every = "6s" }]
expect = [{ name = "up", within = "traffic.sent in [1, routing.max_hops]", after = "f", limit = "3s" }]`)
	for _, hops := range []string{"3", "2"} {
		got := meshsim("sweep", "mesh.toml", "--out", hops, "--set", "routing.max_hops="+hops)
		require.Equal(t, exitPassed, got.status, got.stdout+got.stderr)
	}
	assert.Regexp(t, `took_ns .* lost its value in 20 runs +worse`, meshsim("diff", "3", "2").stdout)
}

func TestDiffOfSweepsAsJSONAndMarkdown(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "mesh.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 2 }
traffic = [{ interval = "10ms", count = 3 }]
sweep.vary.name = ["a|<b>"]`)
	meshsim("sweep", "mesh.toml", "--out", "main")
	meshsim("sweep", "mesh.toml", "--out", "pr", "--set", "link.latency=3ms")
	type change struct {
		Metric, Result        string
		Before, After, Change float64
	}
	var got struct{ Changes []change }
	require.NoError(t, json.Unmarshal([]byte(meshsim("diff", "main", "pr", "--json").stdout), &got))
	assert.Equal(t, change{"traffic.latency_ns.mean", "worse", 1e6, 3e6, 2e6}, got.Changes[0])
	assert.Contains(t, meshsim("diff", "main", "pr", "--markdown").stdout, `| traffic.latency\_ns.mean at name = a\|\<b\> | 1`)
}

func TestDiffReadsTheSweepsOfReleases(t *testing.T) {
	folders, err := filepath.Glob(repository + ".ci/compat/formats/*/*-shard-0")
	require.NoError(t, err)
	require.NotEmpty(t, folders)
	for _, folder := range folders {
		twin := t.TempDir()
		require.NoError(t, os.CopyFS(twin, os.DirFS(folder)))
		got := meshsim("diff", folder, twin)
		assert.Regexp(t, `\([1-9]\d* paired runs?; 0 of [1-9]\d* metrics worse, 0 better`, got.stdout, got.stderr)
	}
}

func TestWorkflowComparesAPullRequestWithItsBase(t *testing.T) {
	testsize.FullOnly(t)
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	t.Parallel()
	script := regexp.MustCompile("(?s)run: \\|\n(.*?)```").FindStringSubmatch(read(t, repository+"docs/testing/run-in-ci.md"))[1]
	dir, temp := t.TempDir(), t.TempDir()
	write(t, filepath.Join(dir, "mesh.toml"), healingRing)
	write(t, filepath.Join(dir, "step"), script)
	const commit = "git -c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false commit -qam change"
	runCommand(t, dir, "git init -q && git add . && "+commit+" && sed -i.bak s/10ms/12ms/ mesh.toml && "+commit, omitted)
	runCommand(t, dir, "RUNNER_TEMP='"+temp+"' GITHUB_STEP_SUMMARY=summary bash -eo pipefail step; echo $?", "…\n1")
	assert.Regexp(t, `^### worse(?s:.*)latency.* \| worse \|`, read(t, filepath.Join(dir, "summary")))
}

func TestDiffFailsARegressionAndPassesItsRepair(t *testing.T) {
	testsize.FullOnly(t)
	const line = `version = 5
duration = "3s"
topology = { kind = "line", nodes = 3 }
traffic = [{ from = "n0", rate = "400/s" }]
expect = [{ at_end = "traffic.availability > '70%'" }]`
	const sybils = `version = 5
duration = "20s"
topology = { kind = "full", nodes = 5 }
link.latency = "10ms"
handshake.auto = "all"
trust.votes = "disjoint"
knowledge.facts = [{ id = "a", domain = "a", known_by = "*" }, { id = "b", domain = "b", known_by = "adversaries" }]
traffic = [
  { kind = "facts", domain = "a", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 1 },
  { kind = "claims", domain = "b", from = "n0", to = "each", arrivals = "periodic", interval = "1s", start = "10s", count = 1 },
  { kind = "claims", domain = "a", from = "n1", to = "each", arrivals = "periodic", interval = "1s", start = "10s", count = 1 },
]
adversary = [{ nodes = "n0", behaviour = "sybil", count = 3, at = "5s" }]`
	for _, c := range []struct{ toml, set, regression, repair, exempt string }{
		{line, "link.loss=0.5%", `availability .* worse`, `availability .* better`, ""},
		{line, "link.loss=10%", `availability .* worse`, `links.bytes .* not evaluated`, "links.bytes"},
		{line, "routing.max_hops=1", "8 runs broke", "8 failed runs now pass", "traffic.latency_ns.mean"},
		{line, "traffic[0].size=900", `links.bytes .* worse`, `links.bytes .* better`, ""},
		{sybils, "trust.votes=all", `false_accepted .* worse`, `claims.accepted .* not evaluated`, "claims.accepted"},
		{sybils, "link.latency=40ms", `send_to_decision_ns.mean .* worse`, `converged_at_ns .* better`, ""},
		{sybils, "traffic[2].to=n2", `true claims accepted .* worse`, `true claims accepted .* better`, ""},
	} {
		t.Run(c.set, func(t *testing.T) {
			scenario(t, "mesh.toml", c.toml)
			meshsim("sweep", "mesh.toml", "--runs", "8", "--out", "good")
			meshsim("sweep", "mesh.toml", "--runs", "8", "--out", "bad", "--set", c.set)
			assert.Regexp(t, `^worse(?s:.*)`+c.regression, meshsim("diff", "good", "bad").stdout)
			assert.Regexp(t, `^no regression(?s:.*)`+c.repair, meshsim("diff", "bad", "good").stdout)
			if c.exempt != "" {
				assert.Regexp(t, `"`+c.exempt+`"[^}]*"informational": ?true`, meshsim("diff", "bad", "good", "--json").stdout)
				assert.Equal(t, exitFailed, meshsim("diff", "bad", "good", "--metric", c.exempt).status)
			}
		})
	}
}
