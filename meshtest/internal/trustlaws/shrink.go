package trustlaws

import (
	"fmt"
	"slices"
	"strings"
)

// lowerNumbers lowers all that can shrink, the most effective first. A count of 0 removes its loop or step.
func (h *history) lowerNumbers(bisect bool, fails func() bool) {
	counts := []*int{&h.anchor, &h.renamed, &h.late, &h.old}
	var pauses []*int64
	var details []*int
	for i := range h.loops {
		counts = append(counts, &h.loops[i].rounds)
		for j := range h.loops[i].steps {
			s := &h.loops[i].steps[j]
			counts = append(counts, &s.times)
			pauses = append(pauses, &s.pause)
			details = append(details, &s.domain, &s.first, &s.others)
		}
	}
	lowerEach(counts, bisect, fails)
	lowerEach(pauses, bisect, fails)
	lowerEach(append(details, &h.peer, &h.polled), bisect, fails)
}

// lowerEach keeps each lower value that still fails. Without bisect, it tries only 0 and 1.
func lowerEach[T int | int64](numbers []*T, bisect bool, fails func() bool) {
	for _, n := range numbers {
		for low, try := T(-1), T(0); *n-low > 1 && (bisect || low < 1); try = max((low+*n)/2, low+1) {
			if !bisect {
				try = low + 1
			}
			old := *n
			*n = try
			if !fails() {
				*n, low = old, try
			}
		}
	}
}

// shortest shrinks a history, with its loops and without, and returns the one that takes fewer lines.
func (c *Check) shortest(h history, b *breach) (history, *breach) {
	h, b = c.shrink(h, b)
	flat, why := c.shrink(h.unrolled(), b)
	if strings.Count(c.describe(flat), "\n") < strings.Count(c.describe(h), "\n") {
		return flat, why
	}
	return h, b
}

// shrink lowers numbers, and simplifies steps, as long as the history breaks the same law.
func (c *Check) shrink(h history, b *breach) (history, *breach) {
	h = h.clone()
	fails := func(h history) bool {
		if !h.isValid() {
			return false
		}
		other := c.breachIn(h)
		if other == nil || other.law != b.law {
			return false
		}
		b = other
		return true
	}
	for before, bisect, passes := "", false, 0; ; passes++ {
		h.lowerNumbers(bisect, func() bool { return fails(h) })
		h = h.compact()
		for _, simpler := range h.simplifications() {
			if fails(simpler) {
				h, before = simpler, ""
				break
			}
		}
		h = h.compact()
		now := fmt.Sprint(c.describe(h), h.peer)
		if now == before && bisect || passes == 100 { // a model that isn't deterministic may never settle
			return h, b
		}
		before, bisect = now, bisect || now == before
	}
}

// unrolled writes out short loops, so that their rounds can shrink separately.
func (h history) unrolled() history {
	h = h.clone()
	for i, l := range h.loops {
		if l.rounds <= 4 {
			h.loops[i] = loop{1, slices.Repeat(l.steps, l.rounds)}
		}
	}
	return h
}

func (h history) isValid() bool {
	return !h.has(func(s step) bool { return s.others == 0 && (s.law == lawPeers || s.law == lawCrowds) })
}

func (h history) compact() history {
	for i := range h.loops {
		h.loops[i].steps = slices.DeleteFunc(h.loops[i].steps, func(s step) bool { return s.times == 0 })
	}
	h.loops = slices.DeleteFunc(h.loops, func(l loop) bool { return l.rounds == 0 || len(l.steps) == 0 })
	return h
}

// simplifications lists the histories in which one step is plainer, or has joined the next, or a loop is one step.
func (h history) simplifications() (all []history) {
	for i, l := range h.loops {
		for j, s := range l.steps {
			edit := func(change func(*loop, *step)) {
				simpler := h.clone()
				change(&simpler.loops[i], &simpler.loops[i].steps[j])
				all = append(all, simpler)
			}
			if l.rounds > 1 {
				edit(func(l *loop, s *step) { l.rounds, s.times = 1, s.times*l.rounds })
			}
			if s.act != actWait && s.pause > 0 {
				edit(func(_ *loop, s *step) { *s = step{act: actWait, times: 1, pause: int64(s.times) * s.pause} })
			}
			if s.law == lawCrowds && s.others <= fewPeers {
				edit(func(_ *loop, s *step) { s.law = lawPeers })
			}
			if s.law == lawLie || s.law == lawTruth {
				edit(func(_ *loop, s *step) { s.law = "" })
			}
			if s.others > 1 {
				edit(func(_ *loop, s *step) { s.first, s.others = s.first+s.others-1, 1 })
			}
			if plainer := plainActs[s.act]; plainer != nil {
				edit(func(_ *loop, s *step) { s.act, s.times = plainer, min(s.times, 1<<17) })
			}
			if k, m := h.after(i, j); k >= 0 {
				edit(func(_ *loop, s *step) { s.times = 0 })
				all[len(all)-1].loops[k].steps[m].times += s.times
			}
		}
	}
	return all
}

var plainActs = map[*act]*act{
	actQuorum: actTruth, actTruthAgain: actTruth,
	actCitation: actLie, actLieAgain: actLie, actWarning: actLie, actLiesToEnd: actLie,
}

// after returns the place of the next step with the same act, or -1.
func (h history) after(i, j int) (int, int) {
	for k := i; k < len(h.loops); k++ {
		for m, s := range h.loops[k].steps {
			if (k > i || m > j) && s.act == h.loops[i].steps[j].act {
				return k, m
			}
		}
	}
	return -1, -1
}
