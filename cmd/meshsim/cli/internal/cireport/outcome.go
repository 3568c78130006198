package cireport

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

// Outcome is the result of a command for one scenario.
type Outcome struct {
	File        string
	Root        string // the project's folder, to which reported paths are relative; "" if unknown
	Passed      bool
	Interrupted bool
	Verdict     string        // such as "failed" or "bad input"; unused if Passed
	Note        string        // one line about the verdict, or ""
	Errors      schema.Errors // the reasons why there is no result
	Failures    schema.Errors // the keys of the scenario that were not satisfied
	Warnings    []run.Notice
	Notes       []string // why a pass may prove less than it seems to
	Cases       []Case
	Took        time.Duration
}

// reason says why the scenario did not pass.
func (o *Outcome) reason() string { return cmp.Or(o.Note, o.Verdict) }

// place returns the position of a problem as CI systems name it. A problem that is not in a
// file, such as one in --set, is attributed to the scenario.
func (o *Outcome) place(file string, line int) (string, int) {
	if _, err := os.Lstat(file); errors.Is(err, fs.ErrNotExist) {
		file, line = o.File, 0
	}
	return o.fromProjectRoot(file), line
}

// fromProjectRoot names a file as CI systems do: from the root of the project, with slashes.
func (o *Outcome) fromProjectRoot(file string) string {
	if whole, err := filepath.Abs(file); o.Root != "" && err == nil {
		if short, err := filepath.Rel(o.Root, whole); err == nil && filepath.IsLocal(short) {
			file = short
		}
	}
	return filepath.ToSlash(filepath.Clean(file))
}

var reportStart = regexp.MustCompile(`^\s*((<\?xml[^>]*>\s*)?<testsuite|\[\s*\]\s*$|\[\s*\{(?s:.*)"fingerprint")`)

// IsReport reports whether head is the start of a JUnit or Code Quality report.
func IsReport(head []byte) bool { return reportStart.Match(head) }
