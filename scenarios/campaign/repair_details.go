package campaign

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/effective"
	"meshsim/internal/output/human"
	"meshsim/scenarios"
	"meshsim/scenarios/internal/control"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

const (
	maxDetails     = 3 // the largest number of changes that are described one by one
	maxDetailBytes = 100
)

// Details says what the repair replaces: one line for each part that it removes, and for each setting that it changes.
func (r *Repair) Details() []string { return r.details }

// WhyNoFix says why a repair with OnlyCause is no fix. It returns "" if that is unknown.
func (r *Repair) WhyNoFix() string { return r.whyNoFix }

// detailsOf describes the parts of s that a repair changes.
func detailsOf(s *scenarios.Scenario, repair control.Repair) (lines []string) {
	if len(repair) > maxDetails {
		return nil
	}
	for _, change := range repair {
		switch change.Kind {
		case control.Fault:
			lines = append(lines, faultDetail(s, change))
		case control.Adversary:
			lines = append(lines, adversaryDetail(s, change))
		case control.Link:
			lines = append(lines, linkDetail(s, change))
		case control.Setting:
			lines = append(lines, settingDetail(s, repair.Of(s), change)) // a default may follow another changed key
		}
	}
	return slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}

// faultDetail says what a fault is, since its name may be generated.
func faultDetail(s *scenarios.Scenario, change control.Change) string {
	i := slices.IndexFunc(s.Faults, func(f schema.Fault) bool { return f.Name == change.Name })
	if i < 0 {
		return ""
	}
	f := &s.Faults[i]
	text := fmt.Sprintf("%q is the %s %s", f.Name, schema.KindName(f.Kind), edit.Period(f.At, f.Until, f.Every))
	if keys := edit.FaultKeys(f); keys != "" {
		text += ": " + human.ClipBytes(keys, maxDetailBytes)
	}
	return text
}

// adversaryDetail spells out the generated name of an adversary.
func adversaryDetail(s *scenarios.Scenario, change control.Change) string {
	parts := control.Parts(s)[len(s.Faults):][:len(s.Adversaries)]
	isNamed := func(part control.Change) bool { return part.Name == change.Name }
	i := slices.IndexFunc(parts, isNamed)
	if i < 0 || slices.ContainsFunc(parts[i+1:], isNamed) {
		return ""
	}
	a := &s.Adversaries[i]
	nodes := human.ClipBytes(cmp.Or(edit.Attackers(a), "random nodes"), maxDetailBytes)
	return fmt.Sprintf("the scenario gives %s the behaviour %q %s", nodes, schema.KindName(a.Behaviour), edit.AttackPeriod(a))
}

// linkDetail lists the values of a link that a change removes.
func linkDetail(s *scenarios.Scenario, change control.Change) string {
	if change.Value != "" {
		return ""
	}
	before, after := control.WrittenValues(s), control.WrittenValues(control.Repair{change}.Of(s))
	var removed []string
	for _, key := range slices.Sorted(maps.Keys(before)) {
		if after[key] == "" {
			removed = append(removed, key+" = "+before[key])
		}
	}
	if removed == nil {
		return ""
	}
	return "the scenario sets " + human.ClipBytes(strings.Join(removed, ", "), maxDetailBytes)
}

// settingDetail gives the value that a setting has in s, and its default if the change returns to that.
func settingDetail(s, repaired *scenarios.Scenario, change control.Change) string {
	old := human.ClipBytes(valueOf(s, change.Name), maxDetailBytes)
	switch {
	case old == "":
		return ""
	case control.WrittenValues(s)[change.Name] == "":
		return fmt.Sprintf("the scenario uses the default, %s = %s", change.Name, old)
	}
	text := fmt.Sprintf("the scenario sets %s = %s", change.Name, old)
	if fallback := valueOf(repaired, change.Name); fallback != "" && change.Value == "" {
		text += ", and the default is " + fallback
	}
	return text
}

// valueOf returns the value that a run uses for a key, in TOML. That is "" if the key is omitted and has no default value.
func valueOf(s *scenarios.Scenario, key string) string {
	for _, k := range edit.Settings(effective.Explicit((*schema.Scenario)(s))) {
		if k.Key == key && k.HasValue() {
			return schema.FormatValue(reflect.Indirect(k.Value))
		}
	}
	return ""
}

// whyNoFix explains the result of control.Search.OnlyNamesCause.
func whyNoFix(c *control.Search, t control.Trial) string {
	var names []string
	for _, change := range c.Undeployable(t.Repair) {
		names = append(names, change.Name)
	}
	switch {
	case len(names) == len(t.Repair):
		return "the change above is no fix, since it assumes a better network, lifts a real limit or evades the check"
	case len(names) > 0:
		return "changing " + strings.Join(names, " and ") + " is no fix, since that assumes a better network, lifts a real limit or evades the check"
	case c.Recorded != nil:
		return ""
	}
	return "the change above is no fix, since it harms something else or only hides the problem"
}
