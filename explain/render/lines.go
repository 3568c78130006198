package render

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"meshsim/explain"
	"meshsim/internal/text/abridge"
	"meshsim/internal/text/human"
)

const (
	needsTitle = "what the failure needs, according to reruns with this seed:"

	maxOmittedTypes = 6 // of omitted events that are named; --json lists all
)

// Lines returns the question, the answer and its accounts. Unless verbose is set, it omits minor events and rounds times.
func Lines(x *explain.Explanation, verbose bool) []string {
	return linesInStyle(x, style{verbose: verbose, howToSeeMore: "-v lists more cases and events."})
}

// LinesForTest returns the short form of Lines for a test's log, whose reader has no flag -v at hand.
// It counts the cases that a list omits. If it omits anything, its last line is howToSeeMore, unless that is empty.
func LinesForTest(x *explain.Explanation, howToSeeMore string) []string {
	return linesInStyle(x, style{countsOmitted: true, howToSeeMore: howToSeeMore})
}

type style struct {
	verbose       bool
	countsOmitted bool
	howToSeeMore  string
}

func linesInStyle(x *explain.Explanation, s style) []string {
	p := &page{hints: x.Hints, verbose: s.verbose, shown: map[uint64]bool{}}
	for _, line := range findings(x) {
		p.add("  " + line)
	}
	if len(x.Hints.Needs) > 0 {
		p.heading(needsTitle)
		for _, line := range x.Hints.Needs {
			p.add("  " + line)
		}
	}
	accounts, isAbridged := x.Accounts, false
	if !s.verbose {
		accounts, isAbridged = abridged(x, s.countsOmitted)
	}
	accounts = slices.Concat(accounts, furtherAccounts(x, accounts, s.verbose))
	for _, account := range accounts {
		p.noteShown(account.Steps)
	}
	for _, account := range accounts {
		p.account(&account)
	}
	if !s.verbose {
		p.hints.KeepExact(x.Question) // its time came from --at, or is the one to pass to it
		p.roundTimes()
	}
	if isAbridged && s.howToSeeMore != "" { // after rounding, which could change a file's name
		p.heading(s.howToSeeMore)
	}
	return append([]string{x.Question}, p.format()...)
}

func findings(x *explain.Explanation) []string {
	return slices.Concat(x.Hints.ForPeople(x.Answer), x.Related)
}

// abridged returns the accounts without the steps that the hints call minor, and whether there were any.
// If countsOmitted is set, a shortened list of cases ends with the number that it omits.
func abridged(x *explain.Explanation, countsOmitted bool) (accounts []explain.CausalChain, isAbridged bool) {
	for _, account := range x.Accounts {
		steps := len(account.Steps)
		total := steps + account.Left
		if account.Left == 0 { // a gap must stay in the middle
			account.Steps = slices.DeleteFunc(slices.Clone(account.Steps), func(s explain.Step) bool { return x.Hints.Hidden[s.Seq] })
		}
		limit, isLimited := x.Hints.Cases[account.Title]
		if isLimited {
			account.Steps, account.Left = account.Steps[:min(limit, len(account.Steps))], 0
		}
		isAbridged = isAbridged || len(account.Steps) < steps
		isEmptied := len(account.Steps) == 0 && (steps > 0 || isLimited && limit == 0)
		if isEmptied {
			continue
		}
		if omitted := total - len(account.Steps); countsOmitted && isLimited && omitted > 0 {
			count := explain.Step{Text: fmt.Sprintf("%d of %d omitted", omitted, total)}
			account.Steps = append(slices.Clip(account.Steps), count)
		}
		accounts = append(accounts, account)
	}
	return accounts, isAbridged
}

