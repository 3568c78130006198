package build

import (
	"reflect"
	"runtime"
	"slices"
	"weak"

	"meshsim/scenarios/world"
)

// maxCopiedNames is the largest mesh in which each node gets its own NodeEnv.Names, since that takes quadratic memory.
const maxCopiedNames = 256

// userEnv returns env with lists that users' code may reorder. Costs stays a view of the network,
// because code relies on seeing it change.
func (b *Builder) userEnv(env world.NodeEnv) world.NodeEnv {
	env.Neighbours = slices.Clone(env.Neighbours)
	env.Costs = slices.Clip(env.Costs)
	if env.Radio != nil {
		env.Radio = new(*env.Radio)
		env.Radio.Wired = slices.Clone(env.Radio.Wired)
	}
	if len(env.Names) <= maxCopiedNames {
		env.Names = slices.Clone(env.Names)
		return env
	}
	if b.sharedNames == nil {
		b.sharedNames = slices.Clip(slices.Clone(env.Names))
	}
	env.Names = b.sharedNames
	return env
}

// OwnershipNotes reports, after a run, what users' code has changed or kept by mistake.
func (b *Builder) OwnershipNotes() (notes []string) {
	if b.sharedNames != nil && !slices.Equal(b.sharedNames, b.Mesh.IDs()) {
		notes = append(notes, "your code changed NodeEnv.Names, which all nodes share in a mesh of this size; copy it first")
	}
	if b.holdsBlankModel() {
		runtime.GC() // meshsim has dropped them all, so only users' code can keep one alive
	}
	if b.holdsBlankModel() {
		notes = append(notes, "your code kept a blank trust model that was created only to try a proof, and may mistake it for the node's own; "+
			"NewTrust must not register a model if NodeEnv.Trial is set")
	}
	return notes
}

func (b *Builder) holdsBlankModel() bool {
	return slices.ContainsFunc(b.custom, func(c customNode) bool { return c.blankModel.Value() != nil })
}

// memoryOf returns a weak pointer to an object that a value keeps alive, or zero if it finds none.
func memoryOf(v reflect.Value) (none weak.Pointer[byte]) {
	const tiny = 16 // smaller objects may share an allocation, and so outlive their last use
	switch v.Kind() {
	case reflect.Map:
		return weak.Make((*byte)(v.UnsafePointer()))
	case reflect.Pointer:
		if v.Type().Elem().Size() < tiny {
			return memoryOf(v.Elem())
		}
		return weak.Make((*byte)(v.UnsafePointer()))
	case reflect.Interface:
		return memoryOf(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if p := memoryOf(v.Field(i)); p != none {
				return p
			}
		}
	}
	return none
}
