//go:build full

package laws

import (
	"fmt"

	"pgregory.net/rapid"
)

// A violation is a pair of answers that a law forbids.
type violation struct {
	change        string
	job, changed  job
	before, after any
}

// report fails the test, and prints the files that show the violation.
func (v violation) report(t *rapid.T) {
	t.Helper()
	files := fmt.Sprint("# the job\n", v.job)
	if v.changed.String() != v.job.String() {
		files += fmt.Sprint("\n# with the change\n", v.changed)
	}
	t.Fatalf("%s: %v became %v\n\n%s", v.change, v.before, v.after, files)
}
