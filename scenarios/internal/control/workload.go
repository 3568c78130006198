package control

import (
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

// isWorkload reports whether a key says what nodes know or send.
func isWorkload(key string) bool { return isUnder(key, "traffic", "knowledge.facts") }

// workload tries to let nodes know more, and send for longer, further or more often. It never sends less,
// which would meet almost any expectation.
func (c *Search) workload() []Trial {
	c.variedWorkload = true
	return c.firstFix(slices.Concat(c.knowledgeRepairs(), c.trafficRepairs()))
}

// firstFix returns the first repair that is a fix, without the changes that it doesn't need.
func (c *Search) firstFix(repairs []Repair) []Trial {
	for _, changes := range repairs {
		if len(changes) == 0 {
			continue
		}
		if passed := c.Try(changes); passed != nil && c.isFix(passed[0]) {
			return []Trial{c.narrow(passed[0])}
		}
	}
	return nil
}

// knowledgeRepairs returns a repair for each key of the facts. A repair is empty if it would change no fact.
func (c *Search) knowledgeRepairs() []Repair {
	if !c.Original.UsesTrust && !c.isAboutTrust() {
		return nil
	}
	return []Repair{
		c.changeFacts("wrong_at", func(f *schema.Fact) { f.WrongAt = nil }),
		c.changeFacts("known_by", func(f *schema.Fact) { f.KnownBy = schema.NodeList{"*"} }),
	}
}

// trafficRepairs is like knowledgeRepairs for the traffic. The repairs that add the fewest messages come first.
func (c *Search) trafficRepairs() []Repair {
	all := []Repair{
		c.changeTraffic("max_hops", func(t *schema.Traffic) { t.MaxHops = 0 }),
		c.changeTraffic("ack", func(t *schema.Traffic) { t.Ack = nil }),
		c.changeTraffic("phase", func(t *schema.Traffic) { t.Phase = "" }),
	}
	if c.Original.MainLoss != "" { // further messages would only dilute the losses
		return all
	}
	all = append(all,
		c.changeTraffic("stop", func(t *schema.Traffic) { t.Stop = 0 }),
		c.changeTraffic("count", func(t *schema.Traffic) { t.Count = 0 }),
	)
	// An early start is usually a warm-up. Without it, rare traffic might pass with just one more message.
	earlier := c.changeTraffic("start", func(t *schema.Traffic) {
		if t.Start > c.Scenario.Duration/10 {
			t.Start = 0
		}
	})
	all = append(all, earlier)
	if c.isAboutTrust() {
		all = append(all,
			c.changeTraffic("from", ofStatements(func(t *schema.Traffic) { t.From = schema.NodeSet{} })),
			c.changeTraffic("to", ofStatements(func(t *schema.Traffic) { t.To = schema.Target{How: schema.ToEach} })),
		)
		return append(all, c.moreOften(4), c.moreOften(16))
	}
	return all
}

// moreOften returns the repair that multiplies the rate of statements.
func (c *Search) moreOften(factor int64) Repair {
	return slices.Concat(
		c.changeTraffic("interval", ofStatements(func(t *schema.Traffic) { t.Interval /= time.Duration(factor) })),
		c.changeTraffic("rate", ofStatements(func(t *schema.Traffic) { t.Rate *= schema.Frequency(factor) })),
	)
}

// ofStatements limits a change to the traffic from which nodes can learn whom to trust.
func ofStatements(change func(*schema.Traffic)) func(*schema.Traffic) {
	return func(t *schema.Traffic) {
		if kind := schema.KindName(t.Kind); kind != "messages" && kind != "requests" {
			change(t)
		}
	}
}

// changeFacts changes a key of each fact. It finds them by id, since shrinking changes their indexes.
func (c *Search) changeFacts(key string, change func(*schema.Fact)) (all Repair) {
	for i, fact := range c.Scenario.Knowledge.Facts {
		value, differs := valueAfter(fact, key, change)
		if !differs {
			continue
		}
		apply := func(s *scenarios.Scenario) {
			if j := slices.IndexFunc(s.Knowledge.Facts, func(f schema.Fact) bool { return f.ID == fact.ID }); j >= 0 {
				change(&s.Knowledge.Facts[j])
			}
		}
		name := schema.JoinKey(schema.ElementPath("knowledge.facts", i), key)
		all = append(all, Change{Kind: Setting, Name: name, Value: value, Apply: apply})
	}
	return all
}

// changeTraffic is like changeFacts for the entries of [[traffic]].
func (c *Search) changeTraffic(key string, change func(*schema.Traffic)) (all Repair) {
	for i, entry := range c.Scenario.Traffic {
		value, differs := valueAfter(entry, key, change)
		if !differs {
			continue
		}
		apply := func(s *scenarios.Scenario) {
			if j := slices.IndexFunc(s.Traffic, func(t schema.Traffic) bool { return t.Name == entry.Name }); j >= 0 {
				change(&s.Traffic[j])
			}
		}
		name := schema.JoinKey(schema.ElementPath("traffic", i), key)
		all = append(all, Change{Kind: Setting, Name: name, Value: value, Apply: apply})
	}
	return all
}

// valueAfter returns the value of an entry's key after a change, or "" if the change removes the key.
func valueAfter[T any](entry T, key string, change func(*T)) (value string, differs bool) {
	changed := entry
	change(&changed)
	for _, field := range schema.Schemas[reflect.TypeFor[T]()].Fields {
		if v := reflect.ValueOf(changed).Field(field.Index); field.Key == key && !v.IsZero() {
			value = schema.FormatValue(reflect.Indirect(v))
		}
	}
	return value, !reflect.DeepEqual(entry, changed)
}
