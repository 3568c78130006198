// Package suggest guesses which key, value, metric, command or flag an unknown word stands for.
package suggest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// synonyms maps the words of other tools to meshsim's. The first that is allowed in the place is suggested.
var synonyms = map[string]string{
	"ttl": "max_hops hop_limit", "hop_limit": "max_hops", "protocol": "strategy", "algorithm": "strategy",
	"type": "kind behaviour strategy", "kind": "behaviour strategy", "network": "topology", "degree": "k", "cols": "columns",
	"delay": "latency latency_ns by", "packet_loss": "loss", "pdr": "delivery_ratio",
	"source": "from", "src": "from", "destination": "to", "dst": "to", "time": "at duration", "start": "at", "end": "until stop",
	"liar": "lie", "attacker": "adversary", "assert": "expect at_end", "kill": "crash", "split": "partition",
	"flooding": "flood", "ospf": "link_state", "rip": "distance_vector", "output": "out", "jobs": "workers",
	"flow": "traffic", "flows": "traffic", "drop": "loss", "restart": "crash", "reboot": "crash", "olsr": "link_state",
}

// Word returns the candidate that an unknown word most likely stands for, or "". It is only for messages.
func Word(word string, candidates []string) string {
	word = strings.ToLower(word)
	if same := synonym(word, candidates); same != "" {
		return same
	}
	const shortestPart = 3 // fewer letters match by accident
	if near := Spelling(word, candidates); near != "" || len(word) < shortestPart {
		return near
	}
	for _, matches := range []func(string) bool{
		func(c string) bool { return strings.Contains("."+c, "."+word) },
		func(c string) bool { return strings.HasSuffix(c, "_"+word) },
		func(c string) bool { return Spelling(word, []string{lastPart(c)}) != "" },
	} {
		if i := slices.IndexFunc(candidates, matches); i >= 0 {
			return candidates[i]
		}
	}
	return ""
}

// Strict is Word for a long list, in which a loose match would be an accident. It allows one wrong letter in a long word.
func Strict(word string, candidates []string) string {
	const shortestWord = 6
	word = strings.ToLower(word)
	if same := synonym(word, candidates); same != "" || len(word) < shortestWord {
		return same
	}
	for _, c := range candidates {
		if gap := len(c) - len(word); -1 <= gap && gap <= 1 && distance([]rune(word), []rune(c)) == 1 {
			return c
		}
	}
	return ""
}

// synonym returns the candidate that is the word or means the same, or "".
func synonym(word string, candidates []string) string {
	for _, meant := range append([]string{word}, strings.Fields(synonyms[word])...) {
		if i := slices.IndexFunc(candidates, func(c string) bool { return lastPart(c) == meant }); i >= 0 {
			return candidates[i]
		}
	}
	return ""
}

func lastPart(path string) string { return path[strings.LastIndex(path, ".")+1:] }

// Hint returns " (did you mean …?)", or "" if there is no guess.
func Hint(guess string) string {
	if guess == "" {
		return ""
	}
	return fmt.Sprintf(" (did you mean %q?)", guess)
}

// Choices ends a message about an unknown word. The guess comes first, because the list may be long.
func Choices(word string, allowed []string) string {
	return Hint(Word(word, allowed)) + "; allowed: " + strings.Join(allowed, " ")
}

var looseRange = regexp.MustCompile(`^(\D*)(\d+) ?(?:[-–:…]|\.{2,3}) ?(\D*)(\d+)$`)

// Range returns the ends of a range of ids in another notation, such as n0-n9 or n0..9.
func Range(text string) (first, last string, ok bool) {
	m := looseRange.FindStringSubmatch(text)
	if m == nil || m[3] != "" && m[3] != m[1] {
		return "", "", false
	}
	return m[1] + m[2], m[1] + m[4], true
}

// Spelling returns the candidate that word is most likely a misspelling of, or "". Its answers must not change,
// because they also decide what is a placeholder in a command, and what is the header of a table.
func Spelling(word string, candidates []string) string {
	const longest = 64 // longest word that is compared, since the cost is quadratic
	w := []rune(word)
	if len(w) > longest {
		return ""
	}
	best, least := "", max(1, len(w)/3)+1
	for _, c := range candidates {
		if r := []rune(c); len(r) <= longest {
			if d := distance(w, r); d < least && d < len(r) {
				best, least = c, d
			}
		}
	}
	return best
}

// distance is the optimal string alignment distance, ignoring case: insertions, deletions,
// substitutions and swaps of neighbouring letters.
func distance(a, b []rune) int {
	a, b = []rune(strings.ToLower(string(a))), []rune(strings.ToLower(string(b)))
	before, prev := make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range prev {
		prev[j] = j
	}
	for i := range a {
		row := make([]int, len(b)+1)
		row[0] = i + 1
		for j := range b {
			cost := 1
			if a[i] == b[j] {
				cost = 0
			}
			row[j+1] = min(prev[j+1]+1, row[j]+1, prev[j]+cost)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], before[j-1]+1)
			}
		}
		before, prev = prev, row
	}
	return prev[len(b)]
}
