//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"html"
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

// kind is a kind of user's code, in a buggy and a fixed version.
type kind struct {
	name     string
	scenario string // its keys, without the expectation
	expect   string // holds only with the fixed version
	flags    string // that a failure file needs to run the code
	replayed bool   // files record the code's responses, so they are replayed without it
	overlay  bool   // it needs the binaries of .ci/hosts
	install  func(u *user, fixed bool)
}

var kinds = []kind{
	{name: "policy", scenario: traffic, expect: "traffic.delivery_ratio == 1", install: goCode("policy")},
	{name: "protocol", expect: "program('n0').answer == 42", install: goCode("protocol")},
	{name: "trust", scenario: `handshake.auto = "all"`, expect: "trust('n0', 'n1') == 'probing'", install: goCode("trust")},
	{
		name: "python", scenario: `node = [{ id = "n0", exec = ["python3", "-SB", "main.py"], mode = "app" }]`,
		expect: "program('n0').answer == 42", flags: " --allow-exec", replayed: true, install: pythonProgram,
	},
	{
		name: "command", scenario: `node = [{ id = "n0", command = ["bin/app", "version"], client = {}, output.count.fixed = "fixed" }]`,
		expect: "program('n0').fixed == 1", flags: " --allow-exec", overlay: true, install: probeCommand,
	},
}

const (
	traffic     = `traffic = [{ from = "n0", to = "n1", rate = "1/s", stop = "3s" }]`
	currentCode = "current code"
)

// Every command describes the recorded run, or says that it ran the current code.
func TestChangedCode(t *testing.T) {
	for _, k := range kinds {
		t.Run(k.name, func(t *testing.T) {
			if !k.overlay {
				testsize.FullOnly(t)
			}
			if k.name == "protocol" || k.name == "trust" { // they are Go code, like the policy
				testsize.ExtraExample(t)
			}
			u := newUser(t, k.overlay)
			u.scenario("%s\nexpect = [{ name = 'works', at_end = %q }]", k.scenario, k.expect)
			k.install(u, false)
			u.run(failed, "run s.toml --trace out/failed.jsonl --out out")
			u.run(failed, "sweep s.toml --runs 1 --out sweep")
			u.run(failed, "sweep s.toml --runs 1 --shard 0/1 --out shard")
			assert.NotContains(t, u.run(passed, "report -o - out/failed.jsonl"+k.traceFlags(), ">failed<"), "trace alone")
			assert.NotContains(t, u.run(passed, "report -o - "+k.failureFile(), ">failed<"), currentCode)
			_, reproduced := u.shell(u.program + " fuzz --runs 1 --attempts 1 --out again " + k.failureFile())
			assert.Contains(t, reproduced, "replay checks whether", "the code is unchanged")
			assert.Contains(t, reproduced, "fuzz: failed")
			if k.name == "policy" {
				_, shrunk := u.shell(u.program + " shrink --attempts 4 --out again " + k.failureFile())
				assert.Contains(t, shrunk, "if it still fails after your fix, check the original")
			}
			assert.NotEmpty(t, u.followed)

			k.install(u, true)
			u.run(passed, "run s.toml --trace out/passed.jsonl")
			u.readFailedTrace(k)
			u.compareTraces(k)
			u.readFixedFailure(k)
			u.run(failed, "sweep merge shard --out merged")
			u.run(passed, "sweep s.toml --runs 1 --out sweep")

			k.install(u, false)
			u.run(passed, "report out/passed.jsonl"+k.traceFlags(), "s: passed")
			u.run(refused, "explain out/passed.jsonl"+k.traceFlags(), "nothing failed")
			u.run(failed, "sweep s.toml --runs 1 --out sweep")

			u.use("meshsim", false) // with neither the code nor the permission to start it
			u.run(passed, "report out/failed.jsonl out/passed.jsonl", "s: failed.*s: passed")
		})
	}
}

func (k kind) traceFlags() string {
	if k.replayed {
		return ""
	}
	return k.flags
}

func (k kind) failureFile() string { return "out/s-1.fail.toml --exec-dir ." + k.flags }

