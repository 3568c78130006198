package cli

import (
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/sweep"
	"meshsim/tests/testsize"
)

// warnsThrice passes with a lint, a measured warning and a note on code.
const warnsThrice = `version = 5
duration = "3s"
topology = { kind = "line", nodes = 2 }
node_defaults.params = { unread = 1 }
link.loss = "80%"
assume = ["x=km"]
traffic = [{ from = "n0", to = "n1", rate = "9/s" }]
`

const allowAll = ` --set allow_warnings=["scenario:assume[0]","undelivered","unread_default_params"]`

func TestWarningsAreDeniedUnlessAllowed(t *testing.T) {
	testsize.FullOnly(t)
	for _, command := range []string{
		"run s.toml", "run .", "run s.toml --runs 2", "fuzz s.toml --runs 1", "fuzz . --runs 1",
		"check s.toml", "check .", "scenario validate s.toml", "scenario validate .", "sweep s.toml --runs 2",
	} {
		t.Run(command, func(t *testing.T) {
			scenario(t, "s.toml", warnsThrice)
			hasReports := !strings.HasPrefix(command, "sweep")
			if hasReports {
				command += " --junit r.xml --annotate"
			}
			output := func(status int, flags string) string {
				got := process(t, nil, strings.Fields(command+flags)...)
				require.Equal(t, status, got.status, "%s: %v", flags, got)
				if hasReports {
					assert.Equal(t, status != exitPassed, strings.Contains(read(t, "r.xml"), "<failure"), flags)
					assert.Equal(t, status != exitPassed, strings.Contains(got.stderr, "::error"), flags)
				}
				return got.stdout + got.stderr
			}
			plain, denied := output(exitPassed, ""), output(exitVacuous, " --deny-warnings -q")
			assert.NotContains(t, denied, "vacuous")
			assert.NotRegexp(t, `(?m)read params$`, plain, "a note on code lacks its name")
			listed := output(exitPassed, " --deny-warnings -v"+allowAll)
			assert.NotRegexp(t, `warning\b|no node reads`, output(exitPassed, " --deny-warnings"+allowAll))
			asJSON := output(exitVacuous, " --deny-warnings --json")
			assert.Contains(t, asJSON, `"ok":false`)
			if listsSeeds := strings.HasPrefix(command, "run s.toml --runs"); !listsSeeds {
				assert.NotContains(t, asJSON, `"ok":true`)
			}
			names := []string{"scenario:assume[0]:unused"}
			if !strings.Contains(command, "validate") {
				names = append(names, "undelivered", "unread_default_params")
			}
			for _, name := range names {
				assert.Contains(t, plain, "["+name+"]")
				if hasReports || name == names[0] { // a sweep rejects its inputs before any run
					assert.Contains(t, denied, `"`+name+`"`)
				}
				assert.Contains(t, listed, "["+name+"] (allowed)")
			}
		})
	}
}

func TestAllowedWarningsChangeNothingElse(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", warnsThrice)
	call := func(line string) outcome { return meshsim(strings.Fields(line)...) }
	plain, allowed := document(t, call("run s.toml --json").stdout), document(t, call("run s.toml --json"+allowAll).stdout)
	assert.Equal(t, plain["digest"], allowed["digest"])
	assert.Empty(t, allowed["warnings"])
	assert.Len(t, document(t, call("run s.toml --runs 2 --json").stdout)["all_warnings"], 3)
	assert.Equal(t, exitFailed, call(`run s.toml --deny-warnings --no-rerun --set expect=[{at_end="traffic.lost==0"}]`).status)

	call("sweep s.toml --runs 2 --out all" + allowAll)
	call(`sweep s.toml --runs 2 --out some --set allow_warnings=["undelivered"]`)
	assert.Equal(t, exitPassed, call("sweep merge all --out a --deny-warnings").status)
	assert.Equal(t, exitVacuous, call("sweep merge some --out b --deny-warnings").status)
}

func TestChangedRunCanBeAllowed(t *testing.T) {
	recorded := read(t, "testdata/cells/split.toml")
	scenario(t, "s.toml", recorded)
	assert.Contains(t, meshsim("run", "s.toml").stderr, "[changed_run]")

	scenario(t, "s.toml", "allow_warnings = ['changed_run']\n"+recorded)
	assert.NotContains(t, meshsim("run", "s.toml").stderr, "differs")
	assert.NotContains(t, meshsim("run", "s.toml", "-q").stderr, "differs")
	assert.Contains(t, meshsim("run", "s.toml", "-v").stderr, "[changed_run] (allowed)")
}

func TestWholeFamiliesOfLintsAreRefused(t *testing.T) {
	for _, entry := range []string{"scenario", "file"} {
		scenario(t, "s.toml", warnsThrice+`allow_warnings = ["`+entry+`"]`)
		got := meshsim("run", "s.toml")
		assert.Equal(t, exitBadInput, got.status)
		assert.Regexp(t, "s.toml:8: allow_warnings.*full name", got.stderr)
	}
}

