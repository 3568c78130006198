//go:build meshsim_host

package host_test

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/explain/sharedstate"
	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

func TestFailures(t *testing.T) {
	for _, c := range []struct {
		name  string
		fail  func(*host.Host) error
		cause string
		stack bool
	}{
		{"error", func(*host.Host) error { return errors.New("no luck") }, "the program p returned an error: no luck", false},
		{"panic", func(*host.Host) error { panic("boom") }, "panic: boom", true},
		{"panic in a timer", func(*host.Host) error { time.AfterFunc(0, func() { panic("boom") }); return nil }, "panic: boom", true},
		{"exit", func(*host.Host) error { os.Exit(0); return nil }, "the host called os.Exit", true},
		{"Failf", func(h *host.Host) error { h.Failf("%d leaders", 2); return nil }, "2 leaders", true},
		{"Failf without a message", func(h *host.Host) error { h.Failf(""); return nil }, "Host.Failf was called", true},
		{"unknown node", func(h *host.Host) error { h.Addr("n9"); return nil }, `there is no node "n9"`, true},
		{"invalid report", func(h *host.Host) error {
			defer func() { _ = recover() }()
			h.Report("x", math.NaN())
			return nil
		}, "allowed: a finite number", true},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := lineOf(t, "3s", "", func(h *host.Host) error {
				if time.Sleep(2 * time.Second); h.Name != "n1" {
					return nil
				}
				h.Event("last_words", nil)
				return c.fail(h)
			})
			r := mustRun(t, s)
			require.Equal(t, scenarios.Failed, r.Verdict)
			require.Empty(t, r.Program)
			crash := r.HostFailure
			require.NotNil(t, crash)
			require.Contains(t, crash.Cause, c.cause)
			require.Contains(t, crash.Error(), "at 2s")
			require.Equal(t, "n1", crash.Node)
			require.Equal(t, c.stack, strings.Contains(string(crash.Stack), "failure_test.go"))
			require.Equal(t, c.stack, crash.Where() != "")
			require.Contains(t, explanationOf(t, s), "last_words")
		})
	}
}

// The failure is the last thing that happens here, so no later event changes the digest.
func TestReplayNoticesAFixedFailure(t *testing.T) {
	broken := true
	s := lineOf(t, "3s", "", func(h *host.Host) error {
		if time.Sleep(2 * time.Second); broken && h.Name == "n1" {
			panic(fmt.Sprintf("bad pointer %p", new([64]byte)))
		}
		return nil
	})
	s.Record = mustRun(t, s).Record("none")
	for _, broken = range []bool{true, false} {
		replayed, err := rerun.Record(s, scenarios.Options{})
		require.NoError(t, err)
		require.Equal(t, broken, replayed.Same)
	}
}

func TestExplainsWhatARestartLoses(t *testing.T) {
	for _, c := range []struct{ lose, want string }{
		{"nothing", "its memory and unsynced files"},
		{"state", "its memory and unsynced files"},
		{"identity", "its memory, files and identity"},
	} {
		tables := "[[node]]\nid = 'n0'\ngo = ''\n[[fault]]\nkind = 'crash'\nnodes = ['n0', 'n1']\nat = '1s'\nuntil = '2s'\nlose = '" + c.lose + "'"
		explanation := explanationOf(t, lineOf(t, "3s", tables, func(h *host.Host) error {
			if h.Incarnation > 1 {
				return errors.New("restarted")
			}
			return nil
		}))
		require.Contains(t, explanation, "n1: host restarted (incarnation 2), lost "+c.want)
		require.Contains(t, explanation, "n0: node restarted", "n0 is not a host")
	}
}

func explanationOf(t *testing.T, s *schema.Scenario) string {
	t.Helper()
	p, err := explain.OfScenario(s, scenarios.Options{})
	require.NoError(t, err)
	x, err := explain.ExplainFailure(p)
	require.NoError(t, err)
	return fmt.Sprintf("%+v", *x)
}

// volatileRegister is a register at n1 that forgets its value in a crash.
func volatileRegister(h *host.Host) error {
	if h.Name != "n1" {
		return nil
	}
	var value any
	for n := 1; ; n++ {
		h.Call("get").Return(value)
		h.Call("put", -n).Fail()
		op := h.Call("put", n)
		value = n
		op.Return(nil)
		time.Sleep(time.Second)
	}
}

