//go:build meshsim_host && linux && amd64

package probes

import (
	"embed"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
)

// asCommand makes the test binary act as a user's command. Its value is a key of processes.
const asCommand = "PROBES_COMMAND"

var processes = map[string]assemble.Processes{"shared": scenarios.SharedProcess, "separate": scenarios.SeparateProcesses}

// A program has a bug unless it is fixed. Those that are always correct ignore the argument.
type program func(h *host.Host, fixed bool) error

// fixedSuffix ends the name of a corrected program.
const fixedSuffix = "_fixed"

var realPID int

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) == "" {
		m.Run()
		return
	}
	realPID = os.Getpid()
	hosts := host.Programs{}
	for name, run := range programs {
		for _, suffix := range []string{"", fixedSuffix} {
			hosts[name+suffix] = func(h *host.Host) error {
				h.Report("idle", 0)
				return run(h, suffix == fixedSuffix)
			}
		}
	}
	os.Exit(cli.MainWith(scenarios.Options{Hosts: hosts, Processes: processes[os.Getenv(asCommand)]}))
}

//go:embed testdata
var testdata embed.FS

// workspace is a folder with a copy of testdata.
type workspace struct {
	t         *testing.T
	dir       string
	processes string
}

// newWorkspace returns a workspace for a program. Runs share a process where they can, which is ten times as fast.
func newWorkspace(t *testing.T, program string) workspace {
	w := workspace{t, t.TempDir(), "shared"}
	if slices.Contains(separated, program) {
		w.processes = "separate"
	}
	require.NoError(t, os.CopyFS(w.dir, testdata))
	return w
}

// run runs a command line, requires an exit status, and returns stdout.
func (w workspace) run(status int, format string, args ...any) string {
	w.t.Helper()
	self, err := os.Executable()
	require.NoError(w.t, err)
	line := fmt.Sprintf(format, args...)
	var stderr strings.Builder
	cmd := exec.Command(self, strings.Fields(line)...)
	cmd.Dir, cmd.Env, cmd.Stderr = w.dir, append(os.Environ(), asCommand+"="+w.processes), &stderr
	out, _ := cmd.Output()
	require.Equal(w.t, status, cmd.ProcessState.ExitCode(), "%s\n%s%s", line, out, &stderr)
	return string(out)
}
