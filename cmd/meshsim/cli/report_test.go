package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
)

// pageOf is the page in a file, without what names the file that it was made from.
func pageOf(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	source := regexp.MustCompile(`<pre><code>meshsim (run|replay) .*</code></pre>|<meta name="meshsim-owner"[^>]*>`)
	return source.ReplaceAllString(string(text), "")
}

func TestReport(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	got := meshsim("report", "abilene-partition")
	assert.Equal(t, outcome{0, "abilene-partition-42.html\n", "abilene-partition: passed  (seed 42)\n"}, got)
	page := pageOf(t, "abilene-partition-42.html")
	assert.Contains(t, page, "<b>7,717</b> delivered")
	assert.Contains(t, page, "25.3\u00a0% lost")

	require.Equal(t, 0, meshsim("run", "abilene-partition", "--trace", "run.jsonl.zst", "--trace-level", "summary").status)
	got = meshsim("report", "run.jsonl.zst", "-o", "trace.html", "-q")
	assert.Equal(t, outcome{0, "trace.html\n", ""}, got)
	assert.Equal(t, page, pageOf(t, "trace.html"), "a thin trace shows as much")

	got = meshsim("report", "abilene-partition", "--out", "-")
	assert.True(t, strings.HasPrefix(got.stdout, "<!doctype html>"))
	assert.Equal(t, "abilene-partition: passed  (seed 42)\n", got.stderr)
}

func TestReportOfWhitewashing(t *testing.T) {
	page := meshsim("report", "whitewashing", "--out", "-").stdout
	for _, want := range []string{"n5 starts to misbehave", "n5 returns under the new id n5&#43;r2"} {
		assert.True(t, strings.Contains(page, want), want)
	}
}

// A failed run is a page that was written, made of its .fail.toml too; no further file is left.
func TestReportOfAFailedRun(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	lossy := []string{"abilene-partition", "--set", "link.loss=5%"}
	got := meshsim(append([]string{"report", "--json"}, lossy...)...)
	assert.Equal(t, 0, got.status)
	assert.Equal(t, "abilene-partition-42.html", document(t, got.stdout)["page"])
	files, err := filepath.Glob("*")
	require.NoError(t, err)
	assert.Equal(t, []string{"abilene-partition-42.html"}, files)
	page := pageOf(t, "abilene-partition-42.html")
	for _, want := range []string{
		"at least 85 % is delivered, with p99 latency below 60 ms", "696 fewer than required", "it passes with",
		"between Denver and KansasCity",
	} {
		assert.Contains(t, page, want)
	}

	require.Equal(t, 1, meshsim(append([]string{"run"}, lossy...)...).status)
	got = meshsim("report", "abilene-partition", "abilene-partition-42.fail.toml")
	assert.Equal(t, outcome{0, "abilene-partition-42-and-abilene-partition-42.html\n", "abilene-partition: passed  (seed 42)\nabilene-partition: failed  (seed 42)\n"}, got)
	page = pageOf(t, "abilene-partition-42-and-abilene-partition-42.html")
	assert.Contains(t, page, `<th scope="row">link.loss</th><td>&#34;0.1%&#34;</td><td>&#34;5%&#34;</td>`)
}

// The page names only files that are there: a replay leaves no .fail.toml. Both its parts
// give one share of messages.
func TestReportOfAFailedTrace(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Equal(t, 1, meshsim("run", "abilene-partition", "--set", "link.loss=5%", "--trace", "run.mtrace").status)
	page := meshsim("report", "run.mtrace", "abilene-partition", "--out", "-").stdout
	assert.True(t, strings.Contains(page, "meshsim explain run.mtrace"), "explain")
	assert.False(t, strings.Contains(page, ".fail.toml"), ".fail.toml")
	assert.True(t, strings.Contains(page, "<td>77.14 %</td><td>87.26 %</td>"), "the shares that run prints")
}

// The trace of another engine is shown as far as it goes.
func TestReportOfAForeignTrace(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("run", "detour", "--trace", "run.jsonl").status)
	text, err := os.ReadFile("run.jsonl")
	require.NoError(t, err)
	old := strings.Replace(string(text), fmt.Sprintf(`"engine":%d`, scenarios.Engine), `"engine":1`, 1)
	require.NoError(t, os.WriteFile("old.jsonl", []byte(old[:len(old)*3/4]), 0o666))
	got := meshsim("report", "old.jsonl")
	assert.Equal(t, 0, got.status)
	assert.Equal(t, "trace.html\n", got.stdout)
	assert.Contains(t, got.stderr, "recorded by engine 1")
	assert.Contains(t, got.stderr, "the end line is missing")
	page := pageOf(t, "trace.html")
	assert.Contains(t, page, "The verdict is unknown, because the trace ends early. 8 nodes")
	assert.Contains(t, page, "the end line is missing")
}

func TestReportRefuses(t *testing.T) {
	scenario(t, "mine.toml", "version = 5\nduration = \"1s\"\n[topology]\nkind = \"line\"\nnodes = 2\n")
	for _, c := range []struct {
		args []string
		want string
	}{
		{[]string{"nonsense"}, "nonsense: no such file or built-in scenario"},
		{[]string{"mine.toml", "--out", "mine.toml"}, "refusing to overwrite mine.toml"},
		{[]string{"mine.toml", "--out", "mine.toml/page.html"}, "mine.toml/page.html: can't "},
		{[]string{"mine.toml", "--out", "-", "--json"}, "both write to stdout"},
		{[]string{"-", "-"}, "only one of the two runs can be read from stdin"},
		{[]string{"a", "b", "c"}, "3 arguments"},
	} {
		got := meshsim(append([]string{"report"}, c.args...)...)
		assert.Equal(t, 2, got.status, c.args)
		assert.Contains(t, got.stderr+got.stdout, c.want)
	}
	files, err := filepath.Glob("*")
	require.NoError(t, err)
	assert.Equal(t, []string{"mine.toml"}, files, "nothing half-written")
}

// Without its fault, an expectation about the time after it neither passes nor fails.
func TestReportDoesNotCallAVacuousRunFailed(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("s.toml", []byte(`version = 5
name = "s"
duration = "3s"
topology = { kind = "ring", nodes = 4 }
routing.strategy = "shortest_path"
traffic = [{ rate = "10/s" }]
fault = [{ name = "down", kind = "crash", nodes = "n1", at = "1s", until = "2s" }]
expect = [{ settles = "traffic.lost == 0", after = "down", limit = "100ms" }]
`), 0o666))
	got := meshsim("report", "s.toml", "--out", "-")
	require.Equal(t, "s: failed  (seed 1)\n", got.stderr)
	assert.Regexp(t, `Found (?s:.*)Trigger\s+it [^:]*"down"`, visibleText(got.stdout))
	assert.NotContains(t, got.stdout, "also fail")
}

func TestReportStatesTheOutageAndOmitsTheWarmUp(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "12s"
topology = { kind = "ring", nodes = 5 }
routing = { strategy = "link_state", dead_interval = "3s" }
measure = { warmup = "2s", drain = "1s" }
traffic = [{ from = "n0", to = "each", arrivals = "periodic", interval = "250ms" }]
fault = [{ kind = "partition", groups = [["n0"], ["n1"]], at = "4s" }]
expect = [{ at_end = "traffic.outage_ns <= '5s'" }]`)
	page := meshsim("report", "s.toml", "--out", "-").stdout
	assert.Regexp(t, `The longest outage begins: traffic from n0 to n\d is down for at least [23]`, page)
	assert.Regexp(t, `Most undelivered messages: n0 to n\d, with \d+ of 37 delivered`, page, "the run has 49")
}
