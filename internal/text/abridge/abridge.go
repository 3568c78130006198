// Package abridge tells printers how to shorten an explanation. -q and --json print all of it.
package abridge

import (
	"slices"
	"strings"

	"meshsim/clock"
)

// Hints say how to shorten one explanation.
type Hints struct {
	Lead   string         // replaces the answer's first line, if that is a bare value for scripts
	Reason string         // the likeliest reason, which follows the answer's first line; may be empty
	Split  string         // how faults have split the mesh, which follows the answer; may be empty
	Cases  map[string]int // titles of the accounts that list similar cases, and how many of those are worth showing

	Gist     []string // the main facts of the accounts, for printers that omit those
	Examples []string // lines of the answer that introduce one case, and are useless without all of its lines
	InCheck  []string // lines of the answer that the report of the failed check states too

	exact []string // see KeepExact

	Needs    []string        // which faults the failure needs
	Sections []Section       // further accounts, which follow the others
	cleared  []string        // see Clear
	Hidden   map[uint64]bool // events that are worth showing only on request; see Hide
}

// Section is an account that only people see.
type Section struct {
	Title  string
	Events []Event
}

// Event is one line of a Section.
type Event struct {
	T      clock.Time
	Seq    uint64
	Text   string
	Causes []string
}

// Unseen returns the sections without the events that a printer has shown, and without those that an earlier
// section has. It adds their events to shown.
func (h Hints) Unseen(shown map[uint64]bool) (sections []Section) {
	for _, s := range h.Sections {
		s.Events = slices.DeleteFunc(slices.Clone(s.Events), func(e Event) bool { return e.Seq != 0 && shown[e.Seq] })
		for _, e := range s.Events {
			shown[e.Seq] = true
		}
		if len(s.Events) > 0 {
			sections = append(sections, s)
		}
	}
	return sections
}

// Hide marks an event that has no bearing on the failure, such as the begin of a fault that it doesn't need.
func (h *Hints) Hide(seq uint64) {
	if h.Hidden == nil {
		h.Hidden = map[uint64]bool{}
	}
	h.Hidden[seq] = true
}

// Clear marks causes of single events as faults that the failure doesn't need.
func (h *Hints) Clear(causes ...string) { h.cleared = append(h.cleared, causes...) }

const unneeded = " (the failure doesn't need this fault)"

// Label returns the line for a cause of a single event. Readers would take "cause" for that of the failure.
func (h Hints) Label(cause string) string {
	if slices.Contains(h.cleared, cause) {
		return "after " + cause + unneeded
	}
	return "cause: " + cause
}

// Limit sets how many steps of an account are worth showing.
func (h *Hints) Limit(title string, steps int) {
	if h.Cases == nil {
		h.Cases = map[string]int{}
	}
	h.Cases[title] = steps
}

// ForPeople returns the answer with what the hints add to it.
func (h Hints) ForPeople(answer []string) []string {
	lines := slices.Clone(answer)
	if h.Lead != "" {
		lines[0] = h.Lead
	}
	for i := range lines {
		for _, cause := range h.cleared {
			lines[i] = strings.ReplaceAll(lines[i], cause, cause+unneeded)
		}
	}
	if h.Reason != "" {
		lines = slices.Insert(lines, min(1, len(lines)), h.Reason)
	}
	if h.Split != "" {
		lines = append(lines, h.Split)
	}
	return lines
}
