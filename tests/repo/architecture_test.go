package repo_test

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

const module = "meshsim"

const (
	maxFileLines = 500
	maxFuncLines = 80
)

// runPath lists the packages that simulate a run. The packages below them and the packages
// that they import are on the run path too, unless offRunPath exempts them.
var runPath = []string{"clock", "sim", "trace", "netmodel", "trust", "rtt", "mesh", "scenarios/world", "verdict/expect"}

// offRunPath lists the packages that, with all below them, are exempt from the run path's rules.
var offRunPath = []string{
	"internal/text/scale", "trace/analysis", "trace/delivery", "trace/export", "trace/sendqueue",
	"netmodel/graph", "netmodel/netfile",
}

// wholeRunPath is what follows from runPath and offRunPath. It is written out so that no move or import changes it unnoticed.
var wholeRunPath = []string{
	"clock", "sim", "internal/text/human", "internal/text/units", "internal/diagnostic", "internal/usercode", "internal/waitsum",
	"internal/minheap",
	"internal/protocol/congestion", "internal/protocol/datagram", "internal/protocol/forwarding", "internal/protocol/fragment",
	"internal/protocol/jitter", "internal/protocol/msgtype", "internal/protocol/pacing", "internal/protocol/strategy",
	"trace", "trace/forecast", "trace/metricdef", "trace/observe", "trace/routetable", "trust", "rtt",
	"netmodel", "netmodel/earliest", "netmodel/mobility", "netmodel/radio",
	"mesh", "mesh/adaptive", "mesh/dtn", "mesh/managed", "mesh/ratelimit",
	"mesh/consent", "mesh/memory", "mesh/routing", "mesh/session", "mesh/internal/payload", "mesh/internal/recent",
	"verdict/expect", "verdict/exprsyntax", "verdict/outage", "scenarios/world",
}

// confined lists in which files other modules may be imported. Tests are exempt.
var confined = map[string][]string{
	"gonum.org/v1/":               {"sweep/statistics.go", "netmodel/graph/*.go", "report/draw/*.go"},
	"github.com/BurntSushi/toml":  {"scenarios/schema/*.go", "tests/planted/edits.go"},
	"github.com/anishathalye/":    {"scenarios/history/*.go"},
	"github.com/bmatcuk/":         {"cmd/meshsim/cli/files.go"},
	"github.com/parquet-go/":      {"trace/export/parquet.go"},
	"github.com/santhosh-tekuri/": {},
	"github.com/spf13/":           {"cmd/meshsim/cli/*.go"},
	"github.com/stretchr/testify": {},
	"github.com/tidwall/gjson": {"netmodel/netfile/json.go", "selfcheck/rules/*.go", "selfcheck/routemodel/messages.go",
		"fuzz/oracle/record/pacing.go",
		"selfcheck/sessionmodel/model.go",
		"selfcheck/storemodel/control.go",
		"selfcheck/cipmodel/*.go"},
	"golang.org/x/tools": {},
	"pgregory.net/rapid": {"scenarios/gen/*.go", "tests/generate/*.go", "meshtest/*.go"},
}

// source is a Go file, with type information if it is on the run path.
type source struct {
	path string // in the module, with slashes
	text []byte
	fset *token.FileSet
	file *ast.File
	info *types.Info

	onRunPath bool // set by markRunPath
}

type problem struct {
	line int
	rule string
	what string
}

func (s *source) isTest() bool { return strings.HasSuffix(s.path, "_test.go") }
func (s *source) dir() string  { return path.Dir(s.path) }

func (s *source) at(p token.Pos) int { return s.fset.Position(p).Line }

// check applies all rules to the file.
func (s *source) check() []problem {
	found := s.sizes()
	if !s.isTest() {
		found = append(found, s.imports()...)
		found = append(found, s.environment()...)
		found = append(found, s.views()...)
	}
	if s.info != nil {
		found = append(found, s.applyAllowances(s.runPathRules())...)
	}
	return found
}

func (s *source) sizes() []problem {
	var found []problem
	if n := bytes.Count(s.text, []byte("\n")); n > maxFileLines {
		found = append(found, problem{1, "size", fmt.Sprintf("%d lines in a file, at most %d", n, maxFileLines)})
	}
	if s.isTest() {
		return found
	}
	ast.Inspect(s.file, func(n ast.Node) bool {
		switch n.(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			if lines := s.at(n.End()) - s.at(n.Pos()) + 1; lines > maxFuncLines {
				found = append(found, problem{s.at(n.Pos()), "size", fmt.Sprintf("%d lines in a function, at most %d", lines, maxFuncLines)})
			}
		}
		return true
	})
	return found
}

