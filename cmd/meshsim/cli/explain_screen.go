package cli

import "meshsim/scenarios/rerun"

// explainScreen collects the lines of an explanation, because how far a time can be rounded depends on all the others.
type explainScreen struct {
	formats []string
	args    [][]any
}

// Line adds a line. It is formatted later, so that columns align with the rounded times.
func (p *explainScreen) Line(format string, args ...any) {
	p.formats, p.args = append(p.formats, format), append(p.args, args)
}

// rewrite replaces the texts in all lines.
func (p *explainScreen) rewrite(change func(string) string) {
	for _, args := range p.args {
		for i, arg := range args {
			if text, ok := arg.(string); ok {
				args[i] = change(text)
			}
		}
	}
}

// explanation prints an explanation. Only -v shows all times to the nanosecond.
func (p *printer) explanation(x *rerun.Explanation, verbose bool) {
	p.Line("%s", x.Question)
	if p.Quiet {
		for _, l := range x.Answer {
			p.Line("  %s", l)
		}
		return
	}
	var screen explainScreen
	screen.explanation(x, verbose)
	var texts []string
	screen.rewrite(func(text string) string {
		texts = append(texts, x.Hints.Rephrased(text))
		return texts[len(texts)-1]
	})
	if !verbose {
		hints := x.Hints
		hints.KeepExact(x.Question) // its time came from --at, or is the one to pass to it
		screen.rewrite(hints.ShortTimes(texts).Shorten)
	}
	for i, format := range screen.formats {
		p.Line(format, screen.args[i]...)
	}
}
