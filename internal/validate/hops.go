package validate

import (
	"slices"

	"meshsim/scenarios/build"
)

// ShortestPathsExceedHops reports whether the hop limit is too low for some traffic even without faults.
// isComplete is false if the mesh is so large that only some destinations were examined.
func ShortestPathsExceedHops(b *build.Builder) (exceeded, isComplete bool) {
	v := NewSurvey(b)
	if v == nil {
		return false, false
	}
	v.Run()
	return slices.ContainsFunc(v.Tallies, func(t tally) bool { return t.BeyondLimit > 0 }), len(v.sample) == len(b.Mesh.Nodes)
}
