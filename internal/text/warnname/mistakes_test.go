package warnname

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	// lintCall matches the mistake and the key of a lint. It takes only the literal end of a computed key.
	lintCall   = regexp.MustCompile(`\.Lint\("(\w*)", ((?:[^,(]|\([^)]*\))*),`)
	literalKey = regexp.MustCompile(`"([\w.]+)"(, i\))?$`)
	// fileNote matches the lines that make a warning about a data file.
	fileNote = regexp.MustCompile(`(?m)^.*((\bnote\(|\.Add\(|Notes = ).*Problem\{|Problem\{.*Warning: true).*$`)
)

// Two lints may have the same word only if their keys are visibly different.
func TestEveryLintNamesItsOwnMistake(t *testing.T) {
	keys := map[string][]string{} // by mistake
	for _, folder := range []string{"scenarios/validate", "scenarios/assemble", "scenarios/schema", "scenarios/topology", "netmodel/netfile"} {
		files, _ := filepath.Glob(filepath.Join("../../..", folder, "*.go"))
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			assert.False(t, strings.Contains(string(text), ".Warn("), "%s must use Lint instead of Warn", file)
			for _, line := range fileNote.FindAllString(string(text), -1) {
				assert.Contains(t, line, "Mistake: ", file)
			}
			for _, call := range lintCall.FindAllStringSubmatch(string(text), -1) {
				key := call[2]
				if literal := literalKey.FindStringSubmatch(key); literal != nil {
					key = literal[1]
				}
				assert.NotContains(t, keys[call[1]], key, "%s: another lint of this key is called %s", file, call[1])
				keys[call[1]] = append(keys[call[1]], key)
			}
		}
	}
	assert.Greater(t, len(keys), 80)
}
