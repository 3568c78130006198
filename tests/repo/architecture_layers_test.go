package repo_test

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// layers are listed from the bottom up. A package may import its own layer and those below.
// It belongs to the layer that lists it or its nearest parent folder.
var layers = []struct {
	name    string
	folders []string
}{
	{"base", []string{"clock", "sim", "internal/output", "internal/text/units", "internal/testcache"}},
	{"simulation", []string{"netmodel", "mesh", "trust", "rtt", "trace", "scenarios/world", "verdict/expect", "internal/core"}},
	{"one run", []string{
		"scenarios", "netmodel/graph", "trace/analysis", "trace/export", "report", "scenarios/validate", "scenarios/hosting/cmdspec", "internal/results",
		"scenarios/effective", "scenarios/hosting/command", "scenarios/hosting/hostrun", "scenarios/hosting/overlay", "scenarios/hosting/wire",
	}},
	{"search and hosts", []string{"scenarios/campaign", "scenarios/rerun", "scenarios/gen", "explain/liveness", "explain/fixes", "host", "fuzz", "scenarios/hosting"}},
	{"commands", []string{"cmd", "meshtest", "tests/planted/plants", "internal/results/explaintext", "internal/results/repairtext",
		"internal/testkit", "tests"}},
}

var (
	nodes      = []string{"mesh", "trust", "rtt"}
	generators = []string{"fuzz/swarm", "fuzz/nemesis"}
	oracles    = []string{"fuzz/oracle"}
)

// A ban forbids imports that the layers would allow. Each folder includes those below it.
type ban struct {
	rule   string
	from   []string // nil for all packages
	to     []string
	except []string // exempt, whether they import or are imported
}

var bans = []ban{
	{rule: "nodes can't see the network", from: nodes, to: []string{"netmodel", "scenarios"}},
	{rule: "links can't see nodes", from: []string{"netmodel"}, to: append([]string{"scenarios"}, nodes...)},
	{
		rule: "sinks only read events",
		from: []string{"trace", "verdict/expect"},
		to:   append([]string{"netmodel", "scenarios/world"}, nodes...),
	},
	{rule: "commands don't depend on nodes", from: []string{"cmd"}, to: nodes, except: []string{"cmd/meshsim/cli/internal/packets"}},
	{rule: "generators don't know the oracles", from: generators, to: oracles},
	{
		rule:   "oracles are independent of the generators and of the algorithms that they check",
		from:   oracles,
		to:     append([]string{"rtt", "mesh/adaptive", "mesh/dtn", "mesh/managed", "mesh/ratelimit", "netmodel/radio", "netmodel/graph", "internal/core"}, generators...),
		except: []string{"internal/core/inputlog", "internal/usercode"},
	},
	{rule: "only campaigns use the fuzzer", to: []string{"fuzz"}, except: []string{"scenarios/campaign"}},
	{
		rule:   "production code has no planted bugs",
		to:     []string{"sim/planted"},
		except: []string{"cmd", "tests/planted/plants", "tests"},
	},
	{rule: "only tests use the test kit", to: []string{"internal/testkit", "tests"}, except: []string{"tests/planted/plants"}},
}

func (b ban) forbids(from, to string) bool {
	if isWithin(from, b.except) || isWithin(to, b.except) {
		return false
	}
	enters := isWithin(to, b.to) && !isWithin(from, b.to)
	return enters && (b.from == nil || isWithin(from, b.from))
}

// layerOf returns the index of a package's layer, or -1 if it has none.
func layerOf(dir string) int {
	if dir == "." || dir == module { // the root package only embeds files for the overlay
		dir = "scenarios/hosting/overlay"
	}
	for ; dir != "."; dir = path.Dir(dir) {
		for i, layer := range layers {
			if slices.Contains(layer.folders, dir) {
				return i
			}
		}
	}
	return -1
}

// checkImport returns the rule that an import within the module breaks, or nil.
func checkImport(from, to string) error {
	importer, imported := layerOf(from), layerOf(to)
	if importer < 0 || imported < 0 {
		return fmt.Errorf("both %s and %s must belong to a layer", from, to)
	}
	if imported > importer {
		return fmt.Errorf("%s may not import %s: layer %q is above %q", from, to, layers[imported].name, layers[importer].name)
	}
	for _, b := range bans {
		if b.forbids(from, to) {
			return fmt.Errorf("%s may not import %s: %s", from, to, b.rule)
		}
	}
	return nil
}

// importRules describes the layers and bans in Markdown.
func importRules() string {
	var text strings.Builder
	text.WriteString("A package may import its own layer and those below. It belongs to the layer that lists it or its\n" +
		"nearest parent folder.\n\n| layer | folders |\n|---|---|\n")
	for _, layer := range slices.Backward(layers) {
		fmt.Fprintf(&text, "| %s | `%s` |\n", layer.name, strings.Join(layer.folders, "` `"))
	}
	text.WriteString("\nIn addition:\n\n")
	for _, b := range bans {
		fmt.Fprintf(&text, "- %s\n", b.rule)
	}
	return text.String()
}
