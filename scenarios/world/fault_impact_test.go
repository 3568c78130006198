package world

import (
	"go/ast"
	gobuild "go/build"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/sim"
)

const moduleRoot = "../.."

func TestEveryKindOfFaultHasAnImpact(t *testing.T) {
	nodes := []sim.NodeID{1}
	links := []netmodel.Ends{{From: 0, To: 1}}
	graph := forwarding.New(forwarding.Config{Nodes: 3, Links: []forwarding.Link{{From: 0, To: 1}, {From: 1, To: 0}}})
	on := func(f netmodel.Fault) Effect { return LinkEffect{Fault: f} }
	var effects, linkFaults []string
	for _, c := range []struct {
		kind Effect
		want Impact
	}{
		{Crash{Nodes: nodes}, Impact{Harm: Crashes, Nodes: nodes}},
		{CrashPoint{Crash: Crash{Nodes: nodes}}, Impact{Harm: Harmless, Nodes: nodes, mayCrash: true}},
		{Kill{Nodes: nodes}, Impact{Harm: CutsSilently, Nodes: nodes, keepsRouting: true}},
		{Pause{Nodes: nodes}, Impact{Harm: Holds, Nodes: nodes}},
		{Skew{Nodes: nodes, Offset: -mildOffset}, Impact{Harm: Harmless, Nodes: nodes}},
		{Skew{Nodes: nodes, Offset: -mildOffset - 1}, Impact{Harm: Impairs, Nodes: nodes}},
		{Stall{Nodes: nodes}, Impact{Harm: Impairs}},
		{DiskFault{Nodes: nodes}, Impact{Harm: Impairs}},
		{on(netmodel.LinkDownFault{Links: links}), Impact{Harm: CutsOpenly, Links: links}},
		{on(netmodel.HoldFault{Links: links}), Impact{Harm: Holds, Links: links}},
		{on(netmodel.ClogFault{Links: links}), Impact{Harm: Impairs, Links: links}},
		{on(netmodel.LinkSetFault{Links: links}), Impact{Harm: Harmless, Links: links}},
		{
			on(netmodel.LinkSetFault{Links: links, Set: netmodel.LinkValues{Bandwidth: new(netmodel.Stalled)}}),
			Impact{Harm: Holds, Links: links, sets: setsBandwidth},
		},
		{on(netmodel.Partition{Groups: [][]sim.NodeID{{0}, {1}}, OneWay: true}), Impact{Harm: CutsSilently, Links: links}},
	} {
		assert.Equal(t, c.want, ImpactOf(c.kind, graph), "%#v", c.kind)
		effects = append(effects, reflect.TypeOf(c.kind).Name())
		if e, isOnLinks := c.kind.(LinkEffect); isOnLinks {
			linkFaults = append(linkFaults, reflect.TypeOf(e.Fault).Name())
		}
	}
	for _, kind := range implementations(t, "scenarios/world", "Effect") {
		assert.Contains(t, effects, kind, "%s needs a case in ImpactOf, and a row in this test", kind)
	}
	for _, kind := range implementations(t, "netmodel", "Fault") {
		assert.Contains(t, linkFaults, kind, "netmodel.%s needs a case in impactOnLinks, and a row in this test", kind)
	}
}

func TestAnUnknownKindOfFaultGetsNoDefault(t *testing.T) {
	type newEffect struct{ Pause }
	type newLinkFault struct{ netmodel.HoldFault }
	assert.Panics(t, func() { ImpactOf(newEffect{}, nil) })
	assert.Panics(t, func() { ImpactOf(LinkEffect{Fault: newLinkFault{}}, nil) })
}

// implementations returns the types of a package that have all methods of one of its interfaces, even by embedding.
func implementations(t *testing.T, dir, interfaceName string) (names []string) {
	pkg := declarationsIn(t, filepath.Join(moduleRoot, dir))
	wanted := pkg.Scope().Lookup(interfaceName).Type().Underlying().(*types.Interface)
	for _, name := range pkg.Scope().Names() {
		declared, isType := pkg.Scope().Lookup(name).(*types.TypeName)
		if !isType || declared.IsAlias() || types.IsInterface(declared.Type()) {
			continue
		}
		methods := types.NewMethodSet(types.NewPointer(declared.Type()))
		hasAll := true
		for m := range wanted.Methods() {
			hasAll = hasAll && methods.Lookup(pkg, m.Name()) != nil
		}
		if hasAll {
			names = append(names, name)
		}
	}
	require.NotEmpty(t, names)
	return names
}

// declarationsIn reads a package without its imports, which take long to load. The names of methods don't depend on them.
func declarationsIn(t *testing.T, dir string) *types.Package {
	listed, err := gobuild.ImportDir(dir, 0)
	require.NoError(t, err)
	positions := token.NewFileSet()
	var files []*ast.File
	for _, name := range listed.GoFiles {
		file, err := parser.ParseFile(positions, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		files = append(files, file)
	}
	config := types.Config{IgnoreFuncBodies: true, Error: func(error) {}}
	pkg, _ := config.Check(listed.Name, positions, files, nil) // it reports the missing imports
	return pkg
}

func TestHarmOf(t *testing.T) {
	for name, c := range map[string]struct {
		set  netmodel.LinkValues
		want Harm
	}{
		"duplicates":       {netmodel.LinkValues{Duplicate: new(sim.One)}, Harmless},
		"mild loss":        {netmodel.LinkValues{Loss: new(mildLoss)}, Harmless},
		"more loss":        {netmodel.LinkValues{Loss: new(mildLoss + 1)}, Impairs},
		"nearly all":       {netmodel.LinkValues{Loss: new(sim.One - 1)}, Impairs},
		"total loss":       {netmodel.LinkValues{Loss: new(sim.One)}, CutsSilently},
		"total corruption": {netmodel.LinkValues{Loss: new(mildLoss), Corrupt: new(sim.One)}, CutsSilently},
		"another value":    {netmodel.LinkValues{Latency: new(netmodel.Constant(time.Second))}, Impairs},
	} {
		assert.Equal(t, c.want, harmOf(c.set), name)
	}
}

func TestTouches(t *testing.T) {
	route := []sim.NodeID{0, 1, 2}
	link := func(from, to sim.NodeID) []netmodel.Ends { return []netmodel.Ends{{From: from, To: to}} }
	for name, c := range map[string]struct {
		Impact
		want bool
	}{
		"a hop":         {Impact{Harm: CutsSilently, Links: link(1, 2)}, true},
		"its reverse":   {Impact{Harm: CutsSilently, Links: link(1, 0)}, true},
		"a chord":       {Impact{Harm: CutsSilently, Links: link(0, 2)}, false},
		"a relay":       {Impact{Harm: Crashes, Nodes: []sim.NodeID{1}}, true},
		"another node":  {Impact{Harm: Crashes, Nodes: []sim.NodeID{3}}, false},
		"harmless loss": {Impact{Harm: Harmless, Links: link(0, 1)}, false},
	} {
		assert.Equal(t, c.want, c.Touches(route), name)
	}
}
