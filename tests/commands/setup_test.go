//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// withSetup takes 1 s to make a key, and starts the server after 2 s.
const withSetup = `node = [{ id = "n1", command = ["bin/probe", "echo"], client = {} }]
node_defaults.command = ["bin/probe", "usekey", "old"]
node_defaults.files.conf = "x"
node_defaults.setup = [["bin/probe", "keygen", "{id}-{n}"], ["bin/probe", "cat", "conf"], ["bin/probe", "sleep", "1s"]]
`

func TestSetupUnderFaults(t *testing.T) {
	crash := func(keys string) string { return `{ kind = "crash", nodes = ["n0"], until = "6s", ` + keys + ` },` }
	const upgrade = `, command = ["bin/probe", "usekey", "new"]`
	const repeated, kept = ` 8s n0 INFO old has key "n0-1"`, ` 6s n0 INFO old has key "n0-1"`
	for _, c := range []struct {
		name, faults, log string
		runs              int
	}{
		{"none", "", ` 2s n0 INFO old has key "n0-1"`, 1},
		{"power during", crash(`at = "1500ms"`), repeated, 1},
		{"kill during", crash(`at = "500ms", how = "kill"`), repeated, 1},
		{"term during", crash(`at = "1500ms", how = "term"`), repeated, 1},
		{"crash point", crash(`at = "500ms", before = "write"`), repeated, 1},
		{"power just after", crash(`at = "2000000001ns"`), kept, 2},
		{"identity", crash(`at = "3s", lose = "identity"`), ` 8s n0 INFO old has key "n0-2"`, 2},
		{"identity while killed", crash(`at = "3s", how = "kill"`) +
			`{ kind = "crash", nodes = ["n0"], at = "4s", until = "5s", lose = "identity" }`, ` 8s n0 INFO old has key "n0-2"`, 2},
		{"upgrade", crash(`at = "3s", how = "term"` + upgrade), ` 6s n0 INFO new has key "n0-1"`, 2},
		{"upgrade on a new disk", crash(`at = "3s", lose = "identity"` + upgrade), ` 8s n0 INFO new has key "n0-2"`, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newProject(t)
			p.scenario(withSetup+`node_defaults.output.never = 'key "(n|n0|n0-)?"'
expect = [{ at_end = "program('n0').runs == %d && program('n0').status != 0" }]
fault = [%s]`, c.runs, c.faults)
			p.meshsim(passed, "run s.toml --seeds 1..4")
			require.NotContains(t, p.meshsim(passed, "logs s.toml", c.log), "n1 INFO setup")
		})
	}
}

func TestBrokenSetup(t *testing.T) {
	const fault = `fault = [{ nodes = ["n0"], %s }]`
	for _, c := range []struct {
		name            string
		status          int
		args, rest, why string
	}{
		{"exit", failed, `"exit"`, "", `setup\[0\] exited with status 3`},
		{"panic", failed, `"panic"`, "", "panic: broken"},
		{"never", failed, `"echo", "bad"`, `node_defaults.output.never = "bad"`, "output.never"},
		{"restart loop", vacuous, `"exit"`, `node_defaults.restart = "4s"`, "could not start.*status 3"},
		{"hang", vacuous, `"sleep", "1h"`, "", "still running"},
		{"hang until a crash", vacuous, `"sleep", "1h"`, fmt.Sprintf(fault, `kind = "crash", at = "5s"`), "n0 never ran"},
		{"hang on the second disk", vacuous, `"sleep", "{n}s"`,
			fmt.Sprintf(fault, `kind = "crash", at = "5s", until = "9s", lose = "identity"`), "still running"},
		{"full disk", passed, `"keygen", "k"`, `node_defaults.restart = "4s"` + "\n" +
			fmt.Sprintf(fault, `kind = "disk", effect = "full", at = "500ms", until = "2s"`), "n0 had to repeat its set-up"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newProject(t)
			p.scenario(`node_defaults.command = ["bin/probe", "count"]
node_defaults.setup = [["bin/probe", %s]]
node = [{ id = "n1", setup = [] }]
%s`, c.args, c.rest)
			p.meshsim(c.status, "run s.toml", c.why)
		})
	}
}

func TestSetupInFailureFiles(t *testing.T) {
	p := newProject(t)
	const keys = `node_defaults = { command = ["bin/tiny", "serve"], setup = [["%s", "echo", "key-{n}"]], output.never = "key-2" }
node = [{ id = "n1", setup = [] }]
fault = [{ kind = "crash", nodes = ["n0"], at = "1s", until = "2s", lose = "identity" }]`
	p.scenario(keys, "bin/ordinary")
	p.meshsim(refused, "run s.toml", `setup\[0\].*not built with meshsim's overlay`)
	p.scenario(keys, "bin/probe")
	p.meshsim(failed, "run s.toml")
	p.meshsim(refused, "replay s-1.fail.toml", "bin/probe", "--allow-exec")
	const file = "s-1.fail.toml --allow-exec"
	p.meshsim(passed, "replay "+file, "^same$")
	p.meshsim(passed, "shrink "+file)
	require.Contains(t, p.read(p.path("s-1.min.fail.toml")), `setup = [["bin/probe", "echo", "key-{n}"]]`)
	p.meshsim(passed, "keep --name key "+file)
	p.meshsim(failed, "run key.kept.toml", "key-2")
	require.NoError(t, os.Remove(p.path("bin/probe")))
	require.NoError(t, os.Symlink("tiny", p.path("bin/probe")))
	p.meshsim(different, "replay "+file, "bin/probe has changed")
}

func TestNeighbours(t *testing.T) {
	p := newProject(t)
	p.scenario(`node_defaults.command = ["bin/probe", "count", "{id}:{neighbours}"]
node = [{ id = "n3", command = ["bin/probe", "echo", "{id}:{neighbours}."], client = {} }]`)
	p.write("s.toml", strings.Replace(p.read(p.path("s.toml")), `"full", nodes = 2`, `"line", nodes = 4`, 1))
	p.meshsim(passed, "logs s.toml", "n0:n1 ", "n1:n0,n2 ", "n2:n1 ", `n3:n2\.`)
}
