package meshtest

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"pgregory.net/rapid"

	"meshsim/scenarios/schema"
	"meshsim/verdict/failure"
)

// failedThroughT describes a failure that the user's code reports directly to the test. A test can't be
// made to pass again, so only the first such failure can be seen, and it can't be shrunk.
const failedThroughT = failure.PropertyPrefix + "the test called t.Error or t.Fatal"

// runFor is run, but also notices if the user's code fails or skips the test.
func (c *check) runFor(t rapid.TB, s *schema.Scenario) *trial {
	failedBefore := t.Failed()
	tried := c.run(s, c.options)
	if test, ok := t.(interface{ Skipped() bool }); ok && test.Skipped() && !t.Failed() {
		t.SkipNow()
	}
	c.usedT = tried.exited || t.Failed() && !failedBefore
	if c.usedT && tried.signature == "" {
		tried.fail(failedThroughT)
	}
	return tried
}

// reportUnshrunk saves a failure without running the user's code again.
func (c *check) reportUnshrunk(t *trial) string {
	text := fmt.Sprintf("seed %d: %s\n%s\n", t.scenario.Seed, t.why, c.save(t, "A failing scenario, not shrunk: "))
	if c.file.Path != "" {
		text += keepHint(t.scenario, c.file.Path)
	}
	return text + "to have it shrunk, return an error instead of using t\n"
}

// suspects collects the runs of a campaign that were in progress when the test first failed.
type suspects struct {
	t     rapid.TB
	file  string // of the scenario
	found atomic.Bool

	mu   sync.Mutex
	runs []*trial
}

func (w *suspects) watch(s *schema.Scenario) func(exited bool) {
	failedBefore := w.t.Failed()
	return func(exited bool) {
		if exited || w.t.Failed() && !failedBefore {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.runs = append(w.runs, &trial{scenario: s, why: failedThroughT, exited: exited})
			w.found.Store(true)
		}
	}
}

// report saves a run that is known to have failed, or else all suspects.
func (w *suspects) report() (text string) {
	slices.SortFunc(w.runs, func(a, b *trial) int { return cmp.Compare(a.scenario.Seed, b.scenario.Seed) })
	if i := slices.IndexFunc(w.runs, func(t *trial) bool { return t.exited }); i >= 0 {
		w.runs = w.runs[i : i+1]
	}
	if len(w.runs) > 1 {
		text = "at least one of these parallel runs failed the test:\n"
	}
	for _, run := range w.runs {
		c := &check{folder: folderOf(w.t), source: w.file}
		text += c.reportUnshrunk(run)
	}
	return text
}