// imports checks imports against folders, bans and confined.
func (s *source) imports() []problem {
	var found []problem
	for _, spec := range s.file.Imports {
		name, _ := strconv.Unquote(spec.Path.Value)
		if name == module || strings.HasPrefix(name, module+"/") {
			if err := checkImport(s.dir(), strings.TrimPrefix(name, module+"/")); err != nil {
				found = append(found, problem{s.at(spec.Pos()), "layer", err.Error()})
			}
			continue
		}
		for prefix, files := range confined {
			match := func(pattern string) bool { ok, _ := path.Match(pattern, s.path); return ok }
			if strings.HasPrefix(name, prefix) && !slices.ContainsFunc(files, match) {
				found = append(found, problem{s.at(spec.Pos()), "layer", fmt.Sprintf("%s may be imported in %v only", name, files)})
			}
		}
	}
	return found
}

// environmentFuncs are the functions of package os that read the environment.
var environmentFuncs = []string{"Environ", "ExpandEnv", "Getenv", "LookupEnv"}

// environment checks that the environment is read only by commands, and by files that are
// built only with planted bugs. Packages isolate and guest read a variable that the simulator has set.
// Package testcache discards the values that it reads.
func (s *source) environment() []problem {
	exempt := []string{"host/isolate/protocol.go", "host/internal/guest/serve.go", "internal/testcache/testcache.go"}
	if slices.Contains(exempt, s.path) {
		return nil
	}
	if s.file.Name.Name == "main" || strings.HasPrefix(s.path, "cmd/") || bytes.HasPrefix(s.text, []byte("//go:build planted\n")) {
		return nil
	}
	var found []problem
	ast.Inspect(s.file, func(n ast.Node) bool {
		if call, ok := n.(*ast.SelectorExpr); ok && slices.Contains(environmentFuncs, call.Sel.Name) {
			if of, ok := call.X.(*ast.Ident); ok && of.Name == "os" {
				found = append(found, problem{s.at(n.Pos()), "environment", "os." + call.Sel.Name + ": only commands read the environment, and pass on what they find"})
			}
		}
		return true
	})
	return found
}

func TestArchitectureRules(t *testing.T) {
	sources := readModule(t)
	require.NotEmpty(t, sources)
	markRunPath(sources)
	assert.ElementsMatch(t, wholeRunPath, runPathDirs(sources), "the run path has changed")
	checkOracleNames(t, sources)
	typecheck(t, sources)
	for _, s := range sources {
		for _, p := range s.check() {
			t.Errorf("%s:%d: %s: %s", s.path, p.line, p.rule, p.what)
		}
	}
}

// readModule parses every Go file of the module.
func readModule(t *testing.T) map[string]*source {
	sources := map[string]*source{}
	fset := token.NewFileSet()
	err := filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		base := d.Name()
		if d.IsDir() && base != "." && (base == "testdata" || base == "vendor" || strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_")) {
			return filepath.SkipDir
		}
		if _, err := os.Stat(filepath.Join(name, "go.mod")); err == nil && base != "." {
			return filepath.SkipDir // a module of its own
		}
		if d.IsDir() || !strings.HasSuffix(base, ".go") {
			return nil
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(fset, name, text, parser.ParseComments)
		if err != nil {
			return err
		}
		s := &source{path: filepath.ToSlash(name), text: text, fset: fset, file: file}
		sources[s.path] = s
		return nil
	})
	require.NoError(t, err)
	return sources
}

// typecheck adds type information to the files of the run path. They must be built on every
// platform, otherwise some machine could run code that was never checked.
func typecheck(t *testing.T, sources map[string]*source) {
	var patterns []string
	for _, dir := range runPathDirs(sources) {
		patterns = append(patterns, "./"+dir)
	}
	mode := packages.NeedName | packages.NeedFiles | packages.NeedCompiledGoFiles | packages.NeedImports | packages.NeedTypes | packages.NeedSyntax | packages.NeedTypesInfo
	loaded, err := packages.Load(&packages.Config{Mode: mode}, patterns...)
	require.NoError(t, err)
	root, err := filepath.Abs(".")
	require.NoError(t, err)
	for _, pkg := range loaded {
		require.Empty(t, pkg.Errors, pkg.PkgPath)
		for _, file := range pkg.Syntax {
			name, err := filepath.Rel(root, pkg.Fset.Position(file.Package).Filename)
			require.NoError(t, err)
			s := sources[filepath.ToSlash(name)]
			require.NotNil(t, s, name)
			s.fset, s.file, s.info = pkg.Fset, file, pkg.TypesInfo
		}
	}
	for _, s := range sources {
		if s.onRunPath && s.info == nil {
			t.Errorf("%s: build constraints are not allowed on the run path", s.path)
		}
	}
}
