package cli

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSummaryOfRadios(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "hill.toml", hill)
	lines := regexp.MustCompile(`(?m)^(  radio +\d+ frames \(.* collided)\n( +channel busy .* duty cycle .* max)$`).FindStringSubmatch(meshsim("run", "hill.toml").stdout)
	require.NotNil(t, lines)
	assert.LessOrEqual(t, max(len(lines[1]), len(lines[2])), 80)

	assert.Regexp(t, `radio +frames +sending +hearing`, meshsim("run", "hill.toml", "-v").stdout)
	assert.Contains(t, meshsim("run", "hill.toml", "--json", "-v").stdout, `"tx_ns"`)
	assert.NotContains(t, meshsim("run", "hill.toml", "--json").stdout, `"tx_ns"`)
}
