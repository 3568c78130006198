package sharedstate

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/rerun"
	"meshsim/scenarios/schema"
)

// Repeated is the outcome of a second run in the same process.
type Repeated struct {
	Digest string // "" if the run crashed
	Cause  string // why it probably differs from the first run; "" if it doesn't differ
}

// RepeatHosts runs a scenario with hosts again in this process, and compares it with the first
// run. That reveals package-level state, unless the hosts of each run get a new process. It
// returns nil if the scenario has no hosts.
func RepeatHosts(s *schema.Scenario, o scenarios.Options, first *scenarios.Result) (*Repeated, error) {
	if !assemble.HasHosts(s) {
		return nil, nil
	}
	hint := assemble.DifferenceHint(o.Code().Over(assemble.CodeOf(s)).Hosts)
	r, err := rerun.RunToEnd(s, o)
	if crash, ok := errors.AsType[*scenarios.Crash](err); ok {
		return &Repeated{Cause: "only the second run crashed: " + crash.Error() + "; " + hint}, nil
	}
	if err != nil {
		return nil, err
	}
	what := ReportDifference(first, r)
	switch {
	case r.HostFailure != nil && first.HostFailure == nil:
		what = "only the second run failed: " + r.HostFailure.Error()
	case r.Digest != first.Digest:
		what = "a second run differs"
	case what != "":
		what = "a second run has the same digest, but " + what
	default:
		return &Repeated{Digest: r.Digest}, nil
	}
	return &Repeated{r.Digest, what + "; " + hint}, nil
}

// ReportDifference describes the first reported number or file that differs between two runs, or returns
// "". Neither is part of the digest. Files are compared only if the runs had Options.HashFiles.
func ReportDifference(first, second *scenarios.Result) string {
	if what := firstMismatch(reportsOf(first), reportsOf(second)); what != "" {
		return what
	}
	if what := firstMismatch(first.FileHashes, second.FileHashes); what != "" {
		return "the hash of the file " + what
	}
	return ""
}

// firstMismatch describes the first name whose value differs, or returns "".
func firstMismatch(a, b map[string]string) string {
	names := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(names)
	for _, name := range names {
		if a[name] != b[name] {
			return fmt.Sprintf("%s is %s instead of %s", name, cmp.Or(b[name], "missing"), cmp.Or(a[name], "missing"))
		}
	}
	return ""
}

// reportsOf returns the reported numbers of a run, by their names in expectations.
func reportsOf(r *scenarios.Result) map[string]string {
	all := map[string]string{}
	for node, reports := range r.Metrics.Programs {
		for name, value := range reports {
			all[fmt.Sprintf("program('%s').%s", node, name)] = strconv.FormatFloat(value, 'f', -1, 64)
		}
	}
	return all
}
