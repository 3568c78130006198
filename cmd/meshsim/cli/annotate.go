package cli

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/internal/termtext"
	"meshsim/scenarios"
)

// finding is a problem at a line, as CI systems show it beside the text of the file.
type finding struct {
	scenarios.Problem
	title string
}

// findings returns what is wrong with scenarios, each line once: with many seeds, an
// expectation may fail many times.
func findings(all []*fileOutcome) []finding {
	var found []finding
	seen := map[string]bool{}
	for _, o := range all {
		problems := append(append(scenarios.Errors{}, o.errors...), o.failures...)
		if len(problems) == 0 && o.status != exitPassed { // such as a broken invariant
			problems = scenarios.Errors{{Message: cmp.Or(o.note, o.word(""))}}
		}
		for _, p := range problems {
			if !exists(p.File) { // such as --set
				p.File, p.Line = o.file, 0
			}
			p.File, p.Line = fromProjectRoot(p.File), max(p.Line, 1)
			if at := fmt.Sprint(p.File, p.Line, p.Key); !seen[at] {
				seen[at] = true
				found = append(found, finding{p, "meshsim: " + o.word("")})
			}
		}
	}
	return found
}

// fromProjectRoot names a file as CI systems do: from the root of the project, with slashes.
func fromProjectRoot(file string) string {
	root := cmp.Or(os.Getenv("GITHUB_WORKSPACE"), os.Getenv("CI_PROJECT_DIR"))
	if whole, err := filepath.Abs(file); root != "" && err == nil {
		if short, err := filepath.Rel(root, whole); err == nil && filepath.IsLocal(short) {
			file = short
		}
	}
	return filepath.ToSlash(filepath.Clean(file))
}

// text describes the problem without its place.
func (f *finding) text() string {
	p := f.Problem
	p.File, p.Line = "", 0
	return p.String()
}

var (
	commandText     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	commandProperty = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

// annotate prints findings as commands to a runner of GitHub, which reads both outputs.
func annotate(w io.Writer, found []finding) {
	for _, f := range found {
		fmt.Fprintln(w, "::error", termtext.Sprintf("file=%s,line=%d,title=%s::%s",
			commandProperty.Replace(f.File), f.Line, commandProperty.Replace(f.title), commandText.Replace(f.text())))
	}
}

// issue is an entry of a Code Climate report, with what GitLab reads of it.
type issue struct {
	Description string        `json:"description"`
	Check       string        `json:"check_name"`
	Fingerprint string        `json:"fingerprint"` // the same as long as it is the same problem
	Severity    string        `json:"severity"`
	Location    issueLocation `json:"location"`
}

type issueLocation struct {
	Path  string     `json:"path"`
	Lines issueLines `json:"lines"`
}

type issueLines struct {
	Begin int `json:"begin"`
}

// writeCodeQuality writes findings as a Code Climate report.
func writeCodeQuality(path string, found []finding) error {
	issues := []issue{}
	for _, f := range found {
		same := sha256.Sum256([]byte(strings.Join([]string{f.File, f.Key, f.Value}, "\n")))
		issues = append(issues, issue{f.text(), f.title, fmt.Sprintf("%x", same[:16]), "major", issueLocation{f.File, issueLines{f.Line}}})
	}
	text, err := json.MarshalIndent(issues, "", "  ")
	if err != nil {
		return err
	}
	return outfile.Write(path, append(text, '\n'))
}
