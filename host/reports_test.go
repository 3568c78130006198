//go:build meshsim_host

package host_test

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

func TestAReportIsStaleOnlyWhileItsGoroutineIsStuck(t *testing.T) {
	reportFor := func(h *host.Host, seconds int) {
		for range seconds {
			h.Report("errors", 0)
			time.Sleep(time.Second)
		}
	}
	const check = "[[expect]]\nat_end = 'all(nodes, program(#).errors == 0)'\n"
	const pause = "[[fault]]\nkind = 'pause'\nnodes = 'n1'\nat = '5s'\nuntil = '19.5s'\n"
	for name, c := range map[string]struct {
		reporter        func(*host.Host)
		tables, verdict string
	}{
		"repeats":      {func(h *host.Host) { reportFor(h, 99) }, check, scenarios.Passed},
		"is paused":    {func(h *host.Host) { reportFor(h, 99) }, pause + check, scenarios.Passed},
		"stays paused": {func(h *host.Host) { reportFor(h, 99) }, strings.Replace(pause, "19.5s", "30s", 1) + check, scenarios.Vacuous},
		"finishes":     {func(h *host.Host) { reportFor(h, 5) }, check, scenarios.Passed},
		"reports once": {func(h *host.Host) { reportFor(h, 1); select {} }, check, scenarios.Passed},
		"gets stuck":   {func(h *host.Host) { reportFor(h, 5); select {} }, check, scenarios.Vacuous},
	} {
		r, err := run.Run(lineOf(t, "20s", c.tables, func(h *host.Host) error {
			go c.reporter(h)
			select {}
		}), scenarios.Options{})
		if assert.NoError(t, err, name) {
			assert.Equal(t, c.verdict, r.Expectations[0].Verdict, "%s: %s", name, r.Expectations[0].Note)
		}
	}
}
