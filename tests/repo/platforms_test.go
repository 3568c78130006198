package repo_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"

	"meshsim/tests/testsize"
)

// A type check takes a tenth of the time of a build, which compiles every dependency.
func TestPackagesCompileForOtherPlatforms(t *testing.T) {
	testsize.FullOnly(t)
	platforms := testsize.Pick([]string{"GOOS=windows GOARCH=386"}, []string{"GOOS=windows", "GOOS=darwin", "GOARCH=386", "GOARCH=arm"})
	for _, platform := range platforms {
		t.Run(platform, func(t *testing.T) {
			loaded := loadPackages(t, strings.Fields(platform+" CGO_ENABLED=0"), "./...")
			packages.Visit(loaded, nil, func(pkg *packages.Package) {
				if strings.HasPrefix(pkg.PkgPath, "meshsim/") {
					assert.Empty(t, pkg.Errors, pkg.ID)
				}
			})
		})
	}
}

// loadPackages type-checks packages and their tests, with additional environment variables.
func loadPackages(t *testing.T, env []string, patterns ...string) []*packages.Package {
	root, err := filepath.Abs(".")
	require.NoError(t, err)
	config := &packages.Config{Mode: packages.LoadAllSyntax, Tests: true, BuildFlags: []string{"-tags=full,planted"}, Fset: token.NewFileSet()}
	config.Env = append(os.Environ(), env...)
	config.ParseFile = func(fset *token.FileSet, name string, text []byte) (*ast.File, error) {
		file, err := parser.ParseFile(fset, name, text, parser.ParseComments|parser.SkipObjectResolution)
		if err == nil && !strings.HasPrefix(name, root) {
			for _, decl := range file.Decls {
				if f, ok := decl.(*ast.FuncDecl); ok {
					f.Body = nil // checking the code of other modules would take most of the time
				}
			}
		}
		return file, err
	}
	loaded, err := packages.Load(config, patterns...)
	require.NoError(t, err)
	loaded = slices.DeleteFunc(loaded, func(pkg *packages.Package) bool { return strings.HasSuffix(pkg.ID, ".test") }) // generated
	for _, pkg := range loaded {
		assert.Empty(t, pkg.Errors, pkg.ID)
	}
	return loaded
}
