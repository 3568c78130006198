package run

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/scenarios/schema"
	"meshsim/verdict/expect"
	"meshsim/verdict/outage"
)

// untimedPrefix begins the name of an expectation that no fault has tested.
const untimedPrefix = "untimed_failover:"

// judgeCoverage lists the expectations that their faults have tested, and those that they missed.
// It needs the result of judgeFaults.
func (r *execution) judgeCoverage(res *Result) {
	origin := r.Scenario.Origin()
	isSelectedFailure := func() bool { return origin.EachFailure != nil && len(r.Mesh.SelectedFailures(origin.EachFailure)) == 1 }
	hasGeneratedFaults := origin.WrittenFaults != nil && len(r.Scenario.Faults) > len(origin.WrittenFaults)
	hasActed := func(fault string) bool { return slices.Contains(res.Acted, idlePrefix+fault) }
	uses := map[string]int{}
	for i, e := range res.Expectations {
		name := untimedPrefix + e.Name
		uses[e.Name]++
		if n := uses[e.Name]; n > 1 { // a tally of many runs must tell them apart, but the plain name accepts them all
			name += ":" + strconv.Itoa(n)
		}
		c := e.Coverage
		switch {
		case e.Verdict == expect.Failed: // a check that failed was tested
			res.Acted = append(res.Acted, name)
		case c == nil:
		case hasGeneratedFaults && !c.IsNamed && !c.IsOfAll: // its time wasn't chosen for them, and may not be the user's
		case c.Missed == "":
			res.Acted = append(res.Acted, name)
		case !slices.ContainsFunc(c.Faults, hasActed): // an idle fault has its own entry
		case slices.ContainsFunc(c.Faults, outage.IsFailureFault) && isSelectedFailure():
		default:
			res.addUntested(Untested{Name: name, Key: schema.ElementPath("expect", i), What: describeMiss(e), Why: c.Missed})
		}
	}
}

func describeMiss(e expect.Result) string {
	const maxNames = 3
	var names []string
	for _, fault := range e.Coverage.Faults {
		names = append(names, strconv.Quote(fault))
	}
	noun := "fault"
	if len(names) > 1 {
		noun = "faults"
	}
	return fmt.Sprintf("%s %s missed the expectation %q", noun, human.List(names, maxNames), e.Name)
}

// ExcuseMisses accepts that the faults of a run missed its expectations. That is normal for one of the runs
// of [each_failure], since no route takes every link.
func ExcuseMisses(r *Result) {
	isMiss := func(u Untested) bool { return strings.HasPrefix(u.Name, untimedPrefix) }
	if slices.ContainsFunc(r.Untested, isMiss) {
		r.Untested = slices.DeleteFunc(slices.Clone(r.Untested), isMiss)
		r.setVerdict()
	}
}
