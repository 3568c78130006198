package expect

import (
	"fmt"
	"math"

	"github.com/expr-lang/expr/vm/runtime"
)

// interval is a number of which only bounds are known. In calculations, an exact number is
// an interval without a cause.
type interval struct {
	lo, hi float64 // both included
	cause  *doubt
}

var infinity = math.Inf(1) //meshsim:allow math: a constant

func intervalOf(v any) (interval, bool) {
	switch v := v.(type) {
	case float64:
		return interval{lo: v, hi: v}, true
	case int:
		return interval{lo: float64(v), hi: float64(v)}, true
	case interval:
		return v, true
	}
	return interval{}, false
}

// intervals returns two values as intervals, if both are numbers.
func intervals(a, b any) (x, y interval, ok bool) {
	if x, ok = intervalOf(a); ok {
		y, ok = intervalOf(b)
	}
	return x, y, ok
}

// number boxes the results of a calculation, and does not allocate while they stay the
// same.
type number struct {
	exact   box[float64]
	bounded box[interval]
}

var notANumber = &doubt{"an arithmetic result is undefined", missing}

func (n *number) of(x interval) any {
	switch {
	case x.lo == x.hi:
		return n.exact.of(x.lo)
	case x.lo < x.hi:
		return n.bounded.of(x)
	}
	return heavier(x.cause, notANumber)
}

// unknowable is the result of an operation that does not preserve bounds.
func unknowable(cause *doubt) interval { return interval{-infinity, infinity, cause} }

// arithmetic has the operators on numbers. Divisors are not exactly zero.
var arithmetic = map[string]func(x, y interval) interval{
	"+": add,
	"-": func(x, y interval) interval { return add(x, negate(y)) },
	"*": func(x, y interval) interval {
		return corners(x, y, func(a, b float64) float64 {
			if a == 0 || b == 0 { // an infinite bound stands for finite values
				return 0
			}
			return float64(a * b)
		})
	},
	"/": func(x, y interval) interval {
		if y.lo <= 0 && y.hi >= 0 {
			return unknowable(heavier(x.cause, y.cause))
		}
		return corners(x, y, func(a, b float64) float64 { return a / b })
	},
	"%":  exactly(math.Mod), //meshsim:allow math: a remainder is exact
	"**": exactly(power),
	"^":  exactly(power),
}

func add(x, y interval) interval {
	return interval{x.lo + y.lo, x.hi + y.hi, heavier(x.cause, y.cause)}
}

func negate(x interval) interval { return interval{0 - x.hi, 0 - x.lo, x.cause} }

func power(a, b float64) float64 { return runtime.Exponent(a, b) }

// corners applies an operation that is monotonic in each operand.
func corners(x, y interval, f func(a, b float64) float64) interval {
	a, cause := f(x.lo, y.lo), heavier(x.cause, y.cause)
	if cause == nil {
		return interval{lo: a, hi: a}
	}
	b, c, d := f(x.lo, y.hi), f(x.hi, y.lo), f(x.hi, y.hi)
	return interval{min(a, b, c, d), max(a, b, c, d), cause}
}

// exactly returns an operator that needs exact operands.
func exactly(f func(a, b float64) float64) func(x, y interval) interval {
	return func(x, y interval) interval {
		if cause := heavier(x.cause, y.cause); cause != nil {
			return unknowable(cause)
		}
		return corners(x, y, f)
	}
}

func truncate(v float64) float64 {
	if v < 0 {
		return 0 - math.Floor(-v)
	}
	return math.Floor(v)
}

// integer returns a number that has to be whole.
func integer(v any) int64 {
	x, ok := intervalOf(v)
	if !ok || x.lo != math.Floor(x.lo) || math.Abs(x.lo) >= 1<<63 {
		panic(fmt.Sprintf("%v is not an integer", v))
	}
	return int64(x.lo)
}

// index returns a number as a position or count, which is the same on 32-bit machines.
// Other values are returned as they are.
func index(v any) any {
	if _, isFloat := v.(float64); isFloat {
		return int(min(max(integer(v), math.MinInt32), math.MaxInt32))
	}
	return v
}

// bitOperations work on 64 bits on every machine. bitnot ignores its second operand.
var bitOperations = map[string]func(a, b int64) int64{
	"bitand":  func(a, b int64) int64 { return a & b },
	"bitor":   func(a, b int64) int64 { return a | b },
	"bitxor":  func(a, b int64) int64 { return a ^ b },
	"bitnand": func(a, b int64) int64 { return a &^ b },
	"bitnot":  func(a, _ int64) int64 { return ^a },
	"bitshl":  func(a, b int64) int64 { return a << b },
	"bitshr":  func(a, b int64) int64 { return a >> b },
	"bitushr": func(a, b int64) int64 { return int64(uint64(a) >> b) },
}
