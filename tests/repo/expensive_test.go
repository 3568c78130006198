package repo_test

import (
	"go/ast"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// The gate selects expensive tests by name alone, so a second test of that name would lose its examples unnoticed.
func TestEachExpensiveNameIsOneTest(t *testing.T) {
	testsize.FullOnly(t)
	declared := map[string]int{}
	for _, s := range readModule(t) {
		for _, decl := range s.file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && s.isTest() {
				declared[f.Name.Name]++
			}
		}
	}
	mainProperties := []string{"TestRoutingCorrectness", "TestHopLimits", "TestTrustConvergence"}
	for line := range strings.Lines(readText(t, ".ci/expensive.txt")) {
		if name := strings.TrimSpace(line); !strings.HasPrefix(name, "#") {
			assert.Equal(t, 1, declared[name], name)
			assert.NotContains(t, mainProperties, name, "it must keep all its examples")
		}
	}
}
