package render

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"meshsim/explain"
	"meshsim/internal/text/abridge"
	"meshsim/internal/text/human"
)

// SummaryLimits say how much of an explanation a summary has.
type SummaryLimits struct {
	Findings, Accounts, EventsPerAccount int

	IsBrief bool // round times, and show accounts only without findings, which they would repeat

	OmitsChanges bool // show the last changes at the nodes only without findings, since they may be unrelated
}

// SummaryLines abridges an explanation to its findings and the last events of its first accounts.
func SummaryLines(x *explain.Explanation, limits SummaryLimits) []string {
	lines := findings(x)
	if limits.IsBrief {
		lines = slices.DeleteFunc(slices.Concat(lines, x.Hints.Gist), func(line string) bool { return slices.Contains(x.Hints.InCheck, line) })
	}
	if len(lines) > limits.Findings+1 { // "and 1 more" would save no line
		lines = clipFindings(lines, limits.Findings, x.Hints)
	}
	accounts := slices.DeleteFunc(slices.Clone(x.Accounts), func(c explain.CausalChain) bool {
		worthShowing, isLimited := x.Hints.Cases[c.Title]
		return isLimited && worthShowing == 0 || limits.IsBrief && len(lines) > 0
	})
	accounts = accounts[:min(limits.Accounts, len(accounts))]
	for i, account := range accounts {
		lines = append(lines, account.Title+":")
		accounts[i].Steps = lastN(account.Steps, limits.EventsPerAccount)
		if omitted := account.Left + len(account.Steps) - len(accounts[i].Steps); len(account.Omitted) > 0 {
			lines = append(lines, "  … explain shows more")
		} else if omitted > 0 {
			lines = append(lines, "  … "+human.Plural(int64(omitted), "earlier event", "earlier events"))
		}
		lines = append(lines, eventLines(accounts[i].Steps)...)
	}
	if !limits.OmitsChanges || len(lines) == 0 {
		// The last of these accounts has the changes of state.
		for _, account := range lastN(furtherAccounts(x, accounts, !limits.IsBrief), limits.Accounts) {
			lines = slices.Concat(lines, []string{account.Title + ":"}, eventLines(lastN(account.Steps, limits.EventsPerAccount)))
			for _, cause := range account.Steps[len(account.Steps)-1].Because {
				if !isDangling(cause, nil) {
					lines = append(lines, fmt.Sprintf("  %17s %s", "", x.Hints.Label(cause)))
				}
			}
		}
	}
	if limits.IsBrief {
		roundToFourDigits(lines, x.Hints)
	}
	return lines
}

func lastN[T any](all []T, n int) []T { return all[max(0, len(all)-n):] }

func eventLines(steps []explain.Step) (lines []string) {
	for _, s := range steps {
		lines = append(lines, fmt.Sprintf("  %-9v %-7s %s", human.Round(time.Duration(s.T)), fmt.Sprintf("#%d", s.Seq), s.Text))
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

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

// roundToFourDigits writes the times in some lines as the rest of a run's summary does.
func roundToFourDigits(lines []string, hints abridge.Hints) {
	times := hints.ShortTimes(lines)
	for exact := range times {
		d, _ := time.ParseDuration(exact) // ShortTimes has written it
		times[exact] = human.Round(d).String()
	}
	for i, line := range lines {
		lines[i] = times.Shorten(line)
	}
}
