package schema

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/suggest"
)

// Errors are all errors of a scenario, sorted by place.
type Errors []diagnostic.Diagnostic

// Error returns one line per problem.
func (e Errors) Error() string {
	lines := make([]string, len(e))
	for i, p := range e {
		lines[i] = p.String()
	}
	return strings.Join(lines, "\n")
}

// MaxProblems bounds how many errors are collected. Nobody reads more, and a damaged
// file of a million lines must be refused quickly.
const MaxProblems = 1000

// maxWithWarnings is higher, because a valid table has a warning for each unknown column.
const maxWithWarnings = 10 * MaxProblems

// Report collects the problems of one scenario.
type Report struct {
	Src        *Origin
	Problems   []diagnostic.Diagnostic
	Skipped    int             // problems beyond MaxProblems
	errorCount int             // errors among Problems
	Touched    map[string]bool // keys with an error at or below them
	Used       map[string]bool // the assumptions that have had a bearing on a file
}

func (r *Report) Put(p diagnostic.Diagnostic) {
	if r.PutForeign(p); !p.Warning && r.Skipped == 0 {
		r.touch(p.Key)
	}
}

// PutForeign is Put for a problem in a file of another format, whose keys, such as
// links[3].b, are not keys of the scenario.
func (r *Report) PutForeign(p diagnostic.Diagnostic) {
	if r.errorCount < MaxProblems && len(r.Problems) < maxWithWarnings {
		r.Problems = append(r.Problems, p)
		if !p.Warning {
			r.errorCount++
		}
	} else {
		r.Skipped++
	}
}

// Use adds to the assumptions that were used.
func (r *Report) Use(words []string) {
	for _, word := range words {
		if r.Used == nil {
			r.Used = map[string]bool{}
		}
		r.Used[word] = true
	}
}

// touch marks a key and the tables around it as having an error, so that later checks
// can skip them.
func (r *Report) touch(key string) {
	if r.Touched == nil {
		r.Touched = map[string]bool{}
	}
	for ; key != "" && !r.Touched[key]; key = parentPath(key) {
		r.Touched[key] = true
	}
}

// Add reports an error in the value of a key.
func (r *Report) Add(path string, value any, format string, args ...any) {
	file, line := r.Src.place(path)
	r.Put(diagnostic.Diagnostic{File: file, Line: line, Key: path, Value: RenderValue(value), Message: fmt.Sprintf(format, args...)})
}

// Place returns the file and line of a key.
func (r *Report) Place(key string) (file string, line int) { return r.Src.place(key) }

// Lint reports a warning about the value of a key. The word for the kind of mistake ends the warning's name. Users store that name,
// so the word must never change.
func (r *Report) Lint(mistake, path string, value any, format string, args ...any) {
	file, line := r.Src.place(path)
	r.Put(diagnostic.Diagnostic{File: file, Line: line, Key: path, Value: RenderValue(value),
		Message: fmt.Sprintf(format, args...), Warning: true, Mistake: mistake})
}

// ErrorCount returns the number of errors, without warnings.
func (r *Report) ErrorCount() int { return r.errorCount + r.Skipped }

// Touches reports whether an error was found at or below one of the paths. Further checks
// of such a value would only repeat it.
func (r *Report) Touches(paths ...string) bool {
	return slices.ContainsFunc(paths, func(path string) bool { return r.Touched[path] })
}

// Result returns warnings and errors separately; err is nil or of type Errors.
func (r *Report) Result() (warnings []diagnostic.Diagnostic, err error) {
	slices.SortStableFunc(r.Problems, r.compare)
	var errs Errors
	for _, p := range r.Problems {
		if p.Warning {
			warnings = append(warnings, p)
		} else {
			errs = append(errs, r.Src.Locate(p))
		}
	}
	if r.Skipped > 0 {
		errs = append(errs, diagnostic.Diagnostic{File: r.Src.Name, Message: "further problems are not shown"})
	}
	if len(errs) == 0 {
		return warnings, nil
	}
	return warnings, errs
}

// compare orders problems by place: first those of the scenario, then by file and line.
func (r *Report) compare(a, b diagnostic.Diagnostic) int {
	other := func(p diagnostic.Diagnostic) int {
		if p.File == r.Src.Name {
			return 0
		}
		return 1
	}
	return cmp.Or(cmp.Compare(other(a), other(b)), cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
}

// Nearest returns the candidate that word is most likely a misspelling of, or "".
func Nearest(word string, candidates []string) string { return suggest.Spelling(word, candidates) }

// Suggest returns " (did you mean …?)" with the candidate nearest to word, or "".
func Suggest(word string, candidates []string) string { return suggest.Hint(Nearest(word, candidates)) }
