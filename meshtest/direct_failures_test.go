package meshtest_test

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// Each case runs in a new process, because the behaviour of a real testing.T matters.
func TestNoFailureIsLost(t *testing.T) {
	testsize.FullOnly(t)
	check := func(react func(*testing.T, ...any)) func(*testing.T) {
		return func(t *testing.T) {
			meshtest.CheckProperty(t, scenarios.Options{}, drawLine, ofLength(func(nodes int64) error {
				if nodes >= 5 {
					react(t, "too long")
				}
				return nil
			}))
		}
	}
	fuzz := func(react func(*testing.T, ...any)) func(*testing.T) {
		return func(t *testing.T) {
			file := "s.toml"
			const asWritten = `judge = "all"` // so that the first run, which fails, has generated faults
			require.NoError(t, os.WriteFile(file, []byte(counters+crashes+asWritten), 0o666))
			o := counting(true, "count")
			o.NewChecks = func([]string) []trace.CheckingSink {
				return []trace.CheckingSink{trace.NewEventCheck("any", "count", func(*trace.Event, byte) string { react(t, "no"); return "" })}
			}
			meshtest.Fuzz(t, file, 5, o)
		}
	}
	slow := func(t *testing.T) {
		meshtest.Check(t, scenarios.Options{}, drawLine, func(*scenarios.Result) error { time.Sleep(time.Second); return nil })
	}
	binary, err := os.Executable()
	require.NoError(t, err)
	for name, c := range map[string]struct {
		test       func(*testing.T)
		flags      []string
		status     int
		log, saved string
	}{
		"fatal":      {check((*testing.T).Fatal), nil, 1, `-rapid.seed=\d+`, `nodes = ([5-9]|\d\d)`},
		"error":      {check((*testing.T).Error), nil, 1, `-rapid.seed=\d+`, `nodes = ([5-9]|\d\d)`},
		"skip":       {check((*testing.T).Skip), []string{"-test.v"}, 0, "SKIP", ""},
		"nothing":    {check((*testing.T).Fatal), []string{"-test.short", "-rapid.checks=4"}, 1, "ran no example", ""},
		"slow":       {slow, []string{"-test.timeout=5s"}, 0, `short after \d+ of 100`, ""},
		"fuzz_fatal": {fuzz((*testing.T).Fatal), nil, 1, `seed \d: property`, `kind = "crash"`},
		"fuzz_error": {fuzz((*testing.T).Error), nil, 1, `seed \d: property`, `kind = "crash"`},
	} {
		t.Run(name, func(t *testing.T) {
			if flag.Arg(0) == "child" {
				c.test(t)
				return
			}
			cmd := exec.Command(binary, "-test.run=^TestNoFailureIsLost$/^"+name+"$", "-rapid.checks=100")
			cmd.Args = append(append(cmd.Args, c.flags...), "child")
			cmd.Dir = t.TempDir()
			out, _ := cmd.CombinedOutput()
			require.Equal(t, c.status, cmd.ProcessState.ExitCode(), "%s", out)
			assert.Regexp(t, c.log, string(out))
			assert.NotContains(t, string(out), "flaky")
			files, _ := filepath.Glob(filepath.Join(cmd.Dir, "testdata", t.Name(), "*.fail.toml"))
			require.Equal(t, c.saved != "", len(files) > 0)
			for _, file := range files {
				s, err := scenarios.Load(nil, file)
				require.NoError(t, err)
				assert.Regexp(t, c.saved, string((*schema.Scenario)(s).TOML()))
			}
		})
	}
}

func TestGoexitFailsACampaign(t *testing.T) {
	o := scenarios.Options{AtEnd: func() error { runtime.Goexit(); return nil }}
	s, err := scenarios.LoadBytes([]byte(counters), "s.toml", scenarios.WithNodes(o))
	require.NoError(t, err)
	_, err = (&campaign.Campaign{Scenario: s, Seed: 7, Runs: 4, Workers: 1}).Run()
	assert.ErrorContains(t, err, "ended the run with seed 7")
}

type reporter struct {
	counter
	value float64
}

func (r *reporter) Tell(c *mesh.Context, _ *mesh.Input) { c.Report("value", r.value) }

func TestSameTwiceComparesReports(t *testing.T) {
	s, err := scenarios.LoadBytes([]byte(counters), "s.toml")
	require.NoError(t, err)
	var value, step float64
	o := scenarios.Options{NewProtocols: func(world.NodeEnv) ([]mesh.Protocol, error) {
		value += step
		return []mesh.Protocol{&reporter{value: value}}, nil
	}}
	meshtest.SameTwice(t, s, o)
	step = 1
	assert.Contains(t, try(t, func(r *recorder) { meshtest.SameTwice(r, s, o) }).log.String(), "report different values")
}
