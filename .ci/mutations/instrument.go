package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"hash/fnv"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

// mutation is a small mistake. It only wraps the original code in a condition, so any number of
// them, even overlapping ones, fit into one program.
type mutation struct {
	*source
	kind     string
	decl     *ast.FuncDecl
	function string
	line     int
	old, new string // as one reads them
	wraps    []wrap
}

// wrap is the text that goes around a node.
type wrap struct {
	node          ast.Node
	before, after string
}

// In a wrap, number stands for the number of the mutation, and on for the condition that it is on.
const (
	number = "\x00"
	on     = "mutationOn(" + number + ")"
)

// source is a file of Go code.
type source struct {
	pkg  *packages.Package
	file string // relative to the module
	text string
}

func (s *source) position(p token.Pos) token.Position { return s.pkg.Fset.Position(p) }

func (s *source) between(from, to token.Pos) string {
	return s.text[s.position(from).Offset:s.position(to).Offset]
}

func (s *source) of(n ast.Node) string { return s.between(n.Pos(), n.End()) }

// id names a mutation for --only.
func (m *mutation) id() string {
	h := fnv.New32a()
	fmt.Fprint(h, m.position(m.wraps[0].node.Pos()).Column, m.kind, m.old, m.new)
	return fmt.Sprintf("%s:%d:%06x", m.file, m.line, h.Sum32()>>8)
}

// helpers are added to each mutated package, with a mutationOn.
const helpers = `
func mutationPicks[T any](on bool, right, wrong T) T {
	if on {
		return wrong
	}
	return right
}

func mutationZeroes[T any](on bool, right T) (zero T) { return mutationPicks(on, right, zero) }

func mutationScales[T ~int64](on bool, right, times, over T) T {
	return mutationPicks(on, right, right*times/over)
}
`

// declareHelpers makes the helpers known to the type checker.
func declareHelpers(pkg *packages.Package) error {
	f, err := parser.ParseFile(pkg.Fset, "", "package "+pkg.Name+"\nvar mutationOn func(int) bool"+helpers, 0)
	if err != nil {
		return err
	}
	return types.NewChecker(nil, pkg.Fset, pkg.Types, nil).Files([]*ast.File{f})
}

// builds reports whether the mutated function is correct Go. It checks a copy as a function literal
// inside the original, which is far quicker than checking the package.
func (m *mutation) builds() bool {
	text := "func" + m.mutated(m.decl.Type.Params.Pos(), m.decl.End(), []*mutation{m})
	literal, err := parser.ParseExprFrom(m.pkg.Fset, "", text, parser.SkipObjectResolution)
	return err == nil && types.CheckExpr(m.pkg.Fset, m.pkg.Types, m.decl.Body.Lbrace, literal, nil) == nil
}

// instrument returns the files to replace or add for a batch, whose mutations are numbered from 1.
func instrument(batch []*mutation) map[string]string {
	files := map[string]string{}
	for _, m := range batch {
		if files[m.file] == "" {
			f := m.pkg.Fset.File(m.decl.Pos())
			files[m.file] = m.mutated(f.Pos(0), f.Pos(f.Size()), batch)
			files[path.Join(path.Dir(m.file), "mutation_helpers.go")] = "package " + m.pkg.Name +
				"\nimport \"meshsim/.ci/mutations/toggle\"\nfunc mutationOn(n int) bool { return toggle.On(n) }" + helpers
		}
	}
	return files
}

// mutated returns a part of the file with its mutations.
func (s *source) mutated(from, to token.Pos, batch []*mutation) string {
	var wraps []wrap
	for i, m := range batch {
		if m.source == s {
			numbered := strings.NewReplacer(number, fmt.Sprint(i+1))
			for _, w := range m.wraps {
				wraps = append(wraps, wrap{w.node, numbered.Replace(w.before), numbered.Replace(w.after)})
			}
		}
	}
	slices.SortStableFunc(wraps, func(a, b wrap) int { // outer ones first
		return cmp.Or(cmp.Compare(a.node.Pos(), b.node.Pos()), cmp.Compare(b.node.End(), a.node.End()))
	})
	var out strings.Builder
	insert := func(at token.Pos, text string) {
		out.WriteString(s.between(from, at) + text)
		if from = at; strings.Contains(text, "\n") { // a crash must still name the right line
			fmt.Fprintf(&out, "/*line :%d:1*/", s.position(at).Line)
		}
	}
	var wrapUpTo func(end token.Pos)
	wrapUpTo = func(end token.Pos) {
		for len(wraps) > 0 && wraps[0].node.Pos() < end {
			w := wraps[0]
			wraps = wraps[1:]
			insert(w.node.Pos(), w.before)
			wrapUpTo(w.node.End())
			insert(w.node.End(), w.after)
		}
	}
	wrapUpTo(to)
	insert(to, "")
	return out.String()
}
