package outagemeter

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

const moduleRoot = "../../.."

func TestEveryKindOfFaultHasAnEffect(t *testing.T) {
	nodes := []sim.NodeID{1}
	links := []netmodel.Ends{{From: 0, To: 1}}
	graph := forwarding.New(forwarding.Config{Nodes: 3, Links: []forwarding.Link{{From: 0, To: 1}, {From: 1, To: 0}}})
	on := func(f netmodel.Fault) world.Effect { return world.LinkEffect{Fault: f} }
	var effects, linkFaults []string
	for _, c := range []struct {
		kind world.Effect
		want effect
	}{
		{world.Crash{Nodes: nodes}, effect{harm: crashes, nodes: nodes}},
		{world.CrashPoint{Crash: world.Crash{Nodes: nodes}}, effect{harm: harmless, nodes: nodes}},
		{world.Kill{Nodes: nodes}, effect{harm: silent, nodes: nodes}},
		{world.Pause{Nodes: nodes}, effect{harm: holds, nodes: nodes}},
		{world.Skew{Nodes: nodes, Offset: -mildOffset}, effect{harm: harmless, nodes: nodes}},
		{world.Skew{Nodes: nodes, Offset: -mildOffset - 1}, effect{harm: impairs, nodes: nodes}},
		{world.Stall{Nodes: nodes}, effect{harm: impairs}},
		{world.DiskFault{Nodes: nodes}, effect{harm: impairs}},
		{on(netmodel.LinkDownFault{Links: links}), effect{harm: announced, links: links}},
		{on(netmodel.HoldFault{Links: links}), effect{harm: holds, links: links}},
		{on(netmodel.ClogFault{Links: links}), effect{harm: impairs, links: links}},
		{on(netmodel.LinkSetFault{Links: links}), effect{harm: harmless, links: links}},
		{on(netmodel.Partition{Groups: [][]sim.NodeID{{0}, {1}}, OneWay: true}), effect{harm: silent, links: links}},
	} {
		assert.Equal(t, c.want, effectOf(c.kind, graph), "%#v", c.kind)
		effects = append(effects, reflect.TypeOf(c.kind).Name())
		if e, isOnLinks := c.kind.(world.LinkEffect); isOnLinks {
			linkFaults = append(linkFaults, reflect.TypeOf(e.Fault).Name())
		}
	}
	for _, kind := range implementations(t, "scenarios/world", "Effect") {
		assert.Contains(t, effects, kind, "world.%s needs a case in effectOf, and a row in this test", kind)
	}
	for _, kind := range implementations(t, "netmodel", "Fault") {
		assert.Contains(t, linkFaults, kind, "netmodel.%s needs a case in effectOnLinks, and a row in this test", kind)
	}
}

func TestAnUnknownKindOfFaultGetsNoDefault(t *testing.T) {
	type newEffect struct{ world.Pause }
	type newLinkFault struct{ netmodel.HoldFault }
	assert.Panics(t, func() { effectOf(newEffect{}, nil) })
	assert.Panics(t, func() { effectOf(world.LinkEffect{Fault: newLinkFault{}}, nil) })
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
	listed, err := build.ImportDir(dir, 0)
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
