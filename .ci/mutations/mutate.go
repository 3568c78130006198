package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// mutation is a small mistake. All that are looked for are in one program, each behind a
// condition, so that the program is built once.
type mutation struct {
	kind     string
	file     string
	line     int
	from, to int    // bytes of the file that are replaced
	old, new string // as one reads them
	text     string // what is written instead; %d is the number of the mutation
}

func (m *mutation) describe(root string) string {
	name, err := filepath.Rel(root, m.file)
	if err != nil {
		name = m.file
	}
	return fmt.Sprintf("%s:%d: %s: `%s` → `%s`", filepath.ToSlash(name), m.line, m.kind, oneLine(m.old), oneLine(m.new))
}

// kinds are the mistakes, each as likely as the others.
var kinds = []string{"negated", "moved by one", "left out", "swapped", "wrong variable"}

// switches is the file that is added to each package. What says which mutation is on comes
// after it, since only a program can ask for that.
const (
	switches = `package %s

type mutationOrdered interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~float64 | ~string
}

func mutationPicks[T any](n int, right, wrong T) T {
	if mutationOn == n {
		return wrong
	}
	return right
}

func mutationLess[T mutationOrdered](n int, x, y T) bool        { return x < y || mutationOn == n && x == y }
func mutationLessOrEqual[T mutationOrdered](n int, x, y T) bool { return x < y || mutationOn != n && x == y }
`
	switchedByNobody = "\nvar mutationOn int\n"
	switchedByUser   = `package %s

import (
	"os"
	"strconv"
)

var mutationOn, _ = strconv.Atoi(os.Getenv("MUTATION"))
`
)

// mutator lists the possible mutations of a package.
type mutator struct {
	pkg  *packages.Package
	text string // of the current file
	file string
	all  map[string][]mutation
}

// load reads a package with its types.
func load(root, path string) (*packages.Package, error) {
	mode := packages.NeedName | packages.NeedFiles | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo | packages.NeedImports | packages.NeedDeps
	loaded, err := packages.Load(&packages.Config{Dir: root, Mode: mode}, "./"+path)
	if err != nil {
		return nil, err
	}
	if len(loaded) != 1 || len(loaded[0].Errors) > 0 {
		return nil, fmt.Errorf("%s: not one package without errors", path)
	}
	return loaded[0], nil
}

// mutationsOf returns the possible mutations of a package by kind.
func mutationsOf(pkg *packages.Package) (map[string][]mutation, error) {
	m := &mutator{pkg: pkg, all: map[string][]mutation{}}
	for _, file := range pkg.Syntax {
		m.file = pkg.Fset.Position(file.Pos()).Filename
		text, err := os.ReadFile(m.file)
		if err != nil {
			return nil, err
		}
		m.text = string(text)
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Body != nil {
				m.function(f)
			}
		}
	}
	return m.all, nil
}

// add adds a mutation of a node. Hooks of planted bugs are left alone, and so are panics:
// they are there for mistakes.
func (m *mutator) add(kind string, at ast.Node, replacement, text string) {
	from, to := m.offset(at.Pos()), m.offset(at.End())
	old := m.text[from:to]
	if strings.Contains(old, "planted.") || strings.HasPrefix(old, "panic(") {
		return
	}
	m.all[kind] = append(m.all[kind], mutation{
		kind: kind, file: m.file, line: m.pkg.Fset.Position(at.Pos()).Line, from: from, to: to, old: old, new: replacement, text: text,
	})
}

func (m *mutator) offset(p token.Pos) int { return m.pkg.Fset.Position(p).Offset }

// source is the text of a node, in which no percent sign is a verb.
func (m *mutator) source(n ast.Node) string {
	return strings.ReplaceAll(m.text[m.offset(n.Pos()):m.offset(n.End())], "%", "%%")
}

func (m *mutator) function(f *ast.FuncDecl) {
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IfStmt:
			m.negate(n.Cond)
		case *ast.BinaryExpr:
			m.comparison(n)
		case *ast.BlockStmt:
			m.statements(n.List)
		case *ast.CaseClause:
			m.statements(n.Body)
		case *ast.SelectorExpr:
			m.field(n)
		case *ast.Ident:
			m.variable(n)
		}
		return true
	})
}

func (m *mutator) negate(condition ast.Expr) {
	m.add("negated", condition, "!("+m.source(condition)+")", "((mutationOn == %d) != ("+m.source(condition)+"))")
}

// comparison moves a limit by one, and negates one of several conditions.
func (m *mutator) comparison(n *ast.BinaryExpr) {
	x, y := m.source(n.X), m.source(n.Y)
	moved := map[token.Token]struct{ to, text string }{
		token.LSS: {"<=", "mutationLess(%d, " + x + ", " + y + ")"},
		token.GTR: {">=", "mutationLess(%d, " + y + ", " + x + ")"},
		token.LEQ: {"<", "mutationLessOrEqual(%d, " + x + ", " + y + ")"},
		token.GEQ: {">", "mutationLessOrEqual(%d, " + y + ", " + x + ")"},
	}
	if other, ok := moved[n.Op]; ok {
		m.add("moved by one", n, x+" "+other.to+" "+y, other.text)
	}
	if n.Op == token.LAND || n.Op == token.LOR {
		m.negate(n.X)
		m.negate(n.Y)
	}
}

