package cli

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const swept = `version = 5
name = "swept"
duration = "2s"
[topology]
kind = "ring"
nodes = 6
[[traffic]]
rate = "20/s"
[[expect]]
at_end = "traffic.delivery_ratio > 0.9"
[sweep]
seeds = "1..8"
vary = { "link.loss" = ["0%", "30%"] }
`

func TestSweep(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", swept)
	got := meshsim("sweep", "s.toml")
	assert.Equal(t, 1, got.status, got.stderr)
	assert.Contains(t, got.stdout, "swept: failed  (16 runs over 2 combinations, 8 did not pass)")
	for _, file := range []string{"runs.csv", "runs.parquet", "summary.csv", "summary.parquet", "report.html", "plots/traffic.delivery_ratio.svg"} {
		assert.FileExists(t, "swept-sweep/"+file)
	}
	assert.Equal(t, 0, meshsim("sweep", "s.toml", "--vary", "link.loss=0%", "--out", "good").status)

	v := document(t, meshsim("sweep", "s.toml", "--compare", "link.loss=0%,30%", "--json").stdout)
	assert.Equal(t, 16., v["runs"])
	lower := 0
	for _, d := range v["differences"].([]any) {
		if d := d.(map[string]any); d["metric"] == "traffic.delivery_ratio" {
			lower++
			assert.Less(t, d["change"], -0.3)
			assert.Equal(t, true, d["clear"])
		}
	}
	assert.Equal(t, 1, lower)
	assert.Regexp(t, `traffic.delivery_ratio +30% +8 +−.* pp\)\* +lower\n`, meshsim("sweep", "s.toml", "--compare", "link.loss=0%,30%").stdout)
}

func TestSweepLeadsWithTheMetricsAskedFor(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", swept)
	asked := []string{"--metric", "links.bytes", "--metric", "traffic.lost"}
	got := meshsim(append([]string{"sweep", "s.toml", "--shard", "0/1", "--out", "part"}, asked...)...)
	assert.Regexp(t, `(?s)passed +links.bytes +traffic.lost\s.*traffic.delivery_ratio`, got.stdout)
	assert.Contains(t, meshsim(append([]string{"sweep", "s.toml", "--shard", "0/2"}, asked...)...).stdout, "--out DIR "+strings.Join(asked, " "))

	v := document(t, meshsim(append([]string{"sweep", "merge", "part", "--out", "all", "--json"}, asked...)...).stdout)
	point := v["points"].([]any)[0].(map[string]any)
	assert.InDelta(t, 0.6756, point["pass_rate"].(map[string]any)["low"], 1e-4, "8 of 8")
	assert.Subset(t, point["metrics"].([]any)[1], map[string]any{"metric": "traffic.lost", "n": 8., "runs": 8., "low": nil, "reliable": false})
}

func TestSweepRefuses(t *testing.T) {
	scenario(t, "s.toml", swept)
	write(t, "wrong.toml", strings.Replace(swept, `"30%"`, `"300%"`, 1))
	for line, problem := range map[string]string{
		"sweep":                                       "no arguments given",
		"sweep s.toml --seed 3":                       "use --seeds",
		"sweep s.toml --seeds 9..1":                   "ends before it begins",
		"sweep s.toml --vary link.loss":               "has no values",
		"sweep s.toml --compare link.loss=1%":         "needs at least two values",
		"sweep s.toml --vary link.losss=1%,2%":        "link.losss",
		"sweep s.toml --metric traffic.los":           "--metric traffic.los: unknown metric",
		"sweep s.toml --shard 8/8":                    "there is no shard 8 of 8",
		"sweep s.toml --shard auto":                   "none of these environment variables is set",
		"sweep s.toml --shards 8":                     "--shards 8: needs --shard",
		"sweep s.toml --out s.toml":                   "s.toml",
		"sweep wrong.toml":                            `wrong.toml:13: sweep.vary."link.loss": "300%"`,
		"scenario validate wrong.toml":                `wrong.toml:13: sweep.vary."link.loss": "300%"`,
		"sweep merge":                                 "no arguments given",
		"sweep merge nowhere":                         "--out DIR is required",
		"sweep merge nowhere --out x":                 "contains no sweep",
		"run s.toml --seeds 1..3 --seed 2":            "--seeds can't be combined with --seed",
		"run s.toml wrong.toml --runs 3 --trace t":    "--runs can't be combined with --trace",
		"run s.toml --set sweep.seeds=5":              "a range of seeds",
		"run s.toml --set sweep.stop_when.metric='a'": "half_width",
	} {
		got := meshsim(strings.Fields(line)...)
		assert.Equal(t, 2, got.status, line)
		assert.Contains(t, got.stderr, problem, line)
	}
}

