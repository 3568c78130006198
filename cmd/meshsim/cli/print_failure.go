package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/cmd/meshsim/cli/internal/nodeview"
	"meshsim/internal/output/human"
	"meshsim/internal/results/abridge"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/trace"
)

// causeLimits abridge the causes of a failure; the command explain prints all of them.
type causeLimits struct {
	findings, chains, eventsPerChain int

	isBrief bool // round times, and show chains only without findings, which they would repeat

	hasTrigger bool // a fault is named as the trigger, which the last changes at the nodes would only repeat
}

var (
	briefCause = causeLimits{findings: 3, chains: 1, eventsPerChain: 3, isBrief: true}
	fullCause  = causeLimits{findings: 8, chains: 2, eventsPerChain: 6}
)

// failureAnalysis prints the causes of a failure, which has just been stated.
func (p *printer) failureAnalysis(r *scenarios.Result, d diagnosis) {
	if d.FailureReport == nil {
		return
	}
	limits := fullCause
	if p.brief {
		limits = briefCause
		limits.hasTrigger = d.blamesFault() && r.Code == "" && !hasCommands(p.scenario) // their own events say more
	}
	findings, previous := d.findings(limits), ""
	if p.Rows("cause", findings...); len(findings) > 0 && d.attack == "" {
		previous = "cause"
	}
	p.hasFindings = d.Cause != nil && len(d.Cause.Answer) > 0
	p.mayHaveFix = d.mayHaveFix()
	p.Rows("attack", d.attack)
	p.repairRows(r, d.repairToShow(), previous)
	p.Rows("rerun", d.reruns()...)
}

// causeLines abridges an explanation to its findings and the last events of its first chains.
func causeLines(x *rerun.Explanation, limits causeLimits) []string {
	lines := slices.Concat(x.Hints.ForPeople(x.Answer), x.Related)
	if limits.isBrief {
		lines = slices.DeleteFunc(slices.Concat(lines, x.Hints.Gist), func(line string) bool { return slices.Contains(x.Hints.InCheck, line) })
	}
	if len(lines) > limits.findings+1 { // "and 1 more" would save no line
		lines = clipFindings(lines, limits.findings, x.Hints)
	}
	shown := map[uint64]bool{}
	if limits.isBrief {
		maps.Copy(shown, x.Hints.Hidden)
	}
	addEvent := func(t clock.Time, seq uint64, text string) {
		shown[seq] = true
		lines = append(lines, fmt.Sprintf("  %-9v %-7s %s", console.Short(int64(t)), fmt.Sprintf("#%d", seq), text))
	}
	chains := slices.DeleteFunc(slices.Clone(x.Accounts), func(c rerun.CausalChain) bool {
		worthShowing, isLimited := x.Hints.Cases[c.Title]
		return isLimited && worthShowing == 0
	})
	if limits.isBrief && len(lines) > 0 {
		chains = nil
	}
	for _, chain := range chains[:min(limits.chains, len(chains))] {
		lines = append(lines, chain.Title+":")
		steps := chain.Steps[max(0, len(chain.Steps)-limits.eventsPerChain):]
		if omitted := chain.Left + len(chain.Steps) - len(steps); len(chain.Omitted) > 0 {
			lines = append(lines, "  … explain shows more")
		} else if omitted > 0 {
			lines = append(lines, "  … "+console.Plural(int64(omitted), "earlier event"))
		}
		for _, s := range steps {
			addEvent(s.T, s.Seq, s.Readable())
		}
	}
	sections := x.Hints.Unseen(shown)
	if limits.hasTrigger && len(lines) > 0 {
		sections = nil
	}
	for _, section := range sections[max(0, len(sections)-limits.chains):] { // the last one has the changes of state
		lines = append(lines, section.Title+":")
		for _, e := range section.Events[max(0, len(section.Events)-limits.eventsPerChain):] {
			addEvent(e.T, e.Seq, e.Text)
		}
		for _, cause := range section.Events[len(section.Events)-1].Causes {
			lines = append(lines, fmt.Sprintf("  %17s %s", "", x.Hints.Rephrased(x.Hints.Label(cause))))
		}
	}
	if limits.isBrief {
		roundTimes(lines, x.Hints)
	}
	return lines
}

