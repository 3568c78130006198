package features_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// noop is a line of the table of what fails without what. In the scenario, with the
// overrides on, the feature does something: all expectations hold. With the
// overrides off it does nothing, or what another word does: then the expectation
// named red does not hold.
type noop struct {
	feature  string // as features lists them
	scenario string // a built-in, or one of the texts in noop_table_test.go
	on       []string
	red      string // its name; for one of the texts the expectation itself, at the end unless on has its own
	off      []string
}

func (n *noop) inline() bool { return strings.Contains(n.scenario, "\n") }

// load is the scenario with the feature, or without.
func (n *noop) load(t *testing.T, without bool) *schema.Scenario {
	set := n.on
	if n.inline() && !slices.ContainsFunc(n.on, func(s string) bool { return strings.HasPrefix(s, "expect=") }) {
		set = append([]string{"expect=[{at_end=" + schema.Quote(n.red) + "}]"}, set...)
	}
	if without {
		set = append(slices.Clone(set), n.off...)
	}
	var s *schema.Scenario
	var err error
	if n.inline() {
		s, err = load.Reader(noopFiles, strings.NewReader("version = 5\nname = \"noop\"\n"+n.scenario), "noop.toml", scenarios.WithSet(set...))
	} else {
		s, err = load.File(nil, n.scenario, scenarios.WithSet(set...))
	}
	require.NoError(t, err)
	return s
}

// verdict is that of the expectation named red, and of the run.
func (n *noop) verdict(t *testing.T, without bool) (red, all string) {
	result, err := run.Run(n.load(t, without), scenarios.Options{})
	require.NoError(t, err)
	for _, i := range result.Invariants {
		require.Equal(t, scenarios.Passed, i.Verdict, i.Detail)
	}
	for _, e := range result.Expectations {
		if e.Name == n.red {
			return e.Verdict, run.VerdictOfChecks(result) // some rows show that a fault or adversary has no effect
		}
	}
	require.Failf(t, "no such expectation", "%s: %s", n.scenario, n.red)
	return "", ""
}

// Every model and every fault is missed where it is not: replaced by a no-op, the
// expectation named in its line of the table turns red, failed or vacuous.
func TestNothingIsANoOp(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, row := range allNoops() {
		t.Run(row.feature, func(t *testing.T) {
			with, all := row.verdict(t, false)
			assert.Equal(t, []string{scenarios.Passed, scenarios.Passed}, []string{with, all}, "with it")
			without, _ := row.verdict(t, true)
			assert.Contains(t, []string{scenarios.Failed, scenarios.Vacuous}, without, "without it")
		})
	}
}

// allNoops is the table with the lines that follow from others: what a key of [link]
// does it does in [[links]] and in link_set too, and what a key of [node_defaults]
// does, in [[node]].
func allNoops() []noop {
	table := slices.Concat(noops, trustNoops, sessionNoops, storeNoops, fieldNoops, radioKeyNoops)
	all := slices.Clone(table)
	for _, row := range table {
		key, ofLink := strings.CutPrefix(row.feature, "link.")
		nodeKey, ofNode := strings.CutPrefix(row.feature, "node_defaults.")
		switch {
		case ofLink && key != "geo":
			all = append(all, row.elsewhere("links."+key, ownLink))
			if key, _, _ := strings.Cut(key, "="); schema.Schemas[reflect.TypeFor[schema.LinkValues]()].ByKey[key] != nil {
				all = append(all, row.elsewhere("fault.link_set.set."+key, setByFault))
			}
		case ofNode:
			all = append(all, row.elsewhere("node."+nodeKey, ownNodes))
		}
	}
	return all
}

// elsewhere is the line with keys of a table given in another place.
func (n noop) elsewhere(feature string, where func(set []string) []string) noop {
	n.feature, n.on, n.off = feature, where(n.on), where(append(slices.Clone(n.on), n.off...))
	return n
}

// ownLink moves keys of [link] to the first entry of [[links]].
func ownLink(set []string) []string {
	moved := slices.Clone(set)
	for i, s := range moved {
		if rest, ok := strings.CutPrefix(s, "link."); ok {
			moved[i] = "links[0]." + rest
		}
	}
	return moved
}

