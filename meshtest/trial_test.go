package meshtest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/schema"
)

func TestSignatureAndMessageNameTheSameFailure(t *testing.T) {
	s, err := scenarios.LoadBytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
traffic = [{ rate = "10/s" }]
expect = [{ name = "late", at_end = "traffic.sent == 0" }, { name = "early", always = "traffic.sent < 2" }]
`), "s.toml")
	require.NoError(t, err)
	tried := new(check).run((*schema.Scenario)(s), scenarios.Options{})
	assert.EqualValues(t, "expectation early", tried.signature)
	assert.Regexp(t, "^early ", tried.why)
}
