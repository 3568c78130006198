package edit

import (
	"math"
	"reflect"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// Choices returns the other values of an enum or a boolean. For a number that is zero or unset, and so
// can't be scaled, it returns a few guesses that suit a run of the given length.
func (k Setting) Choices(run time.Duration) []reflect.Value {
	v := reflect.Indirect(k.Value)
	unset := !v.IsValid()
	if unset {
		v = reflect.Zero(k.Value.Type().Elem())
	}
	switch {
	case v.Kind() == reflect.Bool && unset:
		return valuesOf(true, false)
	case v.Kind() == reflect.Bool:
		return valuesOf(!v.Bool())
	case v.Kind() == reflect.String || !v.IsZero():
		return k.Alternatives()
	}
	switch v.Interface().(type) {
	case int64:
		return valuesOf[int64](1, 3, 8)
	case time.Duration:
		return valuesOf(run/20, run/4)
	case schema.Number:
		return valuesOf(schema.Number(sim.One)*4, schema.Number(sim.One)*16)
	case schema.Frequency:
		return valuesOf(100*schema.PerSecond, 10*schema.PerSecond)
	}
	return nil
}

func valuesOf[T any](values ...T) (all []reflect.Value) {
	for _, v := range values {
		all = append(all, reflect.ValueOf(v))
	}
	return all
}

// Tuned is Scaled for the parameters of protocols. It keeps integers within their bounds, and
// also scales powers, windows, and the odds of a ratio.
func (k Setting) Tuned(factor float64) (tuned reflect.Value, ok bool) {
	v := reflect.Indirect(k.Value)
	if !v.IsValid() {
		return v, false
	}
	scale := func(n int64) int64 { return max(int64(float64(n)*factor), 1) }
	switch old := v.Interface().(type) {
	case int64, schema.Limit, schema.Number, schema.Hertz:
		n, _ := k.field.Within(scale(v.Int()), 0)
		return reflect.ValueOf(n).Convert(v.Type()), v.Int() > 0 && n != v.Int()
	case schema.Power:
		const doubling = 3000 // 3 dB
		return reflect.ValueOf(old + schema.Power(doubling*math.Log2(factor))), true
	case schema.Window:
		return reflect.ValueOf(schema.Window{Min: scale(old.Min), Max: scale(old.Max)}), old.Max > 0
	case schema.Ratio, schema.Probability:
		ratio := v.Convert(reflect.TypeFor[int64]()).Int()
		percent := 100 * scale(ratio) / (scale(ratio) + int64(sim.One) - ratio)
		n := percent * int64(sim.One) / 100
		return reflect.ValueOf(n).Convert(v.Type()), n > 0 && n != ratio
	}
	return k.Scaled(factor)
}
