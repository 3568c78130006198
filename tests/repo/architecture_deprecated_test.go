package repo_test

import (
	"go/ast"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"meshsim/internal/testkit/testsize"

	"github.com/stretchr/testify/require"
)

// TestDeprecatedNamesAreUnused covers a gap in staticcheck, which reports only the uses in
// other modules. Files named deprecated.go and deprecated_test.go may use the old names.
func TestDeprecatedNamesAreUnused(t *testing.T) {
	testsize.FullOnly(t)
	loaded := loadPackages(t, nil, "./...")

	deprecated := map[token.Pos]bool{}
	for _, pkg := range loaded {
		for _, file := range pkg.Syntax {
			for _, name := range deprecatedNames(file) {
				deprecated[name.Pos()] = true
			}
		}
	}
	require.NotEmpty(t, deprecated)

	uses := map[token.Pos]string{} // a file is loaded both with and without its package's tests
	for _, pkg := range loaded {
		for id, object := range pkg.TypesInfo.Uses {
			if deprecated[object.Pos()] {
				uses[id.Pos()] = object.Pkg().Name() + "." + object.Name()
			}
		}
	}
	for _, pos := range slices.Sorted(maps.Keys(uses)) {
		at := loaded[0].Fset.Position(pos)
		if file := filepath.Base(at.Filename); file != "deprecated.go" && file != "deprecated_test.go" {
			t.Errorf("%s: %s is deprecated", at, uses[pos])
		}
	}
}

var deprecation = regexp.MustCompile(`(?m)^Deprecated: `)

// deprecatedNames returns the names, including fields and methods, that a file declares as deprecated.
func deprecatedNames(file *ast.File) []*ast.Ident {
	var found []*ast.Ident
	add := func(doc *ast.CommentGroup, names ...*ast.Ident) {
		if deprecation.MatchString(doc.Text()) {
			found = append(found, names...)
		}
	}
	var group *ast.CommentGroup // the comment of the enclosing const, type or var declaration
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			add(n.Doc, n.Name)
		case *ast.Field:
			add(n.Doc, n.Names...)
		case *ast.GenDecl:
			group = n.Doc
		case *ast.TypeSpec:
			add(group, n.Name)
			add(n.Doc, n.Name)
		case *ast.ValueSpec:
			add(group, n.Names...)
			add(n.Doc, n.Names...)
		}
		return true
	})
	return found
}

func TestDeprecatedNamesAreRecognised(t *testing.T) {
	s := parse(t, "x.go", `package x
		// Deprecated: no.
		func Func() {}
		// Method is old.
		//
		// Deprecated: no.
		func (Struct) Method() {}
		// Deprecated: no.
		type Alias = Struct
		type Struct struct {
			// Deprecated: no.
			Field int
			Current int
		}
		// Deprecated: no.
		var A, B int
		const (
			// Deprecated: no.
			Const = 1
			// Replacement is not Deprecated: it is new.
			Replacement = 2
		)`)
	var names []string
	for _, id := range deprecatedNames(s.file) {
		names = append(names, id.Name)
	}
	require.Equal(t, []string{"Func", "Method", "Alias", "Field", "A", "B", "Const"}, names)
}
