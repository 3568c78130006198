package tally

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/scenarios/schema"
)

// Judged says when a campaign that judges recovery checked one condition of an expectation.
type Judged struct {
	Index   int    `json:"index"` // among all conditions of the scenario
	Name    string `json:"name"`  // of the expectation
	Expr    string `json:"expr"`
	FromNS  int64  `json:"from_ns"` // 0 if it was checked as written
	UntilNS int64  `json:"until_ns"`

	// SettledUntilNS is when a run may end instead, if its routes have settled at FromNS. It is 0 if none ends sooner.
	SettledUntilNS int64 `json:"settled_until_ns,omitempty"`

	AtEnd         bool `json:"at_end,omitempty"`         // it was checked at UntilNS, whatever its form
	WithoutFaults bool `json:"without_faults,omitempty"` // no run with generated faults checked it
	Untested      bool `json:"untested,omitempty"`       // that makes the campaign vacuous

	Why   string `json:"why,omitempty"`  // it wasn't postponed, although it may concern service
	Hint  string `json:"hint,omitempty"` // about a postponed condition
	Seeds int    `json:"seeds"`          // that checked it this way

	IsAsIntended bool `json:"-"` // few users would expect it to be postponed, so a summary can omit Why
}

// MergeJudged adds the counts of other seeds. The result does not depend on the order of seeds.
func MergeJudged(all, others []Judged) []Judged {
	for _, other := range others {
		i, found := slices.BinarySearchFunc(all, other, func(a, b Judged) int {
			return cmp.Or(a.Index-b.Index, strings.Compare(a.Why, b.Why), cmp.Compare(a.UntilNS, b.UntilNS))
		})
		if found {
			all[i].Seeds += other.Seeds
		} else {
			all = slices.Insert(all, i, other)
		}
	}
	return all
}

// DescribeJudged returns a line for each condition of a campaign with the given number of seeds.
func DescribeJudged(all []Judged, seeds int) (lines []string) {
	format := func(ns int64) string { return schema.FormatDuration(time.Duration(ns)) }
	for _, j := range all {
		line := "checked as written"
		if j.WithoutFaults {
			line = "checked only without generated faults"
		}
		if j.AtEnd {
			line = "checked at " + format(j.UntilNS) + ", counted from the start"
		}
		if j.FromNS > 0 {
			until := " to " + format(j.UntilNS)
			if j.SettledUntilNS > 0 {
				until = " until between " + format(j.SettledUntilNS) + " and " + format(j.UntilNS)
			}
			line = "checked only after recovery, from " + format(j.FromNS) + until
		}
		if j.Seeds < seeds {
			line += fmt.Sprintf(", in %d of %d seeds", j.Seeds, seeds)
		}
		line += ": " + strings.Join(strings.Fields(j.Expr), " ")
		if note := cmp.Or(j.Why, j.Hint); note != "" {
			line += " (" + note + ")"
		}
		lines = append(lines, line)
	}
	return lines
}
