// Package exampletest has the tests that all examples share. They run the test binary as the example's command.
package exampletest

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
)

var runs = flag.Int("runs", 20, "the number of runs per scenario that must be identical")

// asCommand is an environment variable that turns the test binary into the command.
const asCommand = "HOSTS_EXAMPLE_COMMAND"

// Main is TestMain for an example with this function main.
func Main(m *testing.M, main func()) {
	if os.Getenv(asCommand) != "" {
		main()
	}
	m.Run()
}

// Command runs the example in a new process, requires an exit status, and returns the output.
func Command(t *testing.T, status int, env []string, args ...string) string {
	t.Helper()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), self, args...)
	cmd.Env = append(append(os.Environ(), asCommand+"=1"), env...)
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); cmd.ProcessState.ExitCode() != status {
		t.Fatalf("%v %v: got %v, want exit status %d\n%s%s", env, args, err, status, &stdout, &stderr)
	}
	return stdout.String()
}

// Repeatable requires that a scenario passes with one digest, whatever the settings of Go's scheduler and
// collector. The digest covers the bytes of every packet.
func Repeatable(t *testing.T, file string) {
	Command(t, 0, nil, "check", file)
	var first string
	for i := range *runs {
		env := []string{
			fmt.Sprint("GOMAXPROCS=", []int{1, 2, 7}[i%3]),
			fmt.Sprint("GOGC=", []int{100, 400, 200, 10}[i%4]),
		}
		var result struct{ Verdict, Digest string }
		if err := json.Unmarshal([]byte(Command(t, 0, env, "run", file, "--json", "--no-file")), &result); err != nil {
			t.Fatal(err)
		}
		if i == 0 {
			first = result.Digest
		}
		if result.Verdict != "passed" || result.Digest == "" || result.Digest != first {
			t.Errorf("run %d with %v: got %+v, want a pass with digest %s", i+1, env, result, first)
		}
	}
}

// Fails requires that a scenario fails with a mistake, such as "no_sync=true", and that the output names the cause.
func Fails(t *testing.T, file, mistake, cause string) {
	t.Helper()
	out := Command(t, 1, nil, "run", file, "--set", "node_defaults.params."+mistake, "--no-file", "--no-rerun")
	if !strings.Contains(out, cause) {
		t.Errorf("%s with %s: the output lacks %q:\n%s", file, mistake, cause, out)
	}
}