func TestFuzzFindsShrinksAndExplains(t *testing.T) {
	for _, c := range []struct {
		name, tables string
		program      func(*host.Host) error
		signature    string
		explanation  string
	}{
		{"history", "[history]\nmodel = 'register'", volatileRegister, "invariant linearizable", "get"},
		{"panic", "", func(h *host.Host) error {
			if h.Incarnation > 1 {
				panic(h.Name + " restarted")
			}
			return pingEcho(h)
		}, "crash: panic: n", "crash"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := lineOf(t, "20s", c.tables, c.program)
			calm, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Runs: 4}).Run()
			require.NoError(t, err)
			require.Empty(t, calm.Signatures)

			fuzz := &campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Runs: 4, Faults: true, FaultKinds: []string{"crash"}, Attempts: 60}
			report, err := fuzz.Run()
			require.NoError(t, err)
			require.Len(t, report.Signatures, 1)
			require.Contains(t, report.Signatures[0].Signature, c.signature)

			dir := t.TempDir()
			require.NoError(t, fuzz.Save(report, dir))
			files, _ := filepath.Glob(filepath.Join(dir, "*.fail.toml"))
			require.Len(t, files, 1)
			text, err := os.ReadFile(files[0])
			require.NoError(t, err)
			shrunk := loadText(t, string(text), host.Programs{"p": c.program})
			require.Len(t, shrunk.Faults, 1)
			require.Contains(t, shrunk.Record.Code, "hosts p ["+runtime.Version())
			require.Equal(t, report.Signatures[0].Signature, campaign.SignatureOf(run.Run(shrunk, scenarios.Options{})))
			require.Contains(t, explanationOf(t, shrunk), c.explanation)

			_, err = run.Run(loadText(t, string(text), nil), scenarios.Options{})
			require.ErrorContains(t, err, "this binary does not contain")
		})
	}
}

func TestFuzzPassesACorrectProgram(t *testing.T) {
	report, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(lineOf(t, "20s", "", pingEcho)), Runs: 6, Faults: true}).Run()
	require.NoError(t, err)
	require.Empty(t, report.Signatures)
	require.False(t, report.Undecided())
}

func TestReplayExplainsAnotherRuntime(t *testing.T) {
	s := lineOf(t, "2s", "", pingEcho)
	s.Record = mustRun(t, s).Record("none")
	replayed, err := rerun.Record(s, scenarios.Options{})
	require.NoError(t, err)
	require.True(t, replayed.Same)

	s.Record.Digest = "other"
	replayed, err = rerun.Record(s, scenarios.Options{})
	require.NoError(t, err)
	require.Contains(t, replayed.Note, "may have changed since")

	s.Record.Code = strings.Replace(s.Record.Code, runtime.Version(), "go1.1", 1)
	replayed, err = rerun.Record(s, scenarios.Options{OnNote: func(_, _ string) {}})
	require.NoError(t, err)
	require.Regexp(t, `recorded with go1\.1, overlay \w+, but this binary has `+runtime.Version(), replayed.Note)
}

func TestSharedStateIsDetected(t *testing.T) {
	var shared int
	for name, c := range map[string]struct {
		use  func(*host.Host)
		want string
	}{
		"unused":      {func(*host.Host) {}, ""},
		"in an event": {func(h *host.Host) { h.Event("id", shared) }, "a second run differs"},
		"in a report": {func(h *host.Host) { h.Report("id", float64(shared)) }, "same digest, but program('n0').id is 4 instead of 1"},
		"in a panic": {func(*host.Host) {
			if shared > 3 {
				panic("registered twice")
			}
		}, "only the second run failed: panic: registered twice"},
	} {
		shared = 0
		s := lineOf(t, "1s", "", func(h *host.Host) error {
			shared++
			c.use(h)
			return nil
		})
		again, err := sharedstate.RepeatHosts(s, scenarios.Options{}, mustRun(t, s))
		require.NoError(t, err, name)
		require.Contains(t, again.Cause, c.want, name)
		require.Equal(t, c.want != "", strings.Contains(again.Cause, "package-level state"), name)
	}
}
