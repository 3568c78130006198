package oracle

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/explain"
	"meshsim/fuzz/oracle/watched"
	"meshsim/scenarios"
	"meshsim/trace"
)

// SignatureFor returns the signature of a violation that an oracle reports.
func SignatureFor(o Oracle) Signature { return Violation(o.Name, "").Signature }

// Named returns the oracle among all that a signature names, if any.
func Named(all []Oracle, signature Signature) (Oracle, bool) {
	i := slices.IndexFunc(all, func(o Oracle) bool { return SignatureFor(o) == signature })
	if i < 0 {
		return Oracle{}, false
	}
	return all[i], true
}

// Explain describes the violation that an oracle found in a case, with the causal chain of the
// event that it cited.
func Explain(c *Case, oracle Oracle, found Failure, o scenarios.Options) (*explain.Explanation, error) {
	x := &explain.Explanation{
		Question: fmt.Sprintf("why the oracle %s reports a violation", oracle.Name),
		Answer:   slices.Insert(strings.Split(found.Detail, "\n"), 1, "oracle: "+oracle.Doc+oracle.sections()),
		Accounts: []explain.CausalChain{}, Notes: []string{},
	}
	if c.evidence.scenario == nil {
		return x, nil
	}
	x.Question += fmt.Sprintf(" at event #%d", c.evidence.seq)
	if c.evidence.scenario != c.scenario() {
		x.Notes = append(x.Notes, fmt.Sprintf("the event is from a run that the oracle derived from this scenario; fuzz and shrink write that run to NAME-SEED.%s.fail.toml", oracle.Name))
	}
	p, err := explain.OfScenario(c.evidence.scenario, o)
	if err != nil {
		return nil, err
	}
	if x.Accounts, err = explain.AccountsOf(p, c.evidence.seq); err != nil {
		return nil, err
	}
	for _, chain := range x.Accounts {
		for _, step := range chain.Steps {
			if step.Seq == c.evidence.seq && len(x.Answer) == 2 {
				x.Answer = append(x.Answer, fmt.Sprintf("violating event: %s, at %v", step.Text, step.T))
			}
		}
	}
	return x, nil
}

// sections lists the sections of the docs whose rules the oracle checks.
func (o *Oracle) sections() string {
	var text, page, section string
	for _, w := range watched.Rules {
		switch {
		case !slices.Contains(strings.Fields(w.By), o.Name):
			continue
		case watched.Page(w) != page:
			text += "; see " + watched.Page(w) + ": " + w.Section
		case w.Section != section:
			text += ", " + w.Section
		}
		page, section = watched.Page(w), w.Section
	}
	return text
}

// NextQuestion returns a command to run on the saved file. It shows the violating envelope if that
// is in the saved run, and otherwise the final state.
func NextQuestion(c *Case, file string) string {
	if c.evidence.scenario == c.compared && c.evidence.envelope != (trace.EnvelopeID{}) {
		return fmt.Sprintf("explain %s --envelope %s", file, c.evidence.envelope)
	}
	return fmt.Sprintf("inspect %s --at %v", file, c.compared.Duration)
}
