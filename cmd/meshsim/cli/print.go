package cli

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"meshsim/internal/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/run"
	"meshsim/trace"
)

// printer writes text for people. It escapes the arguments of each line, which may come from
// users' files and programs. It remembers the first error, so that callers check once.
type printer struct {
	w      io.Writer
	colour bool
	err    error

	scenario *scenarios.Scenario // of the result to print; nil: unknown
	arrived  *deliveries         // nil: not shown
	nodes    *nodeCounts         // likewise

	called func(id string) string // a node with its name in a file; nil: by its id alone
}

func (p *printer) name(id string) string {
	if p.called == nil {
		return id
	}
	return p.called(id)
}

func (p *printer) line(format string, args ...any) {
	if p.err == nil {
		_, p.err = fmt.Fprintln(p.w, termtext.Sprintf(format, args...))
	}
}

// lines prints a text of several lines, each with the indentation.
func (p *printer) lines(indent, text string) {
	for line := range strings.SplitSeq(text, "\n") {
		p.line("%s%s", indent, termtext.Trusted(termtext.Escape(line)))
	}
}

// columns returns a writer that aligns cells, which end with tabs.
func (p *printer) columns(flags uint) *tabwriter.Writer {
	return tabwriter.NewWriter(termtext.Writer{W: p.w}, 0, 0, 3, ' ', flags)
}

// row prints a line with a label, or a verdict, in front.
func (p *printer) row(label, format string, args ...any) {
	gap := strings.Repeat(" ", max(0, labelWidth-utf8.RuneCountInString(label)))
	p.line("  %s%s%s", p.paint(label), gap, termtext.Sprintf(format, args...))
}

const labelWidth = 12

// paint colours a word by its meaning. The text is complete without colour.
func (p *printer) paint(word string) termtext.Trusted {
	code := ""
	switch word {
	case scenarios.Passed, "same", "ok":
		code = "32" // green
	case scenarios.Failed, "different":
		code = "31" // red
	case scenarios.Vacuous, "interrupted":
		code = "33" // yellow
	}
	if !p.colour || code == "" {
		return termtext.Sprintf("%s", word)
	}
	return termtext.Sprintf("\x1b[%sm%s\x1b[0m", code, word)
}

// result prints the result of a run.
func (p *printer) result(r *scenarios.Result, quiet, verbose bool) {
	p.verdict(r)
	if quiet {
		for _, e := range r.Expectations {
			if e.Verdict != scenarios.Passed {
				p.row(e.Verdict, "%s", e.Name)
			}
		}
		for _, f := range r.Faults {
			if f.Vacuous {
				p.row(scenarios.Vacuous, "fault %q changed nothing", f.Name)
			}
		}
		return
	}
	p.summary(r)
	p.expectations(r)
	if verbose {
		if p.arrived != nil {
			p.deliveries(p.arrived)
		}
		p.trafficParts(&r.Metrics.Traffic)
		p.nodeCounts(p.nodes)
		p.links(r.Metrics.Links.By)
		p.checkpoints(r.Checkpoints)
	}
}

func (p *printer) verdict(r *scenarios.Result) {
	word := p.paint(r.Verdict)
	if r.Interrupted {
		word = p.paint("interrupted") + ", " + word + " so far"
	}
	p.line("%s: %s  (seed %d, digest %s)", r.Scenario, word, r.Seed, r.Digest)
}

// summary prints the run in numbers.
func (p *printer) summary(r *scenarios.Result) {
	speed := r.SimNS / max(r.WallNS, 1)
	p.row("time", "%v simulated in %v (×%s), %s events", time.Duration(r.SimNS), short(r.WallNS), count(speed), count(int64(r.Events)))
	if r.Program != "" {
		label := "program"
		for line := range strings.SplitSeq(r.Program, "\n") {
			p.row(label, "%s", termtext.Trusted(termtext.Escape(line)))
			label = ""
		}
	}
	if r.Stuck != "" {
		p.row("stuck", "%s", r.Stuck)
	}
	if p.scenario != nil {
		p.assumptions(p.scenario, r.Code)
	}
	m := &r.Metrics
	t := &m.Traffic
	p.messages(&t.ClassSummary)
	p.honestMessages(t.Honest)
	p.latency(&t.ClassSummary)
	p.requests(&t.ClassSummary)
	p.row("links", "%s transmissions, %s bytes", count(m.Links.Transmissions), count(m.Links.Bytes))
	if c := &m.Control; c.Envelopes > 0 {
		p.row("control", "%s envelopes, %s transmissions, %s bytes, %s drops", count(c.Envelopes), count(c.Transmissions), count(c.Bytes), count(c.Drops))
	}
	c := &m.Copies
	p.row("copies", "%s = %s delivered + %s dropped + %s in flight", count(c.Created), count(c.Delivered), count(c.Dropped), count(c.InFlight))
	p.drops(m)
	p.peers(m)
	for _, f := range r.Faults {
		p.fault(&f)
	}
	for _, a := range r.Adversaries {
		p.adversary(&a)
	}
}