// readFailedTrace gives each command a trace whose bug is fixed.
func (u *user) readFailedTrace(k kind) {
	u.Helper()
	const path = "out/failed.jsonl"
	file := " " + path + k.traceFlags()
	replay, wire, note := different, refused, "trace alone"
	if k.replayed {
		replay, wire, note = passed, passed, ""
	}
	u.run(replay, "replay"+file)
	u.run(wire, "export --to wire"+file)
	u.run(passed, "inspect --at 9s"+file, note)
	assert.NotContains(u, u.run(passed, "logs "+path), "rerun")
	u.run(passed, "export --to csv "+path, "expectation_failed")
	digest := regexp.MustCompile(`"digest":"(\w+)","verdict"`).FindStringSubmatch(u.read(u.path(path)))[1]
	u.run(passed, "report --json"+file, `"verdict":"failed"`, digest, note)
	assert.Contains(u, u.read(u.path("s-1.html")), "<h2>works<")
	u.run(passed, "explain"+file, `why "works" failed`, note)
}

// compareTraces compares the failure with the pass, after the fix.
func (u *user) compareTraces(k kind) {
	u.Helper()
	both := "out/failed.jsonl out/passed.jsonl" + k.traceFlags()
	page := u.run(passed, "report -o - "+both, "<title>s failed and s passed")
	assert.False(u, strings.Contains(page, "event for event"), "the runs are called identical")
	diff := u.run(failed, "diff "+both)
	assert.Equal(u, k.replayed, strings.Contains(diff, "state in run a just before"), diff)
}

// readFixedFailure gives each command a failure file whose bug is fixed.
func (u *user) readFixedFailure(k kind) {
	u.Helper()
	file := " " + k.failureFile()
	u.run(different, "replay"+file)
	u.run(passed, "report -o -"+file, `<title>s \(new run\) passed`, currentCode)
	for _, verb := range []string{
		"run", "run --runs 2", "check", "keep --name fixed", "logs", "inspect --at 9s", "export --to csv", "fork --at 1s --set link.loss=1%",
		"fuzz --runs 1", "sweep --runs 1 --out of-failure",
	} {
		u.run(passed, verb+file, currentCode)
	}
	for _, verb := range []string{"explain", "shrink", "blame"} {
		u.run(refused, verb+file, currentCode)
	}
	if k.replayed {
		u.run(passed, "replay out/s-1.fail.toml", "same")
		u.run(passed, "explain out/s-1.fail.toml", `why "works" failed`)
	}
}

// In these traces, no digest differs from that of the fixed code, or the run ends early.
func TestChangedCodeWithUnusualTraces(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range []struct {
		name, code, flags string
		status            int
	}{
		{"custom check", "check", "", failed},
		{"panic", "panic", "", crashed},
		{"fail fast", "policy", "--fail-fast", failed},
		{"filtered", "policy", "--trace-level summary", failed},
	} {
		t.Run(c.name, func(t *testing.T) {
			u := newUser(t, false)
			u.scenario(traffic + "\nexpect = [{ always = 'traffic.sent < 2 || traffic.delivered > 0' }]")
			u.use(c.code, false)
			u.run(c.status, "run s.toml -q --trace s.mtrace "+c.flags)
			assert.NotContains(t, u.run(passed, "explain s.mtrace", "why"), "warning")
			u.run(passed, "report s.mtrace", "s: failed")
			for _, code := range []string{c.code, "meshsim"} {
				u.use(code, true)
				u.run(passed, "report s.mtrace -o -", `"no">failed<`, "warning: ")
				u.run(passed, "explain s.mtrace", "why .* failed")
			}
			u.use(c.code, true)
			u.run(passed, "run s.toml -q --trace passed.mtrace")
			u.use(c.code, false)
			u.run(passed, "report passed.mtrace", "s: passed", "warning: ")
		})
	}
}

func TestPanicGetsItsPage(t *testing.T) {
	u := newUser(t, false)
	u.scenario(traffic)
	u.use("panic", false)
	u.run(crashed, "run s.toml -q --html --out out")
	u.run(passed, "version && cat out/s-1.html", `"no">failed<`, "the run crashed")
}

func TestRedeliveredSaysThatItMissesOwnMessages(t *testing.T) {
	u := newUser(t, false)
	u.scenario(traffic + "\nexpect = [{ at_end = 'traffic.redelivered == 0' }]")
	u.use("protocol", true)
	u.run(passed, "run s.toml", "not the messages that your code sends")
}