// clipFindings keeps about n of more lines, but never a heading without a line below it.
func clipFindings(lines []string, n int, hints abridge.Hints) []string {
	switch {
	case slices.Contains(hints.Examples, lines[n-1]):
		n--
	case indentOf(lines[n]) > indentOf(lines[n-1]):
		n++
	}
	if len(lines) <= n+1 {
		return lines
	}
	return append(lines[:n], fmt.Sprintf("… the command explain shows %d more lines", len(lines)-n))
}

// roundTimes writes the times in some lines as the rest of a run's summary does.
func roundTimes(lines []string, hints abridge.Hints) {
	times := hints.ShortTimes(lines)
	for exact := range times {
		d, _ := time.ParseDuration(exact) // ShortTimes has written it
		times[exact] = console.Short(int64(d)).String()
	}
	for i, line := range lines {
		lines[i] = times.Shorten(line)
	}
}

// rerunText describes the verdict of a failed check in a run without its faults, its adversaries
// or both. It returns "" if there was no such run.
func rerunText(without, verdict string) string {
	switch verdict {
	case "":
		return ""
	case scenarios.Failed:
		verdict = "also failed"
	case scenarios.Vacuous:
		verdict += " (the check was never exercised)"
	}
	return "without " + without + ": " + verdict
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// dedented removes the indentation that all lines share.
func dedented(lines []string) []string {
	indent := -1
	for _, l := range lines {
		if n := indentOf(l); indent < 0 || n < indent {
			indent = n
		}
	}
	out := make([]string, len(lines))
	for i, l := range lines {
		out[i] = l[indent:]
	}
	return out
}

func (p *printer) comparison(out *rerun.Replayed) {
	switch {
	case out.Same:
		p.Line("%s", p.Paint("same"))
	default:
		p.Line("%s", p.Paint("different"))
		p.difference(out.FirstDifference)
	}
	if out.Note != "" {
		p.Line("  %s", p.comparisonWording(out.Note))
	}
}

func (p *printer) difference(d *trace.Difference) {
	if d.Seq == 0 {
		p.Line("  a %s\n  b %s", d.A, d.B)
		return
	}
	if d.Unseen {
		p.Line("  first different digest: after #%d at %v", d.Seq-1, d.T)
	} else {
		p.Line("  first different event: #%d at %v", d.Seq, d.T)
	}
	for _, side := range []struct{ name, event string }{{"a", d.A}, {"b", d.B}} {
		if side.event == "" {
			side.event = "(no further event)"
		}
		p.Line("  %s %s", side.name, side.event)
	}
	p.causes("caused by", d.Causes)
	p.causes(p.Wording("in b caused by", "caused in run b by"), d.CausesB)
}

func (p *printer) causes(title string, causes []string) {
	if len(causes) == 0 {
		return
	}
	p.Line("  %s:", title)
	for _, c := range causes {
		p.Line("    %s", p.comparisonWording(c))
	}
}

// stateBefore prints the state of the nodes of an event just before it.
func (p *printer) stateBefore(side string, b *rerun.Before, err error) {
	switch {
	case err != nil:
		p.Line("  the state in run %s before that event is unknown: %v", side, err)
		return
	case b == nil:
		return
	}
	p.Line("  state in run %s just before event #%d:", side, b.Seq)
	for _, n := range b.Nodes {
		p.Line("    %s: %s, %d packets arriving, %d held, %d timers", n.ID, nodeview.UpOrDown(&n), n.Arriving, n.Kept, n.Timers)
		for _, l := range n.Links {
			p.Line("      to %s: %s, %s sent, %s dropped, busy %v", l.To, nodeview.LinkState(l.Now), human.Count(l.Transmissions), human.Count(l.Drops), console.Short(l.BusyNS))
		}
	}
}
