package oracle

import (
	"strings"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/campaign/internal/oracle/rules"
)

// ruleOracles returns an oracle for each model of a built-in protocol.
func ruleOracles() (all []Oracle) {
	for _, r := range rules.All {
		check := func(c *Case) string {
			if c.record.Full || c.record.Result == nil {
				return ""
			}
			return c.report(r.Check(c.record))
		}
		all = append(all, Oracle{r.Name, r.Doc, check, BuiltInNodes, Cost{}})
	}
	return append(all, Oracle{"stores", "nodes store, offer, request, transfer and drop exactly the messages that a reference model predicts, in order and on time", stores, BuiltInNodes, Cost{}})
}

// report describes a finding about the case's run, and records its event as evidence. The first line
// is a summary. It returns "" for nil.
func (c *Case) report(f *record.Finding) string {
	if f == nil {
		return ""
	}
	c.setEvidence(c.Scenario, f.Event)
	return strings.Join(append([]string{f.What}, c.record.Details(f)...), "\n")
}
