package observe

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestEveryInvariantIsDescribed compares InvariantDocs with the names that checkers
// pass to NewViolationLog.
func TestEveryInvariantIsDescribed(t *testing.T) {
	files, err := filepath.Glob("*.go")
	require.NoError(t, err)
	files = append(files, "../loop_free.go")
	var checked, described []string
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, call := range regexp.MustCompile(`NewViolationLog\("(\w+)"`).FindAllSubmatch(text, -1) {
			checked = append(checked, string(call[1]))
		}
	}
	for _, i := range InvariantDocs {
		described = append(described, i.Name)
	}
	slices.Sort(checked)
	slices.Sort(described)
	assert.Equal(t, checked, described)
}
