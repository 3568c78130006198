package strategy_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/internal/protocol/strategy"
	"meshsim/scenarios/schema"
)

// If no row has a setting in its Keys, the strategies that ignore it don't warn about it.
func TestEveryStoreSettingHasAReader(t *testing.T) {
	readByAll := []string{"size", "drop", "lifetime"}
	for _, f := range schema.Schemas[reflect.TypeFor[schema.Store]()].Fields {
		key := "store." + f.Key
		listed := slices.ContainsFunc(strategy.All(), func(s strategy.Strategy) bool { return s.Reads(key) })
		assert.NotEqual(t, slices.Contains(readByAll, f.Key), listed, "%s must be either in a strategy's Keys or in readByAll", key)
	}
}

func TestReferenceNamesEveryStoreStrategy(t *testing.T) {
	field, _ := reflect.TypeFor[schema.Scenario]().FieldByName("Store")
	assert.Contains(t, field.Tag.Get("doc"), strategy.List(func(s strategy.Strategy) bool { return s.Stores }),
		"update the doc tags of Scenario.Store and Routing.Strategy")
}