// setByFault lets a fault set keys of [link]; of those given twice the last counts.
func setByFault(set []string) []string {
	var moved, values []string
	for i, s := range set {
		rest, ok := strings.CutPrefix(s, "link.")
		key, _, _ := strings.Cut(rest, "=")
		again := slices.ContainsFunc(set[i+1:], func(s string) bool { return strings.HasPrefix(s, "link."+key+"=") })
		switch {
		case !ok:
			moved = append(moved, s)
		case !again:
			values = append(values, rest)
		}
	}
	return append(moved, `fault=[{kind="link_set",at="0s",links=["a->b"],set={`+strings.Join(values, ",")+`}}]`)
}

// ownNodes moves keys of [node_defaults] to the first two entries of [[node]].
func ownNodes(set []string) []string {
	var moved []string
	for _, s := range set {
		if rest, ok := strings.CutPrefix(s, "node_defaults."); ok {
			moved = append(moved, "node[0]."+rest, "node[1]."+rest)
		} else {
			moved = append(moved, s)
		}
	}
	return moved
}

// features lists what must have a line: every kind in the table of kinds; every key
// that a kind may have; every key of the tables that describe links, nodes, routing,
// traffic and knowledge; of keys with words, every word.
func features() (all []string) {
	for of, rows := range schema.Kinds {
		prefix := strings.ToLower(strings.TrimSuffix(of.Name(), "Kind")) + "."
		for _, row := range rows {
			all = append(all, prefix+row.Name)
			all = append(all, optional(prefix+row.Name+".", reflect.TypeOf(row.Zero))...)
		}
	}
	for prefix, t := range map[string]reflect.Type{
		"link.": reflect.TypeFor[schema.Link](), "links.": reflect.TypeFor[schema.Links](), "node.": reflect.TypeFor[schema.Node](),
		"node_defaults.": reflect.TypeFor[schema.NodeDefaults](), "registry.": reflect.TypeFor[schema.Registry](), "memory.": reflect.TypeFor[schema.Memory](), "routing.": reflect.TypeFor[schema.Routing](),
		"knowledge.facts.": reflect.TypeFor[schema.Fact](), "knowledge.sources.": reflect.TypeFor[schema.Source](),
		"mesh.": reflect.TypeFor[schema.Wire](), "handshake.": reflect.TypeFor[schema.Handshake](), "trust.": reflect.TypeFor[schema.Trust](), "session.": reflect.TypeFor[schema.Session](),
		"measure.": reflect.TypeFor[schema.Measure](), "traffic.": reflect.TypeFor[schema.Traffic](), "fault.": reflect.TypeFor[schema.Fault](),
		"adversary.": reflect.TypeFor[schema.Adversary](), "action.": reflect.TypeFor[schema.Action](), "store.": reflect.TypeFor[schema.Store](),
		"radio.": reflect.TypeFor[schema.Radio](),
	} {
		all = append(all, optional(prefix, t)...)
	}
	slices.Sort(all)
	return all
}

// optional lists the keys of a table that need not be given.
func optional(prefix string, t reflect.Type) (all []string) {
	for _, f := range schema.Schemas[t].Fields {
		switch {
		case f.Kind:
		case len(f.Enum) > 0:
			for _, word := range f.Enum {
				all = append(all, prefix+f.Key+"="+word)
			}
		case schema.IsTable(f.Type):
			all = append(all, optional(prefix+f.Key+".", f.Type)...)
		case !f.Required:
			all = append(all, prefix+f.Key)
		}
	}
	return all
}

// What is added to the language has to be added to the table too.
func TestEveryFeatureHasItsNoOp(t *testing.T) {
	t.Parallel()
	have := map[string]int{}
	for _, row := range allNoops() {
		have[row.feature]++
	}
	must := map[string]bool{}
	for _, feature := range features() {
		must[feature] = true
		if _, exempt := noNoop[feature]; exempt {
			assert.Zero(t, have[feature], "%s is both in the table and exempt from it", feature)
			continue
		}
		assert.Positive(t, have[feature], "%s has no line in noop_table_test.go: what fails without it?", feature)
	}
	for feature, lines := range have {
		assert.True(t, must[feature], "%s has a line, but there is no such thing", feature)
		assert.Equal(t, 1, lines, feature)
	}
	for feature := range noNoop {
		assert.True(t, must[feature], "%s is exempt, but there is no such thing", feature)
	}
}

