package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/scenarios/run/tally"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// rowLabels returns the labels of a summary's rows, without immediate repetitions.
func rowLabels(summary string) string {
	var labels []string
	for line := range strings.Lines(summary) {
		if strings.HasPrefix(line, "  ") && line[2] != ' ' {
			labels = append(labels, strings.Fields(line)[0])
		}
	}
	return strings.Join(slices.Compact(labels), " ")
}

func TestSummaryOrder(t *testing.T) {
	testsize.FullOnly(t)
	for line, want := range map[string]string{
		"one-liar":    "passed invariants trust liars routing time",
		"late-joiner": "passed invariants memory traffic latency fault routing time",
		`late-joiner --set expect=[{at_end="traffic.hops.max+links.bytes+drops.no_route>0"}]`: "passed invariants traffic latency hops memory fault links drops routing time",
		"detour":                     "passed invariants traffic latency hops fault links routing time",
		"detour --set link.loss=20%": "failed cause trigger evidence fix links more",
	} {
		got := meshsim(append([]string{"run", "--no-file"}, strings.Fields(line)...)...)
		summary, _, _ := strings.Cut(got.stdout, "Next,")
		assert.Equal(t, want, rowLabels(summary), "%s\n%s", line, got.stderr)
	}
}

// The cause is printed below the first check, which must therefore be the one that is analysed.
func TestSummaryBeginsWithTheFirstFailure(t *testing.T) {
	late, early := expect.Result{Name: "late", Verdict: scenarios.Failed}, expect.Result{Name: "early", Verdict: scenarios.Failed}
	r := &scenarios.Result{
		Expectations: []expect.Result{{Name: "good", Verdict: scenarios.Passed}, {Name: "idle", Verdict: scenarios.Vacuous}, late, early},
		Failures:     []expect.Failure{{Result: early}, {Result: late}},
		Invariants:   []trace.Invariant{{Name: "mine", Verdict: scenarios.Failed, FirstSeq: 7}},
		Program:      "n0: crashed", Stuck: "a loop", SimNS: 1,
	}
	var names []string
	for _, c := range tally.ChecksOf(r) {
		names = append(names, checkLines(r, c, false)[0])
	}
	assert.Equal(t, []string{
		"the program of n0: crashed", "invariant mine, violated at 0s (event #7)", "early", "late", "the run is stuck: a loop", "idle", "good",
	}, names)
}

// A run that ends early must not pass off its verdicts as final, or a fault that it never
// reached as harmless.
func TestSummaryOfUnfinishedRun(t *testing.T) {
	r := &scenarios.Result{
		Program: "n0: crashed", SimNS: 3e9,
		Expectations: []expect.Result{{Name: "good", Verdict: scenarios.Passed}},
		Faults:       []run.FaultResult{{Name: "early", AtNS: 1e9, UntilNS: 2e9, Vacuous: true}, {Name: "late", AtNS: 5e9, UntilNS: 6e9, Vacuous: true}},
	}
	var out strings.Builder
	(&printer{Printer: console.Printer{W: &out}}).result(r, false, false)
	assert.Contains(t, out.String(), "the run ended early, so these verdicts cover only the first 3s")
	assert.Contains(t, out.String(), `"early" from 1s to 2s: vacuous, it had no effect`)
	assert.Contains(t, out.String(), `"late" from 5s to 6s: vacuous, the run ended before it began`)
}

func TestSummaryOfBroadcasts(t *testing.T) {
	assert.Contains(t, meshsim("run", "flood-abilene").stdout, `
  traffic     1,100 of 1,100 expected deliveries made (100.00 %), 880 duplicates discarded
              110 messages sent; a broadcast counts as one delivery per receiver
`)
}

func TestSummaryOfSpeed(t *testing.T) {
	for simNS, want := range map[int64]string{0: "", 42: " (×0.000042 real time)", 430e3: " (×0.43 real time)", 25e5: " (×2.5 real time)", 12345e5: " (×1,234 real time)"} {
		assert.Equal(t, want, speedText(simNS, 1e6))
	}
}