// A sweep that is killed loses no run that had ended.
func TestKilledSweepGoesOn(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", swept)
	require.Equal(t, 1, meshsim("sweep", "s.toml", "--seeds", "1..60", "--out", "whole").status)
	cmd := exec.Command(program(), "sweep", "s.toml", "--seeds", "1..60", "--out", "killed", "--workers", "1")
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Process.Kill() })
	require.Eventually(t, func() bool {
		text, _ := os.ReadFile("killed/runs.jsonl")
		return bytes.Count(text, []byte("\n")) > 5
	}, 20*time.Second, time.Millisecond)
	require.NoError(t, cmd.Process.Kill())
	require.Error(t, cmd.Wait())
	require.NoFileExists(t, "killed/runs.csv")
	require.Equal(t, 1, meshsim("sweep", "s.toml", "--seeds", "1..60", "--out", "killed").status)
	for _, name := range []string{"runs.csv", "summary.csv", "report.html"} {
		assert.Equal(t, read(t, "whole/"+name), read(t, "killed/"+name))
	}
}

func TestShardsOfSweep(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", swept)
	require.Equal(t, 1, meshsim("sweep", "s.toml", "--out", "whole").status)
	var parts []string
	for i := range 3 {
		t.Setenv("SLURM_ARRAY_TASK_ID", strconv.Itoa(i))
		t.Setenv("SLURM_ARRAY_TASK_COUNT", "1") // as for a task that is sent again alone
		parts = append(parts, "part-"+strconv.Itoa(2-i))
		got := meshsim("sweep", "s.toml", "--shard", "auto", "--shards", "3", "--out", parts[i])
		assert.Contains(t, got.stdout, "shard "+strconv.Itoa(i)+"/3: ")
	}
	got := meshsim(append([]string{"sweep", "merge", "--out", "merged"}, parts...)...)
	assert.Equal(t, 1, got.status, got.stderr)
	for _, name := range []string{"runs.csv", "summary.csv", "report.html"} {
		assert.Equal(t, read(t, "whole/"+name), read(t, filepath.Join("merged", name)))
	}
	got = meshsim("sweep", "merge", parts[0], parts[1], parts[1], "--out", "again")
	assert.Equal(t, 2, got.status)
	assert.Contains(t, got.stderr, "missing: shard 2/3")
	assert.Contains(t, got.stderr, "shard 1/3 was given 2 times: part-1, part-1")
}

func TestShardOfEngines(t *testing.T) {
	for _, c := range []struct {
		env    string
		flags  shardFlags
		shard  string
		refuse string
	}{
		{"", shardFlags{}, "0/1", ""},
		{"", shardFlags{shard: "2/5"}, "2/5", ""},
		{"", shardFlags{shard: "2", shards: 5}, "2/5", ""},
		{"", shardFlags{shard: "2/5", shards: 6}, "", "conflicts with --shards 6"},
		{"SLURM_ARRAY_TASK_ID=7 SLURM_ARRAY_TASK_COUNT=8", shardFlags{shard: "auto"}, "7/8", ""},
		{"SLURM_ARRAY_TASK_ID=7 SLURM_ARRAY_TASK_COUNT=1", shardFlags{shard: "auto"}, "", "there is no shard 7 of 1"},
		{"SLURM_ARRAY_TASK_ID=7 SLURM_ARRAY_TASK_COUNT=1", shardFlags{shard: "auto", shards: 8}, "7/8", ""},
		{"JOB_COMPLETION_INDEX=3", shardFlags{shard: "auto"}, "", "add --shards N"},
		{"JOB_COMPLETION_INDEX=3", shardFlags{shard: "auto", shards: 4}, "3/4", ""},
		{"GITLAB_CI=true CI_NODE_INDEX=1 CI_NODE_TOTAL=4", shardFlags{shard: "auto"}, "0/4", ""},
		{"GITLAB_CI=true CI_NODE_TOTAL=1", shardFlags{shard: "auto"}, "", "none of these environment variables is set"},
		{"CIRCLE_NODE_INDEX=3 CIRCLE_NODE_TOTAL=4", shardFlags{shard: "auto"}, "3/4", ""},
		{"BUILDKITE_PARALLEL_JOB=0 BUILDKITE_PARALLEL_JOB_COUNT=2", shardFlags{shard: "auto"}, "0/2", ""},
		{"JOB_COMPLETION_INDEX=x", shardFlags{shard: "auto", shards: 4}, "", "is not a number"},
	} {
		t.Run(c.env+" "+c.flags.shard, func(t *testing.T) {
			for _, e := range jobEngines {
				for _, name := range []string{e.index, e.total, e.only} {
					if name != "" {
						t.Setenv(name, "")
					}
				}
			}
			for _, pair := range strings.Fields(c.env) {
				name, value, _ := strings.Cut(pair, "=")
				t.Setenv(name, value)
			}
			got, err := c.flags.chosen()
			if c.refuse != "" {
				assert.ErrorContains(t, err, c.refuse)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, c.shard, got.String())
		})
	}
}

