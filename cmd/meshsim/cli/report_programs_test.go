package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReportSuggestsCommandsThatStartPrograms(t *testing.T) {
	forgetful(t, `history = { model = "kv" }`)
	meshsim("report", "s.toml", "--out", "r.html")
	assert.Contains(t, read(t, "r.html"), "meshsim shrink forgetful-1.fail.toml --allow-exec<")
}
