package graphview

import (
	"slices"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/scenarios/run"
)

// PrintTrust prints the trust levels and the ranks of nodes.
func PrintTrust(p *console.Printer, t *run.TrustRanks) {
	l := &t.Levels
	p.Row("levels", "%s unknown, %s probing, %s trusted, %s blocked"+p.Wording(", of all %s", " (%s, including adversaries)"),
		human.Count(l.Unknown), human.Count(l.Probing), human.Count(l.Trusted), human.Count(l.Blocked), console.Plural(l.Unknown+l.Probing+l.Trusted+l.Blocked, "ordered pair"))
	const most = 5
	p.Row("EigenTrust", "%s", RanksText(t.EigenTrust, most, most))
	if slices.Equal(t.EigenTrust, t.PageRank) { // without anchors
		p.Row("PageRank", "same as EigenTrust")
	} else {
		p.Row("PageRank", "%s", RanksText(t.PageRank, most, most))
	}
	p.Row("reputation", "%s", RanksText(t.Reputation, most, most))
}
