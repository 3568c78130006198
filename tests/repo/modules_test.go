package repo_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A module with another version of a dependency compiles most of meshsim again.
func TestModulesShareDependencyVersions(t *testing.T) {
	ours := requiredVersions(t, ".")
	delete(ours, "golang.org/x/tools") // only our own tests import these two
	delete(ours, "golang.org/x/mod")
	for _, module := range []string{"examples", "examples/hosts", "examples/raft", "host/internal/sockets/conformance", ".ci/release/pages"} {
		for dependency, version := range requiredVersions(t, module) {
			if want, shared := ours[dependency]; shared {
				assert.Equal(t, want, version, "%s in %s", dependency, module)
			}
		}
	}
}

func requiredVersions(t *testing.T, module string) map[string]string {
	text, err := os.ReadFile(filepath.Join(module, "go.mod"))
	require.NoError(t, err)
	versions := map[string]string{}
	for _, m := range regexp.MustCompile(`(?m)^(?:\t|require )(\S+) (v\S+)`).FindAllStringSubmatch(string(text), -1) {
		versions[m[1]] = m[2]
	}
	require.NotEmpty(t, versions, module)
	return versions
}
