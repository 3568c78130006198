package oracle

import (
	"strings"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/campaign/internal/oracle/rules"
	"meshsim/scenarios/schema"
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

// stepwise reports whether o is a built-in oracle that checks only the run itself.
func (o Oracle) stepwise() bool {
	builtIn, ok := Named(SignatureFor(o))
	return ok && !builtIn.cost.Derives && !builtIn.cost.Repeats
}

// withFirstViolation appends a stepwise oracle's finding to the failure of a run that is stuck or violates
// an invariant, since those show only a consequence.
func (c *Case) withFirstViolation(f Failure, oracles []Oracle) Failure {
	if c.Result == nil || f.Signature != "stuck" && !strings.HasPrefix(string(f.Signature), "invariant ") {
		return f
	}
	ran := *c.record.Scenario
	ran.Duration = min(ran.Duration, time.Duration(c.Result.SimNS))
	switch stuck := c.Result.Stuck != ""; {
	case stuck && c.record.Full:
		c.recordUntilStuck()
	case stuck:
		ran.Duration++ // a timer that fires again and again has missed the step that was due then
	}
	c.record.Scenario = &ran
	for _, o := range oracles {
		if c.record.Full || !o.stepwise() {
			continue
		}
		if what := orNothing(func() string { return o.Check(c) }); what != "" {
			f.Detail += "; in that run, " + what
			break
		}
	}
	return f
}

// orNothing returns the result of a diagnosis, or the zero value if it panics. A model may fail on a trace
// that no correct run has, and that must not change the verdict.
func orNothing[T any](diagnose func() T) T {
	defer func() { _ = recover() }()
	return diagnose()
}

// recordUntilStuck replaces a record that an endless loop has filled by one that ends early in that loop.
func (c *Case) recordUntilStuck() {
	const loopEvents = 1000
	r := record.New(c.Scenario, c.Mesh)
	inLoop := func() bool {
		n := len(r.Events)
		return r.Full || n > loopEvents && int64(r.Events[n-loopEvents].T) == c.Result.SimNS
	}
	if _, err := c.simulate(c.Scenario, r.Options(scenarios.Options{Stop: inLoop, OutcomeOnly: true})); err == nil {
		r.Result, c.record, c.Events = c.Result, r, r.Events
	}
}

// report describes a finding about the case's run, and records its event as evidence. The first line
// is a summary. Control characters from the scenario or a program are escaped. It returns "" for nil.
func (c *Case) report(f *record.Finding) string {
	if f == nil {
		return ""
	}
	c.setEvidence(c.Scenario, f.Event)
	lines := foldSummary(f.What)
	if !c.options.Thorough {
		lines = append(lines, orNothing(func() []string { return c.diagnose(f) })...)
	}
	lines = append(lines, c.record.Details(f)...)
	for i, line := range lines {
		lines[i] = schema.OneLine(line)
	}
	return strings.Join(lines, "\n")
}

// foldSummary moves the last clauses of a long summary to a second line.
func foldSummary(text string) []string {
	const most = 200
	cut := 0
	for _, joint := range []string{", and ", ", because ", "; ", ": "} {
		cut = max(cut, strings.LastIndex(text[:min(len(text), most)], joint))
	}
	if len(text) <= most || cut == 0 {
		return []string{text}
	}
	return []string{text[:cut] + " …", "  " + strings.TrimLeft(text[cut:], ",;: ")}
}
