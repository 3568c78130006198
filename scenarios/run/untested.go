package run

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/internal/text/warnname"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/outage"
)

// Untested is a reason why a run is vacuous although its checks may hold. Traces store it.
type Untested = diagnostic.Untested

// VerdictWith returns the verdict of a run whose checks have a verdict, given what it left untested.
func VerdictWith(ofChecks string, untested []Untested) string {
	if ofChecks == Passed && len(untested) > 0 {
		return Vacuous
	}
	return ofChecks
}

// RestoreUntested gives the rerun of a trace what the recorded run left untested.
func RestoreUntested(rerun *Result, recorded []Untested) {
	if len(recorded) > 0 {
		rerun.Untested = recorded
		rerun.setVerdict()
	}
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

// judgeActivity lists the entries that acted, and those that should have.
// A stored record has to show its failure, whatever else it holds.
func (r *execution) judgeActivity(res *Result) {
	s := r.Scenario
	isRecord := s.Record != nil || s.Origin().Reloaded
	isPartial := !res.ReachedEnd || r.Options.WithoutFaults || r.Options.Omit != nil
	if isRecord || isPartial {
		return
	}
	sight := r.sightOfChecks(res)
	r.judgeFaults(res, sight)
	r.judgeCoverage(res)
	r.judgeAdversaries(res, sight)
	r.judgeTraffic(res)
	r.judgeActions(res)
}

// sight says how long the user's checks can see the effects of a fault or an attack.
type sight struct {
	onlyTraffic bool // they can see them only in the fate of measured messages
	hasMessages bool
	lastMessage time.Duration // after this time, nothing could change the fate of a measured message
}

func (r *execution) sightOfChecks(res *Result) sight {
	hasHosts := r.commands != nil || assemble.HasHosts(r.Scenario)
	hasOtherChecks := r.Options.CallerChecks || len(r.config.Checks) > 0 || hasHosts
	t := &res.Metrics.Traffic
	v := sight{
		onlyTraffic: !hasOtherChecks && r.expects.ReadsOnlyTraffic(),
		hasMessages: t.Sent+t.Unsent > 0,
		lastMessage: time.Duration(r.world.Metrics().LastOutcome()),
	}
	if t.InFlight > 0 || t.Requests.Answered < t.Requests.Sent {
		v.hasMessages = true
		v.lastMessage = r.Scenario.Duration
	}
	return v
}

// misses reports whether no check can see what begins at a time.
func (v sight) misses(begins time.Duration) bool {
	return v.onlyTraffic && (!v.hasMessages || begins > v.lastMessage)
}

func (v sight) whyMissed(begins time.Duration) string {
	return fmt.Sprintf("it begins at %s, after the last measured message (%v), and all expectations read only traffic; "+
		"start it earlier, or let the traffic last longer", schema.FormatDuration(begins), v.lastMessage.Round(time.Microsecond))
}

// firstOutage returns when a fault first changes anything. A fault such as churn may have been active before.
func (r *execution) firstOutage(f FaultResult) time.Duration {
	i := slices.IndexFunc(r.Faults, func(drawn world.Fault) bool { return drawn.Name == f.Name })
	if i < 0 || len(r.Faults[i].Outages) == 0 {
		return time.Duration(f.AtNS)
	}
	first := slices.MinFunc(r.Faults[i].Outages, func(a, b world.Outage) int { return cmp.Compare(a.At, b.At) })
	return time.Duration(first.At)
}

func (r *execution) judgeFaults(res *Result, sight sight) {
	s := r.Scenario
	for _, f := range res.Faults {
		name := idlePrefix + f.Name
		if s.Origin().EachFailure != nil && outage.IsFailureFault(f.Name) {
			name = idleFailure
		}
		i := slices.IndexFunc(s.Faults, func(written schema.Fault) bool { return written.Name == f.Name })
		isWritten := i >= 0 && !isGenerated(s, &s.Faults[i])
		lacksLinks := isWritten && f.Effect.Uncertain && r.whyLinksAreAbsent(&s.Faults[i]) != "" // then it changed nothing
		isSpare := i >= 0 && s.Faults[i].Parallel == schema.SpareLink                            // it is meant to change nothing
		hadEffect := isSpare || !f.Vacuous && !lacksLinks
		begins := r.firstOutage(f)
		u := Untested{Name: name, Key: schema.ElementPath("fault", i)}
		switch {
		case hadEffect && !sight.misses(begins):
			res.Acted = append(res.Acted, name)
		case !isWritten:
		case !hadEffect:
			u.What = fmt.Sprintf("fault %q never acted", f.Name)
			u.Why = r.whyFaultIsIdle(i)
			res.addUntested(u)
		case sight.hasMessages: // otherwise the checks themselves say that they had nothing to read
			u.What = fmt.Sprintf("fault %q reached no check", f.Name)
			u.Why = sight.whyMissed(begins)
			res.addUntested(u)
		}
	}
	res.poolFailure()
}

// idleFailure is the name that all faults of [each_failure] share in Acted and Untested.
const idleFailure = idlePrefix + schema.FailureFault

// poolFailure judges the members of a failure as one fault, which has acted if any of them has.
func (r *Result) poolFailure() {
	isJudged := slices.Contains(r.Acted, idleFailure)
	r.Untested = slices.DeleteFunc(r.Untested, func(u Untested) bool {
		isRedundant := isJudged && u.Name == idleFailure
		isJudged = isJudged || u.Name == idleFailure
		return isRedundant
	})
}

func (r *execution) judgeAdversaries(res *Result, sight sight) {
	for i := range res.Adversaries {
		a, key := &res.Adversaries[i], schema.ElementPath("adversary", i)
		hasActed := r.hasActed(i, a)
		begins := r.Scenario.Adversaries[i].Begins()
		u := Untested{Name: idlePrefix + key, Key: key}
		switch {
		case hasActed && sight.hasMessages && sight.misses(begins):
			u.What = fmt.Sprintf("%s (%s) reached no check", key, a.Behaviour)
			u.Why = sight.whyMissed(begins)
			res.addUntested(u)
		case hasActed:
			res.Acted = append(res.Acted, u.Name)
		case !res.acceptsCause(a):
			u.What = fmt.Sprintf("%s (%s) never acted", key, a.Behaviour)
			u.Why = r.whyAdversaryIsIdle(i, a)
			res.addUntested(u)
		}
	}
}

// lateRows is the name by which stored files accept the late rows of any table of flows that has settings.
const lateRows = "scenario:traffic.start:after_end"

// judgeTraffic treats the rows of a table of flows as one entry, even if each has become an entry of its own.
func (r *execution) judgeTraffic(res *Result) {
	s := r.Scenario
	begins := map[string]time.Duration{} // by the name that the user wrote
	for _, source := range r.config.Sources {
		e := entryOf(source, r.config.Duration)
		name := s.WrittenTraffic(e.Name)
		for _, w := range e.Windows {
			if earliest, found := begins[name]; !found || time.Duration(w.Start) < earliest {
				begins[name] = time.Duration(w.Start)
			}
		}
	}
	for i := range s.Traffic {
		name := s.WrittenTraffic(s.Traffic[i].Name)
		start, found := begins[name]
		if !found {
			continue
		}
		delete(begins, name) // a table's first row has the table's index
		key := schema.ElementPath("traffic", i)
		isRow := name != s.Traffic[i].Name
		if why := r.whyTooLate(start); why == "" {
			res.Acted = append(res.Acted, idlePrefix+key)
		} else if !isRow || !slices.Contains(res.allowWarnings, lateRows) {
			res.addUntested(Untested{Name: idlePrefix + key, Key: key, What: fmt.Sprintf("traffic %q never began", name), Why: why})
		}
	}
}

func (r *execution) judgeActions(res *Result) {
	for i := range r.Scenario.Actions {
		a, key := &r.Scenario.Actions[i], schema.ElementPath("action", i)
		kind := schema.KindName(a.Kind)
		u := Untested{Name: idlePrefix + key, Key: key, What: fmt.Sprintf("%s (%s) never happened", key, kind)}
		switch {
		case a.At > r.Scenario.Duration: // at_end sees an action of the last instant
			u.Why = r.whyTooLate(a.At)
			res.addUntested(u)
		case r.world.MissedActions(kind, clock.Time(a.At)):
			u.Why = fmt.Sprintf("its node was down at %s; choose another time or node", schema.FormatDuration(a.At))
			res.addUntested(u)
		default:
			res.Acted = append(res.Acted, u.Name)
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

// nameByKey matches the other entries of allow_warnings that accept an idle entry, which were the names of warnings.
// Its group is the entry's key.
var nameByKey = regexp.MustCompile(`^scenario:(\w+\[\d+\])(?:\.at|\.start|\.file|\.nodes|\.links\[\d+\])?` +
	`(?::(?:after_end|late_flows|sends_nothing|idle|idle_with_seed|never_forwards|nothing_to_replay|absent_link|no_handshakes))?$`)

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
