package tally

import (
	"maps"
	"slices"
	"strconv"

	"meshsim/internal/output/human"
	"meshsim/scenarios/run"
)

// IdleFaults says of each fault, by name, whether it had no effect in any run so far.
type IdleFaults map[string]bool

// Add includes a run that had some faults, of which some were idle.
func (all *IdleFaults) Add(seen IdleFaults) {
	if *all == nil {
		*all = IdleFaults{}
	}
	for name, isIdle := range seen {
		wasIdle, isKnown := (*all)[name]
		(*all)[name] = isIdle && (wasIdle || !isKnown)
	}
}

// IdleFaultsOf returns the faults of one run.
func IdleFaultsOf(r *run.Result) IdleFaults {
	all := IdleFaults{}
	for _, f := range r.Faults {
		all[f.Name] = f.Vacuous
	}
	return all
}

// Names returns the sorted names of the faults that never had an effect.
func (all IdleFaults) Names() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(name string) bool { return !all[name] })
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
