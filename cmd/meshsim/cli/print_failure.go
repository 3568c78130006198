package cli

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/trace"
)

// failureReport prints how a run failed, the conclusion last.
func (p *printer) failureReport(a *rerun.FailureReport, m *trace.Summary) {
	p.line("")
	if len(a.Events) > 0 {
		where := ", apart from normal traffic"
		if len(a.Nodes) > 0 {
			where = " at " + strings.Join(a.Nodes, ", ")
		}
		p.line("the last events%s:", where)
		for _, e := range dedented(a.Events) {
			p.line("  %s", e)
		}
		p.line("")
	}
	p.line("%s: %s", p.paint(scenarios.Failed), a.What)
	p.line("  at %v: %s", a.At, a.Value)
	messages, copies := lostMessages(&m.Traffic.LostBy), lostCopies(m)
	if messages != "" {
		p.line("  messages lost: %s", messages)
	}
	if copies != "" && copies != messages {
		p.line("  copies lost: %s", copies)
	}
	p.without("its faults", a.WithoutFaults)
	p.without("its adversaries", a.WithoutAdversaries)
	p.without("both", a.WithoutBoth)
}

// without prints the verdict of the run without its faults, adversaries or both, if it is known.
func (p *printer) without(what, verdict string) {
	switch verdict {
	case "":
	case scenarios.Failed:
		p.line("  without %s: %s as well", what, p.paint(verdict))
	default:
		p.line("  without %s: %s", what, p.paint(verdict))
	}
}

// lostMessages lists why messages were lost, the most frequent cause first.
func lostMessages(lost *trace.Losses) string {
	causes := slices.DeleteFunc(trace.LossCauses(), func(c trace.LossCause) bool { return lost.Of(c) == 0 })
	slices.SortStableFunc(causes, func(a, b trace.LossCause) int { return cmp.Compare(lost.Of(b), lost.Of(a)) })
	parts := make([]string, len(causes))
	for i, c := range causes {
		parts[i] = count(lost.Of(c)) + " " + c.String()
	}
	return strings.Join(parts, ", ")
}

// lostCopies lists why copies were dropped, the most frequent reason first. Dropped
// duplicates are no loss.
func lostCopies(m *trace.Summary) string {
	reasons := slices.DeleteFunc(trace.Reasons(), func(r trace.Reason) bool {
		return r.String() == "duplicate" || m.Drops[r.String()] == 0
	})
	slices.SortStableFunc(reasons, func(a, b trace.Reason) int { return cmp.Compare(m.Drops[b.String()], m.Drops[a.String()]) })
	parts := make([]string, len(reasons))
	for i, r := range reasons {
		parts[i] = count(m.Drops[r.String()]) + " " + r.String()
	}
	return strings.Join(parts, ", ")
}

// dedented removes the indentation that all lines share.
func dedented(lines []string) []string {
	indent := -1
	for _, l := range lines {
		if n := len(l) - len(strings.TrimLeft(l, " ")); indent < 0 || n < indent {
			indent = n
		}
	}
	out := make([]string, len(lines))
	for i, l := range lines {
		out[i] = l[indent:]
	}
	return out
}

// nextSteps names the file of a failed run, if there is one, and commands to go on with.
func (p *printer) nextSteps(left string, commands []string) {
	if len(commands) == 0 {
		return
	}
	p.line("")
	if left == "" {
		p.line("Next:")
	} else {
		p.line("This run is saved in %s, with everything needed to repeat it. Next:", left)
	}
	for _, c := range commands {
		p.line("  %s", c)
	}
}

func (p *printer) comparison(out *rerun.Replayed) {
	switch {
	case out.Same:
		p.line("%s", p.paint("same"))
	default:
		p.line("%s", p.paint("different"))
		p.difference(out.FirstDifference)
	}
	if out.Note != "" {
		p.line("  %s", out.Note)
	}
}

func (p *printer) difference(d *trace.Difference) {
	if d.Seq == 0 {
		p.line("  a %s\n  b %s", d.A, d.B)
		return
	}
	if d.Unseen {
		p.line("  first different digest: after #%d at %v", d.Seq-1, d.T)
	} else {
		p.line("  first different event: #%d at %v", d.Seq, d.T)
	}
	for _, side := range []struct{ name, event string }{{"a", d.A}, {"b", d.B}} {
		if side.event == "" {
			side.event = "(no further event)"
		}
		p.line("  %s %s", side.name, side.event)
	}
	p.causes("caused by", d.Causes)
	p.causes("in b caused by", d.CausesB)
}

func (p *printer) causes(title string, causes []string) {
	if len(causes) == 0 {
		return
	}
	p.line("  %s:", title)
	for _, c := range causes {
		p.line("    %s", c)
	}
}

// stateBefore prints the state of the nodes of an event just before it.
func (p *printer) stateBefore(side string, b *rerun.Before, err error) {
	switch {
	case err != nil:
		p.line("  state in %s just before: unknown: %v", side, err)
		return
	case b == nil:
		return
	}
	p.line("  state in %s just before event #%d:", side, b.Seq)
	for _, n := range b.Nodes {
		p.line("    %s: %s, %d copies arriving, %d kept, %d timers", n.ID, upOrDown(&n), n.Arriving, n.Kept, n.Timers)
		for _, l := range n.Links {
			p.line("      to %s: %s, %s sent, %s dropped, busy %v", l.To, l.Now, count(l.Transmissions), count(l.Drops), short(l.BusyNS))
		}
	}
}
