package repo_test

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

const module = "meshsim"

const (
	maxPackageLines = 9000 // without tests
	maxFileLines    = 500
	maxFuncLines    = 80
)

// largePackages may exceed maxPackageLines, because splitting them would export much of their
// core. New protocols and formats go into subpackages.
var largePackages = []string{"mesh", "trace"}

// runPath lists the packages that simulate a run. The packages below them and the packages
// that they import are on the run path too, unless offRunPath exempts them.
var runPath = []string{"clock", "sim", "trace", "netmodel", "trust", "rtt", "mesh", "scenarios/world", "scenarios/expect"}

// offRunPath lists the packages that, with all below them, are exempt from the run path's rules.
var offRunPath = []string{"sim/planted", "trace/analysis", "trace/export", "trace/report", "netmodel/graph", "internal/output/scale"}

// layers lists what each package may import from this module. "…" stands for a package
// and everything below it. A package without a row uses that of its nearest ancestor.
var layers = map[string][]string{
	"clock":                             {},
	"sim":                               {"clock", "sim/planted"},
	"sim/planted":                       {},
	"trace":                             {"clock", "sim", "sim/planted", "internal/core/forwarding", "internal/output/human", "internal/core/msgtype"},
	"trace/export":                      {"clock", "sim", "trace", "trace/export…", "internal/results/delivery", "internal/output/human", "internal/output/xmlout"},
	"trace/analysis":                    {"clock", "sim", "trace", "trace/analysis…"},
	"trace/report":                      {"clock", "sim", "trace…", "internal/results/delivery", "internal/output/human", "internal/output/scale"},
	"cmd/meshsim/cli/internal/cireport": {"scenarios", "internal/output/outfile", "internal/output/termtext"},
	"internal/output/cleanup":           {},
	"internal/results/delivery":         {"clock", "sim", "trace"},
	"internal/results/failure":          {},
	"internal/core/forwarding":          {"sim"},
	"internal/core/strategy":            {},
	"internal/results/tally":            {"scenarios"},
	"internal/output/human":             {},
	"internal/output/scale":             {"internal/output/human"},
	"internal/core/waitsum":             {"clock"},
	"internal/hosting/hostrun":          {"clock", "sim", "trace", "mesh", "scenarios/build", "scenarios/world"},
	"internal/hosting/isolate":          {"clock", "sim", "trace", "scenarios", "scenarios/build", "scenarios/world", "internal/hosting/hostrun"},
	"internal/results/logline":          {"trace"},
	"internal/output/xmlout":            {},
	"internal/core/msgtype":             {},
	"internal/output/termtext":          {},
	"internal/hosting/overlay":          {"internal/hosting/overlay"},
	"internal/output/outfile":           {"internal/output/cleanup", "internal/output/termtext"},
	"netmodel":                          {"clock", "sim", "sim/planted", "internal/core/waitsum"},
	"netmodel/radio":                    {"clock", "sim", "sim/planted", "netmodel", "netmodel/mobility"},
	"netmodel/graph":                    {"clock", "sim", "netmodel…", "internal/output/human", "internal/output/scale", "internal/output/xmlout"},
	"trust":                             {"clock", "sim", "sim/planted"},
	"rtt":                               {"clock", "sim", "sim/planted", "internal/core/congestion", "internal/inspect", "internal/core/jitter"},
	"mesh":                              {"clock", "sim", "sim/planted", "trace", "trust", "rtt", "mesh", "internal/inspect", "internal/core/jitter", "internal/core/msgtype", "internal/output/human"},
	"scenarios/world":                   {"clock", "sim", "sim/planted", "trace", "netmodel", "netmodel/radio", "trust", "rtt", "mesh", "internal/core/forwarding", "internal/output/human", "internal/core/inputlog", "internal/core/waitsum"},
	"internal/core/jitter":              {"sim"},
	"internal/core/inputlog":            {"clock", "sim", "mesh"},
	"internal/inspect":                  {"clock", "sim"},

	// The transports share their congestion control.
	"internal/core/congestion":              {"clock", "sim/planted", "internal/inspect"},
	"cmd/meshsim/cli/internal/packets":      {"clock", "sim", "mesh", "scenarios…", "trace…", "internal/hosting/hostrun", "internal/hosting/isolate", "cmd/meshsim/cli/internal/console"},
	"cmd/meshsim/cli/internal/campaignview": {"scenarios…", "internal/results/failure", "internal/output/human", "cmd/meshsim/cli/internal/console"},

	"host/internal/kernel":  {"host/internal/process"},
	"host/internal/sockets": {"sim", "host/internal/tcp"},
	"host/internal/tcp":     {"clock", "internal/core/congestion"},

	// From the text of a scenario to its result. Each may use those above it.
	"scenarios/library":           {},
	"scenarios/outfile":           {"internal/output/outfile"},
	"scenarios/internal/layout":   {},
	"scenarios/internal/calendar": {"scenarios/internal/layout"},
	"scenarios/internal/tojson":   {},
	"scenarios/netfile":           {"scenarios/internal/calendar", "scenarios/internal/tojson", "clock", "sim", "netmodel", "netmodel/mobility", "scenarios/internal/layout", "internal/output/human"},
	"scenarios/expect":            {"clock", "sim", "trace"},
	"scenarios/history":           {"clock", "sim", "trace", "scenarios/expect"},
	"scenarios/schema":            {"clock", "sim", "netmodel", "netmodel/radio", "internal/output/outfile", "scenarios/netfile", "internal/output/human", "internal/core/strategy", "internal/results/failure"},
	"scenarios/topology":          {"scenarios/internal/calendar", "clock", "sim", "netmodel…", "scenarios/internal/layout", "scenarios/netfile", "scenarios/schema", "scenarios/world", "internal/output/human", "internal/core/strategy", "internal/core/forwarding"},
	"scenarios/program":           {"clock", "sim", "trace", "mesh", "scenarios/world", "internal/output/cleanup"},
	"scenarios/program/starter":   {},
	"scenarios/build":             {"clock", "sim…", "trace", "netmodel", "netmodel/earliest", "netmodel/radio", "trust", "rtt", "mesh…", "scenarios/history", "scenarios/program", "scenarios/schema", "scenarios/topology", "scenarios/world", "internal/core/msgtype", "internal/core/strategy", "internal/core/forwarding", "internal/results/failure"},
	"internal/validate":           {"clock", "sim…", "netmodel…", "trust", "mesh", "scenarios/schema", "scenarios/topology", "scenarios/build", "scenarios/expect", "scenarios/world", "internal/core/msgtype", "internal/core/strategy"},
	"scenarios/run": {"clock", "sim…", "trace", "netmodel…", "trust", "scenarios/schema", "scenarios/topology", "scenarios/build", "internal/validate",
		"scenarios/expect", "scenarios/history", "internal/output/outfile", "internal/output/termtext", "scenarios/program", "scenarios/world", "internal/output/human", "internal/core/strategy", "internal/results/failure"},
	"scenarios/internal/load": {"trace", "scenarios/internal/layout", "scenarios/netfile", "scenarios/schema", "scenarios/topology", "internal/validate", "scenarios/library"},
	"scenarios/internal/edit": {"clock", "sim", "netmodel", "netmodel/mobility", "netmodel/radio", "scenarios/netfile", "scenarios/schema", "scenarios/topology", "scenarios/build", "internal/validate", "scenarios/internal/load"},

	// Below the fuzzer's driver. The generator and the oracles must not import each other.
	"internal/fuzz/traits":  {"scenarios/topology"},
	"internal/fuzz/nemesis": {"sim", "trace", "scenarios", "scenarios/build", "internal/validate", "scenarios/schema", "scenarios/topology"},
	"internal/fuzz/swarm":   {"sim", "scenarios", "internal/fuzz/traits", "internal/validate", "scenarios/schema", "scenarios/topology"},
	"internal/fuzz/oracle": {"clock", "mesh", "netmodel", "netmodel/earliest", "netmodel/mobility", "sim", "trace", "trace/analysis", "trust", "scenarios", "scenarios/build", "internal/results/delivery", "internal/output/human", "internal/core/inputlog", "internal/inspect", "internal/results/logline",
		"internal/fuzz/oracle…", "internal/fuzz/traits", "scenarios/expect", "scenarios/rerun", "scenarios/run", "scenarios/schema", "scenarios/topology", "scenarios/world", "internal/results/failure"},

	// The front door, and what uses it.
	"scenarios": {"clock", "sim…", "trace…", "netmodel…", "trust", "rtt", "mesh", "scenarios…", "internal/results/delivery", "internal/results/logline", "internal/output/outfile", "internal/output/human", "internal/core/msgtype", "internal/output/scale", "internal/core/strategy", "internal/results/tally", "internal/results/failure"},
	"host":      {"clock", "sim", "trace", "mesh", "host…", "scenarios/build", "scenarios/world", "internal/hosting/hostrun", "internal/output/human", "internal/results/logline"},
	"meshtest":  {"sim", "trace", "scenarios…", "internal/hosting/isolate", "internal/output/outfile", "internal/output/termtext", "internal/results/tally"},
	"cmd":       {"clock", "scenarios…", "trace…", "netmodel/graph…", "sim/planted", "cmd/meshsim/cli…", "cmd/meshsim/cli/internal/cireport", "internal/output/cleanup", "internal/hosting/isolate", "internal/hosting/overlay", "internal/output/outfile", "internal/output/termtext", "internal/output/human", "internal/results/tally"},
}

