package abridge

import (
	"regexp"
	"slices"
	"time"
)

// timeInText matches a time in Go's form, and what precedes it if that makes it part of a command, an expression or a name.
var timeInText = regexp.MustCompile(`(--at |[="'/_-])?\b((?:\d+h)?(?:\d+m)?\d+(?:\.\d+)?[mµn]?s)\b`)

// KeepExact protects the times in a text from rounding, as when it quotes a program.
func (h *Hints) KeepExact(text string) { h.exact = append(h.exact, text) }

// Times maps the times on one screen to their shorter forms.
type Times map[string]string

// ShortTimes rounds the times in the texts of one screen to milliseconds, or to four digits if they are below a second.
// Times that are closer to each other keep the digits that tell them apart. All are rounded up, so that --at with
// the time of an event shows the state after that event.
func (h Hints) ShortTimes(texts []string) Times {
	var all []time.Duration
	exact := map[time.Duration]bool{}
	for i, text := range slices.Concat(h.exact, texts) {
		for _, match := range timeInText.FindAllStringSubmatch(text, -1) {
			if d, err := time.ParseDuration(match[2]); err == nil {
				all = append(all, d)
				exact[d] = exact[d] || i < len(h.exact) || match[1] != ""
			}
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	short := Times{}
	for i, d := range all {
		limit := min(time.Millisecond, d/1000)
		if i > 0 {
			limit = min(limit, d-all[i-1])
		}
		if i+1 < len(all) {
			limit = min(limit, all[i+1]-d)
		}
		if !exact[d] {
			short[d.String()] = roundUp(d, limit).String()
		}
	}
	return short
}

// roundUp rounds to a multiple of the largest power of ten that doesn't exceed limit.
func roundUp(d, limit time.Duration) time.Duration {
	unit := time.Nanosecond
	for unit*10 <= limit {
		unit *= 10
	}
	return max(d, d+(unit-d%unit)%unit) // the sum overflows near the end of time
}

// Shorten returns a text with its times in their shorter forms.
func (t Times) Shorten(text string) string {
	return timeInText.ReplaceAllStringFunc(text, func(match string) string {
		if short, ok := t[match]; ok {
			return short
		}
		return match
	})
}
