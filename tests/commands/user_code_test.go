//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// With these variables, the test binary is one of the programs, so neither version needs a build.
const programVariable, versionVariable = "COMMAND_TEST_PROGRAM", "COMMAND_TEST_VERSION"

var isFixed = os.Getenv(versionVariable) == version(true)

func version(fixed bool) string {
	if fixed {
		return "fixed"
	}
	return "buggy"
}

var programs = map[string]scenarios.Options{
	"meshsim":  {},
	"policy":   {NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return policy{}, nil }},
	"panic":    {NewPolicy: func(world.NodeEnv) (mesh.ForwardingPolicy, error) { return policy{panics: true}, nil }},
	"protocol": {NewProtocols: func(world.NodeEnv) ([]mesh.Protocol, error) { return []mesh.Protocol{protocol{}}, nil }},
	"silent":   {NewProtocols: func(world.NodeEnv) ([]mesh.Protocol, error) { return []mesh.Protocol{protocol{silent: true}}, nil }},
	"trust":    {NewTrust: func(world.NodeEnv) (trust.Model, error) { return trustModel{}, nil }},
	"check": {AtEnd: func() error {
		if isFixed {
			return nil
		}
		return errors.New("broken")
	}},
}

func TestMain(m *testing.M) {
	if os.Getenv(versionVariable) == "" {
		os.Exit(m.Run())
	}
	if os.Getenv(programVariable) == "" { // its subprocesses aren't started through the link
		os.Setenv(programVariable, filepath.Base(os.Args[0]))
	}
	os.Exit(cli.MainWith(programs[os.Getenv(programVariable)]))
}

type policy struct{ panics bool }

func (p policy) Next(v mesh.View, _ *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if isFixed {
		return append(buf, v.Neighbours()...)
	}
	if p.panics {
		panic("broken")
	}
	return buf
}

type trustModel struct{ trust.StateMachine }

func (m trustModel) Judge(e trust.Evidence) trust.Level {
	if isFixed {
		return m.StateMachine.Judge(e)
	}
	return trust.Blocked
}

var answers = map[bool]float64{false: 41, true: 42}

type protocol struct{ silent bool }

func (protocol) Types() []string { return []string{"ANSWER"} }

func (protocol) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason { return trace.NoReason }

func (p protocol) Tell(c *mesh.Context, _ *mesh.Input) {
	c.Report("answer", answers[isFixed])
	if !p.silent {
		c.Event("answer", answers[isFixed])
	}
}

func goCode(program string) func(*user, bool) {
	return func(u *user, fixed bool) { u.use(program, fixed) }
}

// pythonProgram has its bug in an imported file, of which meshsim knows nothing.
func pythonProgram(u *user, fixed bool) {
	if u.program == "" {
		python, err := exec.Command("python3", "-c", "import sys; print(sys.executable, end='')").Output()
		if err != nil {
			u.Skip(err)
		}
		require.NoError(u, os.Symlink(string(python), u.path("bin/python3"))) // a version manager's wrapper is slow
		status, out := u.shell("meshsim external new .")
		require.Equal(u, passed, status, out)
	}
	u.use("meshsim", fixed)
	u.write("logic.py", fmt.Sprintln("answer =", answers[fixed]))
	u.write("main.py", `import logic, meshnode
class Main(meshnode.Node):
    def on_start(self):
        self.report("answer", logic.answer)
meshnode.run(Main)
`)
}

// probeCommand changes a string in the binary, which is cheaper than a second build.
func probeCommand(u *user, fixed bool) {
	u.use("meshsim", fixed)
	u.write("bin/app", strings.ReplaceAll(u.read(filepath.Join(bin, "probe")), "probe is buggy", "probe is "+version(fixed)))
}
