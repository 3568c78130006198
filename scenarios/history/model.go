package history

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/anishathalye/porcupine"
)

// model is a sequential specification. All lists of operations are in the order of their calls.
type model interface {
	// validate returns an error if the model doesn't know the operation or its result.
	validate(o *operation) error
	// partition splits a history into parts that are independent of each other.
	partition(ops []*operation) [][]*operation

	initial() any
	step(state any, o *operation) (ok bool, next any)
	equal(a, b any) bool

	// simplify returns two histories that are quicker to search. If strict is linearizable, so is
	// ops, and if ops is, so is loose. exact reports that strict is equivalent to ops.
	simplify(ops []*operation) (strict, loose []*operation, exact bool)
	// supplies reports whether w may have written what r observed. It only selects the context
	// that is shown with a violation.
	supplies(w, r *operation) bool
}

// custom is a user's model.
type custom struct {
	porcupine.Model
	ops []string
}

func (m custom) validate(o *operation) error {
	if !slices.Contains(m.ops, o.Op) {
		return fmt.Errorf("the model has no operation %q; allowed: %s", o.Op, strings.Join(m.ops, ", "))
	}
	return nil
}

func (m custom) partition(ops []*operation) (parts [][]*operation) {
	if m.Partition == nil {
		return [][]*operation{ops}
	}
	all := make([]porcupine.Operation, len(ops))
	for i, o := range ops {
		all[i] = porcupine.Operation{Input: o.Input, Output: o.result, Call: int64(o.call.seq), Return: returnTime(o), Metadata: o}
	}
	byCall := func(a, b *operation) int { return cmp.Compare(a.call.seq, b.call.seq) }
	covered := map[*operation]bool{}
	for _, group := range m.Partition(all) {
		var part []*operation
		for _, p := range group {
			if o, ok := p.Metadata.(*operation); ok {
				part, covered[o] = append(part, o), true
			}
		}
		if len(part) > 0 {
			slices.SortFunc(part, byCall)
			parts = append(parts, part)
		}
	}
	if len(covered) < len(ops) {
		panic("history: the model's Partition must return every operation unchanged")
	}
	// Partition functions usually iterate over a map.
	slices.SortFunc(parts, func(a, b []*operation) int { return slices.CompareFunc(a, b, byCall) })
	return parts
}

func (m custom) initial() any { return m.Init() }

func (m custom) step(state any, o *operation) (bool, any) {
	if m.StepContext != nil {
		return m.StepContext(context.Background(), state, o.Input, o.result)
	}
	return m.Step(state, o.Input, o.result)
}

func (m custom) equal(a, b any) bool {
	if m.Equal == nil {
		return a == b
	}
	return m.Equal(a, b)
}

func (custom) simplify(ops []*operation) (strict, loose []*operation, exact bool) {
	return ops, ops, true
}

func (m custom) supplies(w, r *operation) bool {
	if possible, _ := m.step(m.Init(), r); possible {
		return false
	}
	ok, state := m.step(m.Init(), w.withoutOutcome())
	if ok {
		ok, _ = m.step(state, r)
	}
	return ok
}