const takeoversAreTested = "written by [each_failure]; see run_takeover_test.go in package cli"

// noNoop is what needs no line, and why.
var noNoop = map[string]string{
	"topology.file.assume":          "how a file is read; see package netfile",
	"topology.contacts.assume":      "how a file is read; see package netfile",
	"topology.links.from_map":       "changes verdicts only; see missing_latency_test.go in package cli",
	"mesh.max_in_flight":            "limits only custom code; see the tests of storms",
	"routing.local_state":           "only for custom code; see local_state_test.go in scenarios/run",
	"fault.stops_adversaries":       "changes only the metrics; see jobs_members_test.go in cmd/meshsim/cli",
	"fault.repaired":                "changes only the deadlines; see jobs_maps_test.go in cmd/meshsim/cli",
	"fault.parallel=failed":         takeoversAreTested,
	"fault.parallel=backup":         takeoversAreTested,
	"fault.parallel=spare":          takeoversAreTested,
	"traffic.name":                  "a name",
	"fault.name":                    "a name",
	"node.address":                  "described to others, decides nothing",
	"node.capabilities":             "described to others, decides nothing",
	"node_defaults.address":         "described to others, decides nothing",
	"node_defaults.capabilities":    "described to others, decides nothing",
	"node_defaults.kind=agent":      "described to others, decides nothing",
	"node_defaults.kind=router":     "described to others, decides nothing",
	"node_defaults.kind=service":    "described to others, decides nothing",
	"node.label":                    "for people, in drawings",
	"node.kind=agent":               "described to others, decides nothing",
	"node.kind=router":              "described to others, decides nothing",
	"node.kind=service":             "described to others, decides nothing",
	"action.tell":                   programsAreTested,
	"node.exec":                     programsAreTested,
	"node.mode=app":                 programsAreTested,
	"node.mode=node":                programsAreTested,
	"node_defaults.exec":            programsAreTested,
	"node_defaults.mode=app":        programsAreTested,
	"node_defaults.mode=node":       programsAreTested,
	"node.go":                       "needs the runtime overlay: see package host",
	"fault.stall":                   "needs the runtime overlay: see package host",
	"fault.stall.short_reads":       "needs the runtime overlay: see tests/probes",
	"fault.stall.yield_one_in":      "needs the runtime overlay: see package host",
	"fault.stall.one_in":            "needs the runtime overlay: see package host",
	"node.disk=ext4":                "needs the runtime overlay: see package host",
	"node.disk=private":             "needs the runtime overlay: see package host",
	"node.disk=real":                "needs the runtime overlay: see package host",
	"node_defaults.clock_spread":    "needs the runtime overlay: see package host",
	"node_defaults.enforce_ttl":     "needs the runtime overlay: see package host",
	"node_defaults.strict":          "needs the runtime overlay: see package host",
	"node_defaults.disk=ext4":       "needs the runtime overlay: see package host",
	"node_defaults.disk=private":    "needs the runtime overlay: see package host",
	"node_defaults.disk=real":       "needs the runtime overlay: see package host",
	"fault.crash.how=kill":          "needs the runtime overlay: see package host",
	"fault.crash.how=power":         "needs the runtime overlay: see package host",
	"fault.disk":                    "needs the runtime overlay: see package host",
	"fault.disk.one_in":             "needs the runtime overlay: see package host",
	"fault.disk.delay":              "needs the runtime overlay: see package host",
	"fault.crash.skip":              "needs the runtime overlay: see package host",
	"fault.crash.before=write":      "needs the runtime overlay: see package host",
	"fault.crash.before=sync":       "needs the runtime overlay: see package host",
	"fault.crash.before=rename":     "needs the runtime overlay: see package host",
	"fault.crash.before=truncate":   "needs the runtime overlay: see package host",
	"fault.crash.before=create":     "needs the runtime overlay: see package host",
	"fault.crash.before=remove":     "needs the runtime overlay: see package host",
	"fault.disk.effect=read_error":  "needs the runtime overlay: see package host",
	"fault.disk.effect=write_error": "needs the runtime overlay: see package host",
	"fault.disk.effect=sync_error":  "needs the runtime overlay: see package host",
	"fault.disk.effect=full":        "needs the runtime overlay: see package host",
	"fault.disk.effect=short_write": "needs the runtime overlay: see package host",
	"fault.disk.effect=slow_sync":   "needs the runtime overlay: see package host",
	"node_defaults.go":              "needs the runtime overlay: see package host",
	"node.params":                   "needs custom code: see TestParams",
	"node_defaults.params":          "needs custom code: see TestParams",
	"topology.scale_free.connected": "this kind is always connected",

	"node.command":          commandsAreTested,
	"node.env":              commandsAreTested,
	"node.files":            commandsAreTested,
	"node.setup":            commandsAreTested,
	"node.restart":          commandsAreTested,
	"node.output":           commandsAreTested,
	"node.client":           commandsAreTested,
	"node_defaults.command": commandsAreTested,
	"node_defaults.env":     commandsAreTested,
	"node_defaults.files":   commandsAreTested,
	"node_defaults.setup":   commandsAreTested,
	"node_defaults.restart": commandsAreTested,
	"node_defaults.output":  commandsAreTested,
	"node_defaults.client":  commandsAreTested,
	"fault.crash.grace":     commandsAreTested,
	"fault.crash.command":   commandsAreTested,
	"fault.crash.how=term":  commandsAreTested,
}

