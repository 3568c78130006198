package campaignview

import (
	"fmt"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/explain/weakdisk"
	"meshsim/scenarios/campaign"
)

// maxSigns are enough to tell two failures apart. explain shows more.
const maxSigns = 3

// Signs prints the signs that distinguish a failure of hosts from others with the same signature.
func Signs(p *console.Printer, f *campaign.Failure) {
	if f.SafeOnExt4 {
		p.Line("    %s", weakdisk.Mark)
	}
	for _, sign := range f.Signs[:min(len(f.Signs), maxSigns)] {
		p.Line("      %s", sign)
	}
	if more := len(f.Signs) - maxSigns; more > 0 {
		p.Line("      and %s", console.Plural(int64(more), "more sign"))
	}
}

// CaseName returns a name for a failure of the report that no earlier one has.
func CaseName(r *campaign.Report, f *campaign.Failure) string {
	for _, other := range r.Signatures {
		if other.Signature == f.Signature && other.Seeds[0] < f.Seeds[0] {
			return fmt.Sprintf("%s (seed %d)", f.Signature, f.Seeds[0])
		}
	}
	return string(f.Signature)
}