// assumptions prints what the scenario means without saying it, where that surprises.
func (p *printer) assumptions(s *scenarios.Scenario, code string) {
	if code != "" {
		p.row("code", "%s", code)
	}
	if s.Routing.Strategy == "shortest_path" && !strings.Contains(code, "policy ") {
		p.row("routing", "shortest_path: every node knows all links at once")
	}
	var random []*scenarios.Traffic
	for i := range s.Traffic {
		t := &s.Traffic[i]
		if t.Interval != 0 && t.Arrivals == "poisson" && !s.Gives(fmt.Sprintf("traffic[%d].arrivals", i)) {
			random = append(random, t)
		}
	}
	switch len(random) {
	case 0:
	case 1:
		p.row("arrivals", "%q sends at random times (poisson), every %v on average", random[0].Name, random[0].Interval)
	default:
		p.row("arrivals", "%q and %d more send at random times (poisson); their intervals are averages", random[0].Name, len(random)-1)
	}
}

func (p *printer) drops(m *trace.Summary) {
	var parts []string
	for _, reason := range trace.Reasons() {
		if n := m.Drops[reason.String()]; n > 0 {
			parts = append(parts, count(n)+" "+reason.String())
		}
	}
	if len(parts) > 0 {
		p.row("drops", "%s", strings.Join(parts, ", "))
	}
}

func (p *printer) fault(f *run.FaultResult) {
	effect := termtext.Sprintf("%s copies hit, %s routes changed", count(f.Effect.Envelopes), count(f.Effect.Routes))
	for _, more := range []struct {
		n    int64
		what string
	}{{f.Effect.Sessions, "session event"}, {f.Effect.Trust, "trust change"}, {f.Effect.Inputs, "lost or delayed input"}} {
		if more.n > 0 {
			effect += termtext.Sprintf(", %s", plural(more.n, more.what))
		}
	}
	if f.Vacuous {
		effect = p.paint(scenarios.Vacuous) + ", it changed nothing"
	}
	recurs := ""
	if f.EveryNS > 0 {
		recurs = fmt.Sprintf(", every %v", time.Duration(f.EveryNS))
	}
	p.row("fault", "%s %q, %v – %v%s: %s", f.Kind, f.Name, time.Duration(f.AtNS), time.Duration(f.UntilNS), recurs, effect)
}

func (p *printer) expectations(r *scenarios.Result) {
	for _, e := range r.Expectations {
		p.row(e.Verdict, "%s", e.Name)
		if e.Verdict == scenarios.Passed {
			if e.Note != "" {
				p.row("", "%s", e.Note)
			}
			continue
		}
		if e.Name != e.Expr {
			p.row("", "%s: %s", e.Form, e.Expr)
		}
		note := ""
		if e.Note != "" {
			note = "; " + e.Note
		}
		if e.Evaluations == 0 {
			p.row("", "%s%s", e.Value, note)
		} else {
			p.row("", "found %s at %v, %s%s", e.Value, time.Duration(e.AtNS), plural(e.Evaluations, "evaluation"), note)
		}
	}
	if len(r.Expectations) == 0 {
		p.row("expected", "nothing: the scenario has no [[expect]]")
	}
	passed := 0
	for _, i := range r.Invariants {
		if i.Verdict == scenarios.Passed {
			passed++
			continue
		}
		p.row(i.Verdict, "invariant %s: %s (at %v, event #%d)", i.Name, i.Detail, time.Duration(i.AtNS), i.FirstSeq)
	}
	p.row("invariants", "%d of %d hold", passed, len(r.Invariants))
}

func (p *printer) links(by map[string]trace.LinkDetail) {
	if p.err != nil || len(by) == 0 {
		return
	}
	t := p.columns(tabwriter.AlignRight)
	fmt.Fprintf(t, "\n  link\tcopies\tbytes\tdrops\tbusy\ttotal wait\tlongest wait\tlongest queue\t\n")
	for _, name := range sortedKeys(by) {
		l := by[name]
		fmt.Fprintf(t, "  %s\t%s\t%s\t%s\t%v\t%v\t%v\t%d\t\n", name, count(l.Transmissions), count(l.Bytes), count(l.Drops),
			short(l.BusyNS), short(l.WaitNS), short(l.WaitMaxNS), l.QueueMax)
	}
	p.err = t.Flush()
}

func (p *printer) checkpoints(all []trace.Checkpoint) {
	p.line("")
	p.line("  %14s  %12s   %s", "checkpoint", "events", "digest")
	for _, c := range all {
		p.line("  %14v  %12s   %s", c.T, count(int64(c.Events)), c.Digest)
	}
}

// short rounds a duration to about four significant digits.
func short(ns int64) time.Duration {
	d := time.Duration(ns)
	for unit := time.Duration(1); unit <= time.Second; unit *= 10 {
		if d < 10000*unit {
			return d.Round(unit)
		}
	}
	return d.Round(time.Second)
}

// count formats a number with commas between thousands.
func count(n int64) string {
	digits := strconv.FormatInt(n, 10)
	for i := len(digits) - 3; i > 0 && digits[i-1] != '-'; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

func plural(n int64, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return count(n) + " " + what + "s"
}

// percent formats a share in brackets; "" if the whole is 0.
func percent(part, of int64) string {
	if of == 0 {
		return ""
	}
	return fmt.Sprintf(" (%.2f %%)", 100*float64(part)/float64(of))
}
