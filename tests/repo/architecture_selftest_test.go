package repo_test

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/require"
)

// planted are files that break one rule each, or none. The text before ";;" is at the top
// of the file, the rest is the body of a function.
var planted = []struct {
	name string
	path string
	code string
	rule string // expected rules, sorted; "": none
}{
	{"sim imports clock", "sim/x.go", `import _ "meshsim/clock"`, ""},
	{"sim imports trace", "sim/x.go", `import _ "meshsim/trace"`, "layer"},
	{"trace imports mesh", "trace/x.go", `import _ "meshsim/mesh"`, "layer"},
	{"mesh imports netmodel", "mesh/x.go", `import _ "meshsim/netmodel"`, "layer"},
	{"mesh imports trace", "mesh/x.go", `import _ "meshsim/trace"`, ""},
	{"mesh imports an export", "mesh/x.go", `import _ "meshsim/trace/export"`, "layer"},
	{"netmodel imports mesh", "netmodel/x.go", `import _ "meshsim/mesh"`, "layer"},
	{"world imports scenarios", "scenarios/world/x.go", `import _ "meshsim/scenarios"`, "layer"},
	{"scenarios import the world", "scenarios/x.go", `import _ "meshsim/scenarios/world"`, ""},
	{"a package below scenarios imports mesh", "scenarios/campaign/x.go", `import _ "meshsim/mesh"`, ""},
	{"scenarios import a command", "scenarios/x.go", `import _ "meshsim/cmd/meshsim"`, "layer"},
	{"a command imports mesh", "cmd/meshsim/x.go", `import _ "meshsim/mesh"`, "layer"},
	{"a command imports scenarios", "cmd/meshsim/x.go", `import _ "meshsim/scenarios/rerun"`, ""},
	{"a command imports the graph", "cmd/meshsim/x.go", `import _ "meshsim/netmodel/graph"`, ""},
	{"a package in an unknown folder", "helpers/x.go", `import _ "meshsim/clock"`, "layer"},
	{"an import of an unknown folder", "cmd/meshsim/x.go", `import _ "meshsim/helpers"`, "layer"},
	{"a run starts a search", "scenarios/run/x.go", `import _ "meshsim/scenarios/campaign"`, "layer"},
	{"an expectation imports the world", "verdict/expect/x.go", `import _ "meshsim/scenarios/world"`, "layer"},
	{"a campaign imports an oracle", "scenarios/campaign/x.go", `import _ "meshsim/fuzz/oracle"`, ""},
	{"a campaign imports the self-checks", "scenarios/campaign/x.go", `import _ "meshsim/selfcheck"`, "layer"},
	{"meshtest imports a model", "meshtest/x.go", `import _ "meshsim/selfcheck/linkmodel"`, "layer"},
	{"a command imports the self-checks", "cmd/meshsim/x.go", `import _ "meshsim/selfcheck"`, ""},
	{"a command imports an oracle", "cmd/meshsim/x.go", `import _ "meshsim/fuzz/oracle"`, "layer"},
	{"a generator imports an oracle", "fuzz/swarm/x.go", `import _ "meshsim/fuzz/oracle/record"`, "layer"},
	{"an oracle imports a generator", "fuzz/oracle/x.go", `import _ "meshsim/fuzz/swarm"`, "layer"},
	{"a model imports its subject", "selfcheck/sessionmodel/x.go", `import _ "meshsim/rtt"`, "layer"},
	{"an oracle reads the input log", "fuzz/oracle/x.go", `import _ "meshsim/scenarios/world"`, ""},
	{"an oracle imports a fact of a protocol", "fuzz/oracle/x.go", `import _ "meshsim/internal/protocol/pacing"`, "layer"},
	{"an oracle imports the outages", "fuzz/oracle/x.go", `import _ "meshsim/verdict/outage"`, "layer"},
	{"an oracle imports the forecast", "fuzz/oracle/x.go", `import _ "meshsim/trace/forecast"`, "layer"},
	{"internal imports sim", "internal/text/x.go", `import _ "meshsim/sim"`, ""},
	{"internal imports trace", "internal/protocol/x.go", `import _ "meshsim/trace"`, "layer"},
	{"text imports a protocol", "internal/text/x.go", `import _ "meshsim/internal/protocol/msgtype"`, "layer"},
	{"the overlay imports the root", "scenarios/hosting/overlay/x.go", `import _ "meshsim"`, ""},
	{"the root imports a folder", "x.go", `import _ "meshsim/clock"`, "layer"},
	{"a campaign explains", "scenarios/campaign/x.go", `import _ "meshsim/explain/fixes"`, ""},
	{"a campaign imports a host", "scenarios/campaign/x.go", `import _ "meshsim/host"`, "layer"},
	{"the exception is for one package", "scenarios/campaign/shard/x.go", `import _ "meshsim/explain"`, "layer"},
	{"a rerun explains", "scenarios/rerun/x.go", `import _ "meshsim/explain"`, "layer"},
	{"an explanation imports the fuzzer", "explain/x.go", `import _ "meshsim/fuzz/traits"`, "layer"},
	{"a sweep imports the fuzzer", "sweep/x.go", `import _ "meshsim/fuzz/traits"`, "layer"},
	{"world imports the schema", "scenarios/world/x.go", `import _ "meshsim/scenarios/schema"`, "layer"},
	{"the meter imports the world", "scenarios/run/outagemeter/x.go", `import _ "meshsim/scenarios/world"`, ""},
	{"links import the reader of maps", "netmodel/x.go", `import _ "meshsim/netmodel/netfile"`, "layer"},
	{"netmodel imports trust", "netmodel/x.go", `import _ "meshsim/trust"`, "layer"},
	{"an expectation imports mesh", "verdict/expect/x.go", `import _ "meshsim/mesh"`, "layer"},
	{"the page imports netmodel", "report/x.go", `import _ "meshsim/netmodel"`, "layer"},
	{"a picture imports netmodel", "report/draw/x.go", `import _ "meshsim/netmodel"`, ""},
	{"a planted bug in mesh", "mesh/x.go", `import _ "meshsim/tests/planted/bugs"`, "layer"},
	{"a command imports the test kit", "cmd/meshsim/x.go", `import _ "meshsim/tests/testsize"`, "layer"},
	{"a test may look upwards", "mesh/x_test.go", `import _ "meshsim/scenarios"`, ""},
	{"gonum in netmodel", "netmodel/x.go", `import _ "gonum.org/v1/gonum/graph"`, "layer"},
	{"gonum in the graph", "netmodel/graph/x.go", `import _ "gonum.org/v1/gonum/graph"`, ""},
	{"gonum in a test", "netmodel/x_test.go", `import _ "gonum.org/v1/gonum/graph"`, ""},
	{"TOML in the command", "cmd/meshsim/x.go", `import _ "github.com/BurntSushi/toml"`, "layer"},
	{"TOML in the schema", "scenarios/schema/x.go", `import _ "github.com/BurntSushi/toml"`, ""},
	{"TOML elsewhere in scenarios", "scenarios/run/x.go", `import _ "github.com/BurntSushi/toml"`, "layer"},
	{"TOML in the world", "scenarios/world/x.go", `import _ "github.com/BurntSushi/toml"`, "layer"},
	{"a test library outside tests", "mesh/x.go", `import _ "github.com/stretchr/testify/require"`, "layer"},

	{"files", "trace/x.go", `import _ "os"`, "import"},
	{"processes", "scenarios/world/x.go", `import _ "os/exec"`, "import"},
	{"files in scenarios", "scenarios/x.go", `import _ "os"`, ""},
	{"the network", "mesh/x.go", `import _ "net/netip"`, "import"},
	{"global randomness", "netmodel/x.go", `import _ "math/rand/v2"`, "import"},
	{"global randomness, old package", "netmodel/x.go", `import _ "math/rand"`, "import"},
	{"randomness of the machine", "mesh/x.go", `import _ "crypto/rand"`, "import"},
	{"random hashes", "mesh/x.go", `import _ "hash/maphash"`, "import"},
	{"locks", "sim/x.go", `import _ "sync"`, "import"},
	{"atomics", "sim/x.go", `import _ "sync/atomic"`, "import"},
	{"unsafe", "sim/x.go", `import _ "unsafe"`, "import"},
	{"runtime", "sim/x.go", `import _ "runtime"`, "import"},
	{"a package below runtime", "sim/x.go", `import _ "runtime/debug"`, "import"},
	{"a name with the same beginning", "trace/x.go", `import _ "maps"`, ""},
	{"exact arithmetic", "mesh/x.go", `import _ "math/big"; import _ "math/bits"`, ""},

	{"wall clock", "mesh/x.go", `import "time";; _ = time.Now()`, "wallclock"},
	{"wall clock, renamed", "mesh/x.go", `import t "time";; f := t.Now; _ = f`, "wallclock"},
	{"since", "mesh/x.go", `import "time";; _ = time.Since(time.Time{})`, "wallclock"},
	{"sleep", "mesh/x.go", `import "time";; time.Sleep(1)`, "wallclock"},
	{"after", "mesh/x.go", `import "time";; _ = time.After(1)`, "wallclock"},
	{"tick", "mesh/x.go", `import "time";; _ = time.Tick(1)`, "wallclock"},
	{"timer", "mesh/x.go", `import "time";; _ = time.NewTimer(1)`, "wallclock"},
	{"the machine's zone", "mesh/x.go", `import "time";; _ = time.Time{}.Local()`, "wallclock"},
	{"spans", "mesh/x.go", `import "time";; _ = time.Time{}.Add(time.Second).UTC()`, ""},
	{"a method called Now", "mesh/x.go", `type e struct{}; func (e) Now() int { return 1 };; _ = e{}.Now()`, ""},
	{"wall clock off the run path", "scenarios/x.go", `import "time";; _ = time.Now()`, ""},
	{"wall clock below the run path", "netmodel/radio/x.go", `import "time";; _ = time.Now()`, "wallclock"},
	{"wall clock in an exempt package", "netmodel/netfile/x.go", `import "time";; _ = time.Now()`, ""},
	{"wall clock in a test", "mesh/x_test.go", `import "time";; _ = time.Now()`, ""},

	{"goroutine", "sim/x.go", `;; go func() {}()`, "goroutine"},
	{"select", "sim/x.go", `;; select {}`, "goroutine"},

	{"range over a map", "mesh/x.go", `;; for range map[int]int{} {}`, "maprange"},
	{"range over a named map", "mesh/x.go", `type set map[int]bool;; for k := range (set{}) { _ = k }`, "maprange"},
	{"range over a map of any type", "mesh/x.go", `func g[M ~map[int]int](m M) { for range m {} }`, "maprange"},
	{"keys of a map", "mesh/x.go", `import "maps";; for k := range maps.Keys(map[int]int{}) { _ = k }`, "maprange"},
	{"keys by reflection", "mesh/x.go", `import "reflect";; _ = reflect.ValueOf(1).MapKeys()`, "maprange"},
	{"range over a slice", "mesh/x.go", `;; for range []map[int]int{} {}`, ""},
	{"range over a slice of any type", "mesh/x.go", `func g[S ~[]int](s S) { for range s {} }`, ""},
	{"looking up", "mesh/x.go", `;; _ = map[int]int{}[1]`, ""},

	{"logarithm", "sim/x.go", `import "math";; _ = math.Log(2)`, "math"},
	{"power as a value", "sim/x.go", `import "math";; f := math.Pow; _ = f`, "math"},
	{"explicit FMA", "sim/x.go", `import "math";; _ = math.FMA(1, 2, 3)`, "math"},
	{"exact functions", "sim/x.go", `import "math";; _ = math.Sqrt(2) + math.Floor(2) + math.Abs(2) + math.Pi + math.MaxInt64`, ""},

	{"fusable sum", "sim/x.go", `;; var a, b, c float64; _ = a*b + c`, "float"},
	{"fusable difference", "sim/x.go", `;; var a, b, c float64; _ = c - a*b`, "float"},
	{"fusable in brackets", "sim/x.go", `;; var a, b, c float32; _ = (a * b) + c`, "float"},
	{"the environment", "scenarios/x.go", `import "os";; _ = os.Getenv("X")`, "environment"},
	{"the environment without the build tag", "tests/planted/bugs/x.go", `import "os";; _ = os.Environ()`, "environment"},
	{"the environment as a value", "scenarios/x.go", `import "os";; _ = os.LookupEnv`, "environment"},
	{"the environment in a test", "scenarios/x_test.go", `import "os";; _ = os.Getenv("X")`, ""},
	{"fusable across statements", "sim/x.go", `;; var a, b, c float64; t := a * b; c += t`, "float"},
	{"fusable on assignment", "sim/x.go", `;; var a, b, c float64; a *= b; c += a`, "float"},
	{"fusable of a named type", "sim/x.go", `type f float64;; var a, b, c f; _ = a*b + c`, "float"},
	{"fusable of any type", "sim/x.go", `func g[F int | float64](a, b, c F) F { return a*b + c }`, "float"},
	{"a conversion around the sum", "sim/x.go", `;; var a, b, c float64; _ = float64(a*b + c)`, "float"},
	{"only the inner product is rounded", "sim/x.go", `;; var a, b, c float64; _ = float64(a*b) * c`, "float"},
	{"rounded product", "sim/x.go", `;; var a, b, c float64; _ = float64(a*b) + c; _ = float64((a * b)) - c`, ""},
	{"rounded to a named type", "sim/x.go", `type f float64;; var a, b, c f; _ = f(a*b) + c`, ""},
	{"integers", "sim/x.go", `;; var a, b, c int; _ = a*b + c; a *= b`, ""},
	{"integers of any type", "sim/x.go", `func g[I int | int64](a, b, c I) I { return a*b + c }`, ""},
	{"constants", "sim/x.go", `;; const a = 2.5; var c float64; _ = a*3.5 + c`, ""},
	{"division", "sim/x.go", `;; var a, b, c float64; _ = a/b + c`, ""},

	{"address in a text", "sim/x.go", `import "fmt";; _ = fmt.Sprintf("%p", new(int))`, "pointer"},

	{"allowed on its line", "mesh/x.go", ";;\n for range map[int]int{} {} //meshsim:allow maprange: the sum does not depend on order", ""},
	{"allowed before its line", "mesh/x.go", ";;\n //meshsim:allow maprange: the sum does not depend on order\n for range map[int]int{} {}", ""},
	{"allowed import", "mesh/x.go", "\nimport _ \"unsafe\" //meshsim:allow import: only the size of a value", ""},
	{"allowed for one line only", "mesh/x.go", ";;\n for range map[int]int{} {} //meshsim:allow maprange: the sum does not depend on order\n for range map[int]int{} {}", "maprange"},
	{"allowed, but another rule", "mesh/x.go", ";;\n go func() {}() //meshsim:allow maprange: the sum does not depend on order", "allow goroutine"},
	{"allowed without a reason", "mesh/x.go", ";;\n for range map[int]int{} {} //meshsim:allow maprange", "allow maprange"},
	{"allowed with half a reason", "mesh/x.go", ";;\n for range map[int]int{} {} //meshsim:allow maprange: ok", "allow maprange"},
	{"an unknown rule", "mesh/x.go", ";;\n for range map[int]int{} {} //meshsim:allow everything: because it is convenient", "allow maprange"},
	{"layers have no exceptions", "mesh/x.go", "\nimport _ \"meshsim/netmodel\" //meshsim:allow layer: because it is convenient", "allow layer"},
	{"allowed without effect", "mesh/x.go", ";;\n //meshsim:allow maprange: the sum does not depend on order\n for range 3 {}", "allow"},

	{"a long function", "cmd/meshsim/x.go", ";;" + strings.Repeat("\n", maxFuncLines-1), "size"},
	{"a long function value", "cmd/meshsim/x.go", "var f = func() {" + strings.Repeat("\n", maxFuncLines) + "}", "size"},
	{"as long as it may be", "cmd/meshsim/x.go", ";;" + strings.Repeat("\n", maxFuncLines-2), ""},
	{"a long test", "mesh/x_test.go", ";;" + strings.Repeat("\n", maxFuncLines), ""},
	{"a long file", "mesh/x_test.go", strings.Repeat("\n", maxFileLines+1), "size"},
	{"as long as a file may be", "mesh/x_test.go", strings.Repeat("\n", maxFileLines), ""},
}

