package run

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// FailurePath returns where to write a failure: NAME-SEED and the ending. If that file has
// another failure or is an input of the command, it stays, and a short hash of the new
// failure precedes the ending.
func FailurePath(folder, name string, seed sim.Seed, ending string, r *schema.Record) string {
	return failurePath(folder, name, seed, ending, r, func(path string) bool { return outfile.Check(path) == nil })
}

// failurePath is FailurePath, limited to the names that usable accepts.
func failurePath(folder, name string, seed sim.Seed, ending string, r *schema.Record, usable func(path string) bool) string {
	base := filepath.Join(folder, fmt.Sprintf("%s-%d", FileName(name), seed))
	text, err := readRegular(base + ending)
	if failure, cause := schema.RecordedFailure(text); (err != nil || sameFailure(failure, r.Failure) && cause == r.Cause) && usable(base+ending) {
		return base + ending
	}
	base = fmt.Sprintf("%s-%06x", base, sim.Hash(whatFailed(r.Failure)+r.Cause)>>40)
	path := base + ending
	for n := 2; !usable(path); n++ {
		path = fmt.Sprintf("%s-%d%s", base, n, ending)
	}
	return path
}

// readRegular is os.ReadFile, but refuses pipes and devices, which may never end.
func readRegular(path string) ([]byte, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fs.ErrInvalid
	}
	return os.ReadFile(path)
}

// found matches what differs between runs that fail alike: when, and what was found.
var found = regexp.MustCompile(`^(invariant [a-z_]+): .*| at [0-9a-zµ.]+$`)

// whatFailed is the part of a recorded failure that names what failed.
func whatFailed(failure string) string {
	if strings.HasPrefix(failure, "crash: ") || strings.HasPrefix(failure, "program: ") {
		return MaskNumbers(failure)
	}
	return found.ReplaceAllString(failure, "$1")
}

var numbers = regexp.MustCompile(`[0-9a-f]*[0-9][0-9a-f.-]*`)

// MaskNumbers replaces ids, times and indices by #, since they differ between error messages
// with the same cause.
func MaskNumbers(message string) string { return numbers.ReplaceAllString(message, "#") }

func sameFailure(a, b string) bool { return whatFailed(a) == whatFailed(b) }