func TestRunSeeds(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", strings.Replace(swept, "[topology]", "[link]\nloss = \"3%\"\n[topology]", 1))
	got := meshsim("run", "s.toml", "--seeds", "1..20", "--junit", "r.xml")
	v := document(t, meshsim("run", "s.toml", "--seeds", "1..20", "--json").stdout)
	runs := v["runs"].([]any)
	require.Len(t, runs, 20)
	passed := 0
	for i, r := range runs {
		r := r.(map[string]any)
		assert.Equal(t, float64(i+1), r["seed"])
		if r["ok"].(bool) {
			passed++
		}
	}
	assert.Equal(t, float64(passed), v["passed"])
	assert.Contains(t, got.stdout, strconv.Itoa(passed*5)+" % of 20 runs passed, seeds 1..20")
	assert.Regexp(t, `\n  passed +[\d.]+ % \([\d.]+ to [\d.]+ %\)\n  traffic.delivery_ratio `, got.stdout)
	assert.Less(t, v["pass_rate"].(map[string]any)["low"], float64(passed)/20)
	assert.Equal(t, passed == 20, got.status == 0)
	assert.Contains(t, read(t, "r.xml"), "(seed 20)")
	alone := document(t, meshsim("run", "s.toml", "--seed", "20", "--json").stdout)
	assert.Equal(t, alone["digest"], runs[19].(map[string]any)["digest"])
}

func TestSweepRefusesWhatItWouldIgnore(t *testing.T) {
	scenario(t, "s.toml", swept)
	require.Contains(t, meshsim("sweep", "s.toml", "--shard", "0/2", "--compare", "link.loss=0%,1%", "--out", "p0").stdout, "--out DIR --compare link.loss")
	meshsim("sweep", "s.toml", "--shard", "1/2", "--compare", "link.loss=0%,1%", "--out", "p1")
	for line, want := range map[string]string{
		"s.toml --vary link.loss=1% --vary link.loss=2%":       "--vary link.loss=2%: link.loss is varied twice; list all its values in one flag",
		"s.toml --vary link.loss=1% --compare link.loss=2%,3%": "--compare link.loss=2%,3%: link.loss is varied twice; list all its values in one flag",
		"s.toml --set link.loss=5%":                            "--set link.loss=5%: the sweep varies link.loss; to run this value alone, use --vary link.loss=5%",
		"s.toml --shards 3":                                    "--shards 3: needs --shard to select the shard to run",
		"merge p0 p1 --out all --compare link.los":             "--compare link.los: the sweep does not vary this key; allowed: link.loss",
		"merge p0 p1 --out all --compare link.loss=0%,1%":      "--compare link.loss=0%,1%: the sweep does not vary this key; allowed: link.loss",
	} {
		got := meshsim(append([]string{"sweep"}, strings.Fields(line)...)...)
		assert.Equal(t, 2, got.status, line)
		assert.Contains(t, got.stderr, want)
	}
}

