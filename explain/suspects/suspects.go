// Package suspects lists the entries in which a scenario and its map differ from a reference, and undoes them.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// The reference is an earlier copy of the scenario ([Since]), or else what is usual ([Unusual]).
// Package fixes searches for the fewest undoings that make a run pass.
package suspects

import (
	"cmp"
	"fmt"
	"slices"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// Kind is what a suspect is about.
type Kind int

// The kinds of suspects.
const (
	Setting     Kind = iota // a key, or a whole entry of a list
	Link                    // a link of the map, or one of its values
	File                    // the content of a file that the scenario names
	WholeMap                // the file of a map whose links are suspects too
	Disturbance             // a fault, an adversary or an action
	Question                // an expectation or the duration; undoing it changes what is asked
)

// Suspect is an entry that differs from the reference.
type Suspect struct {
	Kind Kind
	Name string    // a key such as "traffic[2].size", or the ends of a link
	Ends [2]string // the ids of a link's nodes
	File string    // where the user can change it; "" if that is unknown
	Line int

	// Now and Reference are values in TOML, or descriptions. "" means that the entry is absent.
	Now, Reference string
	Property       string // the key of a link's value, the header of a cell, or WholeRow; "" for a whole link

	// Doubt is set if the reference is merely usual, and so not the right value. It says what looks wrong.
	Doubt string

	// Surprise is the factor by which an unusual value exceeds the usual one.
	Surprise float64

	editKeys  func(table map[string]any)
	editLinks func(*network)
	rows      *rowChanges // of rowEdits
	rowEdits  []rowEdit
}

// Place returns the file and line, or "".
func (s *Suspect) Place() string {
	if s.Line > 0 {
		return fmt.Sprintf("%s:%d", s.File, s.Line)
	}
	return s.File
}

// IsOfFile reports whether a suspect is a file's content, and not the key that names it.
func (s *Suspect) IsOfFile() bool { return s.Kind == File || s.Kind == WholeMap && s.Reference == "" }

// list collects the suspects of one scenario.
type list struct {
	all      []*Suspect
	scenario *schema.Scenario

	// table has the scenario's keys if the suspects must find their entries in shrunk scenarios too. It is otherwise nil.
	table map[string]any
}

// Undo returns a scenario without some of its differences. Such a mixture may be invalid.
// The suspects of Unusual also apply to shrunk forms of their scenario.
func Undo(scenario *schema.Scenario, chosen []*Suspect) (*schema.Scenario, error) {
	isOfMap := func(s *Suspect) bool { return s.editLinks != nil }
	restoresMap := slices.ContainsFunc(chosen, func(s *Suspect) bool { return s.Kind == WholeMap })
	undone, err := load.With(scenario, schema.WithEdit(func(table map[string]any) {
		var rows *rowChanges
		var edits []rowEdit
		for _, s := range chosen {
			if s.editKeys != nil {
				s.editKeys(table)
			}
			rows, edits = cmp.Or(s.rows, rows), append(edits, s.rowEdits...)
		}
		if rows != nil && !restoresMap {
			rows.undo(table, edits)
		}
		settle(table)
	}))
	if err != nil || restoresMap || !slices.ContainsFunc(chosen, isOfMap) {
		return undone, err
	}
	links, err := networkOf(undone)
	if err != nil {
		return nil, err
	}
	for _, s := range chosen {
		if isOfMap(s) {
			s.editLinks(links)
		}
	}
	return links.writtenInto(undone)
}
