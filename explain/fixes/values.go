package fixes

import (
	"math"
	"reflect"

	"meshsim/internal/diagnostic"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
)

// values are those that a run uses, by key. An omitted key without a default value has none.
type values struct {
	scenario *schema.Scenario
	byKey    map[string]edit.Setting
}

func valuesOf(s *schema.Scenario) values {
	all := values{s, map[string]edit.Setting{}}
	for _, k := range edit.Settings(effective.Explicit(s)) {
		if k.HasValue() {
			all.byKey[k.Key] = k
		}
	}
	return all
}

// ValueOf returns the value that a run uses for a key, in TOML, or "" if there is none.
func ValueOf(s *schema.Scenario, key string) string { return valuesOf(s).text(key) }

func (all values) text(key string) string {
	if k, found := all.byKey[key]; found {
		return schema.FormatValue(reflect.Indirect(k.Value))
	}
	return ""
}

// amount is amountOf for the value of a key.
func (all values) amount(key string) int64 {
	k, found := all.byKey[key]
	if !found {
		if radio := all.scenario.RadioConfig(); radio != nil && fieldOf(key) == "power" { // nodes inherit it
			return int64(radio.Power)
		}
		return 0
	}
	return amountOf(k.Value)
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
	keys    int64 // their number
	values  *values
	written map[string]string
	lints   *[]diagnostic.Diagnostic

	repairKey string
	repaired  *schema.Scenario // by the repair with that key
}

// repaired is r.Of(c.Scenario) for callers that don't change the result. It keeps the latest one, since
// several checks of a candidate follow each other, and building it can take longer than its run.
func (c *Search) repaired(r Repair) *schema.Scenario {
	if key := r.key(); c.known.repaired == nil || key != c.known.repairKey {
		c.known.repairKey, c.known.repaired = key, r.Of(c.Scenario)
	}
	return c.known.repaired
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
