package repo_test

import (
	"fmt"
	"go/ast"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// folders are the top-level folders of the module. Each imports only those before it, and the root package.
var folders = []string{
	"clock", "sim", "internal", "trace", "trust", "rtt", "netmodel", "mesh", "verdict", "report",
	"scenarios", "host", "explain", "fuzz", "sweep", "suite", "meshtest", "selfcheck", "cmd", "tests",
}

// The order has one exception: the user docs fix the path of the package that drives these folders.
const driver = "scenarios/campaign"

var driven = []string{"explain", "fuzz"}

var (
	nodes      = []string{"mesh", "trust", "rtt"}
	generators = []string{"fuzz/swarm", "fuzz/nemesis"}
	oracles    = []string{"fuzz/oracle", "selfcheck"}

	// algorithms are the packages whose results the oracles compute again.
	algorithms = []string{
		"internal/protocol", "internal/waitsum", "trace/forecast", "trace/metricdef", "trace/routetable", "rtt",
		"netmodel/earliest", "netmodel/graph", "netmodel/radio", "mesh/adaptive", "mesh/dtn", "mesh/managed", "mesh/ratelimit",
		"mesh/consent", "mesh/memory", "mesh/routing", "mesh/session",
		"verdict/exprsyntax", "verdict/outage", "report/draw", "scenarios/run/outagemeter",
	}

	// algorithmFiles hold further algorithms, in packages that the oracles need for their types.
	algorithmFiles = []string{
		"mesh/contact_list.go", "mesh/contact_mistakes.go", "mesh/proof_outcome.go", "trace/observe/hop_limit_facts.go",
		"scenarios/schema/id_range.go", "scenarios/schema/plain_file.go",
	}
)

// A ban forbids imports that the order would allow. Each folder includes those below it.
// The packages in to may import each other.
type ban struct {
	rule   string
	from   []string // nil for all packages
	to     []string
	except []string // may import them anyway
}

var bans = []ban{
	{
		rule: "text and files know nothing of runs",
		from: []string{"internal/text", "internal/outfile", "internal/testcache"},
		to:   []string{"internal/protocol", "internal/usercode", "internal/waitsum"},
	},
	{rule: "nodes can't see the network", from: nodes, to: []string{"netmodel"}},
	{rule: "links can't see nodes", from: []string{"netmodel", "report/draw"}, to: nodes},
	{
		rule: "sinks only read events",
		from: []string{"trace", "verdict", "report"},
		to:   append([]string{"netmodel", "report/draw"}, nodes...),
	},
	{
		rule: "the simulation doesn't depend on what prepares a run or presents its result",
		from: append([]string{"verdict/exprsyntax", "verdict/outage", "scenarios/run/outagemeter"}, runPath...),
		to: []string{
			"trace/analysis", "trace/delivery", "trace/export", "trace/sendqueue", "netmodel/graph", "netmodel/netfile",
			"verdict/check", "verdict/failure", "report", "scenarios", "!scenarios/world", "!scenarios/run/outagemeter",
		},
	},
	{rule: "a run starts no search", from: []string{"scenarios"}, to: []string{driver, "scenarios/gen", "scenarios/rerun"}},
	{rule: "commands don't depend on nodes", from: []string{"cmd"}, to: nodes, except: []string{"cmd/meshsim/cli/internal/packets"}},
	{rule: "views get a finished diagnosis", to: []string{"explain/fixes", "explain/split"}, except: []string{driver, "explain"}},
	{rule: "generators don't know the oracles", from: generators, to: oracles},
	{
		rule: "oracles are independent of the generators and of the algorithms that they check",
		from: oracles,
		to:   slices.Concat(algorithms, generators),
	},
	{rule: "only campaigns, meshtest and self-checks use the fuzzer", to: []string{"fuzz"}, except: []string{driver, "meshtest", "selfcheck"}},
	{rule: "users' tests don't compile the self-checks, which only commands import", to: []string{"selfcheck"}, except: []string{"cmd"}},
	{rule: "production code has no planted bugs", to: []string{"tests/planted/bugs"}, except: []string{"tests"}},
}

func (b ban) forbids(from, to string) bool {
	enters := isWithin(to, b.to) && !isWithin(from, b.to)
	return enters && (b.from == nil || isWithin(from, b.from)) && !isWithin(from, b.except)
}

// topFolder returns the top-level folder of a package, or "." for the root package.
func topFolder(dir string) string {
	if dir == module {
		return "."
	}
	top, _, _ := strings.Cut(dir, "/")
	return top
}

// checkImport returns the rule that an import within the module breaks, or nil.
func checkImport(from, to string) error {
	order := append([]string{"."}, folders...)
	importer, imported := slices.Index(order, topFolder(from)), slices.Index(order, topFolder(to))
	if importer < 0 || imported < 0 {
		return fmt.Errorf("the folders of both %s and %s must have a place in the order", from, to)
	}
	if imported > importer && !(from == driver && isWithin(to, driven)) {
		return fmt.Errorf("%s may not import %s: %s comes after %s", from, to, order[imported], order[importer])
	}
	for _, b := range bans {
		if b.forbids(from, to) {
			return fmt.Errorf("%s may not import %s: %s", from, to, b.rule)
		}
	}
	return nil
}

// importRules describes the order and the bans in Markdown.
func importRules() string {
	var text strings.Builder
	fmt.Fprintf(&text, "A top-level folder imports only those before it:\n\n`%s`\n\n", strings.Join(folders, "` `"))
	fmt.Fprintf(&text, "The one exception is that `%s` imports `%s`. In addition:\n\n", driver, strings.Join(driven, "` and `"))
	for _, b := range bans {
		fmt.Fprintf(&text, "- %s\n", b.rule)
	}
	return text.String()
}

// A rule about a folder that has moved would forbid nothing.
func TestRulesNameExistingFolders(t *testing.T) {
	named := slices.Concat(folders, runPath, offRunPath)
	for _, b := range bans {
		named = slices.Concat(named, b.from, b.to, b.except)
	}
	for _, dir := range named {
		assert.DirExists(t, strings.TrimPrefix(dir, "!"))
	}
	for _, patterns := range confined {
		glob(t, patterns...)
	}
}

// checkOracleNames reports each use, by an oracle, of a name that one of the algorithmFiles declares.
func checkOracleNames(t *testing.T, sources map[string]*source) {
	banned := map[string]bool{}
	for _, file := range algorithmFiles {
		require.NotNil(t, sources[file], file)
		for _, name := range declaredNames(sources[file].file) {
			banned[path.Base(path.Dir(file))+"."+name] = true
		}
	}
	for _, file := range slices.Sorted(maps.Keys(sources)) {
		s := sources[file]
		if s.isTest() || !isWithin(s.dir(), oracles) {
			continue
		}
		for n := range ast.Preorder(s.file) {
			if use, ok := n.(*ast.SelectorExpr); ok {
				if pkg, ok := use.X.(*ast.Ident); ok && banned[pkg.Name+"."+use.Sel.Name] {
					t.Errorf("%s:%d: an oracle may not use %s.%s, which it checks", file, s.at(n.Pos()), pkg.Name, use.Sel.Name)
				}
			}
		}
	}
}

// declaredNames returns the names that a file declares in its package's scope.
func declaredNames(file *ast.File) []string {
	var names []string
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Recv == nil {
				names = append(names, n.Name.Name)
			}
		case *ast.TypeSpec:
			names = append(names, n.Name.Name)
		case *ast.ValueSpec:
			for _, id := range n.Names {
				names = append(names, id.Name)
			}
		default:
			return true
		}
		return false
	})
	return names
}
