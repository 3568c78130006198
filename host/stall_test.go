//go:build meshsim_host

package host_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/host"
	"meshsim/scenarios"
)

func TestStallsDelayGoroutinesOnlyWhileTheyLast(t *testing.T) {
	const stall = "[[fault]]\nkind = 'stall'\nnodes = 'n1'\none_in = 2\nlongest = '3s'\nat = '10s'\nuntil = '20s'\nevery = '30s'"
	late := map[string][]time.Duration{} // the times at which a tick was handled late
	r := mustRun(t, lineOf(t, "60s", stall, func(h *host.Host) error {
		for start := time.Now(); ; {
			if due := <-time.After(100 * time.Millisecond); time.Since(due) > 0 {
				late[h.Name] = append(late[h.Name], time.Since(start))
			}
		}
	}))
	require.Len(t, late, 1)
	for _, at := range late["n1"] {
		require.InDelta(t, 15, (at % (30 * time.Second)).Seconds(), 5)
	}
	require.Greater(t, late["n1"][len(late["n1"])-1], 40*time.Second, "the fault recurs")
	require.EqualValues(t, len(late["n1"]), r.Faults[0].Effect.Inputs)
}

// leaky works until its node is paused. Then one goroutine blocks, and another keeps complaining.
func leaky(h *host.Host) error {
	go func() { <-make(chan int) }() // blocked in every run
	for last := time.Now(); time.Since(last) < 2*time.Second; time.Sleep(100 * time.Millisecond) {
		last = time.Now()
		h.Report("ok", 1)
	}
	h.Report("ok", 0)
	h.Logger().Warn("giving up")
	go func() { make(chan int) <- 1 }()
	for i := 0; ; i++ {
		h.Logger().Info(fmt.Sprint("retry ", i))
		time.Sleep(time.Second)
	}
}

func TestLivenessFailureIsExplained(t *testing.T) {
	const tables = "[[fault]]\nkind = 'pause'\nnodes = 'n1'\nat = '1s'\nuntil = '5s'\n[[expect]]\nat_end = 'all(nodes, program(#).ok == 1)'"
	run, err := explain.OfScenario(lineOf(t, "30s", tables, leaky), scenarios.Options{})
	require.NoError(t, err)
	x, err := explain.ExplainFailure(run)
	require.NoError(t, err)
	steps := map[string][]string{}
	for _, chain := range x.Accounts {
		for _, step := range chain.Steps {
			steps[chain.Title] = append(steps[chain.Title], step.Text)
		}
	}
	stuck := steps["goroutines that stay blocked, but not in a run without faults"]
	require.Len(t, stuck, 1)
	require.Regexp(t, `^n1: chan send in .*leaky.* \(stall_test.go:\d+\), since 5s$`, stuck[0])
	require.Equal(t, []string{"26 times, last: n1 logs INFO retry 25"}, steps["log lines that keep repeating after the last fault"])
	require.Equal(t, []string{"n1 logs WARN giving up"}, steps["the last rare log lines of n1, whose reports differ from the others'"])
}
