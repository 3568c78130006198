package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

const (
	negated        = "negated"
	movedByOne     = "moved by one"
	leftOut        = "left out"
	swapped        = "swapped"
	wrongVariable  = "wrong variable"
	restartLeftOut = "left out of a restart"
	restartState   = "kept or lost in a restart"
	timerLeftOut   = "timer not set or not cancelled"
	wrongDelay     = "wrong delay"
)

// kinds are the mistakes, each as likely as the others. No mutation is of two kinds.
var kinds = []string{negated, movedByOne, leftOut, swapped, wrongVariable, restartLeftOut, restartState, timerLeftOut, wrongDelay}

// mutator lists the possible mutations of a package.
type mutator struct {
	*source               // the current file
	decl    *ast.FuncDecl // the current function
	*survey
	all []*mutation
}

// mutationsOf returns the possible mutations of some packages. Not all of them build.
func mutationsOf(root string, paths []string) ([]*mutation, error) {
	var patterns []string
	for _, path := range paths {
		patterns = append(patterns, "./"+path)
	}
	loaded, err := packages.Load(&packages.Config{Dir: root, Mode: packages.LoadSyntax}, patterns...)
	if err != nil {
		return nil, err
	}
	slices.SortFunc(loaded, func(a, b *packages.Package) int { return cmp.Compare(a.PkgPath, b.PkgPath) })
	m := &mutator{}
	for _, pkg := range loaded {
		if len(pkg.Errors) > 0 {
			return nil, pkg.Errors[0]
		}
		if err := declareHelpers(pkg); err != nil {
			return nil, err
		}
		m.survey = newSurvey(pkg)
		for _, file := range pkg.Syntax {
			path := pkg.Fset.Position(file.Pos()).Filename
			text, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			if path, err = filepath.Rel(root, path); err != nil {
				return nil, err
			}
			m.source = &source{pkg, filepath.ToSlash(path), string(text)}
			for _, m.decl = range functions(file) {
				ast.Inspect(m.decl.Body, m.visit)
			}
		}
	}
	return m.all, nil
}

// functions returns those of the files that have a body.
func functions(files ...*ast.File) (list []*ast.FuncDecl) {
	for _, file := range files {
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Body != nil {
				list = append(list, f)
			}
		}
	}
	return list
}

// add adds a mutation of the code that the wraps span. Panics are left alone, because
// they are there for mistakes.
func (m *mutator) add(kind, replacement string, wraps ...wrap) {
	from := wraps[0].node.Pos()
	old := m.between(from, wraps[len(wraps)-1].node.End())
	if strings.HasPrefix(old, "panic(") {
		return
	}
	function := m.decl.Name.Name
	if m.decl.Recv != nil {
		receiver, _, _ := strings.Cut(strings.TrimPrefix(m.of(m.decl.Recv.List[0].Type), "*"), "[")
		function = receiver + "." + function
	}
	m.all = append(m.all, &mutation{m.source, kind, m.decl, function, m.position(from).Line, old, replacement, wraps})
}

func (m *mutator) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.IfStmt:
		m.negate(n.Cond)
	case *ast.BinaryExpr:
		m.comparison(n)
	case *ast.BlockStmt:
		m.statements(n, n.List)
	case *ast.CaseClause:
		m.statements(n, n.Body)
	case *ast.SelectorExpr:
		m.field(n)
	case *ast.Ident:
		m.variable(n)
	case *ast.CallExpr:
		m.delay(n)
	}
	return true
}

func (m *mutator) negate(condition ast.Expr) {
	m.add(negated, "!("+m.of(condition)+")", wrap{condition, "(" + on + " != (", "))"})
}

var movedOperators = map[token.Token]string{token.LSS: "<=", token.GTR: ">=", token.LEQ: "<", token.GEQ: ">"}

