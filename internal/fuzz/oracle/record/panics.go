package record

import (
	"fmt"
	"runtime/debug"
	"slices"

	"meshsim/scenarios"
)

// Diagnose returns the result of a diagnosis of r. If that panics, it returns the zero value, and keeps the
// panic for the report.
//
// A diagnosis runs the faulty code again, or a model on a trace that no correct run has. Either may panic, and
// that must neither change the verdict nor prevent the other diagnoses.
func Diagnose[T any](r *Run, diagnosis func() T) T {
	defer func() {
		if p := recover(); p != nil {
			crash := scenarios.Crash{Stack: debug.Stack()}
			if line := fmt.Sprintf("diagnosis panicked: in %s: %v", crash.Where(), p); !slices.Contains(r.panics, line) {
				r.panics = append(r.panics, line)
			}
		}
	}()
	return diagnosis()
}

// TakePanics returns a line for each panic that Diagnose has caught since the last call.
func (r *Run) TakePanics() []string {
	lines := r.panics
	r.panics = nil
	return lines
}
