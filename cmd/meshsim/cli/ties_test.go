package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/testkit/testsize"
)

// diamond has two equal paths from a to d. With ordered ties all traffic takes the one over b,
// and never meets the blackhole. Only version 1 orders ties by default.
const diamond = `version = 5
name = "diamond"
duration = "1s"
measure = { drain = "200ms" }
topology = { kind = "links" }
links = [{ between = ["a", "b"] }, { between = ["a", "c"] }, { between = ["b", "d"] }, { between = ["c", "d"] }]
traffic = [{ from = "a", to = ["d"], rate = "50/s" }]
expect = [{ at_end = "traffic.delivery_ratio > 0.5" }]
`

const blackhole = "adversary = [{ nodes = \"c\", behaviour = \"blackhole\" }]\n"

func TestManyRunsWarnIfTiesMatter(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "biased.toml", diamond+blackhole)
	write(t, "noisy.toml", diamond+"link = { loss = \"5%\" }\n")
	write(t, "random.toml", strings.Replace(diamond, "version = 5", "version = 5", 1)+blackhole)
	for _, line := range []string{"run --seeds 1..3 --no-file", "run --seeds 1..3 --no-file --fail-fast --json", "sweep --seeds 1..3", "fuzz --runs 2 --attempts 1"} {
		with := func(more ...string) outcome { return meshsim(append(strings.Fields(line), more...)...) }
		got := with("biased.toml")
		assert.Equal(t, exitPassed, got.status, line)
		assert.Regexp(t, `^warning: .* the verdict changes for \d+ of 16 seeds; traffic.delivery_ratio changes .* instead of 100 %`, got.stderr, line)
		assert.Equal(t, 1, strings.Count(got.stderr, "\n"), line)
		assert.Empty(t, strings.TrimPrefix(with("biased.toml", "-q").stderr, "stored runs: 3 of 3 reused\n"), line)
		assert.Empty(t, with("noisy.toml").stderr, line)
		assert.Regexp(t, `^(found a failure .*\n)?$`, with("random.toml").stderr, line)
	}
}

func TestRunsWithRandomTiesLeaveNoTrace(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "biased.toml", diamond+blackhole)
	sweep := func(more ...string) outcome {
		return meshsim(append([]string{"sweep", "biased.toml", "--seeds", "1..4", "--workers", "1"}, more...)...)
	}
	assert.Contains(t, sweep("--out", "checked", "--vary", "link.latency=1ms,2ms").stderr, "with link.latency = 1ms")
	assert.Equal(t, 8, strings.Count(read(t, "checked/runs.jsonl"), `"seed":`), "four seeds at two points")
	assert.Equal(t, 1+8, strings.Count(read(t, "checked/runs.csv"), "\n"))
	assert.NotEmpty(t, sweep("--out", "part-0", "--shard", "0/2").stderr)
	assert.Empty(t, sweep("--out", "part-1", "--shard", "1/2").stderr)
	assert.Empty(t, sweep("--out", "both", "--vary", "ties=ordered,random").stderr)
}

func TestSingleRunNotesThatNamesDecideTies(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "biased.toml", diamond+blackhole)
	write(t, "honest.toml", diamond)
	const note = "simultaneous events are ordered by node name"
	assert.Contains(t, meshsim("run", "biased.toml").stdout, note)
	for _, line := range []string{"biased.toml -q", "biased.toml --json", "biased.toml --set ties=random --no-file", "honest.toml"} {
		got := meshsim(append([]string{"run"}, strings.Fields(line)...)...)
		assert.NotContains(t, got.stdout+got.stderr, note, line)
		assert.NotEqual(t, exitBadInput, got.status, line)
	}
}

func TestQuietShardsKeepTheWarningAboutTies(t *testing.T) {
	scenario(t, "biased.toml", diamond+blackhole)
	for _, part := range []string{"0", "1"} {
		meshsim("sweep", "biased.toml", "--runs=2", "-q", "--shard="+part+"/2", "--out="+part)
	}
	assert.Contains(t, meshsim("sweep", "merge", "0", "1", "--out=all", "--deny-warnings").stderr, `rejects "ties"`)
	assert.Contains(t, meshsim("run", "biased.toml", "--runs=2", "-q", "--json").stdout, `"kind":"ties"`)
}
