package campaignview

import (
	"fmt"
	"strings"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/output/human"
	"meshsim/scenarios/campaign"
)

// Scope prints the sizes of the generated scenarios, and the checks that were left out.
func Scope(p *console.Printer, r *campaign.Report) {
	var sizes []string
	for _, s := range r.Sizes {
		sizes = append(sizes, fmt.Sprintf("%s with %d–%d", human.Count(int64(s.Scenarios)), s.MinNodes, s.MaxNodes))
	}
	if sizes != nil {
		p.Line("  sizes of the large scenarios: %s nodes", strings.Join(sizes, ", "))
	}
	for _, o := range r.Omissions {
		p.Line("  %s", o.String())
	}
}
