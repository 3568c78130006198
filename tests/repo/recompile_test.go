package repo_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// See "Avoid recompiling" in docs/dev/testing.md.
func TestTestsRecompileNoOtherPackage(t *testing.T) {
	testsize.FullOnly(t)
	const format = `{{if .ForTest}}{{.ForTest}} {{.ImportPath}}{{end}}`
	listed, err := exec.Command("go", "list", "-tags", "full", "-test", "-deps", "-f", format, "./...").Output()
	require.NoError(t, err)
	require.NotEmpty(t, listed)
	for line := range strings.Lines(string(listed)) {
		words := strings.Fields(line)
		tested, compiled := words[0], strings.TrimSuffix(words[1], "_test")
		assert.Equal(t, tested, compiled, "the tests of one package make Go compile another again")
	}
}
