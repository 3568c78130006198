//go:build meshsim_host

package main

import (
	"bufio"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/host/isolate"
	"meshsim/scenarios"
)

var drawnAtStart = rand.Int()

// setUpCommand is the start of a user's main function. The value of asCommand selects a variant.
func setUpCommand() scenarios.Options {
	o := scenarios.Options{Hosts: commandPrograms}
	switch os.Getenv(asCommand) {
	case "shared":
		o.Processes = scenarios.SharedProcess
	case "separate":
		o.Processes = scenarios.SeparateProcesses
	case "initializer":
		o.Processes = scenarios.SeparateProcesses
		fmt.Fprintln(os.Stderr, "drew", drawnAtStart)
	case "stdin":
		o.Processes = scenarios.SeparateProcesses
		fmt.Scanln()
	case "rebuilt":
		o.Processes = scenarios.SeparateProcesses
		os.Remove("app")
		os.WriteFile("app", []byte("another build"), 0o777)
	case "starting child":
		if isolate.InChild() {
			fmt.Fprintln(os.Stderr, "child", os.Getpid())
			time.Sleep(time.Minute)
		}
	case "busy child":
		host.SetWatchdog(20 * time.Second)
		o.Hosts = host.Programs{"counts": commandPrograms["sends"]}
		if isolate.InChild() {
			time.AfterFunc(100*time.Millisecond, func() { fmt.Fprintln(os.Stderr, "child", os.Getpid()) })
			o.Hosts = host.Programs{"counts": commandPrograms["spins"]}
		}
	}
	return o
}

// twoSeeds returns a command whose second run needs a new process.
func twoSeeds(t *testing.T, variant string) *exec.Cmd {
	self, err := os.Executable()
	require.NoError(t, err)
	t.Chdir(t.TempDir())
	const scenario = "version = 5\nduration = '1s'\ntopology = { kind = 'line', nodes = 2 }\nnode_defaults.go = 'counts'"
	require.NoError(t, os.WriteFile("s.toml", []byte(scenario), 0o666))
	cmd := exec.Command(self, strings.Fields("run s.toml --seeds 1..2 --workers 1 --json --junit j.xml")...)
	cmd.Env, cmd.Stdin = append(os.Environ(), asCommand+"="+variant, "TMPDIR="+t.TempDir()), strings.NewReader("\n")
	return cmd
}

func TestSharedProcessKeepsState(t *testing.T) {
	out, err := twoSeeds(t, "shared").Output()
	require.EqualError(t, err, "exit status 1")
	require.Contains(t, string(out), "the state of another run")
}

func TestInitializersDrawTheSameInEveryProcess(t *testing.T) {
	out, err := twoSeeds(t, "initializer").CombinedOutput()
	require.NoError(t, err, string(out))
	processes := strings.Count(string(out), "drew ")
	require.Greater(t, processes, 1)
	require.Equal(t, processes, strings.Count(string(out), fmt.Sprintln("drew", drawnAtStart)))
}

func TestSeparateProcessesRefuseStdin(t *testing.T) {
	out, err := twoSeeds(t, "stdin").Output()
	require.EqualError(t, err, "exit status 2")
	require.Regexp(t, "reads stdin.*Options.Processes", string(out))
}

func TestChildrenIgnoreARebuild(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs /proc")
	}
	cmd := twoSeeds(t, "rebuilt")
	require.NoError(t, exec.Command("cp", cmd.Path, "app").Run())
	cmd.Path = "./app"
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
}

func TestSignalsWithABusyChild(t *testing.T) {
	for name, c := range map[string]struct {
		child, parent syscall.Signal
		status        int
		says          string
		variant       string
	}{
		"Ctrl-C":             {0, syscall.SIGINT, 130, "interrupted", "busy child"},
		"both stopped":       {syscall.SIGTERM, syscall.SIGTERM, 130, "interrupted", "busy child"},
		"both stopped early": {syscall.SIGTERM, syscall.SIGTERM, 130, "interrupted", "starting child"},
		"child killed":       {syscall.SIGKILL, 0, 2, "signal: killed", "busy child"},
		"parent killed":      {0, syscall.SIGKILL, -1, "", "busy child"},
	} {
		t.Run(name, func(t *testing.T) {
			cmd := twoSeeds(t, c.variant)
			var out strings.Builder
			cmd.Stdout = &out
			stderr, err := cmd.StderrPipe()
			require.NoError(t, err)
			require.NoError(t, cmd.Start())
			var child int
			_, err = fmt.Fscanf(bufio.NewReader(stderr), "child %d", &child)
			require.NoError(t, err)
			require.NoError(t, syscall.Kill(child, c.child))
			require.NoError(t, cmd.Process.Signal(c.parent))
			rest, _ := io.ReadAll(stderr) // until both have ended
			require.NotContains(t, string(rest), "watchdog")
			require.Error(t, cmd.Wait())
			require.Equal(t, c.status, cmd.ProcessState.ExitCode())
			if c.says != "" {
				require.Contains(t, out.String(), `"ok":false`)
				report, _ := os.ReadFile("j.xml")
				require.Contains(t, string(report), c.says)
			}
		})
	}
}
