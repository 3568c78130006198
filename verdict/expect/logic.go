package expect

import (
	"slices"

	"github.com/expr-lang/expr/vm/runtime"
)

// A value in an expression is a bool, a number, a string, a list or a map, or one of three
// kinds of uncertain value: a *doubt, an interval, or, in a list, a maybe.

// doubt stands for a value that is not known. It is the third truth value of Kleene logic.
type doubt struct {
	why    string
	weight weight
}

// weight ranks the causes of doubt. A value with several causes keeps the heaviest, so a
// verdict does not depend on the order of terms.
type weight uint8

const (
	premature  weight = iota // a window is longer than the run so far
	silent                   // one node or link among several had nothing to measure
	idle                     // there is nothing to measure right now, as in an empty window
	missing                  // the value does not exist
	unfinished               // the value depends on work that has not finished
)

// heavier returns the heavier of two doubts, either of which may be nil.
func heavier(a, b *doubt) *doubt {
	if a == nil || b != nil && b.weight > a.weight {
		return b
	}
	return a
}

// maybe is an element that may or may not be in a list, because the predicate of a filter
// was in doubt.
type maybe struct {
	value any
	cause *doubt
}

// doubtIn returns the heaviest cause of uncertainty in a value, or nil if it is certain.
func doubtIn(v any) *doubt {
	switch v := v.(type) {
	case *doubt:
		return v
	case interval:
		return v.cause
	case maybe:
		return heavier(v.cause, doubtIn(v.value))
	case []any:
		return doubtInAny(v...)
	}
	return nil
}

func doubtInAny(values ...any) (d *doubt) {
	for _, v := range values {
		d = heavier(d, doubtIn(v))
	}
	return d
}

// is reports whether a truth value is certain and equal to want.
func is(v any, want bool) bool {
	if _, unknown := v.(*doubt); unknown {
		return false
	}
	return v.(bool) == want
}

func not(v any) any {
	if _, unknown := v.(*doubt); unknown {
		return v
	}
	return !v.(bool)
}

// connect returns a or b if decisive is true, and a and b if it is false.
func connect(decisive bool, a, b any) any {
	if is(a, decisive) || is(b, decisive) {
		return decisive
	}
	if d := heavier(doubtIn(a), doubtIn(b)); d != nil {
		return d
	}
	return !decisive
}

// either returns what is known about a value that is a or b.
func either(a, b any, cause *doubt) any {
	d := doubtInAny(a, b)
	if d == nil && runtime.Equal(a, b) {
		return a
	}
	cause = heavier(cause, d)
	if x, y, ok := intervals(a, b); ok {
		return interval{min(x.lo, y.lo), max(x.hi, y.hi), cause}
	}
	return cause
}

// equal returns the truth value of a == b.
func equal(a, b any) any {
	if x, y, ok := intervals(a, b); ok {
		if cause := heavier(x.cause, y.cause); cause != nil && x.lo <= y.hi && y.lo <= x.hi {
			return cause
		}
		return x.lo == y.lo
	}
	if d := heavier(doubtIn(a), doubtIn(b)); d != nil {
		return d
	}
	return runtime.Equal(a, b)
}

// less returns the truth value of a < b: true if it holds for all possible values, and
// false if it holds for none.
func less(a, b any) any {
	if x, y, ok := intervals(a, b); ok {
		if x.hi >= y.lo && x.lo < y.hi {
			return heavier(x.cause, y.cause)
		}
		return x.hi < y.lo
	}
	if d := heavier(doubtIn(a), doubtIn(b)); d != nil {
		return d
	}
	if x, y := slices.Index(levelsByRank, a), slices.Index(levelsByRank, b); x >= 0 && y >= 0 {
		return x < y
	}
	return runtime.Less(a, b)
}

var levelsByRank = []any{"blocked", "unknown", "probing", "trusted"}

// contains returns the truth value of v in collection.
func contains(v, collection any) any {
	list, isList := collection.([]any)
	if !isList {
		if d := doubtInAny(v, collection); d != nil {
			return d
		}
		if _, isMap := collection.(map[string]any); isMap || collection == nil {
			return runtime.In(v, collection)
		}
		list = listOf(collection)
	}
	var found any = false
	for _, e := range list {
		e, present := presence(e)
		if found = connect(true, found, connect(false, present, equal(v, e))); is(found, true) {
			break
		}
	}
	return found
}

// presence returns an element of a list, and the truth value of its being there.
func presence(element any) (value, present any) {
	if m, ok := element.(maybe); ok {
		return m.value, m.cause
	}
	return element, true
}
