package campaign_test

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// withWrittenValues loads a healthy file as if it had further keys. The search would undo a --set first.
func withWrittenValues(t *testing.T, file string, values []string) *schema.Scenario {
	t.Helper()
	s, err := load.File(nil, "testdata/healthy/"+file, schema.WithEdit(func(root map[string]any) {
		for _, line := range values {
			path, value, _ := strings.Cut(line, " = ")
			table, key, _ := strings.Cut(path, ".")
			if root[table] == nil {
				root[table] = map[string]any{}
			}
			root[table].(map[string]any)[key] = schema.ParseTOMLValue(value)
		}
	}))
	require.NoError(t, err, file)
	return s
}

func TestWrittenMistakesAreNamed(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	text, err := os.ReadFile("testdata/mistakes.tsv")
	require.NoError(t, err)
	rows := strings.Split(strings.TrimSpace(string(text)), "\n")[1:]
	require.Len(t, rows, 30)

	var missed []string
	if !testsize.AllExamples {
		rows = rows[:6]
	}
	for _, row := range rows {
		cells := strings.Split(row, "\t")
		s := withWrittenValues(t, cells[0], cells[1:])
		repair := campaign.Repairer{Attempts: 60}.Repair(s, runWith(t, s))
		require.NotNil(t, repair, row)
		isMistake := func(c campaign.Cause) bool { return strings.Contains(row, "\t"+c.Name+" = ") }
		if !slices.ContainsFunc(slices.Concat(repair.Causes, cmp.Or(repair.Fix, repair).Causes), isMistake) {
			missed = append(missed, row)
		}
	}
	assert.LessOrEqual(t, len(missed), len(rows)/30, missed)
}
