package scenarios_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/BurntSushi/toml"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
)

// editorsView is the error that an editor shows for a scenario.
func editorsView(t *testing.T, s *jsonschema.Schema, text string) error {
	t.Helper()
	var table map[string]any
	_, err := toml.Decode(text, &table)
	require.NoError(t, err)
	data, err := json.Marshal(table)
	require.NoError(t, err)
	v, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(t, err)
	return s.Validate(v)
}

func compiledSchema(t *testing.T, text []byte) *jsonschema.Schema {
	t.Helper()
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	require.NoError(t, err)
	c := jsonschema.NewCompiler()
	require.NoError(t, c.AddResource("scenario.json", doc))
	s, err := c.Compile("scenario.json") // checks it against draft 4, too
	require.NoError(t, err)
	assert.Equal(t, 4, s.DraftVersion)
	return s
}

// Scripts read the allowed names from this path.
func TestJSONSchemaKeepsEnumsInPlace(t *testing.T) {
	v, err := jsonschema.UnmarshalJSON(bytes.NewReader(schema.JSONSchema()))
	require.NoError(t, err)
	for _, key := range []string{"properties", "routing", "properties", "strategy", "enum"} {
		v = v.(map[string]any)[key]
	}
	assert.Contains(t, v, "link_state")
}

func TestJSONSchema(t *testing.T) {
	s := compiledSchema(t, schema.JSONSchema())
	for _, e := range load.Library() {
		text, err := load.Builtin(e.Name)
		require.NoError(t, err)
		assert.NoError(t, editorsView(t, s, string(text)), e.Name)
		loaded, err := load.File(nil, e.Name)
		require.NoError(t, err)
		assert.NoError(t, editorsView(t, s, string(loaded.TOML())), e.Name)
	}
	const head = "version = 5\nduration = \"1s\"\n[topology]\nkind = \"ring\"\nnodes = 3\n"
	assert.NoError(t, editorsView(t, s, head+"[[traffic]]\nsize = { uniform = [\"1kB\", 2000] }\nrate = \"1/s\"\nfrom = { all_but = \"n1\" }\n"))
	assert.NoError(t, editorsView(t, s, "include = [\"common.toml\"]\n[topology]\nnodes = 3\n"))
	for _, wrong := range []string{
		"[link]\nlos = \"1%\"\n", "[link]\nloss = 1\n", "[link]\nlatency = { norml = {} }\n", "[link]\nlatency = { normal = { men = \"1s\" } }\n",
		"[routing]\nstrategy = \"flod\"\n", "[routing]\nmax_hops = 0\n", "[[fault]]\nat = \"1s\"\n", "[[fault]]\nkind = \"crash\"\nat = \"1s\"\nnods = \"n1\"\n",
	} {
		assert.Error(t, editorsView(t, s, head+wrong), wrong)
	}
}