// furtherAccounts returns the sections of the hints, without the events that the shown accounts have.
func furtherAccounts(x *explain.Explanation, shown []explain.CausalChain, verbose bool) (accounts []explain.CausalChain) {
	seen := map[uint64]bool{}
	if !verbose {
		maps.Copy(seen, x.Hints.Hidden)
	}
	for _, account := range shown {
		for _, s := range account.Steps {
			seen[s.Seq] = true
		}
	}
	for _, section := range x.Hints.Unseen(seen) {
		account := explain.CausalChain{Title: section.Title}
		for _, e := range section.Events {
			account.Steps = append(account.Steps, explain.Step{T: e.T, Seq: e.Seq, Text: e.Text, Because: e.Causes})
		}
		accounts = append(accounts, account)
	}
	return accounts
}

// page collects the lines of an explanation, because how far a time can be rounded depends on all the others.
type page struct {
	hints   abridge.Hints
	verbose bool
	shown   map[uint64]bool // the events on the page
	rows    []row
}

// row is a line. Those of an account have columns for a time and an event's number.
type row struct {
	hasColumns       bool
	at, number, text string
}

func (p *page) add(text string) { p.rows = append(p.rows, row{text: text}) }

func (p *page) heading(text string) {
	p.add("")
	p.add(text)
}

func (p *page) noteShown(steps []explain.Step) {
	for _, s := range steps {
		p.shown[s.Seq] = true
		p.noteShown(s.Grounds)
	}
}

func (p *page) account(account *explain.CausalChain) {
	p.heading(account.Title + ":")
	if len(account.Steps) == 0 {
		p.add("  no events")
	}
	for i, s := range account.Steps {
		if account.Left > 0 && i == len(account.Steps)/2 {
			p.add(fmt.Sprintf("  %14s  %d events omitted", "…", account.Left))
		}
		p.step(&s, "")
	}
	p.historyLegend(account)
}

// step adds a step, and below it what it rests on.
func (p *page) step(s *explain.Step, indent string) {
	event := row{hasColumns: true, text: indent + s.Text}
	if s.Seq != 0 {
		event.at, event.number = s.T.String(), fmt.Sprintf("#%d", s.Seq)
	}
	if s.Concurrent {
		event.number += " ∥"
	}
	p.rows = append(p.rows, event)
	for _, cause := range s.Because {
		if p.verbose || !isDangling(cause, p.shown) {
			p.rows = append(p.rows, row{hasColumns: true, text: indent + p.hints.Label(cause)})
		}
	}
	for i := range s.Grounds {
		p.step(&s.Grounds[i], indent+"    ")
	}
}

// isDangling reports whether a cause is only the number of an event that readers can't see.
func isDangling(cause string, shown map[uint64]bool) bool {
	digits, isReference := strings.CutPrefix(cause, "#")
	seq, err := strconv.ParseUint(digits, 10, 64)
	return isReference && err == nil && !shown[seq]
}

// historyLegend says what a causal history omits, and how to see that.
func (p *page) historyLegend(c *explain.CausalChain) {
	if slices.ContainsFunc(c.Steps, func(s explain.Step) bool { return s.Concurrent }) {
		p.add("  ∥ marks concurrent events: no chain of messages leads from them to the explained event")
	}
	var types []string
	for _, o := range c.Omitted {
		types = append(types, human.Count(o.Count)+" "+o.Type)
	}
	if len(types) > maxOmittedTypes {
		types = append(types[:maxOmittedTypes], "…")
	}
	if len(types) > 0 {
		p.add("  omitted events: " + strings.Join(types, ", "))
		p.add("  --event SEQ continues from an event; `export FILE --to csv --table events` lists all events")
	}
}

func (p *page) roundTimes() {
	var texts []string
	for _, r := range p.rows {
		texts = append(texts, r.at, r.text)
	}
	times := p.hints.ShortTimes(texts)
	for i, r := range p.rows {
		p.rows[i].at, p.rows[i].text = times.Shorten(r.at), times.Shorten(r.text)
	}
}

func (p *page) format() (lines []string) {
	for _, r := range p.rows {
		if r.hasColumns {
			r.text = fmt.Sprintf("  %14s  %-8s %s", r.at, r.number, r.text)
		}
		lines = append(lines, r.text)
	}
	return lines
}
