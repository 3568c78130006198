package repo_test

import (
	"go/types"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"

	"meshsim/tests/testsize"
)

// Go compiles a generic type's methods in every package whose imported types lead to it, even
// through private methods. Most packages use Scenario, so it must avoid types with many generics.
func TestScenarioLeadsToNoCostlyType(t *testing.T) {
	testsize.FullOnly(t)
	loaded, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes}, "./scenarios")
	require.NoError(t, err)
	require.Empty(t, loaded[0].Errors)

	w := typeWalk{seen: map[string]bool{}, pathTo: map[string]string{}}
	w.visit(loaded[0].Types.Scope().Lookup("Scenario").Type(), "")
	require.NotEmpty(t, w.pathTo["meshsim/scenarios/world.Effect"], "the walk must reach other packages")
	assert.Empty(t, w.pathTo["meshsim/sim.Engine"])
	assert.Empty(t, w.pathTo["reflect.Value"])
}

// typeWalk finds the named types that a type leads to.
type typeWalk struct {
	seen   map[string]bool   // by name with type arguments
	pathTo map[string]string // by name without them
}

func (w typeWalk) visit(t types.Type, path string) {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		w.visitNamed(t, path)
	case *types.Struct:
		for field := range t.Fields() {
			w.visit(field.Type(), path+"."+field.Name())
		}
	case *types.Interface:
		for method := range t.Methods() {
			w.visit(method.Type(), path+"."+method.Name())
		}
	case *types.Signature:
		w.visit(t.Params(), path)
		w.visit(t.Results(), path)
	case *types.Tuple:
		for v := range t.Variables() {
			w.visit(v.Type(), path)
		}
	case *types.Map:
		w.visit(t.Key(), path)
		w.visit(t.Elem(), path)
	case interface{ Elem() types.Type }: // a pointer, slice, array or channel
		w.visit(t.Elem(), path)
	}
}

func (w typeWalk) visitNamed(t *types.Named, path string) {
	pkg, name := t.Obj().Pkg(), t.Obj().Name()
	if pkg == nil || w.seen[t.String()] {
		return
	}
	w.seen[t.String()] = true
	path += " → " + name
	w.pathTo[pkg.Path()+"."+name] = path
	w.visit(t.Underlying(), path)
	for argument := range t.TypeArgs().Types() {
		w.visit(argument, path)
	}
	for method := range t.Methods() {
		w.visit(method.Type(), path+"."+method.Name())
	}
}
