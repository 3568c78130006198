package oracle

import (
	"cmp"
	"strings"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/linkmodel"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/internal/fuzz/oracle/rules"
	"meshsim/internal/fuzz/oracle/watched"
)

// diagnose traces a finding back to an earlier step. It sets the finding's cause, and returns further lines
// for the report. That takes more runs, so shrinking does without it.
func (c *Case) diagnose(f *record.Finding) (lines []string) {
	if c.options.Thorough || f.Event == nil || f.Event.Node < 0 || c.record.Result == nil || HasOwnNodes(c.Scenario) {
		return nil
	}
	r := c.record
	inLink := record.Diagnose(r, func() string { return linkmodel.Cause(c.linkRun(), f) })
	if inLink != "" || strings.HasPrefix(f.Rule, "N") { // these rules are about links, not nodes
		f.Cause = cmp.Or(inLink, f.Cause)
		return nil
	}
	add := func(label, text string) {
		if text != "" {
			lines = append(lines, label+": "+text)
		}
	}
	reported := f
	if f = firstViolation(r, f); f != reported {
		add("first violation", f.What)
		add("its rule", watched.Text(f.Rule))
	}
	until := f.Time()
	if r.Result.Stuck != "" { // that instant never ends
		until = min(until, clock.Time(r.Result.SimNS-1))
	}
	steps := record.Diagnose(r, func() []*record.Step { return r.Steps(f.Event.Node, until) })
	reported.Cause = cmp.Or(
		record.Diagnose(r, func() string { return trustCause(r, f.Event) }), // first, since other state depends on the trust table
		record.Diagnose(r, func() string { return trustCause(r, reported.Event) }),
		record.Diagnose(r, func() string { return restartCause(steps) }),
		record.Diagnose(r, func() string { return r.WrongState(f) }),
		f.Cause, reported.Cause)
	if reported.Cause != "" { // the lines below would only show its consequences
		return lines
	}
	add("restart", firstUse(r, f))
	for _, fact := range record.Diagnose(r, func() []string { return timerFacts(steps, f) }) {
		add("timer", fact)
	}
	return lines
}

// firstViolation returns the earliest among f and the findings of all rules. Oracles run in a fixed order,
// so the one that reports may see only the consequence of another's finding.
func firstViolation(r *record.Run, f *record.Finding) *record.Finding {
	for _, rule := range rules.All {
		other := record.Diagnose(r, func() *record.Finding { return rule.Check(r) })
		if other != nil && other.Event != nil && other.Event.Node >= 0 && cmp.Or(cmp.Compare(other.Time(), f.Time()), cmp.Compare(other.Event.Seq, f.Event.Seq)) < 0 {
			f = other
		}
	}
	return f
}
