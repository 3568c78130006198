package edit

import (
	"os"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/effective"
	"meshsim/scenarios/schema"
)

func TestDefaultsThatDependOnTheVersionAreDocumented(t *testing.T) {
	defaultsOf := func(version int64) map[string]string {
		all := map[string]string{}
		for _, k := range Settings(effective.Explicit(&schema.Scenario{Version: version})) {
			if k.HasValue() && k.Key != "version" {
				all[k.Key] = schema.FormatValue(reflect.Indirect(k.Value))
			}
		}
		return all
	}
	oldest, shown := defaultsOf(1), currentDefaults()
	for key, value := range defaultsOf(effective.LatestVersion) {
		if value != oldest[key] && assert.Contains(t, shown, key) {
			assert.Equal(t, value, schema.FormatValue(reflect.ValueOf(shown[key])), key)
		}
	}
	page, err := os.ReadFile("../../../docs/versions.md")
	require.NoError(t, err)
	for key := range shown {
		assert.Regexp(t, `(?m)^\| \d \|[^|]*`+"`"+key+"`[^|]*\\| [`f]", string(page))
	}
	assert.Contains(t, Reference(), "| `\"40s\"` | a session closes")
}
