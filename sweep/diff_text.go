package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/trace/metricdef"
)

// Text describes the comparison for a terminal. The first line is the conclusion. all adds the metrics without a clear change.
func (d *FolderDiff) Text(all bool) string {
	var text strings.Builder
	fmt.Fprintln(&text, d.title())
	for _, line := range d.findings() {
		fmt.Fprintf(&text, "  %s\n", line)
	}
	if t := d.table(all); len(t.Rows) > 0 {
		fmt.Fprintf(&text, "\n%s", t)
		if t.hasIntervals {
			fmt.Fprintf(&text, "\n  %s\n", diffLegend)
		}
	}
	if command := d.command(); command != "" {
		fmt.Fprintf(&text, "\n%s\n  %s\n", commandHeading, command)
	}
	return text.String()
}

// Markdown is Text for the summary of a CI job.
func (d *FolderDiff) Markdown(all bool) string {
	var text strings.Builder
	fmt.Fprintf(&text, "### %s\n\n", d.title())
	for _, line := range d.findings() {
		fmt.Fprintf(&text, "- %s\n", escapeMarkdown(line))
	}
	if t := d.table(all); len(t.Rows) > 0 {
		fmt.Fprintf(&text, "\n| %s |\n|%s\n", strings.Join(t.Head, " | "), strings.Repeat("---|", len(t.Head)))
		for _, row := range t.Rows {
			for _, cell := range row {
				fmt.Fprintf(&text, "| %s ", escapeMarkdown(cell))
			}
			text.WriteString("|\n")
		}
		if t.hasIntervals {
			fmt.Fprintf(&text, "\n%s\n", escapeMarkdown(diffLegend))
		}
	}
	if command := d.command(); command != "" {
		fmt.Fprintf(&text, "\n%s\n\n    %s\n", commandHeading, command) // unlike a fence, indentation can't be ended from inside
	}
	return text.String()
}

const (
	diffLegend     = "The intervals together have 95 % confidence. One with * needs more seeds."
	commandHeading = "To run the seed that suffered most:"
)

var markdownSyntax = regexp.MustCompile("[][\\\\`*_<>|&~#$@:]")

func escapeMarkdown(text string) string { return markdownSyntax.ReplaceAllString(text, `\$0`) }

func (d *FolderDiff) title() string {
	conclusion := "no regression found"
	switch d.Verdict {
	case scenarios.Failed:
		conclusion = "worse"
	case scenarios.Vacuous:
		conclusion = "inconclusive"
	}
	return fmt.Sprintf("%s  (%s; %d of %d metrics worse, %d better)", conclusion, human.Plural(int64(d.Pairs), "paired run", "paired runs"),
		len(d.changesThatAre(worse)), len(d.Changes), len(d.changesThatAre(better)))
}

// findings returns a line for the broken runs or for a worst seed without a command, and one for each gap and note.
func (d *FolderDiff) findings() (lines []string) {
	if len(d.Broken) > 0 {
		first := d.Broken[0]
		lines = append(lines, fmt.Sprintf("%s, first %s: %s, on %s",
			human.Plural(int64(len(d.Broken)), "run broke", "runs broke"), atPoint(fmt.Sprint("seed ", first.Seed), first.Point),
			first.Verdict, first.Check))
	}
	if suspects := d.changesThatAre(worse, undecided); len(d.Broken) == 0 && len(suspects) > 0 {
		if c := suspects[0]; c.Command == "" && c.worst != nil {
			lines = append(lines, atPoint(fmt.Sprint("seed ", *c.worst), c.Point)+" suffered most")
		}
	}
	for _, gap := range firstFindings(slices.Clone(d.Gaps), "further gaps, listed by --json") {
		lines = append(lines, "undecided: "+gap)
	}
	for _, note := range d.Notes {
		lines = append(lines, "note: "+note)
	}
	for i := range lines {
		lines[i] = diagnostic.OneLine(lines[i])
	}
	return lines
}

func (d *FolderDiff) table(all bool) table {
	t := table{Head: []string{"metric", "before", "after", "change", "result"}}
	for _, c := range d.Changes {
		notable := c.suspect || c.isFinding()
		if !notable && !all {
			continue
		}
		isJudgedCount := (c.Result == worse || c.Result == better) && metricdef.UnitOf(c.Metric) == metricdef.Number
		if c.Result == worse && c.harm(1) == c.harm(-1) {
			c.Result = "changed, which may be worse"
		}
		if isJudgedCount && d.durations != "" {
			c.Result += ", but duration went " + diagnostic.OneLine(d.durations)
		}
		if c.Informational {
			c.Result = "not evaluated"
		}
		change := withInterval(c.summary, c.metric.formatChange)
		t.record(c.summary, c.summary.N > 0 && c.summary.hasInterval())
		if c.Vanished > 0 {
			change += fmt.Sprintf("; lost its value in %s", human.Plural(int64(c.Vanished), "run", "runs"))
		}
		before := markBound(c.format(c.Before), c.beforeIsBound)
		after := markBound(c.format(c.After), c.afterIsBound)
		t.Rows = append(t.Rows, []string{diagnostic.OneLine(atPoint(c.Metric, c.Point)), before, after, change, c.Result})
	}
	return t
}

func (c *metricChange) format(mean *float64) string {
	if mean == nil {
		return "none"
	}
	return c.metric.format(*mean)
}

// command returns the command for the first finding, or "".
func (d *FolderDiff) command() string {
	if len(d.Broken) > 0 {
		return diagnostic.OneLine(d.Broken[0].Command)
	}
	if suspects := d.changesThatAre(worse, undecided); len(suspects) > 0 {
		return diagnostic.OneLine(suspects[0].Command)
	}
	return ""
}
