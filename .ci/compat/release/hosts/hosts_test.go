// A program and tests whose hosts share variables with their caller. PROGRAM selects a main function.
package hosts

import (
	"fmt"
	"os"
	"sync/atomic"
	"testing"

	"meshsim/cmd/meshsim/cli"
	"meshsim/host"
	"meshsim/meshtest"
	"meshsim/scenarios"
)

var (
	starts  atomic.Int64
	setting string
)

var options = scenarios.Options{Hosts: host.Programs{"p": func(h *host.Host) error {
	starts.Add(1)
	h.Report("ok", 1)
	if setting == "broken" {
		h.Report("ok", 0)
	}
	return nil
}}}

func TestMain(m *testing.M) {
	switch os.Getenv("PROGRAM") {
	case "counts":
		dir, _ := os.MkdirTemp("", "setup")
		status := cli.MainWith(options)
		os.RemoveAll(dir)
		fmt.Println(starts.Load(), "starts")
		os.Exit(status)
	case "stdin":
		fmt.Scan(&setting)
		os.Exit(cli.MainWith(options))
	case "statuses":
		setting = "broken"
		results, _ := os.Create("results.txt")
		for range 3 {
			fmt.Fprint(results, cli.MainWith(options))
		}
	default:
		m.Run()
	}
}

func TestSeesWrites(t *testing.T) {
	for range 2 {
		starts.Store(0)
		meshtest.Fuzz(t, "s.toml", 2, options)
		if starts.Load() < 4 {
			t.Fatal("too few starts")
		}
	}
}

func TestFailsOnWrites(t *testing.T) {
	meshtest.Fuzz(t, "s.toml", 2, options)
	if starts.Load() != 0 {
		t.Fatal("hosts have counted")
	}
}

func TestFailsOnLateWrites(t *testing.T) {
	meshtest.Fuzz(t, "s.toml", 5, scenarios.Options{Hosts: host.Programs{"p": func(h *host.Host) error {
		h.Report("ok", 1)
		h.Event("start", fmt.Sprint(starts.Add(1))) // differs from a new process after the first run
		if starts.Load() > 4 && os.Getenv("IN_HOST") != "" {
			h.Failf("too many starts")
		}
		return nil
	}}})
	if starts.Load() >= 10 {
		t.Fatal("hosts have counted")
	}
}

func TestFailsAfterSetUp(t *testing.T) {
	t.Run("set up", func(*testing.T) { setting = "broken" })
	t.Run("fuzz", func(t *testing.T) { meshtest.Fuzz(t, "s.toml", 1, options) })
}
