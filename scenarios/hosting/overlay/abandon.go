package overlay

import _ "embed"

//go:embed abandon.go.txt
var abandonSource string

// abandonEdits stop the goroutine of a step that the watchdog has abandoned.
var abandonEdits = []edit{
	{"runtime/proc.go", 1, "func gopreempt_m(gp *g) {", "$0\nsimPreempted(gp)"},
}
