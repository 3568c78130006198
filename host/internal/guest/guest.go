//go:build linux && amd64

package guest

import (
	"fmt"
	"os"
	"path"
	"runtime/debug"
	"strings"

	"golang.org/x/sys/unix"

	"meshsim/host/internal/kernel"
	"meshsim/host/internal/machine"
	"meshsim/scenarios/hosting/wire"
)

// panicStatus is the exit status with which the Go runtime ends a program.
const panicStatus = 2

// guest is the value of the program's process. The standard library finds its exported methods through the runtime.
type guest struct {
	*machine.System
	machine *machine.Machine
	program *wire.Program
	signals
	output
}

func newGuest(p *wire.Program, main func()) *guest {
	setStdin(p.Stdin)
	g := &guest{program: p, output: newOutput()}
	g.machine = machine.New(machine.Config{
		Node: p.Node,
		Start: func(s *machine.System, _ uint64) (any, func()) {
			g.System = s
			g.setEnvironment()
			return g, main
		},
		Panicked:   func(cause string, stack []byte) { g.exit(panicStatus, cause, stack) },
		Stepped:    g.flushPrinted,
		Format:     g.installFiles,
		StuckSites: func() []string { return p.StuckSites },
	})
	return g
}

func (g *guest) handle(in wire.Input) []wire.Action {
	g.bytes, g.writes = 0, 0
	if in.Kind == wire.BootIdle { // it may format a disk
		g.program = in.Program
	}
	if in.Kind == wire.Signal && g.machine.Running() {
		signal := unix.Signal(in.Tag)
		return g.machine.Step(in, func() { g.raise(signal) })
	}
	return g.machine.Handle(in)
}

func (g *guest) installFiles(d *kernel.Disk) error {
	for _, f := range g.program.Files {
		if err := d.Install(f.Name, f.Data); err != nil {
			return fmt.Errorf("can't create the initial file %q: %w", f.Name, err)
		}
	}
	return nil
}

func (g *guest) setEnvironment() {
	os.Clearenv()
	for _, variable := range append([]string{"HOME=" + g.HomeDir(), "USER=root"}, g.program.Env...) {
		key, value, _ := strings.Cut(variable, "=")
		check("setting the variable "+key, os.Setenv(key, value))
	}
}

// exit ends the program at once. It doesn't return.
func (g *guest) exit(status int, cause string, stack []byte) {
	g.flushPrinted()
	g.machine.Queue(wire.Action{Kind: wire.Exit, Tag: uint64(status & 0xff), Text: cause, Data: stack})
	halt()
}

// fail ends the run, even if the scenario would restart the program. It doesn't return.
func (g *guest) fail(cause string) {
	g.machine.Fail(cause, debug.Stack())
	halt()
}

// Exits replaces os.Exit, and follows main.
func (g *guest) Exits(status int) { g.exit(status, "", nil) }

// CallsC refuses a call through cgo.
func (g *guest) CallsC() {
	g.fail("the command called C code, which would use the real machine, from " + kernel.Caller() + "; build it with CGO_ENABLED=0")
}

// Spawns refuses a subprocess.
func (g *guest) Spawns(name string) error {
	g.Refused(fmt.Sprintf("the subprocess %q", name))
	return &os.PathError{Op: "fork/exec", Path: name, Err: unix.EPERM}
}

// Executable replaces os.Executable, since the real path differs between machines.
func (g *guest) Executable() string { return path.Join(kernel.DataDir, path.Base(g.program.Args[0])) }

// HomeDir returns the home directory of the only user.
func (g *guest) HomeDir() string {
	dir, _ := g.Kernel.Getenv("HOME")
	return dir
}

// Getenv overrides nothing, because a command has its own environment.
func (*guest) Getenv(string) (value string, overridden bool) { return "", false }
