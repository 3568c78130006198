package cli

import "strings"

// Scripts parse the output of -q, so its wording is frozen, while the wording for people may
// change. TestQuietOutputIsFrozen pins it.

// wording returns the frozen form of a text under -q, and the plain form otherwise.
func (p *printer) wording(frozen, plain string) string {
	if p.quiet {
		return frozen
	}
	return plain
}

// comparisonWording is wording for the notes and causes of a comparison, which the packages
// rerun and trace write in their plain form.
func (p *printer) comparisonWording(plain string) string {
	return p.wording(frozenComparison.Replace(plain), plain)
}

var frozenComparison = strings.NewReplacer(
	"one recording ends early, at event", "a record ends early; everything is the same up to event",
	"; the runs are identical up to that event", ", its last",
	"this run completed", "this run reached its end",
	"use meshsim check to test whether the runs", "the command check says whether its runs",
	" and earlier events", ", and further back",
)
