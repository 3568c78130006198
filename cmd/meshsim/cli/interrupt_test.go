//go:build unix

package cli

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/outfile"
	"meshsim/internal/outfile/cleanup"
	"meshsim/scenarios"
	"meshsim/scenarios/history"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/testsize"
)

// supervised is an app whose signals come from the test.
type supervised struct {
	*app
	stdout, stderr bytes.Buffer
	signals        chan os.Signal
}

func newSupervised(t *testing.T, grace time.Duration) *supervised {
	usual := gracePeriod
	gracePeriod = grace
	t.Cleanup(func() { gracePeriod = usual })
	s := &supervised{signals: make(chan os.Signal, 1)}
	s.app = &app{out: &s.stdout, err: &s.stderr}
	return s
}

// interrupt sends a signal, and returns when the command can see it.
func (s *supervised) interrupt() {
	s.signals <- os.Interrupt
	<-s.ctx.Done()
}

func (s *supervised) commandLine(line string) outcome {
	args := strings.Fields(line)
	status := s.supervise(args, s.signals, func() int { return s.execute(args, false) })
	return outcome{status, s.stdout.String(), s.stderr.String()}
}

// awaitReopened waits until an abandoned command has ended, so that files can be created again.
func awaitReopened() {
	for {
		if _, remove, err := cleanup.TempDir("meshsim-test-"); err != cleanup.ErrClosed {
			remove()
			return
		}
		time.Sleep(time.Millisecond)
	}
}

// withProgram has a node that runs node.sh.
const withProgram = `version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
node = [{ id = "n0", mode = "app", exec = ["sh", "node.sh"] }]
`

// diff doesn't poll for an interrupt, and would wait for its input forever.
func TestSignalEndsAPhaseThatNeverEnds(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	require.NoError(t, syscall.Mkfifo("pipe", 0o666))
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(program(), "diff", "pipe", "pipe", "--json")
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	require.NoError(t, cmd.Start())
	pipe, err := os.OpenFile("pipe", os.O_WRONLY, 0) // returns once the command is reading
	require.NoError(t, err)
	defer pipe.Close()
	require.NoError(t, cmd.Process.Signal(syscall.SIGTERM))
	require.Equal(t, exitInterrupted, exitStatus(t, cmd.Wait()))
	assert.Equal(t, "meshsim: interrupted\n", stderr.String())
	assert.Equal(t, false, document(t, stdout.String())["ok"])
}

func TestAbandonedCommandLeavesNothingBehind(t *testing.T) {
	scenario(t, "s.toml", withProgram)
	write(t, "node.sh", "exec 3>alive; while read line; do echo {}; done")
	write(t, "out.csv", "before")
	require.NoError(t, syscall.Mkfifo("alive", 0o666))
	loaded, err := load.File(nil, "s.toml")
	require.NoError(t, err)
	programEnded := make(chan struct{})
	go func() {
		_, _ = os.ReadFile("alive")
		close(programEnded)
	}()

	s := newSupervised(t, 0)
	var dir string
	resume, late := make(chan struct{}), make(chan error)
	status := s.supervise([]string{"run", "--junit", "junit.xml"}, s.signals, func() int {
		dir, _, _ = cleanup.TempDir("meshsim-test-")
		file, _ := outfile.Create("out.csv")
		hang := sync.OnceFunc(func() { s.interrupt(); <-resume })
		_, _ = run.Run(loaded, scenarios.Options{Progress: func(_, _ time.Duration) { hang() }})
		_, _ = io.WriteString(s.out, "passed")
		_, _ = io.WriteString(s.err, "failed")
		late <- file.Commit()
		late <- outfile.Write("late.csv", nil)
		return exitPassed
	})
	assert.Equal(t, exitInterrupted, status)
	<-programEnded
	assert.NotEmpty(t, dir)
	assert.NoDirExists(t, dir)
	assert.Empty(t, outfile.Unfinished("out.csv"))
	assert.NoFileExists(t, ".meshsim-out.csv.lock")
	assert.Contains(t, read(t, "junit.xml"), "interrupted")

	close(resume)
	assert.Error(t, <-late)
	assert.ErrorIs(t, <-late, cleanup.ErrClosed)
	awaitReopened()
	assert.Equal(t, "before", read(t, "out.csv"))
	assert.Empty(t, s.stdout.String())
	assert.Equal(t, "meshsim: interrupted\n", s.stderr.String())
}

// onWrite is a writer that calls a function.
type onWrite func(text string)

func (f onWrite) Write(b []byte) (int, error) { f(string(b)); return len(b), nil }

func TestUnsavedResultsNeedAnotherSignal(t *testing.T) {
	for again, want := range map[bool]int{false: exitFailed, true: exitInterrupted} {
		s := newSupervised(t, 0)
		resume := make(chan struct{})
		save := sync.OnceFunc(func() { close(resume) })
		s.err = onWrite(func(text string) {
			switch {
			case !strings.Contains(text, "interrupt again"):
			case again:
				s.signals <- os.Interrupt
			default:
				save()
			}
		})
		assert.Equal(t, want, s.supervise(nil, s.signals, func() int {
			s.unsaved.Store(true)
			s.interrupt()
			<-resume
			return exitFailed
		}))
		save()
		awaitReopened()
	}
}

func TestOverlookedInterruptIsReported(t *testing.T) {
	s := newSupervised(t, time.Hour)
	interrupt := sync.OnceFunc(s.interrupt)
	s.out = onWrite(func(string) { interrupt() })
	assert.Equal(t, outcome{exitInterrupted, "", "meshsim: interrupted\n"}, s.commandLine("version"))
}

func TestInterruptDuringTheHistoryCheck(t *testing.T) {
	scenario(t, "s.toml", withProgram)
	operation := `{"type":"call","id":1,"op":"get"},{"type":"return","id":1,"result":1}`
	write(t, "node.sh", `read line; echo '{"history":[`+strings.Repeat(operation+",", 400)+operation+`]}'
while read line; do case $line in *'"stop"'*) exit;; esac; echo {}; done`)
	s := newSupervised(t, time.Hour)
	interrupt := sync.OnceFunc(s.interrupt)
	s.code.NewChecks = history.Linearizable(porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, _ any) (bool, any) { interrupt(); return true, state },
	}, "get")
	got := s.commandLine("run s.toml --trace t.jsonl")
	assert.Equal(t, exitInterrupted, got.status, got.stderr)
	assert.Contains(t, got.stdout, "scenario: interrupted, vacuous so far")
	assert.Contains(t, got.stdout, "the check was interrupted")
	assert.Contains(t, read(t, "t.jsonl"), `"interrupted":true`)
}

func TestInterruptedGoCommand(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	realGo, err := exec.LookPath("go")
	require.NoError(t, err)
	dir, err := os.Getwd()
	require.NoError(t, err)
	// Like go run, it returns 1 after Ctrl-C.
	script := "#!/bin/sh\n[ $1 = env ] && exec '" + realGo + "' \"$@\"\ntrap 'exit 1' TERM; kill -TERM $PPID; while :; do sleep 0.01; done"
	require.NoError(t, os.WriteFile("go", []byte(script), 0o777))
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("XDG_CACHE_HOME", dir)
	assert.Equal(t, outcome{exitInterrupted, "", "meshsim: interrupted\n"}, process(t, nil, "go", "run", "."))
}
