// Command longtests prints a pattern for "go test -run" that selects the tests whose work depends
// on the build tag full, and then their directories, one per line. A plain "go test ./..." runs
// all other tests completely, so CI need not repeat them.
//
//	go run ./.ci/longtests [-properties] $(go list -tags full -f '{{.Dir}}' ./...)
//
// With -properties, it selects only the tests that depend on rapid's seed.
//
// It follows references within a package by name alone. That may select too many tests, but never
// too few.
package main

import (
	"flag"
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

// seededImports are rapid and the packages that call it.
var seededImports = []string{"pgregory.net/rapid", "meshsim/scenarios/gen", "meshsim/tests/generate", "meshsim/meshtest"}

// selection says which tests to find.
type selection struct {
	imports     []string // a test is selected if it uses one of these packages
	constrained bool     // or if its file has the tag as a build constraint
}

var (
	sizedTests = selection{imports: append(seededImports, "meshsim/tests/testsize"), constrained: true} // the tag sets rapid's number of examples
	properties = selection{imports: seededImports}
)

var (
	testName    = regexp.MustCompile(`^(Test|Fuzz|Example)`)
	mentionsTag = regexp.MustCompile(`(?m)^//go:build .*\bfull\b`)
)

func main() {
	onlyProperties := flag.Bool("properties", false, "select only the tests that depend on rapid's seed")
	flag.Parse()
	wanted := sizedTests
	if *onlyProperties {
		wanted = properties
	}
	var names, dirs []string
	for _, dir := range flag.Args() {
		long, err := longTests(dir, wanted)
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
	selection
	users map[string][]string // the declarations that mention each name
	sized []string            // the declarations that depend on the tag directly
	tests []string
}

// longTests returns the selected tests of a directory.
func longTests(dir string, wanted selection) ([]string, error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	g := graph{selection: wanted, users: map[string][]string{}}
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
	imported := g.importedNames(file)
	whole := g.constrained && mentionsTag.Match(text)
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

// importedNames returns the names under which a file imports the selection's packages.
func (s selection) importedNames(file *ast.File) map[string]bool {
	names := map[string]bool{}
	for _, spec := range file.Imports {
		switch imported, _ := strconv.Unquote(spec.Path.Value); {
		case !slices.Contains(s.imports, imported):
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
