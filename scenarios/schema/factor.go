package schema

import (
	"cmp"
	"errors"
	"math"
	"math/big"
	"reflect"
	"slices"
	"strings"

	"meshsim/sim"
)

// Factor multiplies a value that comes from elsewhere, such as a table. It counts billionths, and 0 means that none is
// given. In TOML it is a string such as "2x", in place of the value of a key with the tag factor.
type Factor int64

const (
	minFactor = Factor(sim.One) / 1_000_000
	maxFactor = Factor(sim.One) * 1_000_000
)

const wantFactor = `a factor from "0.000001x" to "1000000x"`

// isFactor reports whether a TOML value is meant as a factor. No unit ends in x.
func isFactor(raw any) bool {
	text, _ := raw.(string)
	return strings.HasSuffix(text, "x")
}

func parseFactor(text string) (Factor, error) {
	number, unit := SplitNumber(text)
	if number == "" || strings.TrimSpace(unit) != "x" {
		return 0, errors.New("is not a number followed by x")
	}
	n, err := parseNumber(number)
	return Factor(n), cmp.Or(err, Factor(n).check())
}

func formatFactor(f Factor) string { return formatNumber(Number(f)) + "x" }

func (f Factor) check() error {
	if f < minFactor || f > maxFactor {
		return errors.New("is out of range")
	}
	return nil
}

// scale returns n × num / den, rounded half up. A positive n stays positive, since 0 often means that a key is omitted.
func scale(n, num, den int64) int64 {
	product := new(big.Int).Mul(big.NewInt(n), big.NewInt(num))
	product.Add(product, big.NewInt(den/2))
	product.Quo(product, big.NewInt(den))
	if !product.IsInt64() {
		return math.MaxInt64
	}
	return max(product.Int64(), min(n, 1))
}

// Interval returns the time between events whose rate is multiplied by f.
func (f Factor) Interval(d Duration) Duration {
	return Duration(scale(int64(d), int64(sim.One), int64(f)))
}

// Rate multiplies a rate. The error continues a sentence about the product.
func (f Factor) Rate(rate Frequency) (Frequency, error) {
	product := Frequency(scale(int64(max(rate, -rate)), int64(f), int64(sim.One)))
	if rate < 0 {
		product = -product
	}
	return parseFrequency(formatFrequency(product)) // which checks the bounds, and chooses the form that a scenario would have
}

// Bandwidth multiplies a bandwidth, up to the largest. One that is unlimited or 0 stays so.
func (f Factor) Bandwidth(rate BitRate) BitRate {
	if rate <= 0 {
		return rate
	}
	return min(BitRate(scale(int64(rate), int64(f), int64(sim.One))), MaxBitRate)
}

// Latency multiplies a latency. Scaling all durations of a distribution scales each of its samples.
func (f Factor) Latency(l Latency) (Latency, error) {
	if _, isFile := l.Kind.(FromFile); isFile {
		return l, errors.New("is read from a file of samples or changes over time")
	}
	kind := reflect.New(reflect.TypeOf(l.Kind)).Elem()
	kind.Set(reflect.ValueOf(l.Kind))
	for _, field := range kind.Fields() {
		if field.Type() != reflect.TypeFor[Duration]() {
			continue
		}
		field.SetInt(scale(field.Int(), int64(f), int64(sim.One)))
		if Duration(field.Int()) > MaxLatency {
			return l, errors.New("would exceed " + FormatDuration(MaxLatency))
		}
	}
	return Latency{kind.Interface().(LatencyKind)}, nil
}

// In returns the field that holds the key in a table. That is f itself, unless the table has a factor instead of a value.
func (f *Field) In(table reflect.Value) *Field {
	if f.factor != nil && table.Field(f.Index).IsZero() && !table.Field(f.factor.Index).IsZero() {
		return f.factor
	}
	return f
}

// addFactor links a key to the Go field that its tag factor names.
func (f *Field) addFactor(table reflect.Type, name string) {
	if sibling, ok := table.FieldByName(name); ok {
		f.factor = newField(sibling, f.Key, false)
		f.factor.Needs = slices.Concat(f.Needs, f.factor.Needs)
	}
}

// IsDerived reports whether an entry selects or scales links that come from elsewhere.
func (l Links) IsDerived() bool {
	return l.Where != nil || l.LatencyFactor != 0 || l.BandwidthFactor != 0
}
