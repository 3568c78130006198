package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
	"unicode/utf8"

	"meshsim/internal/human"
	"meshsim/internal/termtext"
	"meshsim/scenarios"
	"meshsim/scenarios/rerun"
	"meshsim/trace"
)

// printer writes text for people. It escapes the arguments of each line, which may come from
// users' files and programs. It remembers the first error, so that callers check once.
type printer struct {
	w      io.Writer
	colour bool
	quiet  bool // selects the frozen wording of -q
	err    error

	scenario *scenarios.Scenario // of the result to print; nil: unknown
	arrived  *deliveries         // nil: not shown
	nodes    *nodeCounts         // likewise

	analyse func() *rerun.FailureReport // finds the causes of the first failure; nil if not wanted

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

// rows prints the lines that are not empty, the first of them with the label.
func (p *printer) rows(label string, lines ...string) {
	for _, line := range lines {
		if line != "" {
			p.row(label, "%s", line)
			label = ""
		}
	}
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
	p.checks(r)
	p.line("")
	p.summary(r, verbose)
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

func (p *printer) links(by map[string]trace.LinkDetail) {
	if p.err != nil || len(by) == 0 {
		return
	}
	t := p.columns(tabwriter.AlignRight)
	fmt.Fprintf(t, "\n  link\tpackets\tbytes\tdrops\tbusy\ttotal wait\tlongest wait\tlongest queue\t\n")
	for _, name := range sortedKeys(by) {
		l := by[name]
		fmt.Fprintf(t, "  %s\t%s\t%s\t%s\t%v\t%v\t%v\t%d\t\n", name, human.Count(l.Transmissions), human.Count(l.Bytes), human.Count(l.Drops),
			short(l.BusyNS), short(l.WaitNS), short(l.WaitMaxNS), l.QueueMax)
	}
	p.err = t.Flush()
}

func (p *printer) checkpoints(all []trace.Checkpoint) {
	p.line("")
	p.line("  %14s  %12s   %s", "checkpoint", "events", "digest")
	for _, c := range all {
		p.line("  %14v  %12s   %s", c.T, human.Count(int64(c.Events)), c.Digest)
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

// plural formats a count with a regular noun.
func plural(n int64, noun string) string { return human.Plural(n, noun, noun+"s") }

// unlessZero formats a count, or returns "" if it is 0.
func unlessZero(format string, n int64) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(format, human.Count(n))
}

// pluralUnlessZero is unlessZero for a count with its noun.
func pluralUnlessZero(format string, n int64, noun string) string {
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(format, plural(n, noun))
}

// joinParts joins the parts that are not empty.
func joinParts(separator string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), separator)
}

// percent formats a fraction in brackets; "" if the whole is 0.
func percent(part, of int64) string {
	if of == 0 {
		return ""
	}
	return " (" + human.Percent(float64(part)/float64(of), 'f', 2) + " %)"
}
