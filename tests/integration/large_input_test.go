package integration

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const onMap = "version = 5\nduration = \"1s\"\ntopology = { kind = \"file\", path = \"map.csv\" }\n"

func TestUnknownKeysAreBounded(t *testing.T) {
	t.Parallel()
	var text strings.Builder
	for i := range 500 {
		fmt.Fprintf(&text, "k%03d = 1\n", i)
	}
	_, err := load.Bytes([]byte(text.String()+scenariotest.Ring), "x.toml")
	var errs schema.Errors
	require.ErrorAs(t, err, &errs)
	require.Len(t, errs, 21)
	assert.Equal(t, "x.toml:21: k020 = 1: is not a key, and neither are 479 more in this table", errs[20].String())
}

func TestWideTableIsRefusedUnlessStored(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	table := "from,to,latency_ms" + strings.Repeat(",", 9998) + "\na,b,1\n"
	_, err := load.File(fstest.MapFS{"x.toml": {Data: []byte(onMap)}, "map.csv": {Data: []byte(table)}}, "x.toml")
	assert.ErrorContains(t, err, "map.csv:1: has 10001 columns; allowed: at most 10000")

	_, err = load.Bytes([]byte(onMap+"[files]\n'map.csv' = '''\n"+table+"'''\n"), "x.toml")
	assert.NoError(t, err)
}

func TestProblemOfEmbeddedFileNamesTheScenariosLine(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		opening, lineEnd string
		line             int
	}{{"'''\n", "\n", 8}, {"'''\n", "\r\n", 8}, {"'''", "\n", 7}} {
		withRow := func(row string) (*schema.Scenario, error) {
			text := onMap + "[files]\n'map.csv' = " + c.opening + "from,to,latency_ms\na,b,1\n" + row + "\n'''\n"
			return load.Bytes([]byte(strings.ReplaceAll(text, "\n", c.lineEnd)), "x.toml")
		}
		_, err := withRow("b,c,1,2")
		assert.ErrorContains(t, err, fmt.Sprintf("x.toml:%d: has 4 cells", c.line))
		assert.ErrorContains(t, err, "(line 3 of the embedded map.csv)")

		s, err := withRow("b,b,1")
		require.NoError(t, err)
		warning := tally.Lints(s)[0]
		assert.Equal(t, []any{"x.toml", c.line, "file:map.csv:self_link"}, []any{warning.File, warning.Line, warning.Name})
	}
}
