package main

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

type verdict string

const (
	found    verdict = "found"
	missed   verdict = "missed"
	crashed  verdict = "crash"     // a run panics, or a drawn run doesn't end
	noEffect verdict = "no effect" // on the digests of the drawn runs
)

// result is what became of a mutation. It is also a record of --json.
type result struct {
	ID        string  `json:"id"`
	Package   string  `json:"package"`
	File      string  `json:"file"`
	Line      int     `json:"line"`
	Function  string  `json:"function"`
	Kind      string  `json:"kind"`
	Old       string  `json:"old"`
	New       string  `json:"new"`
	Verdict   verdict `json:"verdict"`
	Signature string  `json:"signature"`
	Seed      uint64  `json:"seed"` // of the failure
	Runs      int     `json:"runs"`
	Detail    string  `json:"detail"`

	cpu time.Duration
}

func (r *result) String() string {
	text := fmt.Sprintf("%-6s %s in %s: %s: `%s` → `%s`", r.Verdict, r.ID, r.Function, r.Kind, oneLine(r.Old), oneLine(r.New))
	if r.Runs > 0 {
		text += fmt.Sprintf("\n%s after %d runs, %.0f s", cmp.Or(r.Signature, "nothing"), r.Runs, r.cpu.Seconds())
	}
	if r.Runs > 0 && r.Signature != "" {
		text += fmt.Sprint(", at seed ", r.Seed)
	}
	return strings.ReplaceAll(strings.TrimSpace(text+"\n"+r.Detail), "\n", "\n       ")
}

// oneLine shortens a text to one line.
func oneLine(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	if r := []rune(text); len(r) > 120 {
		return string(r[:120]) + "…"
	}
	return text
}

// score sums up the results of a package.
type score struct {
	name  string
	count map[verdict]int
	cpu   map[verdict]time.Duration
}

func (s *score) looked() int { return s.count[found] + s.count[missed] }

func (s *score) String() string {
	return fmt.Sprintf("%s: found %d of %d mutations that don't crash; crashes: %d; without effect: %d\n"+
		"       CPU time: %.0f s for those found, %.0f s for misses, %.0f s for crashes, %.0f s for those without effect",
		s.name, s.count[found], s.looked(), s.count[crashed], s.count[noEffect],
		s.cpu[found].Seconds(), s.cpu[missed].Seconds(), s.cpu[crashed].Seconds(), s.cpu[noEffect].Seconds())
}