// statements leaves one out, or swaps it with the next.
func (m *mutator) statements(list []ast.Stmt) {
	for i, s := range list {
		text := m.source(s)
		if isPlain(s) {
			m.add("left out", s, "", "if mutationOn != %d {\n"+text+"\n}")
		}
		if i > 0 && isPlain(s) && isPlain(list[i-1]) {
			before := m.source(list[i-1])
			m.add("swapped", &pair{list[i-1], s}, text+"; "+before, "if mutationOn != %d {\n"+before+"\n"+text+"\n} else {\n"+text+"\n"+before+"\n}")
		}
	}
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

// pair is two statements in a row.
type pair struct{ first, second ast.Stmt }

func (p *pair) Pos() token.Pos { return p.first.Pos() }
func (p *pair) End() token.Pos { return p.second.End() }

// variable uses another variable of the same type that is in scope.
func (m *mutator) variable(n *ast.Ident) {
	used, ok := m.pkg.TypesInfo.Uses[n].(*types.Var)
	if !ok || used.IsField() || used.Parent() == nil || used.Parent() == m.pkg.Types.Scope() {
		return
	}
	for scope := m.pkg.Types.Scope().Innermost(n.Pos()); scope != nil && scope != m.pkg.Types.Scope(); scope = scope.Parent() {
		for _, name := range scope.Names() {
			other, ok := scope.Lookup(name).(*types.Var)
			if ok && other != used && name != "_" && other.Pos() < n.Pos() && types.Identical(other.Type(), used.Type()) {
				m.add("wrong variable", n, name, "mutationPicks(%d, "+n.Name+", "+name+")")
			}
		}
	}
}

// field uses another field of the same type.
func (m *mutator) field(n *ast.SelectorExpr) {
	chosen := m.pkg.TypesInfo.Selections[n]
	if chosen == nil || chosen.Kind() != types.FieldVal || len(chosen.Index()) != 1 {
		return
	}
	of := chosen.Recv()
	if p, ok := of.Underlying().(*types.Pointer); ok {
		of = p.Elem()
	}
	fields, ok := of.Underlying().(*types.Struct)
	if !ok {
		return
	}
	whole := m.source(n.X)
	for other := range fields.Fields() {
		if other != chosen.Obj() && other.Name() != "_" && types.Identical(other.Type(), chosen.Type()) {
			wrong := whole + "." + other.Name()
			m.add("wrong variable", n, wrong, "mutationPicks(%d, "+m.source(n)+", "+wrong+")")
		}
	}
}

// draw returns so many mutations that build and do not overlap, in a random order in which
// each kind is as likely as the others.
func draw(pkg *packages.Package, all map[string][]mutation, random *rand.Rand, count int) (chosen []mutation) {
	for _, kind := range kinds {
		list := all[kind]
		random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
	left := slices.Clone(kinds)
	var later []mutation // left for the next draw
	for len(left) > 0 && len(chosen) < count {
		i := random.IntN(len(left))
		list := all[left[i]]
		if len(list) == 0 {
			left = slices.Delete(left, i, i+1)
			continue
		}
		m := list[0]
		all[left[i]] = list[1:]
		overlaps := slices.ContainsFunc(chosen, func(o mutation) bool { return o.file == m.file && o.from < m.to && m.from < o.to })
		if overlaps {
			later = append(later, m)
		} else if builds(pkg, []mutation{m}) {
			chosen = append(chosen, m)
		}
	}
	for _, m := range later {
		all[m.kind] = append(all[m.kind], m)
	}
	return chosen
}

// builds reports whether the package is still correct Go.
func builds(pkg *packages.Package, with []mutation) bool {
	parsed := func(name string, text any) *ast.File {
		f, err := parser.ParseFile(pkg.Fset, name, text, parser.SkipObjectResolution)
		if err != nil {
			return nil
		}
		return f
	}
	files := []*ast.File{parsed("switches.go", fmt.Sprintf(switches, pkg.Name)+switchedByNobody)}
	for _, f := range pkg.Syntax {
		name := pkg.Fset.Position(f.Pos()).Filename
		if with[0].file == name {
			text, err := os.ReadFile(name)
			if err != nil {
				return false
			}
			if f = parsed(name, mutated(string(text), name, with)); f == nil {
				return false
			}
		}
		files = append(files, f)
	}
	check := types.Config{Importer: importer{pkg}, Error: func(error) {}}
	_, err := check.Check(pkg.PkgPath, pkg.Fset, files, nil)
	return err == nil
}

// importer finds the packages that a loaded one imports.
type importer struct{ *packages.Package }

func (i importer) Import(path string) (*types.Package, error) {
	if p := i.Imports[path]; p != nil {
		return p.Types, nil
	}
	return types.NewPackage(path, path[strings.LastIndex(path, "/")+1:]), nil
}

// mutated returns the text of a file with its mutations, which are numbered from 1 in the
// list.
func mutated(text, file string, all []mutation) string {
	var numbers []int
	for i := range all {
		if all[i].file == file {
			numbers = append(numbers, i)
		}
	}
	slices.SortFunc(numbers, func(a, b int) int { return all[b].from - all[a].from }) // from the end on
	for _, i := range numbers {
		m := &all[i]
		text = text[:m.from] + fmt.Sprintf(m.text, i+1) + text[m.to:]
	}
	return text
}

// oneLine shortens a text to one line.
func oneLine(text string) string {
	text = strings.Join(strings.Fields(text), " ")
	if r := []rune(text); len(r) > 90 {
		return string(r[:90]) + "…"
	}
	return text
}
