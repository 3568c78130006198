package tally

import (
	"slices"
	"strconv"

	"meshsim/internal/text/human"
	"meshsim/scenarios/run"
)

// IdleFaults returns the sorted names of the faults that had no effect in a run, whether or not they had to.
func IdleFaults(r *run.Result) (names []string) {
	for _, f := range r.Faults {
		if f.Vacuous {
			names = append(names, f.Name)
		}
	}
	slices.Sort(names)
	return names
}

// DescribeIdle says that some faults had no effect, or returns "" if there are none.
func DescribeIdle(names []string) string {
	const maxNames = 5
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, strconv.Quote(name))
	}
	switch len(names) {
	case 0:
		return ""
	case 1:
		return "fault " + quoted[0] + " had no effect"
	}
	return "faults " + human.List(quoted, maxNames) + " had no effect"
}
