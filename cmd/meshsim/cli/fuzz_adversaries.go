package cli

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"meshsim/scenarios/campaign"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

func registerAdversaries(cmd *cobra.Command, nodes *int) {
	cmd.Flags().IntVar(nodes, "adversaries", 0,
		"generate attacks on SCENARIO by up to `K` nodes, fewer if one of several scenarios is too small; sets fuzz.adversaries")
}

// setAdversaries applies --adversaries to the scenarios that will be loaded.
func (a *app) setAdversaries(args []string, nodes int) error {
	if len(args) == 0 {
		return errors.New("--adversaries needs a SCENARIO, whose expectations decide whether an attack succeeds")
	}
	if nodes < 1 {
		return fmt.Errorf("--adversaries %d: must be at least 1", nodes)
	}
	a.set = append(a.set, fmt.Sprintf("fuzz.adversaries=%d", nodes))
	return nil
}

// fitAdversaries lowers --adversaries for one of several scenarios that is too small for it. It returns its warning, or "".
func (a *app) fitAdversaries(s *schema.Scenario, f fuzzFlags) string {
	if !f.several || f.adversaries == 0 {
		return ""
	}
	m, err := topology.New(s)
	if err != nil { // the campaign reports it
		return ""
	}
	const minHonest = 2
	spare := m.Named(s.Fuzz.Spare)
	candidates := slices.DeleteFunc(slices.Clone(m.Primary()), func(n sim.NodeID) bool { return slices.Contains(spare, n) })
	limit := min(len(candidates), len(m.Primary())-minHonest)
	if limit < 1 || limit >= f.adversaries {
		return ""
	}
	s.Fuzz.Adversaries = int64(limit)
	warning := fmt.Sprintf("lowered --adversaries to %d for %s, because two nodes and all in fuzz.spare must stay honest", limit, s.Name)
	a.printEvenIfQuiet(commandWarning(s, "lowered_adversaries", warning))
	return warning
}

// reportAttack prints the generated attack that caused a failure, if any.
func (a *app) reportAttack(p *printer, s *schema.Scenario, f *campaign.Failure) {
	if f.Attack == nil {
		return
	}
	p.Line("    attack: %s", f.Attack.String())
	if !f.Attack.Minimal && f.File != "" && !a.quiet {
		p.Line("    shrinking stopped early; to resume: %s shrink %s%s", a.program, fileArgument(f.File), execFor(s, f.File))
	}
}
