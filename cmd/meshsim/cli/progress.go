package cli

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/internal/text/human"
	"meshsim/internal/text/termtext"
)

// progressLine shows on a terminal how far something has come, and when it will be done.
type progressLine struct {
	w       io.Writer // nil: nobody looks
	plain   bool      // the terminal takes no control characters, so each text is a new line
	label   string
	started time.Time
	shown   time.Time
	earlier *int          // runs that were done when it began; nil: not known yet
	reached time.Duration // virtual time of a run that is shown
}

func (a *app) progress(label string) *progressLine {
	p := &progressLine{label: label, started: time.Now(), plain: isDumb()}
	if !a.quiet && isTerminal(a.rawErr) {
		p.w = a.rawErr
	}
	return p
}

// isDumb reports whether the terminal says that it takes no control characters.
func isDumb() bool { return os.Getenv("TERM") == "dumb" }

// show shows a share of 0 … 1; 0: it is not known.
func (p *progressLine) show(share float64) { p.text(p.left(share)) }

// simulated shows how far a run has come. Another run may follow, which begins anew.
func (p *progressLine) simulated(now, end time.Duration) {
	if now <= p.reached {
		p.started = time.Now()
	}
	p.reached = now
	p.text(now.String(), p.left(float64(now)/float64(end)))
}

// runs shows how many runs are done of how many; 0: that is not known, but perhaps which
// share of the time has passed. Runs that were done before the first call don't count for
// the speed.
func (p *progressLine) runs(done, total, failed int, share float64) {
	if p.earlier == nil {
		p.earlier = new(int)
		*p.earlier = done - 1
	}
	now := done - *p.earlier
	parts := []string{p.left(share), human.Count(int64(done)) + " runs"}
	if total > 0 {
		rest := time.Duration(float64(total-done) / float64(now) * float64(time.Since(p.started)))
		parts[0] = fmt.Sprintf("%.0f %%, %v left", 100*float64(done)/float64(total), rest.Round(time.Second))
		parts[1] = fmt.Sprintf("%s of %s", human.Count(int64(done)), console.Plural(int64(total), "run"))
	}
	p.text(append(parts, p.rate(now), fmt.Sprintf("%d failed", failed))...)
}

// rate describes how fast things are done.
func (p *progressLine) rate(done int) string {
	rate := float64(done) / max(time.Since(p.started).Seconds(), 1e-3)
	if rate < 1 {
		return fmt.Sprintf("%.2g/s", rate)
	}
	return fmt.Sprintf("%.1f/s", rate)
}

// left describes the share that is done and the time that the rest will take; "" if
// neither can be told yet.
func (p *progressLine) left(share float64) string {
	spent := time.Since(p.started)
	if share <= 0 || spent < time.Second {
		return ""
	}
	rest := time.Duration(float64(spent) * (1 - min(share, 1)) / share)
	return fmt.Sprintf("%.0f %%, %v left", min(share, 1)*100, rest.Round(time.Second))
}

// text shows the parts that are not empty, unless the last text is too recent.
func (p *progressLine) text(parts ...string) {
	since, pause := p.shown, 200*time.Millisecond
	if p.plain { // lines stay, so they have to be few
		since, pause = latest(p.started, p.shown), 5*time.Second
	}
	now := time.Now()
	if p.w == nil || now.Sub(since) < pause {
		return
	}
	p.shown = now
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	line := p.fit(strings.Join(parts, ", "), terminalWidth(p.w))
	if p.plain {
		fmt.Fprintln(p.w, line)
		return
	}
	fmt.Fprintf(p.w, "\r%s\x1b[K", line)
}

// fit returns the label and the state, clipped to a width unless that is 0. A carriage return can't erase
// a line that has wrapped, and some terminals wrap as soon as the last column is used.
func (p *progressLine) fit(state string, width int) string {
	label := string(termtext.Sprintf("%s", p.label))
	state = string(termtext.Sprintf("  %s", state))
	if width == 0 {
		return label + state
	}
	label = console.Clip(label, max(width/3, width-1-console.Width(state)))
	return console.Clip(label+state, width-1)
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

func (p *progressLine) clear() {
	if !p.shown.IsZero() && !p.plain {
		fmt.Fprint(p.w, "\r\x1b[K")
	}
	p.shown = time.Time{}
}
