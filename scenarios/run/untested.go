package run

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"time"

	"meshsim/internal/text/warnname"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Untested is something that the user asked for, but that never happened, such as a fault that didn't act.
// It makes a result vacuous, so a result doesn't list it if allow_warnings accepts it.
type Untested struct {
	Name string `json:"name"`          // for allow_warnings
	Key  string `json:"key,omitempty"` // of the entry in the scenario, such as "fault[0]"
	What string `json:"what"`
	Why  string `json:"why"` // the reason and the way out
}

func (u Untested) String() string { return u.What + ": " + u.Advice() }

// Advice is Why, followed by the way to accept it.
func (u Untested) Advice() string {
	return fmt.Sprintf("%s; if that is intended, add %q to allow_warnings", u.Why, u.Name)
}

// VerdictOfChecks returns the verdict of a run's expectations and invariants alone. It is for callers with many runs,
// since a fault needs to act in only one of them, and for those that derive scenarios.
func VerdictOfChecks(r *Result) string {
	if r.Verdict != Vacuous || len(r.Untested) == 0 {
		return r.Verdict
	}
	return r.verdictOfChecks()
}

const idlePrefix = "idle:"

// IdleEntry returns the entry of allow_warnings that accepts a fault which never acts.
func IdleEntry(fault string) string { return idlePrefix + fault }

// judgeActivity lists the faults and adversaries that acted, and those that should have.
// A stored record has to show its failure, whatever else it holds.
func (r *execution) judgeActivity(res *Result) {
	s := r.Scenario
	isRecord := s.Record != nil || s.Origin().Reloaded
	isPartial := !res.ReachedEnd || r.Options.WithoutFaults || r.Options.Omit != nil
	if isRecord || isPartial {
		return
	}
	for _, f := range res.Faults {
		name := idlePrefix + f.Name
		i := slices.IndexFunc(s.Faults, func(written schema.Fault) bool { return written.Name == f.Name })
		isWritten := i >= 0 && !isGenerated(s, &s.Faults[i])
		lacksLinks := isWritten && f.Effect.Uncertain && r.whyLinksAreAbsent(&s.Faults[i]) != "" // then it changed nothing
		if !f.Vacuous && !lacksLinks {
			res.Acted = append(res.Acted, name)
		} else if isWritten {
			res.addUntested(Untested{
				Name: name, Key: schema.ElementPath("fault", i),
				What: fmt.Sprintf("fault %q never acted", f.Name), Why: r.whyFaultIsIdle(i),
			})
		}
	}
	for i := range res.Adversaries {
		a, key := &res.Adversaries[i], schema.ElementPath("adversary", i)
		if r.hasActed(i, a) {
			res.Acted = append(res.Acted, idlePrefix+key)
		} else if !res.acceptsCause(a) {
			res.addUntested(Untested{
				Name: idlePrefix + key, Key: key,
				What: fmt.Sprintf("%s (%s) never acted", key, a.Behaviour), Why: r.whyAdversaryIsIdle(i, a),
			})
		}
	}
}

// isGenerated reports whether a property test has drawn a fault.
func isGenerated(s *schema.Scenario, f *schema.Fault) bool {
	written := s.Origin().WrittenFaults
	return written != nil && !slices.ContainsFunc(written, func(w schema.Fault) bool { return w.At == f.At && w.Until == f.Until })
}

func (r *execution) hasActed(entry int, a *AdversaryResult) bool {
	hasForged := func(node sim.NodeID) bool { return r.HasForged(entry, node) }
	return a.Deceptions > 0 || a.Harm != trace.AttackImpact{} || slices.ContainsFunc(r.Adversaries(entry), hasForged)
}

// acceptsCause reports whether allow_warnings names the cause for which an adversary didn't act.
func (r *Result) acceptsCause(a *AdversaryResult) bool {
	acceptsPacing := len(a.HeldBack) > 0 && warnname.Allows(r.allowWarnings, "unsent_lies")
	return acceptsPacing || len(a.Replaced) > 0 && warnname.Allows(r.allowWarnings, "missing_features")
}

// nameByKey matches the other entries of allow_warnings that accept an idle fault or adversary. Its group is the key of that.
var nameByKey = regexp.MustCompile(`^scenario:(\w+\[\d+\])(?:\.at|\.start|\.nodes|\.links\[\d+\])?` +
	`(?::(?:after_end|idle|idle_with_seed|never_forwards|nothing_to_replay|absent_link|no_handshakes))?$`)

func (r *Result) addUntested(u Untested) {
	namesKey := func(entry string) bool {
		match := nameByKey.FindStringSubmatch(entry)
		return match != nil && match[1] == u.Key
	}
	if !warnname.Allows(r.allowWarnings, u.Name) && !slices.ContainsFunc(r.allowWarnings, namesKey) {
		r.Untested = append(r.Untested, u)
	}
}

func (r *execution) whyFaultIsIdle(index int) string {
	f := &r.Scenario.Faults[index]
	if why := r.whyTooLate(f.At); why != "" {
		return why
	}
	if why := r.whyLinksAreAbsent(f); why != "" {
		return why + "; choose another link"
	}
	hasOutages := func(drawn world.Fault) bool { return drawn.Name == f.Name && len(drawn.Outages) > 0 }
	if schema.RecursByItself(f.Kind) && !slices.ContainsFunc(r.Faults, hasOutages) {
		return "it had no outage with this seed; lengthen it, or make its outages more frequent"
	}
	return "nothing used what it changed; move it to where and when traffic flows"
}

// whyLinksAreAbsent returns "" unless a fault names only links that the run lacks.
func (r *execution) whyLinksAreAbsent(f *schema.Fault) string {
	field := reflect.ValueOf(f.Kind).FieldByName("Links")
	if !field.IsValid() {
		return ""
	}
	links, _ := reflect.TypeAssert[schema.LinkSet](field)
	return r.Mesh.WhyAbsent(links)
}

func (r *execution) whyAdversaryIsIdle(entry int, a *AdversaryResult) string {
	if why := r.whyTooLate(r.Scenario.Adversaries[entry].Begins()); why != "" {
		return why
	}
	switch {
	case len(a.Replaced) > 0:
		return "custom code replaces " + a.Replaced[0] + " and its behaviour; wrap NodeEnv.BuiltIn"
	case len(a.HeldBack) > 0:
		return "no lie of " + a.HeldBack[0] + " got its turn (trust.pacing); lengthen the attack or the run"
	}
	return cmp.Or(validate.WhyIdle(r.Scenario, r.Mesh, entry), "it had no chance to misbehave; move it to where and when traffic flows")
}

func (r *execution) whyTooLate(begins time.Duration) string {
	if begins < r.Scenario.Duration {
		return ""
	}
	return fmt.Sprintf("it begins at %s, but the run ends at %s; start it earlier, or lengthen duration",
		schema.FormatDuration(begins), schema.FormatDuration(r.Scenario.Duration))
}
