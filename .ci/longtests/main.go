// Command longtests prints a pattern for "go test -run" that selects the tests whose work depends
// on the build tag full, and then their directories, one per line. A plain "go test ./..." runs
// all other tests completely, so CI need not repeat them.
//
//	go run ./.ci/longtests $(go list -tags full -f '{{.Dir}}' ./...)
//
// It follows references within a package by name alone. That may select too many tests, but never
// too few.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// sizedImports are the packages whose behaviour depends on the tag. The tag sets rapid's number of
// examples, and the last two call rapid.
var sizedImports = []string{"meshsim/tests/testsize", "pgregory.net/rapid", "meshsim/scenarios/gen", "meshsim/tests/generate", "meshsim/meshtest"}

var (
	testName    = regexp.MustCompile(`^(Test|Fuzz|Example)`)
	mentionsTag = regexp.MustCompile(`(?m)^//go:build .*\bfull\b`)
)

func main() {
	var names, dirs []string
	for _, dir := range os.Args[1:] {
		long, err := longTests(dir)
		if err != nil {
			fmt.Fprintln(os.Stderr, "longtests:", err)
			os.Exit(1)
		}
		if names = append(names, long...); len(long) > 0 {
			dirs = append(dirs, dir)
		}
	}
	if len(names) == 0 { // go test would pass without running anything
		fmt.Fprintln(os.Stderr, "longtests: found no long test")
		os.Exit(1)
	}
	slices.Sort(names)
	fmt.Printf("^(%s)$\n%s\n", strings.Join(slices.Compact(names), "|"), strings.Join(dirs, "\n"))
}

// graph holds the references between the declarations of a package.
type graph struct {
	users map[string][]string // the declarations that mention each name
	sized []string            // the declarations that depend on the tag directly
	tests []string
}

// longTests returns the tests in a directory that depend on the tag.
func longTests(dir string) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	g := graph{users: map[string][]string{}}
	for _, file := range files {
		if err := g.addFile(file); err != nil {
			return nil, err
		}
	}
	sized := map[string]bool{}
	for queue := g.sized; len(queue) > 0; queue = queue[1:] {
		if name := queue[0]; !sized[name] {
			sized[name] = true
			queue = append(queue, g.users[name]...)
		}
	}
	if sized["init"] || sized["TestMain"] { // they may change any variable
		return g.tests, nil
	}
	return slices.DeleteFunc(g.tests, func(name string) bool { return !sized[name] }), nil
}

func (g *graph) addFile(name string) error {
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	imported, whole := sizedNames(file), mentionsTag.Match(text)
	add := func(name string, code ast.Node) {
		if g.addReferences(name, code, imported) || whole || imported["."] {
			g.sized = append(g.sized, name)
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			add(n.Name.Name, n)
			if n.Recv != nil { // an interface may call a method whose name no test mentions
				add(receiverType(n), n)
			} else if strings.HasSuffix(name, "_test.go") && testName.MatchString(n.Name.Name) && n.Name.Name != "TestMain" {
				g.tests = append(g.tests, n.Name.Name)
			}
		case *ast.ValueSpec:
			for _, id := range n.Names {
				add(id.Name, n)
			}
		case *ast.TypeSpec:
			add(n.Name.Name, n)
		default:
			return true
		}
		return false
	})
	return nil
}

// addReferences records the names that a declaration mentions. It reports whether the declaration
// uses one of the imported packages, other than by calling testsize.Main or testsize.Run.
func (g *graph) addReferences(name string, code ast.Node, imported map[string]bool) (sized bool) {
	ast.Inspect(code, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if pkg, ok := n.X.(*ast.Ident); ok && imported[pkg.Name] {
				sized = sized || pkg.Name != "testsize" || n.Sel.Name != "Main" && n.Sel.Name != "Run"
				return false
			}
		case *ast.Ident:
			g.users[n.Name] = append(g.users[n.Name], name)
		}
		return true
	})
	return sized
}

// sizedNames returns the names under which a file imports sizedImports.
func sizedNames(file *ast.File) map[string]bool {
	names := map[string]bool{}
	for _, spec := range file.Imports {
		switch imported, _ := strconv.Unquote(spec.Path.Value); {
		case !slices.Contains(sizedImports, imported):
		case spec.Name != nil:
			names[spec.Name.Name] = true
		default:
			names[path.Base(imported)] = true
		}
	}
	return names
}

// receiverType returns the name of a method's type, without pointer or type parameters.
func receiverType(method *ast.FuncDecl) string {
	for n := range ast.Preorder(method.Recv.List[0].Type) {
		if id, ok := n.(*ast.Ident); ok {
			return id.Name
		}
	}
	panic("longtests: a receiver has no type")
}