func TestSweepOfFlows(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", steady+"[[traffic]]\nname = \"near\"\nfrom = \"n0\"\nto = \"n1\"\nrate = \"5/s\"\n"+
		"[sweep]\nseeds = \"1..30\"\nstop_when = { metric = \"traffic.flows.near.latency_ns.max\", half_width = 1000 }\n")
	for _, part := range []string{"0", "1"} {
		got := meshsim("sweep", "s.toml", "--shard", part+"/2", "--out", part)
		require.Zero(t, got.status, got.stderr)
	}
	got := meshsim("sweep", "merge", "0", "1", "--out", "all")
	assert.Regexp(t, `traffic.flows.near.latency_ns.max\s.*\n? +30 +200ms \(no variance\)`, got.stdout, got.stderr)
	summary := read(t, "all/summary.csv")
	assert.Contains(t, summary, "\ntraffic.flows.t1.latency_ns.max,30,400000000,0,")
	assert.Contains(t, summary, "\nsessions.fairness,0,,", "there are no sessions")
	assert.NoFileExists(t, "all/plots/traffic.flows.near.sent.svg")

	assert.NotContains(t, meshsim("run", "s.toml", "--seeds", "1..2").stdout, "traffic.flows.t1")
	assert.Contains(t, meshsim("run", "s.toml", "--seeds", "1..2", "-v").stdout, "traffic.flows.t1")
}

func TestStrictSweep(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", interval = "2s" }]
expect = [{ at_end = "traffic.delivery_ratio == 1" }]`)
	t.Setenv("MESHSIM_STRICT", "true")
	got := meshsim("sweep", "s.toml", "--runs", "10", "--out", "a")
	assert.Equal(t, exitPassed, got.status)
	assert.Contains(t, got.stdout, "passed  (10 runs over 1 combination, 2 vacuous;")
	assert.Equal(t, exitVacuous, meshsim("sweep", "s.toml", "--runs", "10", "--out", "a", "--strict").status)
	assert.Equal(t, exitVacuous, meshsim("sweep", "merge", "a", "--out", "b", "--strict").status)
}

func TestSweepDrawsExtremeValues(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", movableMast)
	write(t, "sites.csv", "name,x,y\nnear,20,0\nfar,500,0\n")
	args := strings.Fields("sweep s.toml --runs 2 --sites mast=sites.csv --out a --assume loss=percent")
	for _, formula := range []string{"1e-317", "traffic.sent * 5e-324", "traffic.sent * 1e98", "traffic.delivered > 0 ? 9e99 : -9e99"} {
		for _, name := range []string{"f", "f_ns"} {
			got := meshsim(append(args, "--metric", name+"="+formula)...)
			require.Equal(t, exitPassed, got.status, got.stderr)
			assert.Contains(t, got.stderr, "was not used")
			pictures := read(t, "a/plots/"+name+".svg") + read(t, "a/plots/"+name+".map.svg")
			assert.NotRegexp(t, `="[^"<>]*(NaN|Inf)`, pictures, "%s=%s", name, formula)
		}
	}
}

const movableMast = `version = 5
duration = "2s"
topology = { kind = "field", range = "100m" }
node = [{ id = "base", x = "0m", y = "0m" }, { id = "mast", x = "10m", y = "0m" }]
traffic = [{ name = "=data", from = "base", to = "mast", rate = "5/s" }]
`

func TestSweepSaysWhatItReused(t *testing.T) {
	testsize.FullOnly(t)
	restarts(t, `. ./imported.sh`)
	sweep := func(flags ...string) outcome {
		return meshsim(append([]string{"sweep", "s.toml", "--runs", "2", "--set", "ties=random"}, flags...)...)
	}
	write(t, "imported.sh", `echo '{"report":{"ok":1}}'`)
	require.Equal(t, exitPassed, sweep().status)
	assert.Equal(t, "stored runs: 2 of 2 reused\n", sweep("--reuse", "-q").stderr)
	assert.EqualValues(t, 2, document(t, sweep("--reuse", "--json").stdout)["reused"])
	write(t, "imported.sh", `echo '{"report":{"ok":0}}'`)
	got := sweep()
	assert.Equal(t, exitFailed, got.status)
	assert.Contains(t, got.stderr, "this sweep replaces 2 stored runs")
	assert.Contains(t, got.stdout, "stored runs: 0 of 2 reused, because your code may have changed")
}
