package cli

import (
	"slices"

	"meshsim/scenarios/campaign"
)

// diagnosisDocument is the JSON of a diagnosis.
type diagnosisDocument struct {
	Cause       []string         `json:"cause"`
	Attack      string           `json:"attack,omitempty"`
	SinceUnused string           `json:"since_unused,omitempty"`
	Advice      []adviceDocument `json:"advice"`
	Repair      *campaign.Repair `json:"repair,omitempty"`
}

// adviceDocument is a row that follows the cause on the screen.
type adviceDocument struct {
	Label   string   `json:"label"`
	Text    string   `json:"text"`
	Details []string `json:"details,omitempty"`
	Flags   string   `json:"flags,omitempty"`
}

// document returns nil for a nil diagnosis.
func (d *diagnosis) document() *diagnosisDocument {
	if d == nil {
		return nil
	}
	out := &diagnosisDocument{
		Cause: append([]string{}, d.findings(fullCause)...), Attack: d.Attack, SinceUnused: d.SinceUnused,
		Advice: []adviceDocument{}, Repair: d.Repair,
	}
	for _, s := range campaign.RepairStatements(d.repairToShow()) {
		row := adviceDocument{Label: s.Label, Text: s.Text, Flags: s.Flags}
		if s.Change != nil {
			row.Details = detailsToShow(s.Change)
		}
		out.Advice = append(out.Advice, row)
	}
	for _, text := range slices.DeleteFunc(d.reruns(), func(text string) bool { return text == "" }) {
		out.Advice = append(out.Advice, adviceDocument{Label: "rerun", Text: text})
	}
	return out
}
