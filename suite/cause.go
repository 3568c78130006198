package suite

import (
	"strings"

	"meshsim/explain/render"
	"meshsim/internal/text/nodelegend"
	"meshsim/internal/text/termtext"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run/tally"
)

// FullCause limits the findings in a full report on a failure; the command explain prints all of them.
var FullCause = render.SummaryLimits{Findings: 8, Accounts: 2, EventsPerAccount: 6}

// diagnose seeks the cause of the worst run, and adds it to the test case of the failure that it explains.
func (r *Report) diagnose(o campaign.DiagnoseOptions) {
	var d campaign.Diagnosis
	d, r.SearchErr = campaign.Diagnose(r.Worst.Scenario, r.Worst.Result, o)
	if d.FailureReport == nil {
		return
	}
	r.Diagnosis = &d
	if text := d.Advice.AsCause(d.Findings(FullCause)); text != "" {
		r.first.Text += "\n" + text
		ids, labels := tally.LabelsOf(r.Scenario)
		if legend := nodelegend.Of(r.first.Text, ids, labels); legend != "" {
			r.first.Text += "\n" + string(termtext.Sprintf("nodes: %s", legend))
		}
	}
	if known := d.KnownRepair(); known != nil && len(r.Failures) > 0 {
		r.Failures[0].Message += "; " + strings.Join(known.Lines(), "; ")
	}
}
