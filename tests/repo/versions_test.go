package repo_test

import (
	"go/ast"
	"go/token"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/tests/testsize"
)

// All scenarios run under one set of rules, so only the migration in package schema may depend on a version.
func TestOnlyTheMigrationComparesVersions(t *testing.T) {
	testsize.FullOnly(t)
	for _, s := range readModule(t) {
		if s.file == nil || s.isTest() || s.dir() == "scenarios/schema" {
			continue
		}
		for _, line := range s.versionComparisons() {
			t.Errorf("%s:%d: behaviour must not depend on the scenario's version", s.path, line)
		}
	}
}

// versionComparisons returns the lines that compare a field named Version with a number, or switch on it.
func (s *source) versionComparisons() (lines []int) {
	isVersion := func(e ast.Expr) bool {
		field, ok := e.(*ast.SelectorExpr)
		return ok && field.Sel.Name == "Version"
	}
	isNumber := func(e ast.Expr) bool {
		literal, ok := e.(*ast.BasicLit)
		return ok && literal.Kind == token.INT
	}
	for node := range ast.Preorder(s.file) {
		compares := false
		switch n := node.(type) {
		case *ast.BinaryExpr:
			compares = isVersion(n.X) && isNumber(n.Y) || isNumber(n.X) && isVersion(n.Y)
		case *ast.SwitchStmt:
			compares = isVersion(n.Tag)
		}
		if compares {
			lines = append(lines, s.at(node.Pos()))
		}
	}
	return lines
}

func TestVersionComparisonsAreRecognised(t *testing.T) {
	s := parse(t, "x.go", `package x
		var a = b.Scenario.Version >= 3
		var c = 4 > s.WithDefaults().Version
		func f() { switch s.Version {} }
		var d = module.Version != ""`)
	assert.Equal(t, []int{2, 3, 4}, s.versionComparisons())
}
