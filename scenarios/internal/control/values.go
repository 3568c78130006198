package control

import (
	"math"
	"reflect"

	"meshsim/internal/effective"
	"meshsim/scenarios"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

// values are those that a run uses, by key. An omitted key without a default value has none.
type values struct {
	scenario *scenarios.Scenario
	byKey    map[string]reflect.Value
}

func valuesOf(s *scenarios.Scenario) values {
	all := values{s, map[string]reflect.Value{}}
	for _, k := range edit.Settings(effective.Explicit((*schema.Scenario)(s))) {
		if k.HasValue() {
			all.byKey[k.Key] = reflect.Indirect(k.Value)
		}
	}
	return all
}

// ValueOf returns the value that a run uses for a key, in TOML, or "" if there is none.
func ValueOf(s *scenarios.Scenario, key string) string { return valuesOf(s).text(key) }

func (all values) text(key string) string {
	if v, found := all.byKey[key]; found {
		return schema.FormatValue(v)
	}
	return ""
}

// amount returns a number by which the values of a key can be ordered. It is 0 if they have no order.
func (all values) amount(key string) int64 {
	v, found := all.byKey[key]
	if !found {
		if radio := (*schema.Scenario)(all.scenario).RadioConfig(); radio != nil && fieldOf(key) == "power" { // nodes inherit it
			return int64(radio.Power)
		}
		return 0
	}
	if size, ok := v.Interface().(schema.QueueSize); ok {
		return size.Max
	}
	if v.CanInt() {
		return v.Int()
	}
	return 0
}

// limit is amount for a key whose zero means that there is no limit.
func (all values) limit(key string) int64 {
	if n := all.amount(key); n != 0 {
		return n
	}
	return math.MaxInt64
}

// knownFacts are those about the search's scenario that are too costly to work out for each candidate.
type knownFacts struct {
	values  *values
	written map[string]string
	lints   *[]scenarios.Problem
}

func (c *Search) originalValues() values {
	if c.known.values == nil {
		c.known.values = new(valuesOf(c.Scenario))
	}
	return *c.known.values
}

func (c *Search) writtenValues() map[string]string {
	if c.known.written == nil {
		c.known.written = WrittenValues(c.Scenario)
	}
	return c.known.written
}
