package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// program returns the path of the real meshsim, for what only a process of its own shows.
var program func() string

// buildOnDemand returns a function that builds meshsim in dir on its first call. Linking takes seconds,
// and most tests run in this process.
func buildOnDemand(dir string) func() string {
	path := filepath.Join(dir, "meshsim")
	build := exec.Command("go", "build", "-ldflags=-s -w", "-o", path, "..")
	source, err := os.Getwd()
	if err != nil {
		panic(err)
	}
	build.Dir, build.Env = source, os.Environ() // the first caller may have changed both
	return sync.OnceValue(func() string {
		if out, err := build.CombinedOutput(); err != nil {
			panic(fmt.Sprintf("%s%v", out, err))
		}
		return path
	})
}

func TestMain(m *testing.M) {
	exitIfLearner()
	if len(os.Args) > 1 && (os.Args[1] == "run" || os.Args[1] == "report") { // check or --html has started this binary, which must not run all tests again
		os.Exit(Main())
	}
	dir, err := os.MkdirTemp("", "meshsim-test-")
	if err != nil {
		panic(err)
	}
	program = buildOnDemand(dir)
	for _, e := range os.Environ() { // a developer's own settings
		if name, _, _ := strings.Cut(e, "="); strings.HasPrefix(name, variable("")) {
			os.Unsetenv(name)
		}
	}
	status := testsize.Run(m, os.LookupEnv)
	os.RemoveAll(dir)
	os.Exit(status)
}

// outcome is what a command line came to.
type outcome struct {
	status         int
	stdout, stderr string
}

// meshsim runs a command line in this process.
func meshsim(args ...string) outcome { return meshsimReading("", args...) }

func meshsimReading(stdin string, args ...string) outcome {
	var stdout, stderr bytes.Buffer
	status := execute(args, strings.NewReader(stdin), &stdout, &stderr)
	return outcome{status, stdout.String(), stderr.String()}
}

// process runs a command line in a process of its own.
func process(t *testing.T, stdin io.Reader, args ...string) outcome {
	t.Helper()
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(program(), args...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, &stdout, &stderr
	return outcome{exitStatus(t, cmd.Run()), stdout.String(), stderr.String()}
}

func exitStatus(t *testing.T, err error) int {
	t.Helper()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return exit.ExitCode()
	}
	require.NoError(t, err)
	return 0
}

// document is the one JSON document that a text must be.
func document(t *testing.T, text string) map[string]any {
	t.Helper()
	d := json.NewDecoder(strings.NewReader(text))
	var v map[string]any
	require.NoError(t, d.Decode(&v), text)
	_, err := d.Token()
	require.Equal(t, io.EOF, err, "one document and nothing else: %s", text)
	return v
}

// scenario makes a folder with a scenario in it the current one.
func scenario(t *testing.T, name, text string) {
	t.Helper()
	t.Chdir(t.TempDir())
	write(t, name, text)
}

func write(t *testing.T, name, text string) {
	t.Helper()
	require.NoError(t, os.WriteFile(name, []byte(text), 0o666))
}

const failing = `version = 5
name = "sad"
seed = 3
duration = "2s"
[topology]
kind = "ring"
nodes = 5
[link]
loss = "10%"
[[traffic]]
kind = "messages"
rate = "20/s"
[[fault]]
name = "cut"
kind = "link_down"
at = "500ms"
until = "1s"
links = ["n0-n1"]
[[expect]]
name = "nothing is lost"
at_end = "traffic.delivery_ratio == 1.0"
`

const quiet = `version = 5
duration = "1s"
allow_warnings = ["idle"]
routing = { strategy = "flood" }
[topology]
kind = "line"
nodes = 2
[[fault]]
kind = "link_down"
at = "200ms"
until = "500ms"
links = ["n0-n1"]
`

const vacuous = quiet + "[[expect]]\nname = \"nobody said anything\"\nalways = \"envelope.hops < 3\"\n"

// endless runs for longer than any test.
const endless = `version = 5
name = "endless"
duration = "8000h"
[topology]
kind = "ring"
nodes = 5
[[traffic]]
kind = "messages"
rate = "200/s"
[[expect]]
name = "more than there will ever be"
at_end = "traffic.sent > 100000000000"
`

// execute runs one command line and returns its exit status.
func execute(args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	a := &app{in: stdin, out: &stream{w: stdout}, err: stderr}
	return a.execute(args, isTerminal(stdout))
}
