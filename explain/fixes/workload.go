package fixes

import (
	"reflect"
	"slices"
	"time"

	"meshsim/scenarios/schema"
)

// workload tries to let nodes know more, and send for longer or more often. It never sends less,
// which would meet almost any expectation.
func (c *Search) workload() []Trial {
	c.variedWorkload = true
	return c.firstHelpful(slices.Concat(c.knowledgeRepairs(), c.trafficRepairs()))
}

// UntriedWorkload varies knowledge and traffic, unless the search has already done so.
func (c *Search) UntriedWorkload() []Trial {
	if c.variedWorkload {
		return nil
	}
	return c.workload()
}

// firstHelpful returns the first repair that helps, without the changes that it doesn't need.
func (c *Search) firstHelpful(repairs []Repair) []Trial {
	for _, changes := range repairs {
		if len(changes) == 0 {
			continue
		}
		if passed := c.Try(changes); passed != nil && c.meetsMore(passed[0]) && !c.isCostly(passed[0]) {
			isAsGood := func(t Trial) bool { return t.Unmet <= passed[0].Unmet && hasSubject(t) }
			return []Trial{c.trim(passed[0], isAsGood)}
		}
	}
	return nil
}

// knowledgeRepairs returns a repair for each key of the facts and sources. It is empty if it would change nothing.
func (c *Search) knowledgeRepairs() []Repair {
	if !c.Original.UsesTrust && !c.isAboutTrust() {
		return nil
	}
	var allFacts []string
	for _, f := range c.Scenario.Knowledge.Facts {
		allFacts = append(allFacts, f.ID)
	}
	knownToAll := c.changeFacts("known_by", func(f *schema.Fact) { f.KnownBy = schema.NodeList{"*"} })
	if c.Original.believesAttackers() { // any lie about such a fact fails, so that would explain nothing
		knownToAll = nil
	}
	return []Repair{
		c.changeFacts("wrong_at", func(f *schema.Fact) { f.WrongAt = nil }),
		knownToAll,
		c.changeSources("says", func(s *schema.Source) { s.Says = slices.Clone(allFacts) }),
	}
}

// trafficRepairs is like knowledgeRepairs for the traffic. The repairs that add the fewest messages come first.
func (c *Search) trafficRepairs() []Repair {
	all := []Repair{
		c.changeTraffic("ack", func(t *schema.Traffic) { t.Ack = nil }),
		c.changeTraffic("phase", func(t *schema.Traffic) { t.Phase = "" }),
	}
	if c.Original.MainLoss != "" || c.Original.CountsArrivals { // further messages would only dilute the losses, or pad the count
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

func (c *Search) changeFacts(key string, change func(*schema.Fact)) Repair {
	facts := func(s *schema.Scenario) []schema.Fact { return s.Knowledge.Facts }
	return changeEntries(c.Scenario, "knowledge.facts", key, facts, func(f schema.Fact) string { return f.ID }, change)
}

func (c *Search) changeSources(key string, change func(*schema.Source)) Repair {
	sources := func(s *schema.Scenario) []schema.Source { return s.Knowledge.Sources }
	return changeEntries(c.Scenario, "knowledge.sources", key, sources, func(s schema.Source) string { return s.URI }, change)
}

func (c *Search) changeTraffic(key string, change func(*schema.Traffic)) Repair {
	traffic := func(s *schema.Scenario) []schema.Traffic { return s.Traffic }
	return changeEntries(c.Scenario, "traffic", key, traffic, func(t schema.Traffic) string { return t.Name }, change)
}

// changeEntries changes a key of each entry of a table. It finds them by id, since shrinking changes their indexes.
func changeEntries[T any](
	original *schema.Scenario, table, key string,
	entries func(*schema.Scenario) []T, id func(T) string, change func(*T),
) (all Repair) {
	for i, entry := range entries(original) {
		value, differs := valueAfter(entry, key, change)
		if !differs {
			continue
		}
		apply := func(s *schema.Scenario) {
			if j := slices.IndexFunc(entries(s), func(e T) bool { return id(e) == id(entry) }); j >= 0 {
				change(&entries(s)[j])
			}
		}
		name := schema.JoinKey(schema.ElementPath(table, i), key)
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
