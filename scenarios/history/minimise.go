package history

import (
	"slices"

	"github.com/anishathalye/porcupine"

	"meshsim/trace"
)

// maxShown bounds the operations that are shown with a violation.
const maxShown = 20

// firstViolation bisects a partition that is Illegal or Unknown as a whole. It returns the event
// that ends the shortest prefix known to be illegal, or 0 if there is none.
func (s *searcher) firstViolation(ops []*operation, whole porcupine.CheckResult) (seq uint64) {
	var ends []uint64
	for _, o := range ops {
		if !o.pending() {
			ends = append(ends, o.end.seq)
		}
	}
	slices.Sort(ends)
	if whole == porcupine.Illegal {
		seq = ends[len(ends)-1]
	}
	for low, high := 0, len(ends)-1; low < high; {
		middle := (low + high) / 2
		switch s.decide(prefix(ops, ends[middle]), maxSearchSteps) {
		case porcupine.Ok:
			low = middle + 1
		case porcupine.Illegal:
			high, seq = middle, ends[middle]
		default:
			high = middle
		}
	}
	return seq
}

// core returns the operations whose outcomes make an illegal history illegal, including the one
// that ends at event seq.
//
// Deleting operations would be unsound: a read without its write is illegal in any system. So core
// only forgets outcomes. The other operations remain, as pending ones that the search may use.
func (s *searcher) core(ops []*operation, seq uint64) []*operation {
	ops = slices.Clone(ops)
	// Reads go first, since the search can then omit the writes that only they observed.
	for _, candidate := range []func(*operation) bool{(*operation).observes, func(o *operation) bool { return !o.pending() }} {
		var indexes []int
		for i, o := range ops {
			if candidate(o) && o.end.seq != seq {
				indexes = append(indexes, i)
			}
		}
		s.forget(ops, indexes)
	}
	return slices.DeleteFunc(ops, (*operation).pending)
}

// forget makes as many of the indexed operations pending as leave the history illegal.
func (s *searcher) forget(ops []*operation, indexes []int) {
	if len(indexes) == 0 || s.exhausted() {
		return
	}
	trial := slices.Clone(ops)
	for _, i := range indexes {
		trial[i] = trial[i].withoutOutcome()
	}
	// One hard trial must not use up the budget of the others.
	if s.decide(trial, min(maxSearchSteps, s.budget/16)) == porcupine.Illegal {
		copy(ops, trial)
	} else if half := len(indexes) / 2; half > 0 {
		s.forget(ops, indexes[:half])
		s.forget(ops, indexes[half:])
	}
}

// excerpt returns the core of a history, and the writes that the core observed.
func excerpt(m model, ops, core []*operation) *trace.History {
	h := &trace.History{Omitted: max(0, len(core)-maxShown)}
	core = core[h.Omitted:]
	for _, o := range ops {
		if slices.ContainsFunc(core, func(r *operation) bool { return r == o || !r.failed() && m.supplies(o, r) }) {
			h.Operations = append(h.Operations, o.describe())
		}
	}
	return h
}
