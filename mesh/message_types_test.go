package mesh_test

import (
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
)

// TestEveryTypeHasARow checks that each constant type… is in the table of message types.
func TestEveryTypeHasARow(t *testing.T) {
	files, err := filepath.Glob("*.go")
	require.NoError(t, err)
	below, err := filepath.Glob("*/*.go")
	require.NoError(t, err)
	found := 0
	for _, file := range append(files, below...) {
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		ast.Inspect(parsed, func(n ast.Node) bool {
			c, ok := n.(*ast.ValueSpec)
			if !ok || len(c.Values) != 1 || !strings.HasPrefix(strings.ToLower(c.Names[0].Name), "type") {
				return true
			}
			if c.Names[0].Name == "TypeFlood" { // a flooder sends application messages
				return true
			}
			if text, ok := c.Values[0].(*ast.BasicLit); ok && text.Kind == token.STRING {
				typ, err := strconv.Unquote(text.Value)
				require.NoError(t, err)
				assert.True(t, mesh.IsProtocolType(typ), "%s: %s has no row in msgtype.All", file, c.Names[0].Name)
				found++
			}
			return true
		})
	}
	assert.Greater(t, found, 20)
}

// TestSchemasListTheirTypes checks that a schema for several message types lists those
// that name it in the table.
func TestSchemasListTheirTypes(t *testing.T) {
	listed := map[string][]string{}
	for _, m := range mesh.MessageTypes() {
		if file, _, part := strings.Cut(m.Payload, "#"); !part && !strings.HasPrefix(file, "{") && mesh.WireType(m.Name) == m.Name {
			listed[file] = append(listed[file], m.Name)
		}
	}
	for file, types := range listed {
		text, err := os.ReadFile("schema/" + file)
		require.NoError(t, err)
		var schema struct {
			Properties struct{ Type struct{ Enum []string } }
		}
		require.NoError(t, json.Unmarshal(text, &schema), file)
		assert.ElementsMatch(t, types, schema.Properties.Type.Enum, file)
	}
}
