package explain

import (
	"fmt"

	"meshsim/internal/text/human"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/schema"
)

func describeAdversary(a *schema.Adversary) string {
	text := fmt.Sprintf("adversary %s %s", schema.KindName(a.Behaviour), edit.AttackPeriod(a))
	if nodes := edit.Attackers(a); nodes != "" {
		text += ", on " + human.ClipBytes(nodes, maxDetailBytes)
	}
	return text
}