// confined lists in which files other modules may be imported. Tests are exempt.
var confined = map[string][]string{
	"gonum.org/v1/":               {"scenarios/campaign/sweep/statistics.go", "netmodel/graph/*.go", "netmodel/graph/draw/*.go", "netmodel/generat*.go"},
	"github.com/BurntSushi/toml":  {"scenarios/schema/*.go"},
	"github.com/anishathalye/":    {"scenarios/history/*.go"},
	"github.com/bmatcuk/":         {"cmd/meshsim/cli/files.go"},
	"github.com/parquet-go/":      {"trace/export/parquet.go"},
	"github.com/santhosh-tekuri/": {},
	"github.com/spf13/":           {"cmd/meshsim/cli/*.go"},
	"github.com/stretchr/testify": {},
	"github.com/tidwall/gjson": {"scenarios/netfile/json.go", "internal/fuzz/oracle/rules/*.go", "internal/fuzz/oracle/routemodel/messages.go",
		"internal/fuzz/oracle/storemodel/control.go",
		"internal/fuzz/oracle/cipmodel/*.go"},
	"golang.org/x/tools": {},
	"pgregory.net/rapid": {"scenarios/gen/*.go", "meshtest/*.go"},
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
	}
	if s.info != nil {
		found = append(found, s.applyAllowances(s.runPathRules())...)
	}
	return found
}

