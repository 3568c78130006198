package expect

import (
	"fmt"

	"github.com/expr-lang/expr/ast"
)

// loop is a call of a function with a predicate, such as all(nodes, node(#).up).
type loop struct {
	*machine
	call    *ast.BuiltinNode
	body    term
	options []any // the values of arguments after the predicate
	result  number

	element, accumulator any // # and #acc
	position             int // #index
}

// aggregates has the functions with a predicate.
var aggregates = map[string]func(*loop, []any) any{
	"all":    func(l *loop, list []any) any { return not(l.some(list, false)) },
	"any":    func(l *loop, list []any) any { return l.some(list, true) },
	"none":   func(l *loop, list []any) any { return not(l.some(list, true)) },
	"one":    func(l *loop, list []any) any { return equal(l.count(list), 1) },
	"count":  (*loop).count,
	"sum":    (*loop).sum,
	"filter": (*loop).filter,
	"map":    func(l *loop, list []any) any { return l.transform(list) },
	"sortBy": (*loop).sortBy,
	"reduce": (*loop).reduce,

	"find":          func(l *loop, list []any) any { return l.find(list, false, false) },
	"findIndex":     func(l *loop, list []any) any { return l.find(list, false, true) },
	"findLast":      func(l *loop, list []any) any { return l.find(list, true, false) },
	"findLastIndex": func(l *loop, list []any) any { return l.find(list, true, true) },
}

func (t *translator) aggregate(n *ast.BuiltinNode, f func(*loop, []any) any) term {
	l, outer := &loop{machine: t.machine, call: n}, t.loop
	t.loops++
	t.loop, l.body = l, l.pointer("")
	operands := n.Arguments[:1:1]
	if len(n.Arguments) > 1 {
		l.body, operands = t.term(n.Arguments[1]), append(operands, n.Arguments[2:]...)
	}
	t.loop = outer
	empty := &doubt{n.Name + "(…) over an empty list proves nothing", idle}
	return t.apply(n, operands, func(v []any) any {
		if d, unknown := v[0].(*doubt); unknown {
			return d
		}
		list := listOf(v[0])
		l.options = v[1:]
		switch {
		case !l.strict:
			return f(l, list)
		case len(list) == 0:
			return empty
		}
		return l.strictly(list, f)
	})
}

// strictly applies f in a strict evaluation. A statement about all elements is tested if it
// is tested for one of them, but a silent node is no witness for any(…).
func (l *loop) strictly(list []any, f func(*loop, []any) any) any {
	before := l.lenient
	for i := 0; i < len(list) && !l.lenient && l.call.Name != "any"; i++ {
		value, _ := l.visit(list, i)
		l.lenient = doubtIn(value) == nil
	}
	result := f(l, list)
	l.lenient = before
	return result
}

func (l *loop) pointer(name string) term {
	switch name {
	case "index":
		return func() any { return l.position }
	case "acc":
		return func() any { return l.accumulator }
	}
	return func() any { return l.element }
}

// visit returns the value of the predicate for an element, and whether that is in the list.
func (l *loop) visit(list []any, i int) (value, present any) {
	l.step(1)
	l.element, present = presence(list[i])
	l.position = i
	value = l.body()
	l.at = l.call
	return value, present
}

// matches returns whether an element is in the list and satisfies the predicate.
func (l *loop) matches(list []any, i int) any {
	value, present := l.visit(list, i)
	return connect(false, value, present)
}

// some returns whether the predicate has the wanted value for some element.
func (l *loop) some(list []any, want bool) any {
	var found any = false
	for i := range list {
		value, present := l.visit(list, i)
		if is(value, !want) {
			continue
		}
		if !want {
			value = not(value)
		}
		if found = connect(true, found, connect(false, value, present)); is(found, true) {
			break
		}
	}
	return found
}

func (l *loop) count(list []any) any {
	var n interval
	for i := range list {
		n = add(n, indicator(l.matches(list, i)))
	}
	return l.result.of(n)
}

func (l *loop) sum(list []any) any {
	var total interval
	var unknown *doubt
	for i := range list {
		value, present := l.visit(list, i)
		if d := doubtIn(present); d != nil {
			value = either(value, 0, d)
		}
		x, isNumber := intervalOf(value)
		if !isNumber {
			if doubtIn(value) == nil {
				panic(fmt.Sprintf("%v is not a number", value))
			}
			unknown = heavier(unknown, doubtIn(value))
		}
		total = add(total, x)
	}
	if unknown != nil {
		return heavier(unknown, total.cause)
	}
	return l.result.of(total)
}

func (l *loop) filter(list []any) any {
	kept := []any{}
	for i := range list {
		if match := l.matches(list, i); !is(match, false) {
			kept = append(kept, l.keep(l.element, match))
		}
	}
	return kept
}

func (l *loop) transform(list []any) []any {
	mapped := make([]any, len(list))
	for i := range list {
		mapped[i] = l.keep(l.visit(list, i))
	}
	return mapped
}

// keep returns a value as an element of a new list.
func (l *loop) keep(value, present any) any {
	l.allocate(elementSize + sizeOf(value, 0))
	if d := doubtIn(present); d != nil {
		return maybe{value, d}
	}
	return value
}

func (l *loop) sortBy(list []any) any {
	keys := l.transform(list)
	if d := doubtInAny(keys, l.options); d != nil {
		return d
	}
	return sorted(list, keys, l.options)
}

func (l *loop) reduce(list []any) any {
	if d := length(list).cause; d != nil {
		return d
	}
	first := 0
	switch {
	case len(l.options) > 0:
		l.accumulator = l.options[0]
	case len(list) == 0:
		panic("reduce of an empty list needs an initial value")
	default:
		l.accumulator, first = list[0], 1
	}
	for i := first; i < len(list); i++ {
		l.accumulator, _ = l.visit(list, i)
	}
	return l.accumulator
}

// find returns the first or last element that satisfies the predicate, or its position.
func (l *loop) find(list []any, last, position bool) any {
	l.step(int64(len(list)))
	if d := length(list).cause; d != nil && position {
		return d
	}
	for i := range list {
		if last {
			i = len(list) - 1 - i
		}
		switch match := l.matches(list, i); {
		case is(match, false):
		case !is(match, true):
			return match
		case position:
			return i
		default:
			return list[i]
		}
	}
	return nil
}
