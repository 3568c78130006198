package refpage_test

import (
	"encoding/json"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/tests/refpage"
)

// Some keys stay unset unless they are given, so no struct tag has their defaults.
func TestDefaultsOfUnsetKeysAreDocumented(t *testing.T) {
	type node struct {
		Description string
		Properties  map[string]node
	}
	var root node
	require.NoError(t, json.Unmarshal(schema.JSONSchema(), &root))
	s := new(schema.Scenario).WithDefaults()
	reference := refpage.Text()
	for key, value := range map[string]any{
		"node_defaults.clock_spread": effective.ClockSpread(s),
		"node_defaults.enforce_ttl":  effective.EnforcesTTL(s),
		"routing.local_state":        effective.AssumesLocalState(s, false),
		"trust.pacing":               effective.Paces(s),
	} {
		want := schema.FormatValue(reflect.ValueOf(value))
		table, field, _ := strings.Cut(key, ".")
		_, section, _ := strings.Cut(reference, "## ["+table+"]\n")
		row := regexp.MustCompile("(?m)^\\| `" + field + "` .*").FindString(section)
		assert.Contains(t, row, " | `"+want+"` | ", key)
		assert.Contains(t, root.Properties[table].Properties[field].Description, "; default: "+strings.Trim(want, `"`), key)
	}
}
