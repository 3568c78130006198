//go:build meshsim_host && linux && amd64

package probes

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
)

// stopsReporting repeats a report for a while. Its goroutine then returns if it is fixed, and otherwise gets stuck.
func stopsReporting(h *host.Host, fixed bool) error {
	go func() {
		for range 5 {
			h.Report("errors", 0)
			time.Sleep(time.Second)
		}
		if !fixed {
			select {}
		}
	}()
	select {}
}

// The process of the hosts has no expectations, so judging a report must ask it nothing.
func TestStaleReportsAreFoundAcrossProcesses(t *testing.T) {
	for program, status := range map[string]int{"reports": 4, "reports" + fixedSuffix: 0} {
		w := newWorkspace(t, program)
		w.processes = "separate"
		text := `duration = "20s"
topology = { kind = "full", nodes = 2 }
node_defaults.go = "` + program + `"
expect = [{ at_end = "all(nodes, program(#).errors == 0)" }]`
		require.NoError(t, os.WriteFile(filepath.Join(w.dir, "s.toml"), []byte(text), 0o600))
		w.run(status, "run s.toml --runs 2")
	}
}
