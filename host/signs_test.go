//go:build meshsim_host

package host_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
)

// twoBugs stops working after a pause. After a short one it blocks, and after a long one it keeps complaining.
func twoBugs(h *host.Host) error {
	h.Report("ok", 1)
	var gap time.Duration
	for last := time.Now(); gap < 200*time.Millisecond; last = time.Now() {
		time.Sleep(100 * time.Millisecond)
		gap = time.Since(last)
	}
	h.Report("ok", 0)
	if gap < time.Second {
		for range 20 {
			h.Logger().Info("a burst is no sign")
			time.Sleep(100 * time.Millisecond)
		}
		make(chan int) <- 1
	}
	for ; ; time.Sleep(time.Second) {
		h.Logger().Info("retry")
	}
}

const stillWorks = "[[expect]]\nat_end = \"program('n1').ok == 1\"\n"

func TestFuzzReportsTwoBugsSeparately(t *testing.T) {
	s := lineOf(t, "30s", stillWorks+"[fuzz]\nkinds = ['pause']\nspare = ['n0', 'n2']\nheal_by = '10s'", twoBugs)
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Runs: 12, Faults: true}).Run()
	require.NoError(t, err)
	var kinds []string
	for _, f := range r.Signatures {
		require.Len(t, f.Signs, 1)
		kinds = append(kinds, f.Signs[0][:len("blocked: ")])
	}
	require.ElementsMatch(t, []string{"blocked: ", "repeats: "}, kinds)
}

// The long pause comes first, and hides the other bug. Without the signs, shrinking would keep only the short one.
func TestShrinkingKeepsTheBug(t *testing.T) {
	const pauses = `
[[fault]]
kind = 'pause'
nodes = 'n1'
at = '5s'
until = '5500ms'
[[fault]]
kind = 'pause'
nodes = 'n1'
at = '1s'
until = '4s'
`
	shrunk, err := campaign.Shrinker{KeepNodes: true}.Shrink(lineOf(t, "30s", stillWorks+pauses, twoBugs))
	require.NoError(t, err)
	require.Len(t, shrunk.Scenario.Faults, 1)
	pause := shrunk.Scenario.Faults[0]
	require.GreaterOrEqual(t, pause.Until-pause.At, 900*time.Millisecond)
}