func (s *source) sizes() []problem {
	var found []problem
	// Lists of deprecated names may be longer.
	if n := bytes.Count(s.text, []byte("\n")); n > maxFileLines && path.Base(s.path) != "deprecated.go" {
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

// imports checks imports against layers and confined.
func (s *source) imports() []problem {
	var found []problem
	for _, spec := range s.file.Imports {
		name, _ := strconv.Unquote(spec.Path.Value)
		if name == module || strings.HasPrefix(name, module+"/") {
			if within := strings.TrimPrefix(name, module+"/"); !mayImport(s.dir(), within) {
				found = append(found, problem{s.at(spec.Pos()), "layer", s.dir() + " may not import " + within})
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
// built only with planted bugs. Package isolate reads a variable that it has set itself.
func (s *source) environment() []problem {
	if s.path == "internal/hosting/isolate/protocol.go" {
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

func mayImport(dir, name string) bool {
	row, ok := layers[dir]
	for up := dir; !ok && up != "."; row, ok = layers[up] {
		up = path.Dir(up)
	}
	return slices.ContainsFunc(row, func(allowed string) bool {
		tree, all := strings.CutSuffix(allowed, "…")
		return name == tree || all && strings.HasPrefix(name, tree+"/")
	})
}

func TestArchitectureRules(t *testing.T) {
	sources := readModule(t)
	require.NotEmpty(t, sources)
	markRunPath(sources)
	typecheck(t, sources)
	for _, s := range sources {
		for _, p := range s.check() {
			t.Errorf("%s:%d: %s: %s", s.path, p.line, p.rule, p.what)
		}
	}
	require.Empty(t, oversized(sources), "packages with more than %d lines, not counting tests", maxPackageLines)
}

// oversized returns the number of lines of each package that exceeds maxPackageLines.
func oversized(sources map[string]*source) map[string]int {
	lines := map[string]int{}
	for _, s := range sources {
		if !s.isTest() && !slices.Contains(largePackages, s.dir()) {
			lines[s.dir()] += bytes.Count(s.text, []byte("\n"))
		}
	}
	maps.DeleteFunc(lines, func(_ string, n int) bool { return n <= maxPackageLines })
	return lines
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
	for _, s := range sources {
		if p := "./" + s.dir(); s.onRunPath && !slices.Contains(patterns, p) {
			patterns = append(patterns, p)
		}
	}
	slices.Sort(patterns)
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
