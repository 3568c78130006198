package cli

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// withFiles is failing on a CSV file of links.
var withFiles = strings.Replace(failing, "kind = \"ring\"\nnodes = 5\n", "kind = \"file\"\npath = \"data/links.csv\"\n", 1)

const linksCSV = "source,target,latency\nn0,n1,5ms\nn1,n2,5ms\nn2,n0,9ms\n"

// Each failing run leaves a file that replays as same, and runs to the same
// digest, in an empty folder; and its command to reproduce it does.
func TestFailingRunIsKept(t *testing.T) {
	testsize.FullOnly(t)
	search := testsize.Pick("--no-rerun", "--no-rerun=false")
	for name, c := range map[string]struct {
		args  []string
		stdin string
		left  string
	}{
		"a file":                {args: []string{"sad.toml"}, left: "sad-3.fail.toml"},
		"with a seed":           {args: []string{"sad.toml", "--seed", "0x63"}, left: "sad-99.fail.toml"},
		"with overrides":        {args: []string{"sad.toml", "--set", "fault[0].at=\"0.4s\"", "--set", "link.loss=20%", "--set", "name=it's bad"}, left: "it_s_bad-3.fail.toml"},
		"with files":            {args: []string{"sub/files.toml", "--seed", "4"}, left: "sad-4.fail.toml"},
		"a built-in":            {args: []string{"abilene-partition", "--set", "link.loss=40%"}, left: "abilene-partition-42.fail.toml"},
		"stdin":                 {args: []string{"-", "--set", "link.loss=30%"}, stdin: failing, left: "sad-3.fail.toml"},
		"at its first failure":  {args: []string{"sad.toml", "--fail-fast", "--set", `expect[0]={always="envelope.hops < 2"}`}, left: "sad-3.fail.toml"},
		"a .fail.toml, in turn": {args: []string{"kept.fail.toml"}, left: "sad-3.fail.toml"},
	} {
		t.Run(name, func(t *testing.T) {
			scenario(t, "sad.toml", failing)
			require.NoError(t, os.MkdirAll("sub/data", 0o777))
			write(t, "sub/files.toml", withFiles)
			write(t, "sub/data/links.csv", linksCSV)
			write(t, "kept.fail.toml", failing+"[record]\nengine = 3\ndigest = \"x\"\n")
			got := meshsimReading(c.stdin, append([]string{"run", "--json", search}, c.args...)...)
			require.Equal(t, 1, got.status, got.stderr)
			result := document(t, got.stdout)
			reproduced := sh(t, result["reproduce"].(string)+" --json --no-rerun")
			assert.Equal(t, result["digest"], document(t, reproduced)["digest"], result["reproduce"])

			text := read(t, c.left)
			t.Chdir(t.TempDir())
			write(t, c.left, text)
			replayed := meshsim("replay", c.left)
			assert.Equal(t, outcome{0, "same\n", ""}, replayed)
			if name != "at its first failure" {
				again := meshsim("run", c.left, "--json", "--no-rerun")
				assert.Equal(t, 1, again.status)
				assert.Equal(t, result["digest"], document(t, again.stdout)["digest"])
			}
			assert.Equal(t, 3, meshsimReading(strings.Replace(text, `digest = "`, `digest = "0`, 1), "replay", "-").status)
		})
	}
}

