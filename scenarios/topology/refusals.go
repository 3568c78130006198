package topology

import (
	"fmt"
	"path/filepath"
	"slices"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
)

// This file makes errors of the values that a reader had to guess or drop, since they could decide a verdict.

// tolerance says which of those values a scenario accepts in one file.
type tolerance struct {
	stored  bool     // all of them: the scenario's text embeds the file, as a record of a run does
	allowed []string // allow_warnings
	hasFile bool     // there is a scenario file, to which the user can add an entry
}

func toleranceFor(s *schema.Scenario, name string) tolerance {
	_, embedded := s.Files[name]
	return tolerance{stored: embedded && s.Origin().Decoded, allowed: s.AllowWarnings, hasFile: s.Origin().Name != ""}
}

// accepts reports whether the scenario goes on despite a part of a warning. prefix begins the names for its file.
func (t tolerance) accepts(prefix string, p diagnostic.Diagnostic) bool {
	name := prefix + warnname.InFile(p.Key, p.Mistake)
	isNamed := warnname.Allows(t.allowed, name) || slices.Contains(t.allowed, warnname.WithGuess(name, p.Guess))
	namesColumn := p.Key != "" && warnname.Allows(t.allowed, prefix+p.Key)
	return t.stored || isNamed || namesColumn
}

// put reports a reader's problem in a file, or else the errors that it amounts to.
func (a *assumed) put(r *schema.Report, file string, p diagnostic.Diagnostic) {
	parts := []diagnostic.Diagnostic{p}
	if p.Parts != nil {
		parts = *p.Parts
	}
	prefix := "file:" + filepath.Base(file) + ":"
	isRefused := false
	for _, part := range parts {
		if part.Refusal == "" || a.accepts(prefix, part) {
			continue
		}
		isRefused = true
		message := part.Refusal
		if part.Guess == "" && a.hasFile { // A guess is better stated than accepted.
			message += fmt.Sprintf("; to use the file as it is, add %q to allow_warnings", prefix+warnname.InFile(part.Key, part.Mistake))
		}
		r.PutForeign(a.problemIn(file, diagnostic.Diagnostic{Line: part.Line, Key: part.Key, RawValue: part.RawValue, Message: message}))
	}
	if !isRefused {
		r.PutForeign(a.problemIn(file, p))
	}
}