const commandsAreTested = "needs a binary with the runtime overlay"

const programsAreTested = "needs a program: see the tests of scenarios/program"

// noopFiles are what the scenarios of the table name.
var noopFiles = fstest.MapFS{
	"carried.csv":  carriedPlan(),
	"routes.csv":   {Data: []byte("node,destination,next\nn0,n2,n1\nn1,n2,n2\n")},
	"direct.csv":   {Data: []byte("node,destination,next\nn0,n2,n2\n")},
	"flows.csv":    {Data: []byte("source,destination,start,interval,size,count\na,b,0ms,10ms,77,9\n")},
	"silence.csv":  {Data: []byte("source,destination,start,interval,size,count\na,b,0ms,10ms,77,1\n")},
	"latency.csv":  {Data: []byte("latency,weight\n10ms,3\n30ms,1\n")},
	"size.csv":     {Data: []byte("size,weight\n50,1\n250,1\n")},
	"visit.csv":    {Data: []byte("time,node,x,y\n0,b,200,0\n1,b,0,0\n")},
	"stay.csv":     {Data: []byte("time,node,x,y\n0,b,50,0\n0.505,b,50,0\n")},
	"active.tcl":   {Data: []byte("$ns_ at 0.0 \"$g(1) start\"\n$ns_ at 0.505 \"$g(1) stop\"\n")},
	"parked.tcl":   {Data: []byte("$node_(0) set X_ 0\n$node_(0) set Y_ 0\n$node_(1) set X_ 50\n$node_(1) set Y_ 0\n")},
	"near.csv":     {Data: []byte("name,x,y\na,0,0\nb,50,0\n")},
	"far.csv":      {Data: []byte("name,x,y\na,0,0\nb,500,0\n")},
	"pair.csv":     {Data: []byte("source,target\na,b\n")},
	"passes.csv":   {Data: []byte("source,target,start,end\na,b,0s,10s\n")},
	"slow.csv":     {Data: []byte("name,lat,lon,start\na,47,8,0ms\nb,47.1,8,505ms\n")},
	"quick.csv":    {Data: []byte("name,lat,lon\na,47,8\nb,47.1,8\n")},
	"recorded.csv": {Data: []byte("time,latency\n0s,10ms\n200ms,30ms\n")},
}