// sh runs a line in a shell that finds meshsim.
func sh(t *testing.T, line string) string {
	t.Helper()
	cmd := exec.Command("sh", "-c", line)
	cmd.Env = append(os.Environ(), "PATH="+filepath.Dir(program())+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := cmd.Output()
	exitStatus(t, err)
	return string(out)
}

func TestReproduceOfAPassingRun(t *testing.T) {
	scenario(t, "my scenario.toml", failing)
	reproduce := func(args ...string) string {
		return document(t, meshsimReading(failing, append([]string{"run", "--json", "--set", "link.loss=0%", "--seed", "0x9"}, args...)...).stdout)["reproduce"].(string)
	}
	assert.Equal(t, "meshsim run 'my scenario.toml' --set link.loss=0% --seed 9", reproduce("my scenario.toml"))
	assert.Equal(t, "meshsim run - --set link.loss=0% --seed 9", reproduce("-"))
}

func TestFailingRunIsReported(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "sad.toml", failing)
	got := meshsim("run", "sad.toml", "--out", "some where")
	require.Equal(t, 1, got.status)
	assert.Regexp(t, `^sad: failed .*
  failed      nothing is lost
 +at_end: traffic.delivery_ratio .*
 +found traffic.delivery_ratio = \d\d(?:\.\d\d?)? % at 2s
  cause       31 of \d+ deliveries are missing:
 +\d+ × loss at n\d → n\d
(?s:.*)
  trigger     it passes with the default link.loss
 +the scenario sets link.loss = .*; to try it, add --set .*
  evidence    of 12 other seeds, 12 fail without this change and 1 with it
  fix         none found`, got.stdout)
	assert.Equal(t, 1, strings.Count(got.stdout, "nothing is lost"), "the failure is stated once")
	_, next, _ := strings.Cut(got.stdout, "\n\nWrote some where/sad-3.fail.toml, which reproduces this run. "+
		"Next, see the events behind the failure, or keep it as a test:\n")
	require.Equal(t, "  meshsim explain 'some where/sad-3.fail.toml'\n  meshsim keep 'some where/sad-3.fail.toml'\n", next)
	_, all, _ := strings.Cut(meshsim("run", "sad.toml", "--out", "some where", "-v").stdout, "or make the scenario smaller:\n")
	require.Len(t, lines(all), 3+1)
	for _, command := range lines(all)[:3] {
		assert.Regexp(t, "sad|nothing is lost", sh(t, command), command)
	}
	shrunk, _ := filepath.Glob("sad-*.min.fail.toml") // shrinking may change the seed
	assert.Len(t, shrunk, 1)
}

// The adversary alone breaks the expectation. Where fault and adversary each do, the cause
// names both.
func TestFailureWithoutAdversaries(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "relay.toml", `version = 5
name = "relay"
duration = "2s"
[topology]
kind = "line"
nodes = 3
[[traffic]]
from = "n0"
to = "n2"
interval = "100ms"
arrivals = "periodic"
[[adversary]]
nodes = "n1"
behaviour = "blackhole"
at = "1s"
[[fault]]
kind = "clog"
links = ["n0-n1"]
delay = "1ms"
at = "1s"
[[expect]]
name = "all arrive"
at_end = "drops.adversary == 0"
`)
	got := meshsim("run", "relay.toml", "--no-file")
	assert.Equal(t, 1, got.status)
	assert.Regexp(t, `(?s)cause .* × adversary at n1.*\n  trigger     it passes without adversary `, got.stdout)
	assert.Regexp(t, `

Next, see the events behind the failure, .*:
  meshsim explain relay.toml --seed 1
  meshsim (?:blame|shrink) relay.toml --seed 1
$`, got.stdout)
	assert.NoFileExists(t, "relay-1.fail.toml")

	got = meshsim("run", "relay.toml", "--no-rerun")
	assert.Contains(t, got.stdout, "found drops.adversary = 10 at 2s\n")
	assert.Contains(t, got.stdout, "10 lost: 10 adversary\n")
	assert.Contains(t, got.stdout, "Wrote relay-1.fail.toml")

	got = meshsim("run", "relay.toml", "--no-file", "--set", "expect[0].at_end='traffic.latency_ns.max <= \"2ms\" && drops.adversary == 0'")
	assert.Regexp(t, `it passes without fault .* and without adversary `, got.stdout)

	got = meshsimReading(read(t, "relay.toml"), "run", "-", "--no-file")
	assert.NotContains(t, got.stdout, "Next,", "stdin can't be read again")
}

func TestTraceHoldsTheOverrides(t *testing.T) {
	scenario(t, "sad.toml", failing)
	require.Equal(t, 1, meshsim("run", "sad.toml", "-q", "--seed", "77", "--set", "link.loss=25%", "--trace", "t.jsonl.zst").status)
	f, err := os.Open("t.jsonl.zst")
	require.NoError(t, err)
	defer f.Close()
	r, err := trace.NewReader(f)
	require.NoError(t, err)
	assert.EqualValues(t, 77, r.Header().Seed)
	assert.Contains(t, r.Header().ScenarioTOML, `loss = "25%"`)

	text := read(t, "t.jsonl.zst")
	t.Chdir(t.TempDir())
	assert.Equal(t, outcome{0, "same\n", ""}, meshsimReading(text, "replay", "-"))
}

