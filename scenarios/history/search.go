package history

import (
	"fmt"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"
)

// The check is bounded by a number of steps, so that its result doesn't depend on the machine.
const (
	maxSearchSteps    = 2_000_000 // for one search, which bounds its memory
	baseSteps         = 3 * maxSearchSteps
	stepsPerOperation = 1000
)

// searcher decides whether histories are linearizable, within a budget that they share.
type searcher struct {
	model     model
	budget    int // remaining steps
	interrupt *interrupt
}

func newSearcher(m model, operations int) *searcher {
	return &searcher{m, baseSteps + stepsPerOperation*operations, &interrupt{}}
}

// exhausted reports whether further searches would be undecided.
func (s *searcher) exhausted() bool { return s.budget <= 0 || s.interrupt.happened }

// decide checks one partition. It returns porcupine.Unknown if a search needs more than limit steps,
// or is interrupted.
func (s *searcher) decide(ops []*operation, limit int) porcupine.CheckResult {
	if s.exhausted() {
		return porcupine.Unknown
	}
	s.budget -= len(ops)
	ops = slices.DeleteFunc(slices.Clone(ops), (*operation).failed)
	strict, loose, exact := s.model.simplify(ops)
	if result := s.search(strict, limit); result != porcupine.Illegal || exact {
		return result
	}
	if s.search(loose, limit) == porcupine.Illegal {
		return porcupine.Illegal
	}
	return s.search(ops, limit)
}

// returnTime returns the end of an operation's interval for porcupine.
func returnTime(o *operation) int64 {
	if o.result == Unknown {
		return math.MaxInt64
	}
	return int64(o.end.seq)
}

func (s *searcher) search(ops []*operation, limit int) porcupine.CheckResult {
	// porcupine orders every operation. The pending ones that never took effect follow this marker.
	history := []porcupine.Operation{{Input: (*operation)(nil), Call: math.MaxInt64 - 1, Return: math.MaxInt64 - 1}}
	for _, o := range ops {
		history = append(history, porcupine.Operation{Input: o, Call: int64(o.call.seq), Return: returnTime(o)})
	}
	w := &walk{model: s.model, interrupt: s.interrupt, limit: min(limit, s.budget), cacheCost: len(ops) / 512}
	start := position{state: s.model.initial()}
	ok := porcupine.CheckOperations(porcupine.Model{Init: func() any { return start }, Step: w.step, Equal: w.equal}, history)
	s.budget -= w.steps
	switch {
	case w.panicked != nil:
		panic(fmt.Sprintf("history: the model panicked: %v", w.panicked))
	case ok:
		return porcupine.Ok
	case w.aborted():
		return porcupine.Unknown
	}
	return porcupine.Illegal
}

// position is the state of a search.
type position struct {
	state        any
	afterPending bool // the last operation was a pending one
	before       any  // the state before that operation
	ended        bool // every operation that returned has been ordered
}

// walk adapts a model for one search by porcupine. It aborts the search by rejecting every step.
type walk struct {
	model        model
	interrupt    *interrupt
	steps, limit int
	cacheCost    int // extra steps for an accepted one, for which porcupine stores a bit per operation
	panicked     any
}

func (w *walk) aborted() bool { return w.steps > w.limit || w.panicked != nil || w.interrupt.happened }

// catch keeps a panic of the model, which would end the process from porcupine's goroutine.
func (w *walk) catch() {
	if p := recover(); p != nil {
		w.panicked = p
	}
}

func (w *walk) step(state, input, _ any) (bool, any) {
	defer w.catch()
	if w.aborted() {
		return false, nil
	}
	w.steps++
	w.interrupt.step()
	at, o := state.(position), input.(*operation)
	if at.ended || o == nil {
		w.steps += w.cacheCost
		return true, position{ended: true}
	}
	ok, next := w.model.step(at.state, o)
	if !ok || o.pending() && w.model.equal(next, at.state) || at.afterPending && w.needless(at, o, next) {
		return false, nil
	}
	w.steps += w.cacheCost
	if o.pending() {
		return true, position{state: next, afterPending: true, before: at.state}
	}
	return true, position{state: next}
}

// needless reports whether the pending operation just before o could be omitted, or moved behind
// o, with the same effect. The search tries those orders anyway. Without this rule, each pending
// operation would double it.
func (w *walk) needless(at position, o *operation, next any) bool {
	ok, without := w.model.step(at.before, o)
	return ok && (w.model.equal(without, next) || w.model.equal(without, at.before) && w.model.equal(next, at.state))
}

func (w *walk) equal(x, y any) bool {
	defer w.catch()
	w.steps++
	a, b := x.(position), y.(position)
	if a.ended || b.ended {
		return a.ended == b.ended
	}
	return a.afterPending == b.afterPending && w.model.equal(a.state, b.state) && (!a.afterPending || w.model.equal(a.before, b.before))
}