// Digests omit reported values, so this fix changes the verdict and nothing else.
func TestChangedCodeWithSameEvents(t *testing.T) {
	testsize.FullOnly(t)
	u := newUser(t, false)
	u.scenario(`expect = [{ at_end = "program('n0').answer == 42" }, { at_end = "program('n0').answer > 0" }]`)
	u.use("silent", false)
	u.run(failed, "run s.toml -q --trace failed.jsonl")
	u.run(failed, `run s.toml -q --no-file --trace never.jsonl --set "expect[0].at_end=program('n0').answer == 0"`)
	u.use("silent", true)
	u.run(passed, "run s.toml --trace passed.jsonl")
	u.run(passed, "report failed.jsonl passed.jsonl -o -", "s failed and s passed", "same events, but")
	u.run(passed, "explain never.jsonl", "answer = 41")
	u.run(passed, "diff failed.jsonl passed.jsonl", "from failed to passed")
	u.run(passed, "replay failed.jsonl", "from failed to passed")
	for _, verb := range []string{"replay", "run", "report", "export --to csv"} {
		u.run(passed, verb+" s-1.fail.toml", currentCode)
	}
	u.use("silent", false)
	u.run(passed, "report passed.jsonl", "s: passed")
}

// user works in a project through a shell, and follows all advice.
type user struct {
	project
	program  string
	fixed    bool
	followed map[string]bool // the suggestions that ran with this version
}

func newUser(t *testing.T, overlay bool) *user {
	if overlay != (bin != "") {
		t.Skip(".ci/hosts runs the cases that need the overlay, and only those")
	}
	u := &user{project: project{t, t.TempDir()}}
	for _, folder := range []string{"bin", "out"} {
		require.NoError(t, os.Mkdir(u.path(folder), 0o755))
	}
	self, err := os.Executable()
	require.NoError(t, err)
	if overlay {
		self = filepath.Join(bin, "meshsim")
	}
	for name := range programs {
		require.NoError(t, os.Symlink(self, u.path("bin/"+name)))
	}
	return u
}

// use selects a version of one of the programs.
func (u *user) use(program string, fixed bool) {
	if u.program = program; program != "meshsim" {
		u.program = "bin/" + program
	}
	u.fixed, u.followed = fixed, map[string]bool{}
}

func (u *user) shell(line string) (status int, output string) {
	cmd := exec.Command("sh", "-c", line)
	path := u.path("bin") + string(filepath.ListSeparator) + os.Getenv("PATH")
	// Hundreds of short processes run, so keep each one cheap.
	cmd.Dir, cmd.Env = u.dir, append(os.Environ(), "PATH="+path, "MESHSIM_ATTEMPTS=2", "GOMAXPROCS=1", versionVariable+"="+version(u.fixed))
	out, err := cmd.CombinedOutput()
	require.NotNil(u, cmd.ProcessState, err)
	return cmd.ProcessState.ExitCode(), string(out)
}

// suggestion matches a command that names a file, up to the end of its line, column or HTML element.
var suggestion = regexp.MustCompile("(?m)((?:meshsim|bin/\\w+) ([a-z]+) \\S+\\.\\w+.*?)(?:$|  |<|`)")

// run checks the status and output of a command, and then runs the commands that it suggests.
func (u *user) run(status int, args string, patterns ...string) string {
	u.Helper()
	got, out := u.shell(u.program + " " + args)
	assert.Equal(u, status, got, "%s\n%.600s", args, out)
	for _, pattern := range patterns {
		assert.True(u, regexp.MustCompile("(?s)"+pattern).MatchString(out), "%s: no %s in\n%.600s", args, pattern, out)
	}
	u.follow(out)
	return out
}

func (u *user) follow(output string) {
	u.Helper()
	output, _, _ = strings.Cut(output, `id="scenario"`) // the rest of a page quotes its input
	for _, match := range suggestion.FindAllStringSubmatch(output, -1) {
		line, verb := html.UnescapeString(match[1]), match[2]
		if u.followed[line] {
			continue
		}
		u.followed[line] = true
		want := passed
		if verb == "run" && !u.fixed {
			want = failed
		}
		require.NoError(u, os.RemoveAll(u.path("s-1.kept.toml"))) // keep doesn't overwrite a test
		status, out := u.shell(line)
		u.Log("followed:", line)
		assert.Equal(u, want, status, "suggested: %s\n%.600s", line, out)
		u.follow(out)
	}
}

func TestCommandsNameTheCodeThatIsMissing(t *testing.T) {
	u := newUser(t, false)
	u.scenario("%s\nexpect = [{ at_end = 'traffic.delivery_ratio == 1' }]", traffic)
	u.use("policy", false)
	status, out := u.shell(u.program + " run s.toml --out out")
	require.Equal(t, failed, status, out)
	u.use("protocol", true)
	for _, verb := range []string{"run", "replay", "explain"} {
		status, out := u.shell(u.program + " " + verb + " out/s-1.fail.toml")
		assert.Contains(t, out, "the recorded run had a custom policy, but this run has none", "%s: status %d", verb, status)
	}
}
