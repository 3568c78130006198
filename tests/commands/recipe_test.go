//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
)

// printedRecipe returns the first group of a pattern in the manual's section on routing daemons.
func (p project) printedRecipe(pattern string) string {
	_, section, _ := strings.Cut(p.read("../../docs/code/test-a-routing-protocol.md"), "\n## Test a routing daemon\n")
	section, _, _ = strings.Cut(section, "\n## ")
	match := regexp.MustCompile(pattern).FindStringSubmatch(section)
	require.NotNil(p, match, "the recipe lacks %s", pattern)
	return match[1]
}

// recipe writes s.toml, which applies the manual's recipe to a ring of the daemon in testdata/probe/pinger.go.
func (p project) recipe(bug, reporter string) {
	p.write("s.toml", fmt.Sprintf(`version = 5
name = "s"
duration = "%ss"
topology = { kind = "ring", nodes = 4 }
link = { latency = "10ms" }
node_defaults.command = ["bin/probe", "ping", %q, %q, "{peers}", "{neighbours...:{id}}"]
%s
%s`, p.printedRecipe(`last for at least (\d+) s`), bug, reporter,
		p.printedRecipe("`(routing.strategy = .*?)`"), p.printedRecipe("(?s)```\n(.*?)```")))
}

// nightlySearch returns the recipe's command for one seed.
func (p project) nightlySearch() string {
	return strings.Replace(p.printedRecipe("`meshsim (fuzz FILE .*?)`"), "FILE", "s.toml", 1) + " --seed 1 --runs 1 --attempts 1 --deny-warnings"
}

var statusOfPingers = map[string]int{"none": passed, "deadlock": failed, "mute": failed}

// judgePingers checks that only the correct daemon passes a command, and that the others fail the recipe's expectation.
func judgePingers(t *testing.T, command func(project) string) {
	for bug, status := range statusOfPingers {
		t.Run(bug, func(t *testing.T) {
			p := newProject(t)
			p.recipe(bug, "separate")
			out := p.meshsim(status, command(p))
			require.NotContains(t, out, "stale_report")
			if status == failed {
				require.Regexp(t, `program\(.n\d.\).silence = \d\d`, out)
			}
		})
	}
}

func TestRoutingRecipeOnAPush(t *testing.T) {
	judgePingers(t, func(project) string { return "run s.toml --deny-warnings" })
}

func TestRoutingRecipeAtNight(t *testing.T) {
	testsize.FullOnly(t)
	judgePingers(t, project.nightlySearch)
}

func TestStaleReportsProveNothing(t *testing.T) {
	p := newProject(t)
	p.recipe("none", "inline")
	p.meshsim(passed, "run s.toml --deny-warnings")

	p.recipe("deadlock", "inline")
	p.meshsim(vacuous, "run s.toml", `n0 last reported silence at 14s`)
	p.meshsim(passed, `run s.toml --deny-warnings --set allow_warnings=["stale_report"]`)
}

func TestStaleReportsProveNothingInASearch(t *testing.T) {
	testsize.FullOnly(t)
	p := newProject(t)
	p.recipe("deadlock", "inline")
	p.meshsim(vacuous, p.nightlySearch(), "stale_report")
}

// The culprit and its victim wait in the same helper, so only their callers tell them apart.
func TestExplainShowsTheCallersOfBlockedGoroutines(t *testing.T) {
	p := newProject(t)
	p.recipe("deadlock", "separate")
	const blocked = `n0: sync.Mutex.Lock in main.\(\*pinger\).lock \S+ since \S+; called from main.\(\*pinger\).`
	p.meshsim(passed, "explain s.toml", blocked+`removePeer \S+ from main.\(\*pinger\).ping `, blocked+"handle ")
}

// On a ring whose links are too slow, peers time out and the daemon deadlocks without any fault.
func TestExplainShowsADeadlockThatNeedsNoFault(t *testing.T) {
	p := newProject(t)
	p.recipe("deadlock", "separate")
	p.meshsim(passed, "explain s.toml --set link.latency=4s", `wait for a mutex at the end, even without faults.*sync.Mutex.Lock`, "removePeer")
}

func TestADeadlineAfterAnyFaultNeedsRecentReports(t *testing.T) {
	hosts := host.Programs{
		"repeats": func(h *host.Host) error {
			for ; ; time.Sleep(4 * time.Second) {
				h.Report("silence", 0)
			}
		},
		"hangs": func(h *host.Host) error {
			h.Report("silence", 0)
			select {}
		},
	}
	if _, err := hosts.Runtime(); err != nil {
		t.Skip(err)
	}
	for _, c := range []struct {
		expectation string
		pause       string // a further fault
		stale       string // the node whose report makes it vacuous
	}{
		{`settles = "all(nodes, program(#).silence < 3)", after = "*", limit = "5s"`, "", "n1"},
		{`settles = "program('n1').silence < 3", after = "*", limit = "5s"`, "", "n1"},
		{`settles = "program('n0').silence < 3", after = "*", limit = "5s"`, "", ""},
		{`settles = "all(['n0'], program(#).silence < 3)", after = "*", limit = "5s"`, "", ""},
		{`settles = "program('n0').silence < 3", after = "*", limit = "5s"`, `{ kind = "pause", nodes = "n0", at = "9s" }`, "n0"},
		{`at_end = "program('n1').silence < 3"`, "", ""},
	} {
		p := project{t, t.TempDir()}
		p.write("s.toml", `version = 5
name = "s"
duration = "19s"
topology = { kind = "full", nodes = 2 }
node = [{ id = "n0", go = "repeats" }, { id = "n1", go = "hangs" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "5s", until = "6s" }, `+c.pause+`]
expect = [{ `+c.expectation+` }]`)
		s, err := load.File(nil, p.path("s.toml"))
		require.NoError(t, err)
		result, err := run.Run(s, scenarios.Options{Hosts: hosts})
		require.NoError(t, err)
		got := result.Expectations[0]
		if c.stale == "" {
			require.Equal(t, scenarios.Passed, got.Verdict, "%s: %s", c.expectation, got.Note)
			continue
		}
		require.Equal(t, scenarios.Vacuous, got.Verdict, c.expectation)
		require.Contains(t, got.Note, c.stale+" last reported silence at", c.expectation)
	}
}
