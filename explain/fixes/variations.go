package fixes

import (
	"cmp"
	"iter"
	"reflect"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
)

const strategyKey = "routing.strategy"

// The priorities of keys, from the most promising on. The subject is the protocol that the expectation reads.
const (
	subjectChoices = iota
	subjectParameters
	otherParameters
	routingStrategy // tuning a protocol is a smaller change than replacing it
	otherSwitches
	environmentKeys
	numPriorities
)

// tunables returns the keys of the protocols in use, with their effective values, grouped by priority.
func (c *Search) tunables() (groups [numPriorities][]edit.Setting) {
	s := effective.Explicit(c.Scenario)
	aboutTrust := c.isAboutTrust()
	all := slices.DeleteFunc(Settings(s), func(k edit.Setting) bool {
		switch {
		case isEnvironment(k.Key):
			return k.IsDefault() && (k.Alternatives() == nil || isUnder(k.Key, "links"))
		case isSwitch(k.Key):
			return false
		case isUnder(k.Key, "session"):
			return !s.Session.Enabled
		case isUnder(k.Key, "registry"):
			return s.Registry == schema.Registry{Start: "all"} // there is nothing to discover
		case isUnder(k.Key, "trust", "handshake", "knowledge"):
			return !c.Original.UsesTrust && !aboutTrust
		}
		return assumptions.has(k.Key)
	})
	rank := func(k edit.Setting) int {
		table, _, _ := strings.Cut(k.Key, ".")
		isSubject := c.Reads(table, table+"s") || aboutTrust && isUnder(k.Key, "trust", "knowledge")
		switch {
		case isEnvironment(k.Key) && (tradeOffs.has(k.Key) || raised.has(k.Key)) && !k.IsDefault(): // such as the queue of one link
			return subjectParameters
		case isEnvironment(k.Key):
			return environmentKeys
		case k.Key == strategyKey:
			return routingStrategy
		case isSwitch(k.Key) && !isSubject:
			return otherSwitches
		case isSubject && k.Alternatives() != nil:
			return subjectChoices
		case isSubject || isUnder(k.Key, "session", "store"):
			return subjectParameters
		}
		return otherParameters
	}
	for _, k := range all {
		i := rank(k)
		groups[i] = append(groups[i], k)
	}
	return groups
}

// variations tries the allowed changes of each key, and yields the fixes of one key at a time, the best first.
// Within a priority, it prefers the keys that the user wrote, and then those that add few events.
func (c *Search) variations(allowed func(Repair) bool) iter.Seq[[]Trial] {
	return func(yield func([]Trial) bool) {
		for _, group := range c.tunables() {
			var own, others [][]Trial
			for _, k := range group {
				switch fixes := c.fixesOf(k, allowed); {
				case fixes == nil:
				case c.writtenValues()[k.Key] != "":
					own = append(own, fixes)
				default:
					others = append(others, fixes)
				}
			}
			byBest := func(a, b []Trial) int { return byEvents(a[0], b[0]) }
			slices.SortStableFunc(own, byBest)
			slices.SortStableFunc(others, byBest)
			for _, fixes := range append(own, others...) {
				if !yield(fixes) {
					return
				}
			}
		}
	}
}

func (c *Search) addsOverhead(t Trial) bool { return t.Events > c.Original.Events*3/2 }

func byEvents(a, b Trial) int { return cmp.Compare(a.Events, b.Events) }

func (c *Search) fixesOf(k edit.Setting, allowed func(Repair) bool) (fixes []Trial) {
	for _, v := range k.Choices(c.Scenario.Duration) {
		if t := c.vary(k, v, allowed); c.helps(t) {
			fixes = append(fixes, t)
		}
	}
	slices.SortStableFunc(fixes, c.compareChoices)
	fixes = slices.Concat(c.multiples(k, allowed, 16, 4, 2), c.multiples(k, allowed, 1./4, 1./2, 1./16), fixes)
	if len(fixes) == 0 {
		return c.farStep(k, allowed)
	}
	return fixes
}

// scaled returns a multiple of a setting's value.
func scaled(k edit.Setting, factor float64) (reflect.Value, bool) {
	if isEnvironment(k.Key) {
		return k.Scaled(factor)
	}
	return k.Tuned(factor)
}

