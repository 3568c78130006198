package campaign

import (
	"fmt"
	"path/filepath"
	"strings"

	"meshsim/internal/outfile"
	"meshsim/scenarios"
	"meshsim/trace"
)

// saveCompared writes the run with which an oracle compares a failing one, such as that in
// which links are healed, beside the file at path: NAME-SEED.ORACLE.fail.toml. It returns ""
// if the oracle objects to the run itself.
func saveCompared(path string, s *scenarios.Scenario, signature Signature, stop func() bool) (string, error) {
	oracle, ok := oracleOf(signature)
	if !ok {
		return "", nil
	}
	c, found, finished := examine(s, []Oracle{oracle}, stop, true)
	if !finished || found.signature != signature || c.compared == nil {
		return "", nil
	}
	whole, err := c.compared.SelfContained()
	if err != nil {
		return "", err
	}
	to := strings.TrimSuffix(path, ".fail.toml") + "." + oracle.Name + ".fail.toml"
	whole.Record = recordRun(c.compared, "", stop)
	whole.Comment = []string{
		fmt.Sprintf("The run that the oracle %s derived from %s for comparison.", oracle.Name, filepath.Base(path)),
		firstLine(found.detail),
		nextStep(whole.Record, c.nextQuestion(filepath.Base(to))),
	}
	return to, outfile.WriteRegular(to, whole.TOML())
}

// nextQuestion returns a command that shows what the oracle objects to, if that is in the run
// in a file, or the end of it.
func (c *Case) nextQuestion(file string) string {
	if c.evidence.scenario == c.compared && c.evidence.envelope != (trace.EnvelopeID{}) {
		return fmt.Sprintf("explain %s --envelope %s", file, c.evidence.envelope)
	}
	return fmt.Sprintf("inspect %s --at %v", file, c.compared.Duration)
}