func TestArchitectureRulesDetectViolations(t *testing.T) {
	testsize.FullOnly(t)
	std := importer.ForCompiler(token.NewFileSet(), "gc", exportData)
	for _, tt := range planted {
		t.Run(tt.name, func(t *testing.T) {
			head, body, hasBody := strings.Cut(tt.code, ";;")
			text := "package x; " + head
			if hasBody {
				text = strings.TrimRight(text, "; ") + "; func x() {" + body + "\n}"
			}
			var rules []string
			for _, p := range plant(t, tt.path, text, std).check() {
				rules = append(rules, p.rule)
			}
			slices.Sort(rules)
			require.Equal(t, tt.rule, strings.Join(slices.Compact(rules), " "))
		})
	}
}

func TestRunPathMembership(t *testing.T) {
	files := []struct {
		path, imports string
		want          bool
	}{
		{"mesh/x.go", "internal/direct", true},
		{"internal/direct/x.go", "internal/indirect", true},
		{"internal/indirect/x.go", "", true},
		{"internal/indirect/x_test.go", "internal/testonly", false},
		{"internal/testonly/x.go", "", false},
		{"mesh/internal/dtn/x.go", "internal/text/scale", true},
		{"internal/text/scale/x.go", "", false},
		{"trace/observe/x.go", "", true},
		{"trace/export/x.go", "internal/exportonly", false},
		{"internal/exportonly/x.go", "", false},
		{"netmodel/netfile/layout/x.go", "", false},
		{"netmodel/graphite/x.go", "", true},
		{"meshtest/x.go", "mesh", false},
	}
	sources := map[string]*source{}
	for _, f := range files {
		text := "package x"
		if f.imports != "" {
			text += `; import _ "meshsim/` + f.imports + `"`
		}
		sources[f.path] = parse(t, f.path, text)
	}
	markRunPath(sources)
	for _, f := range files {
		require.Equal(t, f.want, sources[f.path].onRunPath, f.path)
	}
}

