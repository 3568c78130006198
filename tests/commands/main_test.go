//go:build linux && amd64 && (full || meshsim_host)

package commands

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// bin has tiny and probe with the overlay, and without it meshsim and ordinary, which is another build of probe.
var bin = os.Getenv("COMMAND_TEST_BIN")

// The exit statuses of meshsim.
const passed, failed, refused, different, vacuous, crashed = 0, 1, 2, 3, 4, 5

// project is a user's folder, with the binaries in bin.
type project struct {
	*testing.T
	dir string
}

func newProject(t *testing.T) project {
	if bin == "" {
		t.Skip("run .ci/hosts, which builds the binaries")
	}
	p := project{t, t.TempDir()}
	require.NoError(t, os.Mkdir(p.path("bin"), 0o755))
	for _, name := range []string{"tiny", "probe", "ordinary"} {
		require.NoError(t, os.Symlink(filepath.Join(bin, name), p.path("bin/"+name)))
	}
	return p
}

func (p project) path(name string) string { return filepath.Join(p.dir, name) }

func (p project) read(path string) string {
	data, err := os.ReadFile(path)
	require.NoError(p, err)
	return string(data)
}

func (p project) write(name, text string) {
	require.NoError(p, os.WriteFile(p.path(name), []byte(text), 0o755))
}

// scenario writes s.toml, which has two nodes and the given keys.
func (p project) scenario(format string, args ...any) {
	p.write("s.toml", `version = 5
name = "s"
duration = "10s"
topology = { kind = "full", nodes = 2 }
link = { latency = "100ms" }
`+fmt.Sprintf(format, args...))
}

// tiny writes the example's scenario, with replacements.
func (p project) tiny(oldNew ...string) {
	p.write("tiny.toml", strings.NewReplacer(oldNew...).Replace(p.read("../../examples/tiny/tiny.toml")))
}

func (p project) command(line string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(bin, "meshsim"), strings.Fields(line)...)
	cmd.Dir, cmd.Env = p.dir, append(os.Environ(), "OUTSIDE=visible")
	return cmd
}

// meshsim runs a command line, and checks its status and that its output matches the patterns. It returns the
// output, in which each stretch of white space is one blank.
func (p project) meshsim(status int, line string, patterns ...string) string {
	p.Helper()
	cmd := p.command(line)
	out, err := cmd.CombinedOutput()
	p.Logf("meshsim %s\n%.3000s", line, out)
	require.Equal(p, status, cmd.ProcessState.ExitCode(), err)
	text := strings.Join(strings.Fields(string(out)), " ")
	for _, pattern := range patterns {
		require.Regexp(p, pattern, text)
	}
	return text
}
