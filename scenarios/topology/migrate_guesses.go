package topology

import (
	"cmp"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
)

// guessEntry matches the entries of allow_warnings that could settle a guessed unit before engine 19:
// those for a file, a column, or the guess itself.
var guessEntry = regexp.MustCompile(`^file:([^:]*(:[^:]+)?|.*:no_unit(=[^:]*)?)$`)

// guessableUnits are the assumptions that can state such a guess.
var guessableUnits = strings.Fields(`loss=percent loss=fraction tq=percent bandwidth=Mbit/s bandwidth=bit/s
	uplink=Mbit/s uplink=bit/s downlink=Mbit/s downlink=bit/s`)

// checker validates a completed scenario, and returns its mesh or nil.
type checker = func(*schema.Scenario, *schema.Report) *Mesh

// MigrateGuesses replaces each entry of allow_warnings that accepts a guessed unit by the assumption that states it.
// The entry's text isn't enough: it may lack the unit, the file may have changed since, and an assumption also reaches
// numbers that were read in another unit. An assumption therefore counts only if the reading is the same.
// If none does, as for a column that mixes units, the scenario keeps the reading that it has accepted.
func MigrateGuesses(s *schema.Scenario, check checker) {
	s.UndoMigratedGuesses()
	entries := slices.DeleteFunc(slices.Clone(s.AllowWarnings), func(entry string) bool { return !guessEntry.MatchString(entry) })
	if len(entries) == 0 {
		return
	}
	current := readWith(s, check)
	for _, guess := range current.guesses {
		name := warnname.OfFile(guess.File, guess.Key, guess.Mistake)
		entry := cmp.Or(warnname.Accepting(entries, name), warnname.Accepting(entries, warnname.WithGuess(name, guess.Guess)))
		if entry == "" {
			continue
		}
		if word, stated := current.assumptionFor(guess, s, check); word != "" {
			s.MigrateGuess(entry, word)
			current = stated
		} else {
			s.Origin().MixedUnits = append(s.Origin().MixedUnits, name)
		}
	}
}

// assumptionFor returns the assumption that settles one guess and changes no value, or "", and the reading with it.
func (read guessedReading) assumptionFor(guess diagnostic.Diagnostic, s *schema.Scenario, check checker) (string, guessedReading) {
	for _, unit := range guessableUnits {
		if guess.Guess != "" && !strings.HasSuffix(strings.ToLower(unit), "="+guess.Guess) {
			continue
		}
		word := filepath.Base(guess.File) + ":" + unit
		if filepath.Ext(guess.File) == "" { // an assumption can't name such a file
			word = unit
		}
		stated := readWith(s, check, word)
		settlesOnlyIt := len(stated.guesses) == len(read.guesses)-1 && !slices.Contains(stated.guesses, guess)
		if settlesOnlyIt && reflect.DeepEqual(stated.values, read.values) {
			return word, stated
		}
	}
	return "", read
}

// guessedReading is what a scenario takes from its files if it accepts all guesses.
type guessedReading struct {
	values  []any                   // nil if the scenario is invalid
	guesses []diagnostic.Diagnostic // the units that it would have to state; only their names are set
}

// readWith reads a scenario's files with further assumptions. It embeds them in a copy, which makes it accept all guesses.
func readWith(s *schema.Scenario, check checker, words ...string) (read guessedReading) {
	c := s.Clone()
	c.Assume = append(c.Assume, words...)
	c.Origin().Parsed = &schema.Parsed{}
	for _, file := range tableReferences(s) {
		if data, err := ReadFile(s, file.Name); err == nil { // errors are reported where the file is used
			c.Embed(file.Name, data)
		}
	}
	Complete(c)
	r := c.NewReport()
	m := check(c, r)
	if m == nil {
		return guessedReading{}
	}
	for _, p := range r.Problems {
		if isGuessedUnit(p) {
			read.guesses = append(read.guesses, diagnostic.Diagnostic{File: p.File, Key: p.Key, Mistake: p.Mistake, Guess: p.Guess})
		}
	}
	read.values = []any{m.Nodes, m.Links, m.parallel, m.Contacts, m.recorded, c.Traffic}
	return read
}
