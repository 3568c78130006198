package edit_test

import (
	"encoding/json"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/effective"
	"meshsim/scenarios/internal/edit"
	"meshsim/scenarios/schema"
)

// schemaNode is a table or key of the JSON Schema, which editors apply to files of any version.
type schemaNode struct {
	Description string
	Properties  map[string]schemaNode
}

func TestDefaultsThatDependOnTheVersionAreDocumented(t *testing.T) {
	defaultsOf := func(version int64) map[string]string {
		all := map[string]string{}
		for _, k := range edit.Settings(effective.Explicit(&schema.Scenario{Version: version})) {
			if k.HasValue() && k.Key != "version" {
				all[k.Key] = schema.FormatValue(reflect.Indirect(k.Value))
			}
		}
		return all
	}
	page, err := os.ReadFile("../../../docs/versions.md")
	require.NoError(t, err)
	var editors schemaNode
	require.NoError(t, json.Unmarshal(schema.JSONSchema(), &editors))
	oldest, reference, changed := defaultsOf(1), edit.Reference(), 0
	for key, value := range defaultsOf(effective.LatestVersion) {
		if value == oldest[key] {
			continue
		}
		changed++
		table, field, _ := strings.Cut(key, ".")
		_, section, _ := strings.Cut(reference, "## ["+table+"]\n")
		row := regexp.MustCompile("(?m)^\\| `" + field + "` .*").FindString(section)
		assert.Contains(t, row, " | `"+value+"` | ", key)
		assert.Regexp(t, "(?m)^\\| \\d \\|[^|]*`"+key+"`[^|]*\\| [`f]", string(page))
		if key != "routing.dead_interval" { // its default follows routing.repair
			assert.Regexp(t, `from version \d on$`, editors.Properties[table].Properties[field].Description, key)
		}
	}
	assert.NotZero(t, changed)
}
