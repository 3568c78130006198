package export

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "rewrite the generated parts of the docs")

// formatTable returns the table of formats in Markdown.
func formatTable() string {
	var b strings.Builder
	b.WriteString("| format | contents | open it with | extension |\n|---|---|---|---|\n")
	for _, f := range Formats {
		fmt.Fprintf(&b, "| `%s` | %s | %s | `%s` |\n", f.Name, f.Doc, f.Opens, f.Endings[0])
	}
	return b.String()
}

// columnTables returns a Markdown section for each table.
func columnTables() string {
	var b strings.Builder
	for _, t := range Tables {
		fmt.Fprintf(&b, "## `%s`\n\nEach row is %s.\n\n| column | type | meaning |\n|---|---|---|\n", t.Name, t.Doc)
		for _, c := range t.Columns {
			fmt.Fprintf(&b, "| `%s` | %s | %s |\n", c.Name, c.Type, c.Doc)
		}
		b.WriteString("\n")
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// The docs list exactly the formats and columns that exist.
func TestDocs(t *testing.T) {
	generated := regexp.MustCompile(`(?s)<!-- \w+: [^\n]* -->\n(.*?)<!-- end -->`)
	for page, text := range map[string]string{
		"../../docs/scenarios/export-data.md": formatTable(),
		"../../docs/reference/exports.md":     columnTables(),
	} {
		got, err := os.ReadFile(page)
		require.NoError(t, err)
		at := generated.FindSubmatchIndex(got)
		require.NotNil(t, at, "%s has no generated part", page)
		want := string(got[:at[2]]) + "\n" + text + "\n" + string(got[at[3]:])
		if *update {
			require.NoError(t, os.WriteFile(page, []byte(want), 0o666))
			continue
		}
		assert.Equal(t, want, string(got), "run go test ./trace/export -run Docs -update")
	}
}
