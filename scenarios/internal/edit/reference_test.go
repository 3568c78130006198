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
	}
	assert.NotZero(t, changed)
}

// Editors apply one JSON Schema to files of any version.
func TestJSONSchemaSaysFromWhichVersionADefaultApplies(t *testing.T) {
	type node struct {
		Description string
		Properties  map[string]node
	}
	var root node
	require.NoError(t, json.Unmarshal(schema.JSONSchema(), &root))
	page, err := os.ReadFile("../../../docs/versions.md")
	require.NoError(t, err)
	rows := regexp.MustCompile("(?m)^\\| (\\d) \\| `([^|]*)` \\| `[^`]*` \\|$").FindAllStringSubmatch(string(page), -1)
	require.NotEmpty(t, rows)
	for _, row := range rows {
		version, keys := row[1], row[2]
		for key := range strings.SplitSeq(keys, "`, `") {
			field := root
			for name := range strings.SplitSeq(key, ".") {
				field = field.Properties[name]
			}
			assert.Regexp(t, `; default: \w+ from version `+version+" on$", field.Description, key)
		}
	}
}
