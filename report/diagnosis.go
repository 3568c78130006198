package report

import (
	"regexp"
	"strings"

	"meshsim/internal/text/abridge"
)

// diagnosisRow is a labelled part of a diagnosis. Text may have several lines.
type diagnosisRow struct {
	Label, Text string
}

// rowLabels maps the labels that start a line of Run.Cause to those of the page.
var rowLabels = map[string]string{
	"after":       "After",
	"attack":      "Attack",
	"evidence":    "Evidence",
	"fix":         "Fix",
	"late":        "Late",
	"side effect": "Side effect",
	"split":       "Split",
	"trigger":     "Trigger",
}

// diagnosis divides the cause into rows. A line without a label continues the row above it.
func (r *Run) diagnosis() (rows []diagnosisRow) {
	if r.Cause == "" {
		return nil
	}
	for line := range strings.SplitSeq(r.Cause, "\n") {
		label, text, _ := strings.Cut(line, ": ")
		switch {
		case label == "late" && r.firstFailureTimesItsGap():
		case rowLabels[label] != "":
			rows = append(rows, diagnosisRow{rowLabels[label], text})
		case rows == nil:
			rows = append(rows, diagnosisRow{causeLabel, line})
		default:
			rows[len(rows)-1].Text += "\n" + line
		}
	}
	if len(rows) > 0 && rows[0].Label == causeLabel { // the other rows quote settings, which must stay exact
		rows[0].Text = withRoundedTimes(rows[0].Text)
	}
	return rows
}

// firstFailureTimesItsGap reports whether the note of the first failure already says how late its condition was.
func (r *Run) firstFailureTimesItsGap() bool {
	first := r.checkList().First().Expectation
	return first != nil && first.Form == "settles" && first.Note != ""
}

const causeLabel = "Cause"

// quotation matches text in quotes, such as a name or the words of a program.
var quotation = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"`)

// withRoundedTimes rounds the times in a text as the terminal does, except those in quotations and commands.
func withRoundedTimes(text string) string {
	var hints abridge.Hints
	for _, quoted := range quotation.FindAllString(text, -1) {
		hints.KeepExact(quoted)
	}
	return hints.ShortTimes([]string{text}).Shorten(text)
}
