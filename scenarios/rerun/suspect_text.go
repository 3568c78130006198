package rerun

import (
	"fmt"

	"meshsim/internal/output/human"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

// describeFault says when a fault acts, and on what.
func describeFault(f *schema.Fault) string {
	text := fmt.Sprintf("%s %q %s", schema.KindName(f.Kind), f.Name, edit.Period(f.At, f.Until, f.Every))
	if keys := edit.FaultKeys(f); keys != "" {
		text += ": " + human.ClipBytes(keys, maxDetailBytes)
	}
	return text
}

func describeAdversary(a *schema.Adversary) string {
	text := fmt.Sprintf("adversary %s %s", schema.KindName(a.Behaviour), edit.AttackPeriod(a))
	if nodes := edit.Attackers(a); nodes != "" {
		text += ", on " + human.ClipBytes(nodes, maxDetailBytes)
	}
	return text
}