func parse(t *testing.T, name, text string) *source {
	s := &source{path: name, text: []byte(text), fset: token.NewFileSet()}
	var err error
	s.file, err = parser.ParseFile(s.fset, name, text, parser.ParseComments)
	require.NoError(t, err)
	return s
}

// exportData asks the go command for a compiled package. The default importer needs GOROOT,
// which a test built with -trimpath doesn't know.
func exportData(path string) (io.ReadCloser, error) {
	file, err := exec.Command("go", "list", "-export", "-f", "{{.Export}}", path).Output()
	if err != nil {
		return nil, err
	}
	return os.Open(strings.TrimSpace(string(file)))
}

// plant parses a file like those of the module, with type information if it is on the run path.
func plant(t *testing.T, name, text string, std types.Importer) *source {
	s := parse(t, name, text)
	markRunPath(map[string]*source{name: s})
	if !s.onRunPath {
		return s
	}
	s.info = &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Defs: map[*ast.Ident]types.Object{}}
	config := types.Config{Importer: onlyStandard{std}}
	_, err := config.Check(s.dir(), s.fset, []*ast.File{s.file}, s.info)
	require.NoError(t, err, "a planted file must compile")
	return s
}

// onlyStandard returns an empty package for imports outside the standard library, since
// planted files do not use them.
type onlyStandard struct{ types.Importer }

func (i onlyStandard) Import(name string) (*types.Package, error) {
	if strings.Contains(name, ".") || strings.HasPrefix(name, module+"/") {
		pkg := types.NewPackage(name, name[strings.LastIndexByte(name, '/')+1:])
		pkg.MarkComplete()
		return pkg, nil
	}
	return i.Importer.Import(name)
}