// multiples returns the fixes that scale a key. If the first factor has no effect, it tries no other.
// To save runs, it skips a small step where a larger one has failed, unless the key is a count, such as a quorum,
// or a value of the network that the user wrote.
func (c *Search) multiples(k edit.Setting, allowed func(Repair) bool, factors ...float64) (fixes []Trial) {
	var costly, failed bool
	for _, factor := range factors {
		v, ok := scaled(k, factor)
		if !ok || costly && factor < 1./4 { // a timer that fires ever more often
			continue
		}
		isSmallStep := factor == 2 || factor == 1./2
		if isSmallStep && failed && !isCount(v) && !isEnvironment(k.Key) {
			continue
		}
		t := c.vary(k, v, allowed)
		costly = costly || c.addsOverhead(t)
		failed = t.Verdict == scenarios.Failed
		isRepeated := func(f Trial) bool { return f.Repair[0].Value == t.Repair[0].Value } // at a bound
		switch {
		case factor == factors[0] && reflect.DeepEqual(t.Outcome, c.Original):
			return fixes
		case !c.helps(t) || slices.ContainsFunc(fixes, isRepeated):
		case factor == 4: // the likeliest to pass on other seeds; weigh then looks for a smaller step
			fixes = slices.Insert(fixes, 0, t)
		default:
			fixes = append(fixes, t)
		}
	}
	return fixes
}

// vary runs the scenario with another value for a key. The trial has no verdict if the run was skipped.
func (c *Search) vary(k edit.Setting, v reflect.Value, allowed func(Repair) bool) Trial {
	text, repair := schema.FormatValue(v), c.setTo(k.Key, v)
	if o, known := c.varied[k.Key+"="+text]; known && allowed(repair) {
		return Trial{Repair: repair, Outcome: o}
	}
	if c.affordable() <= 0 {
		c.Cut, c.skippedFixes = true, true
		return Trial{}
	}
	s := c.repaired(repair)
	applies := !c.replacesRadios(s) && c.takesEffect(s, k.Key) && !c.changesOnlyUnread(repair, s)
	if !applies || !allowed(repair) || !c.isRealistic(repair) {
		c.chargeRejected(repair)
		return Trial{}
	}
	o := c.spend(c.Run(s))
	if o.Verdict == "" && services.has(k.Key) { // another protocol may need more events than a run is allowed
		c.skippedFixes = true
	}
	if c.varied == nil {
		c.varied = map[string]Outcome{}
	}
	c.varied[k.Key+"="+text] = o
	return Trial{Repair: repair, Outcome: o}
}

// setTo returns the repair that gives a key a value.
func (c *Search) setTo(key string, v reflect.Value) Repair {
	if strings.Contains(key, "[") {
		return assign(c.Scenario, key, v)
	}
	return tune(key, schema.FormatValue(v))
}

// tune returns the repair that sets a key of a protocol. Unlike assign, it creates an implied table.
func tune(key, value string) Repair {
	change := override(key, schema.ParseTOMLValue(value))
	set := change.Apply
	change.Apply = func(s *schema.Scenario) {
		expects := s.Expects
		s.Expects = nil // they are slow to validate, and the run validates them anyway
		set(s)
		s.Expects = expects
	}
	return Repair{change}
}

// replacesRadios reports whether a variant needs other hardware.
func (c *Search) replacesRadios(variant *schema.Scenario) bool {
	before, after := c.Scenario.Radio, variant.Radio
	if before == nil {
		return false
	}
	switchesLoRa := before.IsLoRa() != after.IsLoRa()
	switchesWiFi := (before.Preset == "wifi") != (after.Preset == "wifi")
	return switchesLoRa || switchesWiFi
}

// takesEffect reports whether a variant is valid, differs from the scenario, and has no new warning about the key,
// such as that its strategy ignores it.
func (c *Search) takesEffect(variant *schema.Scenario, key string) bool {
	if effective.Alike(variant, c.Scenario) {
		return false
	}
	isAboutKey := func(p diagnostic.Diagnostic) bool { return isUnder(key, p.Key) }
	settings := variant.Clone()
	settings.Expects = nil // see tune
	warnings, err := run.Validate(settings)
	return err == nil && (!slices.ContainsFunc(warnings, isAboutKey) || slices.ContainsFunc(run.InputWarnings(c.Scenario), isAboutKey))
}