// comparison moves a limit by one, and negates one of several conditions.
func (m *mutator) comparison(n *ast.BinaryExpr) {
	if op, ok := movedOperators[n.Op]; ok {
		moved := m.of(n.X) + " " + op + " " + m.of(n.Y)
		m.add(movedByOne, moved, wrap{n, fmt.Sprintf("(%s && %s || !%[1]s && ", on, moved), ")"})
	}
	if n.Op == token.LAND || n.Op == token.LOR {
		m.negate(n.X)
		m.negate(n.Y)
	}
}

// statements leaves one out, or swaps it with the next.
func (m *mutator) statements(block ast.Node, list []ast.Stmt) {
	if len(list) > 0 && slices.Contains(m.restartCode, block) {
		m.loseState(list[0])
	}
	for i, s := range list {
		if !isPlain(s) {
			continue
		}
		kind := leftOut
		if m.changesTimer(s) {
			kind = timerLeftOut
		} else if m.inRestart(s) {
			kind = restartLeftOut
		}
		m.add(kind, "", skipped(s))
		if assignment, ok := s.(*ast.AssignStmt); ok {
			m.assignment(assignment)
		}
		if i > 0 && isPlain(list[i-1]) {
			first := m.of(list[i-1])
			m.add(swapped, m.of(s)+"; "+first, skipped(list[i-1]), wrap{s, "{", "; if " + on + " {" + first + "}}"})
		}
	}
}

func skipped(s ast.Stmt) wrap { return wrap{s, "if !" + on + " {", "}"} }

// replaced evaluates both expressions, so wrong must have no side effects.
func replaced(right ast.Expr, wrong string) wrap {
	return wrap{right, "mutationPicks(" + on + ", ", ", " + wrong + ")"}
}

// isPlain reports whether the code still builds without a statement, as a rule.
func isPlain(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.ExprStmt, *ast.IncDecStmt, *ast.SendStmt:
		return true
	case *ast.AssignStmt:
		return s.Tok != token.DEFINE
	case *ast.IfStmt:
		return s.Else == nil
	}
	return false
}

// contains reports whether any node of a tree satisfies a condition.
func contains(tree ast.Node, condition func(ast.Node) bool) bool {
	for n := range ast.Preorder(tree) {
		if condition(n) {
			return true
		}
	}
	return false
}

// hasCall reports whether evaluating an expression twice could change a run.
func hasCall(e ast.Expr) bool {
	return contains(e, func(n ast.Node) bool { _, ok := n.(*ast.CallExpr); return ok })
}

// variable uses another variable of the same type that is in scope.
func (m *mutator) variable(n *ast.Ident) {
	used, ok := m.info.Uses[n].(*types.Var)
	if !ok || used.IsField() || used.Parent() == nil || used.Parent() == m.pkg.Types.Scope() {
		return
	}
	innermost := m.pkg.Types.Scope().Innermost(n.Pos())
	for scope := innermost; scope != nil && scope != m.pkg.Types.Scope(); scope = scope.Parent() {
		for _, name := range scope.Names() {
			other, ok := scope.Lookup(name).(*types.Var)
			if !ok || other == used || !types.Identical(other.Type(), used.Type()) {
				continue
			}
			if _, visible := innermost.LookupParent(name, n.Pos()); visible == other {
				m.add(wrongVariable, name, replaced(n, name))
			}
		}
	}
}

// field uses another field of the same type.
func (m *mutator) field(n *ast.SelectorExpr) {
	chosen := m.info.Selections[n]
	if chosen == nil || chosen.Kind() != types.FieldVal || len(chosen.Index()) != 1 || hasCall(n.X) {
		return
	}
	for _, other := range fieldsOf(chosen.Recv()) {
		if other.Name() != n.Sel.Name && types.Identical(other.Type(), chosen.Type()) {
			wrong := m.of(n.X) + "." + other.Name()
			m.add(wrongVariable, wrong, replaced(n, wrong))
		}
	}
}

// fieldsOf returns the fields of a struct, or of the struct that t points to.
func fieldsOf(t types.Type) []*types.Var {
	if p, ok := t.Underlying().(*types.Pointer); ok {
		t = p.Elem()
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		return slices.Collect(s.Fields())
	}
	return nil
}
