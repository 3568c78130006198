package cli

import (
	"slices"
	"sync"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
)

// searchDelay is how long the search for a cause stays silent, since most end sooner.
var searchDelay = time.Second // tests change it

// searchProgress shows that the work on a failure goes on: its stage, and the count of runs.
// Workers, programs and hosts may use it concurrently.
type searchProgress struct {
	line *progressLine
	unit string             // of the count, such as "run"
	log  func(stage string) // replaces the line where there is no terminal; may be nil

	mu     sync.Mutex
	stage  string
	runs   int
	logged []string
}

// stagesOf returns a searchProgress that also writes to logs, in one line for each stage.
func (a *app) stagesOf(line *progressLine) *searchProgress {
	p := &searchProgress{line: line, unit: "run"}
	if line.w == nil && !a.quiet && !a.json {
		// There is no colon, because scripts look for the verdict after "fuzz: ".
		p.log = func(stage string) { a.stderrLine("%s  %s", line.label, stage) }
	}
	return p
}

// set notes how far the work has come, and logs a stage that is new.
func (p *searchProgress) set(stage string, runs int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stage = stage
	p.runs = runs
	if p.log != nil && p.isDue() && !slices.Contains(p.logged, stage) {
		p.logged = append(p.logged, stage)
		p.log(stage)
	}
}

// refresh redraws the line. Call it from Stop, which is also polled within a run, and while candidates are built.
func (p *searchProgress) refresh() {
	if p.line.w == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.stage != "" && p.isDue() {
		p.line.text(p.stage, console.Plural(int64(p.runs), p.unit))
	}
}

func (p *searchProgress) isDue() bool { return time.Since(p.line.started) >= searchDelay }
