package recovery

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/netmodel/mobility"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/trace/metricdef"
	"meshsim/verdict/exprsyntax"
)

// Each function named doubtAbout… returns the reason to judge a condition as written, or "" if it finds none.

// doubtAboutNames explains a condition that doesn't ask for service, where users might think that it does.
func doubtAboutNames(text string) string {
	uses := exprsyntax.UsesIn(text)
	if slices.ContainsFunc(uses, func(use exprsyntax.Use) bool { return strings.HasPrefix(use.Name, "program()") }) {
		return "meshsim can't tell what a program's report measures"
	}
	for _, use := range uses {
		if service, _ := metricdef.ServiceOf(use.Name); service != metricdef.NoService {
			return "only a minimum that suits any length of the run, such as a ratio >= '90%', can be postponed; " +
				"an or may exempt only nodes that are down or send nothing"
		}
	}
	return ""
}

// plainReason explains a condition on traffic or service that is evidently meant to hold during faults.
// It returns "" for any other condition.
func plainReason(s *schema.Scenario, x *schema.Expect, text string) string {
	isOfTraffic := func(use exprsyntax.Use) bool { return strings.HasPrefix(metricdef.PathOf(use.Name), "traffic.") }
	switch {
	case !slices.ContainsFunc(exprsyntax.UsesIn(text), isOfTraffic) && doubtAboutNames(text) == "":
		return ""
	case effective.FollowsAllFaults(x, s.Faults):
		return `after = "*" allows for the faults itself`
	}
	return "it limits a total, a cost or an outage; only a minimum of service, such as traffic.availability >= '90%', can be postponed"
}

// doubtAboutForm applies to all conditions of an expectation.
func doubtAboutForm(s *schema.Scenario, x *schema.Expect, conditions []string) string {
	isRecurringCause := func(f schema.Fault) bool { return f.Name == x.After && f.Every > 0 }
	staysAsWritten := func(text string) bool { return !asksForService(text) || doubtAboutCondition(s, x, text) != "" }
	needsOneInstant := x.Eventually != "" || x.Within != ""
	switch {
	case x.While != "":
		return "the key while says when it applies"
	case x.After != "" && slices.ContainsFunc(s.Faults, isRecurringCause):
		return "it follows a recurring fault"
	case needsOneInstant && len(conditions) > 1 && slices.ContainsFunc(conditions, staysAsWritten):
		return "it must hold at the same instant as the expectation's other conditions"
	}
	return ""
}

func doubtAboutCondition(s *schema.Scenario, x *schema.Expect, text string) string {
	if longestWindow(text) > s.Duration {
		return "its window is longer than the run"
	}
	isContinuous := x.Always != "" || x.Stays != ""
	for _, use := range exprsyntax.UsesIn(text) {
		if isContinuous && strings.HasPrefix(use.Name, "trust") {
			return "trust and blocks that must always hold must survive faults"
		}
		if doubt := doubtAboutWorkload(s, use.Name); doubt != "" {
			return doubt
		}
	}
	return ""
}

// doubtAboutWorkload finds messages that a name counts, and that the extra time would lack. The other
// traffic would then hide their loss.
func doubtAboutWorkload(s *schema.Scenario, name string) string {
	for _, t := range s.Traffic {
		if !counts(name, &t) {
			continue
		}
		if t.File != "" || stopsEarly(&t, s.Duration) {
			return fmt.Sprintf("the traffic %q may end before the extra time (stop, count or file); "+
				"a stop or count that lets it last over 60 %% of the run would move with the end", t.Name)
		}
		if intervalOf(&t) > s.Duration/2 {
			return fmt.Sprintf("the traffic %q is too rare for the extra time", t.Name)
		}
	}
	for _, a := range s.Actions { // the traffic metrics don't count the message of submit
		if _, isClaim := a.Kind.(schema.Claim); isClaim && strings.HasPrefix(name, "claims.") {
			return "it counts the claim of an action, which doesn't recur in the extra time"
		}
		if strings.HasPrefix(name, "consent.") && validate.AsksForConsent(&schema.Scenario{Actions: []schema.Action{a}}) {
			return "it counts the request of an action, which doesn't recur in the extra time"
		}
	}
	return ""
}

// counts reports whether a name may count the messages of a traffic entry.
func counts(name string, t *schema.Traffic) bool {
	path := strings.Split(name, ".")
	if _, isClaims := t.Kind.(schema.Claims); isClaims {
		return path[0] == "claims"
	}
	if path[0] == "consent" {
		return validate.AsksForConsent(&schema.Scenario{Traffic: []schema.Traffic{*t}})
	}
	return isWorkload(t) && selects(name, t)
}

// selects reports whether a name is a metric of all traffic, or of an entry's own flow or class.
func selects(name string, t *schema.Traffic) bool {
	path := strings.Split(name, ".")
	excludes := func(group, member string) bool {
		i := slices.Index(path, group)
		return i >= 0 && !strings.HasPrefix(strings.Join(path[i+1:], "."), member+".")
	}
	isExcluded := excludes("flows", t.Name) || excludes("classes", t.Class)
	return slices.Contains(path, "traffic") && !isExcluded
}

// doubtAboutExtraTime checks that the network of a scenario in the stage AfterFaults is defined until its end.
func doubtAboutExtraTime(longer *schema.Scenario) string {
	const invalid = "the scenario isn't valid with extra time: "
	if _, err := run.Validate(longer); err != nil {
		return invalid + err.Error()
	}
	m, err := topology.New(longer)
	if err != nil {
		return invalid + err.Error()
	}
	end := clock.Time(longer.Duration)
	tooShort := " ends before " + schema.FormatDuration(longer.Duration) + "; extend it, or lower duration"
	if _, isPlanned := longer.Topology.Kind.(schema.ContactPlan); isPlanned {
		// A link that is up when the plan ends stays up, which doesn't make the plan longer.
		changesLater := func(c world.Contact) bool { return c.Start >= end || c.End >= end && c.End != clock.Never }
		if len(m.Contacts) > 0 && !slices.ContainsFunc(m.Contacts, changesLater) {
			return "the contact plan" + tooShort
		}
	}
	isRecorded := func(entry schema.Mobility) bool {
		_, ok := entry.Kind.(schema.MovementFile)
		return ok
	}
	lasts := func(track mobility.Track) bool { return len(track) > 0 && track[len(track)-1].T >= end }
	if slices.ContainsFunc(longer.Mobility, isRecorded) && !slices.ContainsFunc(m.Tracks, lasts) {
		return "the movement file" + tooShort
	}
	return ""
}
