//go:build meshsim_host

package main

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
)

// asCommand makes the test binary act as a user's command with commandPrograms.
const asCommand = "HOST_TEST_COMMAND"

var commandPrograms = host.Programs{
	"sends": func(*host.Host) error {
		conn, err := net.Dial("udp", "n0:7")
		if time.Sleep(3 * time.Second); err == nil {
			_, err = conn.Write([]byte("hello"))
		}
		return err
	},
	"panics": func(h *host.Host) error {
		if time.Sleep(time.Second); h.Incarnation > 1 {
			//lint:ignore SA1000 the test needs a panic in the standard library
			regexp.MustCompile("(") // a summary omits frames of the module meshsim, such as this one
		}
		return nil
	},
	"flaky": func(h *host.Host) error {
		if h.Name == "n1" && rand.N(3) == 0 {
			h.Failf("bad luck")
		}
		return nil
	},
	"leaks": func(h *host.Host) error {
		h.Report("procs", float64(len(os.Getenv("GOMAXPROCS"))))
		return nil
	},
	"counts": func(h *host.Host) error {
		if starts++; starts > len(h.Nodes) {
			return errors.New("the state of another run")
		}
		return nil
	},
	"tells": func(h *host.Host) error {
		conn, err := net.Dial("udp", "n0:7")
		if err == nil && h.Name == "n2" {
			_, err = fmt.Fprintf(conn, "....procs=%s.%d", os.Getenv("GOMAXPROCS"), rand.N(1000))
		}
		return err
	},
	"writes": func(h *host.Host) error {
		if err := os.WriteFile("state", nil, 0o666); err == nil && h.Name == "n1" {
			h.Failf("bad luck")
		}
		return nil
	},
	"spins": func(*host.Host) error {
		//lint:ignore SA5002 the test needs a loop that never polls
		for {
		}
	},
}

var starts int

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		host.SetWatchdog(2 * time.Second)
		os.Exit(cli.MainWith(setUpCommand()))
	}
	m.Run()
}

// commandFor saves a scenario as s.toml in a new folder. It returns a function that runs a command
// line there, requires an exit status and returns the output.
func commandFor(t *testing.T, program, tables string) func(status int, line string) string {
	dir := t.TempDir()
	text := fmt.Sprintf(`version = 5
name = "hosts"
duration = "5s"
topology = { kind = "line", nodes = 3 }
node_defaults.go = %q
%s`, program, tables)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "s.toml"), []byte(text), 0o666))
	self, err := os.Executable()
	require.NoError(t, err)
	return func(status int, line string) string {
		t.Helper()
		cmd := exec.Command(self, strings.Fields(line)...)
		cmd.Args[0] = "/go-build1/exe/web" // as under go run
		cmd.Dir, cmd.Env = dir, append(os.Environ(), asCommand+"=1", "GOMAXPROCS=")
		out, _ := cmd.CombinedOutput()
		t.Logf("%s\n%s", line, out)
		require.Equal(t, status, cmd.ProcessState.ExitCode())
		return string(out)
	}
}

func TestAPanicIsAFailedRun(t *testing.T) {
	command := commandFor(t, "panics", "[[fault]]\nkind = 'crash'\nnodes = ['n1']\nat = '1.5s'\nuntil = '2s'")
	out := command(1, "run s.toml --seed 7 --trace run.jsonl")
	for _, want := range []string{
		"failed  (seed 7", "the host program of n1, at 3s", "panic: regexp", "in regexp.MustCompile, ",
		"without its faults: passed", "meshsim go run . explain hosts-7.fail.toml",
	} {
		require.Contains(t, out, want)
	}
	for _, file := range []string{"hosts-7.fail.toml", "run.jsonl"} {
		require.Equal(t, "same\n", command(0, "replay "+file))
		require.Contains(t, command(0, "explain "+file), "why n1 panicked at 3s")
	}
	require.Contains(t, command(0, "logs hosts-7.fail.toml"), "panic: regexp")
	require.NotContains(t, command(0, "shrink hosts-7.fail.toml"), "did not reproduce")
	require.Contains(t, command(1, "run s.toml -v"), "created by")
	require.Contains(t, command(1, "run s.toml --json"), `"detail":"n1: panic: regexp`)
	require.Contains(t, command(1, "run s.toml hosts-7.fail.toml"), "panic: regexp")
	require.Contains(t, command(0, "check s.toml"), "same")
	command(0, "report s.toml")
	command(1, "sweep s.toml --seeds 1..2")
}

func TestSeedsNameTheFailingSeeds(t *testing.T) {
	command := commandFor(t, "flaky", "")
	out := command(1, "run s.toml --seeds 1..20")
	match := regexp.MustCompile(`did not pass: seed (.*)`).FindStringSubmatch(out)
	require.NotNil(t, match)
	seeds := strings.Split(match[1], ", ")
	require.Less(t, len(seeds), 20)
	require.Contains(t, out, "Wrote hosts-"+seeds[0]+".fail.toml")
	require.Contains(t, command(1, "run s.toml --seed "+seeds[0]), "bad luck")
}

func TestSummaryNamesHostTraffic(t *testing.T) {
	command := commandFor(t, "sends", "")
	require.Contains(t, command(0, "run s.toml -v"), "bytes, all host traffic\n")
	require.Regexp(t, `are host traffic and .* are control traffic`, command(0, "run s.toml -v --set routing.strategy=link_state"))
}

func TestCheckComparesReportsAcrossProcesses(t *testing.T) {
	require.Contains(t, commandFor(t, "leaks", "")(3, "check s.toml"), "same digest, but program('n0').procs is 1 instead of 0")
}

func TestEveryRunStartsAfresh(t *testing.T) {
	command := commandFor(t, "counts", "expect = [{ at_end = 'true' }]")
	for _, line := range []string{"check s.toml", "run s.toml --seeds 1..3", "sweep s.toml --seeds 1..3", "fuzz s.toml --runs 3"} {
		command(0, line)
	}
}

func TestDifferentPacketsAreShown(t *testing.T) {
	command := commandFor(t, "tells", "")
	out := command(3, "check s.toml")
	require.Contains(t, out, "UDP from n2 to n0")
	require.Contains(t, out, "|procs=1.")
	command(0, "run s.toml --trace a.jsonl")
	command(0, "run s.toml --trace b.jsonl --seed 2")
	require.Regexp(t, `(?s)first different packet.*\|procs=\.\d+\|.*\|procs=\.\d+\|`, command(1, "diff a.jsonl b.jsonl"))
	require.Contains(t, command(0, "export a.jsonl --to pcapng"), "procs=.")
}

func TestShrinkingKeepsPrivateDisks(t *testing.T) {
	const each = "node = [{ id = 'n0', disk = 'private' }, { id = 'n1', disk = 'private' }, { id = 'n2', disk = 'private' }]"
	for _, disks := range []string{"node_defaults.disk = 'private'", each} {
		command := commandFor(t, "writes", disks)
		command(1, "fuzz s.toml --runs 1")
		require.NotContains(t, command(0, "blame s.toml"), "disk")
	}
	written, _ := filepath.Glob(filepath.Join(filepath.Dir(t.TempDir()), "*", "state"))
	require.Empty(t, written)
}
