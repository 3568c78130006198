package campaign

import (
	"fmt"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
)

func (o *Oracle) signature() Signature { return Signature("oracle " + o.Name) }

// oracleOf returns the oracle that a signature names, if any.
func oracleOf(signature Signature) (Oracle, bool) {
	all := Oracles()
	i := slices.IndexFunc(all, func(o Oracle) bool { return o.signature() == signature })
	if i < 0 {
		return Oracle{}, false
	}
	return all[i], true
}

// Recorded returns the signature of the failure that a scenario records, or "".
func Recorded(s *scenarios.Scenario) Signature {
	if s.Record == nil {
		return ""
	}
	return Signature(s.Record.Failure)
}

// maxExplainRuns is how often a run is repeated until its oracle objects: a difference
// between runs need not show each time.
const maxExplainRuns = 20

// ExplainOracle explains the objection of the oracle that the scenario's record names.
// ok is false if the record names none. The error is rerun.ErrNothingFailed if the
// oracle does not object, and a *NotReproducedError if the run fails in another way.
func ExplainOracle(s *scenarios.Scenario, o scenarios.Options) (x *rerun.Explanation, ok bool, err error) {
	oracle, ok := oracleOf(Recorded(s))
	if !ok {
		return nil, false, nil
	}
	if !o.Code().IsZero() {
		s = s.WithNodes(o)
	}
	if err := runnable(s); err != nil { // recorded answers don't fit the runs that the oracle derives
		return nil, true, err
	}
	var c *Case
	var found failure
	finished := true
	for range maxExplainRuns {
		if c, found, finished = examine(s, []Oracle{oracle}, o.Stop, true); !finished || found.signature != "" {
			break
		}
	}
	switch {
	case !finished:
		return nil, true, rerun.ErrInterrupted
	case found.signature == "":
		return nil, true, rerun.ErrNothingFailed
	case found.signature != oracle.signature():
		return nil, true, notReproduced(string(oracle.signature()), found)
	}
	x = &rerun.Explanation{
		Question: fmt.Sprintf("why the oracle %s reports a violation", oracle.Name),
		Answer:   []string{c.withAct(found).detail, "rule: " + oracle.Doc + oracle.sections()},
		Accounts: []rerun.CausalChain{}, Notes: []string{},
	}
	if c.evidence.scenario == nil {
		return x, true, nil
	}
	x.Question += fmt.Sprintf(" at event #%d", c.evidence.seq)
	if c.evidence.scenario != s {
		x.Notes = append(x.Notes, fmt.Sprintf("the event is from a run that the oracle derived from this scenario; fuzz and shrink write that run to NAME-SEED.%s.fail.toml", oracle.Name))
	}
	p, err := rerun.OfScenario(c.evidence.scenario, o)
	if err != nil {
		return nil, true, err
	}
	if x.Accounts, err = rerun.AccountsOf(p, c.evidence.seq); err != nil {
		return nil, true, err
	}
	for _, chain := range x.Accounts {
		for _, step := range chain.Steps {
			if step.Seq == c.evidence.seq && len(x.Answer) == 2 {
				x.Answer = append(x.Answer, fmt.Sprintf("violating event: %s, at %v", step.Text, step.T))
			}
		}
	}
	return x, true, nil
}

// sections names the parts of docs/protocols.md whose rules an oracle watches.
func (o *Oracle) sections() string {
	var all []string
	for _, w := range Watched {
		if slices.Contains(strings.Fields(w.By), o.Name) && !slices.Contains(all, w.Section) {
			all = append(all, w.Section)
		}
	}
	if len(all) == 0 {
		return ""
	}
	return "; see docs/protocols.md: " + strings.Join(all, ", ")
}
