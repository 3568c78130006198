package topology

import (
	"fmt"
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
	mixed   []string // see schema.Origin.MixedUnits
	hasFile bool     // there is a scenario file, to which the user can add an entry
}

func toleranceFor(s *schema.Scenario, name string) tolerance {
	_, embedded := s.Files[name]
	origin := s.Origin()
	return tolerance{stored: embedded && origin.Decoded, allowed: s.AllowWarnings, mixed: origin.MixedUnits, hasFile: origin.Name != ""}
}

// isGuessedUnit reports whether a warning is about numbers that fit several units.
func isGuessedUnit(p diagnostic.Diagnostic) bool { return p.Mistake == "no_unit" && p.Refusal != "" }

// put reports a reader's problem in a file, or else the error that it amounts to.
func (a *assumed) put(r *schema.Report, file string, p diagnostic.Diagnostic) {
	name := warnname.OfFile(file, p.Key, p.Mistake)
	needsAssumption := isGuessedUnit(p) && !a.closed && !slices.Contains(a.mixed, name)
	isAllowed := !needsAssumption && (warnname.Allows(a.allowed, name) || warnname.Allows(a.allowed, warnname.WithGuess(name, p.Guess)))
	if p.Refusal != "" && !a.stored && !isAllowed {
		message := p.Refusal
		if p.Guess == "" && !needsAssumption && a.hasFile { // A guess is better stated than accepted.
			message += fmt.Sprintf("; to use the file as it is, add %q to allow_warnings", name)
		}
		p = diagnostic.Diagnostic{Line: p.Line, Key: p.Key, RawValue: p.RawValue, Message: message}
	}
	r.PutForeign(a.problemIn(file, p))
}
