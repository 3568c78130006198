package nemesis

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/schema"
)

// activeWith returns the faults that are active when f begins, including f.
func activeWith(f schema.Fault, all []schema.Fault) []schema.Fault {
	return without(all, func(other schema.Fault) bool { return f.At < other.At || other.Until <= f.At })
}

func mostAtOnce(faults []schema.Fault) (most int) {
	for _, f := range faults {
		most = max(most, len(activeWith(f, faults)))
	}
	return most
}

func TestLinksFailTogetherUnlessThatCutsADetour(t *testing.T) {
	for name, c := range map[string]struct {
		set    []string
		atOnce int
	}{
		"ring":                       {[]string{"topology.nodes=126"}, 1},
		"ring for a year":            {[]string{"topology.nodes=126", "duration=8760h"}, 1},
		"a line has no detours":      {[]string{"topology.nodes=127", "topology.kind=line"}, 6},
		"max_down limits only nodes": {[]string{"topology.nodes=17", "topology.kind=full", "fuzz.max_down=1"}, 6},
	} {
		g := generatorOf(t, cutRing(t, append(c.set, `fuzz.kinds=["link_down"]`)...), 1)
		faults := g.RollLinks(nil).Faults
		require.Equal(t, 126, len(faults), name)
		assert.Equal(t, c.atOnce, mostAtOnce(faults), name)
		assert.Greater(t, faults[0].Until-faults[0].At, g.span()/10*3, name)
	}
}

func TestRestartsKeepARingConnected(t *testing.T) {
	g := generatorOf(t, cutRing(t, "topology.nodes=30", `fuzz.kinds=["crash"]`), 1)
	ids, faults := g.mesh.IDs(), g.RollNodes(nil).Faults
	assert.ElementsMatch(t, ids, crashed(faults))
	for _, f := range faults {
		down, gaps := crashed(activeWith(f, faults)), 0
		for i, id := range ids {
			if next := ids[(i+1)%len(ids)]; slices.Contains(down, id) && !slices.Contains(down, next) {
				gaps++
			}
		}
		assert.Equal(t, 1, gaps, down)
	}
}

func TestEveryNodeRestartsWithinMaxDown(t *testing.T) {
	for text, maxDown := range map[string]int{"fuzz.max_down = 1": 1, "fuzz.max_down = 2": 2} {
		g := onLine(t, 1, text)
		faults := g.RollNodes(nil).Faults
		assert.ElementsMatch(t, g.mesh.IDs(), crashed(faults), text)
		assert.Equal(t, maxDown, mostAtOnce(faults), text)
	}
}