func TestTraceOnStdout(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	got := process(t, nil, "run", "detour", "--trace", "-")
	require.Equal(t, 0, got.status)
	assert.Contains(t, got.stderr, "detour: passed")
	assert.NotContains(t, got.stdout, "detour: passed")
	assert.Equal(t, outcome{0, "same\n", ""}, meshsimReading(got.stdout, "replay", "-"))
}

func TestReplayNamesWhatDiffers(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("run", "detour", "-q", "--trace", "t.jsonl").status)
	meshsim("run", "detour", "-q", "--trace", "other.jsonl", "--set", "link.loss=1%")
	different := withEventsOf(read(t, "t.jsonl"), read(t, "other.jsonl"))
	write(t, "t.jsonl", different)
	got := meshsim("replay", "t.jsonl", "--no-color")
	assert.Equal(t, 3, got.status)
	assert.Contains(t, got.stdout, "different\n  first different event: #")
	assert.Contains(t, got.stdout, "  caused by:\n    seq ")

	write(t, "t.jsonl", strings.Replace(different, fmt.Sprintf(`"engine":%d`, scenarios.Engine), `"engine":1`, 1))
	got = meshsim("replay", "t.jsonl")
	assert.Equal(t, outcome{2, "", fmt.Sprintf("t.jsonl: was recorded by engine 1, but this is engine %d; to repeat the recorded run, use meshsim at commit ed8857b\n", scenarios.Engine)}, got)
}

func TestDiffShowsTheStateBefore(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.Equal(t, 0, meshsim("run", "detour", "-q", "--trace", "a.jsonl").status)
	require.Equal(t, 0, meshsim("run", "detour", "-q", "--set", "fault[0].at=3s", "--trace", "b.jsonl").status)
	got := meshsim("diff", "a.jsonl", "b.jsonl")
	assert.Equal(t, 1, got.status)
	assert.Contains(t, got.stdout, "first different event: #")
	assert.Regexp(t, `state in run a just before event #\d+:\n    n\d: up, `, got.stdout)
	assert.Regexp(t, `      to n\d: up, \d+ sent, \d+ dropped`, got.stdout)
	write(t, "c.jsonl", read(t, "a.jsonl")[:200000])
	got = meshsim("diff", "a.jsonl", "c.jsonl")
	assert.Equal(t, 0, got.status)
	assert.Contains(t, got.stderr, "c.jsonl:")
	assert.Contains(t, got.stderr, "warning: the end line is missing")
}

func TestMostSeriousStatusWins(t *testing.T) {
	order := []int{exitPassed, exitVacuous, exitFailed, exitBadInput, exitNotDeterministic, exitInternal, exitInterrupted}
	for i, weaker := range order {
		for _, graver := range order[i:] {
			for _, pair := range [][2]int{{weaker, graver}, {graver, weaker}} {
				a := &app{}
				a.setStatus(pair[0])
				a.setStatus(pair[1])
				assert.Equal(t, graver, a.status, pair)
			}
		}
	}
	a := &app{}
	a.setStatus(verdictStatus(scenarios.Failed, true))
	assert.Equal(t, exitInterrupted, a.status)
}

// A session sends again what links lose; what it gives up itself is dropped by no link.
func TestFailureNamesWhyMessagesWereLost(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", steady+"[session]\nenabled = true\nmax_queue = 2\noverflow = \"drop_newest\"\n[[expect]]\nat_end = \"traffic.lost == 0\"\n")
	got := meshsim("run", "s.toml")
	assert.Regexp(t, `found traffic.lost = \d+ at 3.99s\n(?s:.*) \d+ × the send queue was full`, got.stdout, got.stderr)
}

func TestTimesInFlagsMayBeDays(t *testing.T) {
	scenario(t, "s.toml", strings.NewReplacer(`"3990ms"`, `"3d"`, `rate = "10/s"`, `interval = "1d"`).Replace(steady))
	got := meshsim("run", "s.toml", "--trace", "t.jsonl", "--trace-from", "1d", "--trace-to", "1.5d")
	require.Zero(t, got.status, got.stderr)
	assert.Equal(t, 1, strings.Count(read(t, "t.jsonl"), `"envelope_sent"`))
	assert.Contains(t, meshsim("fork", "s.toml", "--at", "1d", "--set", "link.loss=100%").stdout, "different from 24h0m0s on")
}
