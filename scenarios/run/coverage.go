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

// judgeCoverage lists the expectations that their faults have tested, and those that they missed. A fault may miss one
// expectation if it hits another, as in "flow a fails over, and b is unaffected".
// It needs the result of judgeFaults.
func (r *execution) judgeCoverage(res *Result) {
	origin := r.Scenario.Origin()
	isSelectedFailure := func() bool { return origin.EachFailure != nil && len(r.Mesh.SelectedFailures(origin.EachFailure)) == 1 }
	hasGeneratedFaults := origin.WrittenFaults != nil && len(r.Scenario.Faults) > len(origin.WrittenFaults)
	hasActed := func(fault string) bool { return slices.Contains(res.Acted, idlePrefix+fault) }
	stopped := len(r.config.Metrics.Stopped)
	stopsAllAdversaries := stopped > 0 && stopped == len(r.config.Dishonest)
	var vouching, ending []string
	for _, e := range res.Expectations {
		if c := e.Coverage; c != nil {
			ending = append(ending, c.Ending...)
			vouching = append(vouching, c.Vouches...)
		}
	}
	uses := map[string]int{}
	for i, e := range res.Expectations {
		name := untimedPrefix + e.Name
		uses[e.Name]++
		if n := uses[e.Name]; n > 1 { // a tally of many runs must tell them apart, but the plain name accepts them all
			name += ":" + strconv.Itoa(n)
		}
		c := e.Coverage
		if e.Verdict == expect.Failed { // a check that failed was tested
			res.Acted = append(res.Acted, name)
			continue
		}
		if e.NeedsAdversary && e.Verdict == expect.Vacuous && stopsAllAdversaries {
			const why = "the failure stops every adversary before it acts"
			res.Expectations[i].Verdict, res.Expectations[i].Note = expect.Passed, "not tested, since "+why
			what := fmt.Sprintf("the expectation %q was not tested", e.Name)
			res.addUntested(Untested{Name: name, Key: schema.ElementPath("expect", i), What: what, Why: why})
			continue
		}
		if e.NeedsAdversary && e.Verdict == expect.Passed && c == nil {
			res.Acted = append(res.Acted, name)
		}
		if c == nil || hasGeneratedFaults && !c.IsNamed && !c.IsOfAll { // its time wasn't chosen for them, and may not be the user's
			continue
		}
		faults := r.faultsThatMustHit(c, ending)
		switch {
		case len(faults) == 0, containsAny(c.HitBy, faults):
			res.Acted = append(res.Acted, name)
		case containsAny(vouching, faults):
			res.Acted = append(res.Acted, name)
			if origin.EachFailure == nil { // there, most failures miss most checks
				note := describeFaults(faults) + " hit another check, but not this one"
				res.Expectations[i].Note = strings.TrimPrefix(e.Note+"; "+note, "; ")
			}
		case !slices.ContainsFunc(faults, hasActed): // an idle fault has its own entry
		case slices.ContainsFunc(faults, outage.IsFailureFault) && isSelectedFailure():
		default:
			what := fmt.Sprintf("%s missed the expectation %q", describeFaults(faults), e.Name)
			res.addUntested(Untested{Name: name, Key: schema.ElementPath("expect", i), What: what, Why: c.Missed})
		}
	}
}

// faultsThatMustHit returns the faults of which one must hit. A permanent failure is what tests a failover, so a short
// fault can't make up for its miss. One that is among ending leaves nothing to fail over.
func (r *execution) faultsThatMustHit(c *expect.Coverage, ending []string) []string {
	faults := slices.DeleteFunc(slices.Clone(c.Faults), r.isClockSkew)
	isTemporary := func(fault string) bool { return !r.observer.Severity(fault).IsFailure() }
	needsFailover := func(fault string) bool { return !isTemporary(fault) && !slices.Contains(ending, fault) }
	if slices.ContainsFunc(faults, needsFailover) {
		return slices.DeleteFunc(faults, isTemporary)
	}
	return faults
}

// isClockSkew reports whether a fault only sets clocks wrong, which interrupts nothing.
func (r *execution) isClockSkew(fault string) bool {
	return slices.ContainsFunc(r.Scenario.Faults, func(f schema.Fault) bool {
		_, isSkew := f.Kind.(schema.ClockSkew)
		return isSkew && f.Name == fault
	})
}

func containsAny(list, wanted []string) bool {
	return slices.ContainsFunc(wanted, func(name string) bool { return slices.Contains(list, name) })
}

// describeFaults names some faults, as in: faults "a" and "b".
func describeFaults(faults []string) string {
	const maxNames = 3
	var names []string
	for _, fault := range faults {
		names = append(names, strconv.Quote(fault))
	}
	noun := "fault"
	if len(names) > 1 {
		noun = "faults"
	}
	return noun + " " + human.List(names, maxNames)
}

// IsMiss reports whether an entry of Result.Untested is an expectation that its faults have missed.
func IsMiss(u Untested) bool { return strings.HasPrefix(u.Name, untimedPrefix) }

// ExcuseMisses accepts that the faults of a run missed its expectations. That is normal for one of the runs
// of [each_failure], since no route takes every link.
func ExcuseMisses(r *Result) {
	if slices.ContainsFunc(r.Untested, IsMiss) {
		r.Untested = slices.DeleteFunc(slices.Clone(r.Untested), IsMiss)
		r.setVerdict()
	}
}
