package expect

import (
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/builtin"
)

// builtin translates a call of a function of package expr.
func (t *translator) builtin(n *ast.BuiltinNode) term {
	if aggregate := aggregates[n.Name]; aggregate != nil {
		return t.aggregate(n, aggregate)
	}
	return t.apply(n, n.Arguments, t.metered(t.function(n.Name)))
}

// function returns a function without a predicate.
func (t *translator) function(name string) func([]any) any {
	f, result := t.library(name), new(number)
	if op := bitOperations[name]; op != nil {
		return certain(func(v []any) any { return result.exact.of(float64(op(integer(v[0]), integer(v[len(v)-1])))) })
	}
	switch name {
	case "min", "max", "mean", "median":
		empty := &doubt{name + " of an empty list", missing}
		return func(v []any) any {
			if isEmpty(v) {
				return empty
			}
			return monotonic(f, v, result)
		}
	case "int":
		return func(v []any) any {
			if x, ok := intervalOf(v[0]); ok {
				return result.of(interval{truncate(x.lo), truncate(x.hi), x.cause})
			}
			return certain(f)(v)
		}
	case "ceil", "floor", "round", "float":
		return func(v []any) any { return monotonic(f, v, result) }
	case "abs":
		return func(v []any) any {
			if x, ok := intervalOf(v[0]); ok {
				return result.of(interval{max(x.lo, -x.hi, 0), max(math.Abs(x.lo), math.Abs(x.hi)), x.cause})
			}
			return certain(f)(v)
		}
	case "len":
		return func(v []any) any {
			if list, ok := v[0].([]any); ok {
				return result.of(length(list))
			}
			return certain(f)(v)
		}
	case "sort":
		return certain(func(v []any) any { return sorted(listOf(v[0]), listOf(v[0]), v[1:]) })
	case "get", "take", "repeat", "split", "splitAfter", "replace": // the last argument may be a count
		return certain(func(v []any) any {
			v[len(v)-1] = index(v[len(v)-1])
			return f(v)
		})
	}
	return certain(f)
}

// library returns a function as package expr implements it.
func (m *machine) library(name string) func([]any) any {
	f := builtin.Builtins[builtin.Index[name]]
	return func(v []any) any {
		m.anticipate(name, v)
		switch {
		case f.Fast != nil:
			return f.Fast(v[0])
		case f.Safe != nil:
			result, _, err := f.Safe(math.MaxInt, v...) // the machine has a budget of its own
			return must(result, err)
		}
		return must(f.Func(v...))
	}
}

// isEmpty reports whether a value consists of nothing but lists.
func isEmpty(v any) bool {
	return reflect.ValueOf(v).Kind() == reflect.Slice && !slices.ContainsFunc(listOf(v), func(e any) bool { return !isEmpty(e) })
}

// monotonic applies a function that never falls when an argument rises: once to the lower
// bounds, and once to the upper ones.
func monotonic(f func([]any) any, args []any, result *number) any {
	cause := doubtInAny(args...)
	if cause == nil {
		return f(args)
	}
	lows, highs, ok := ends(args)
	if !ok {
		return cause
	}
	lo, hi, _ := intervals(f(lows), f(highs))
	return result.of(interval{lo.lo, hi.hi, cause})
}

// ends returns the lower and upper bounds of all numbers in nested lists, if all have them.
func ends(values []any) (lows, highs []any, ok bool) {
	for _, v := range values {
		if x, ok := intervalOf(v); ok {
			lows, highs = append(lows, x.lo), append(highs, x.hi)
			continue
		}
		list, isList := v.([]any)
		l, h, ok := ends(list)
		if !isList || !ok {
			return nil, nil, false
		}
		lows, highs = append(lows, l...), append(highs, h...)
	}
	return lows, highs, true
}

func length(list []any) (n interval) {
	for _, e := range list {
		_, present := presence(e)
		n = add(n, indicator(present))
	}
	return n
}

// indicator returns 1 for true and 0 for false.
func indicator(truth any) interval {
	if is(truth, true) {
		return interval{lo: 1, hi: 1}
	}
	if d := doubtIn(truth); d != nil {
		return interval{0, 1, d}
	}
	return interval{}
}

// listOf returns the elements of a list of any type, or the bytes of a string.
func listOf(v any) []any {
	if list, ok := v.([]any); ok {
		return list
	}
	r := reflect.ValueOf(v)
	if r.Kind() != reflect.Slice && r.Kind() != reflect.String {
		panic(fmt.Sprintf("%v is not a list", v))
	}
	list := make([]any, r.Len())
	for i := range list {
		list[i] = r.Index(i).Interface()
	}
	return list
}

// sorted returns a list in the order of its keys. options may hold 'asc' or 'desc'.
func sorted(list, keys, options []any) any {
	sign := 1
	if len(options) > 0 && options[0] != "asc" {
		if sign = -1; options[0] != "desc" {
			panic("unknown order, use asc or desc")
		}
	}
	order := make([]int, len(list))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int {
		return sign * int(indicator(less(keys[j], keys[i])).lo-indicator(less(keys[i], keys[j])).lo)
	})
	result := make([]any, len(list))
	for i, from := range order {
		result[i] = list[from]
	}
	return result
}