func TestUnknownEntryAcceptsNothing(t *testing.T) {
	text := warnsThrice + `allow_warnings = ["undeliverd", "ties", "file:l.csv:"]`
	scenario(t, "s.toml", text)
	got := meshsim("run", "s.toml")
	assert.Equal(t, exitPassed, got.status)
	assert.Regexp(t, `s.toml:8: warning: allow_warnings.*did you mean "undelivered"`, got.stderr)
	assert.Contains(t, got.stderr, `"file:l.csv:": accepts nothing`)
	assert.NotContains(t, got.stderr, "ties")
	assert.Contains(t, got.stdout+got.stderr, "[undelivered]\n")

	write(t, "s.kept.toml", text)
	assert.NotContains(t, meshsim("run", "s.kept.toml").stderr, "is not the name of a warning")
}

func TestCampaignsWarnOnlyAboutTheUsersFaults(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "20s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", metric = "etx" }
fault = [{ kind = "link_down", links = ["n0-n1"], at = "10s", until = "30s" }]
`)
	got := meshsim(strings.Fields("fuzz s.toml --faults --runs 8 --json")...)
	assert.Contains(t, got.stdout, "scenario:fault[0].until")
	assert.NotRegexp(t, `scenario:fault\[[1-9]`, got.stdout)
}

func TestLintsAreAnnouncedBeforeTheFirstRunEnds(t *testing.T) {
	scenario(t, "s.toml", warnsThrice)
	s, err := load.File(nil, "s.toml", scenarios.WithSet("duration=1h"))
	require.NoError(t, err)
	var heard atomic.Bool
	hear := func(run.Notice) { heard.Store(true) }
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 1, OnWarning: hear, Stop: heard.Load}).Run()
	require.NoError(t, err)
	assert.Zero(t, r.Runs)

	heard.Store(false)
	plan, err := sweep.NewPlan(s)
	require.NoError(t, err)
	swept, err := (&sweep.Sweep{Plan: plan, Folder: "o", Workers: 1, OnWarning: hear, Stop: heard.Load}).Run()
	require.NoError(t, err)
	runs, _ := swept.Count()
	assert.Zero(t, runs)

	// A run prints its notes when it starts.
	assert.Regexp(t, `(?s)x=km.*no node reads`, meshsim("run", "s.toml", "--runs", "2").stderr)
}

func TestDeniedSeedsAreNotCalledVacuous(t *testing.T) {
	scenario(t, "s.toml", warnsThrice)
	got := meshsim("run", "s.toml", "--runs", "2", "--deny-warnings")
	assert.Equal(t, exitVacuous, got.status)
	assert.NotContains(t, got.stdout, "vacuous")
}

func TestSkippedSubfoldersAreDenied(t *testing.T) {
	const clean = "version = 5\nduration = '1s'\ntopology = { kind = 'line', nodes = 2 }"
	writeTree(t, "t", map[string]string{"a.kept.toml": clean, "sub/b.toml": clean})
	for _, command := range []string{"run", "run --runs 2", "scenario validate", "fuzz --skip-kept"} {
		args := strings.Fields(command + " --deny-warnings --json --junit r.xml")
		got := meshsim(append(args, "t")...)
		assert.Equal(t, exitVacuous, got.status, command)
		assert.Equal(t, false, document(t, got.stdout)["ok"], command)
		assert.Regexp(t, "<failure.*skipped 1 scenario", read(t, "r.xml"), command)
		for _, pattern := range []string{"t/*.toml", "t/**"} {
			assert.Contains(t, got.stderr, "'"+pattern+"'", command)
		}
		assert.Equal(t, exitPassed, meshsim(append(args, "t/*.toml")...).status, command)
	}
}

func TestAllowedWarningOfAFileHidesNoOther(t *testing.T) {
	testsize.FullOnly(t)
	const selfLink, alsoMisspelt = "source,target,loss\na,b,5%\nb,b,0%\n", "source,target,los\na,b,5%\nb,b,0%\n"
	for _, c := range []struct {
		links, allowed string
		status         int
	}{
		{selfLink, `"file:l.csv:self_link"`, exitPassed},
		{alsoMisspelt, `"file:l.csv:self_link"`, exitVacuous},
		{alsoMisspelt, `"file:l.csv:", "file:l.csv:"`, exitVacuous},
		{alsoMisspelt, `"file:l.csv"`, exitPassed},
	} {
		scenario(t, "s.toml", `version = 5
duration = "1s"
topology = { kind = "file", path = "l.csv" }
allow_warnings = [`+c.allowed+`]`)
		require.NoError(t, os.WriteFile("l.csv", []byte(c.links), 0o600))
		for _, command := range []string{"run", "scenario validate", "run --runs 2", "fuzz --runs 1", "sweep --runs 1"} {
			got := meshsim(strings.Fields(command + " s.toml --deny-warnings")...)
			assert.Equal(t, c.status, got.status, "%s, %v: %v", command, c, got)
			if c.status != exitPassed {
				assert.Contains(t, got.stderr, "attribute: los [file:l.csv:los:unknown]", command)
			}
		}
	}
}

func TestSmallExamplesGiveNoWarningUnderGeneratedFaults(t *testing.T) {
	testsize.FullOnly(t)
	_, example, _ := strings.Cut(read(t, "../../../README.md"), "```toml\n")
	example, _, _ = strings.Cut(example, "```")
	scenario(t, "readme.toml", example)
	require.Equal(t, exitPassed, meshsim("scenario", "new", "plain.toml").status)
	got := meshsim(strings.Fields("fuzz readme.toml plain.toml --faults --deny-warnings --seed 1 --runs 8")...)
	assert.Equal(t, exitPassed, got.status, got)
}
