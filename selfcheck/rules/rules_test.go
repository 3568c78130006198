//go:build full

package rules

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"meshsim/mesh"
)

func TestEncodingAsksForWhatTheSchemasRequire(t *testing.T) {
	t.Parallel()
	for _, m := range mesh.MessageTypes() {
		if !strings.HasSuffix(m.Payload, ".json") {
			continue
		}
		text, err := os.ReadFile("../../mesh/schema/" + m.Payload)
		require.NoError(t, err)
		required := gjson.GetBytes(text, "required").Array()
		require.NotEmpty(t, required, m.Payload)
		for _, key := range required {
			assert.Regexp(t, `(^| )`+key.Str+`\b`, strings.Join(members()[m.Name], " "), m.Payload)
		}
	}
}
