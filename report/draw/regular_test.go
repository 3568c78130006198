package draw

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/netmodel"
)

func TestGridsAreUpright(t *testing.T) {
	for _, size := range [][2]int{{2, 2}, {2, 5}, {5, 2}, {3, 3}, {5, 10}} {
		rows, columns := size[0], size[1]
		pairs, _ := netmodel.Grid(rows, columns)
		p := picture(rows*columns, pairs...)
		for i, at := range layout(p, p.edges()) {
			assert.Equal(t, point{float64(i % columns), float64(i / columns)}, at, size)
		}
	}
}

func TestRingsFollowTheirLinksAroundACircle(t *testing.T) {
	const n, stride = 10, 3
	var pairs []netmodel.Pair
	for i := range n {
		pairs = append(pairs, netmodel.Pair{A: i, B: (i + stride) % n})
	}
	p := picture(n, pairs...)
	at, want := layout(p, p.edges()), circle(n)
	for i := range n {
		assert.InDelta(t, 0, at[i*stride%n].sub(at[0]).sub(want[i].sub(want[0])).length(), 1e-9)
	}
}

func TestTreesAreInLevelsWithinTheirFrame(t *testing.T) {
	for _, size := range [][2]int{{10, 2}, {24, 4}, {50, 2}, {50, 3}} {
		pairs, _ := netmodel.Tree(size[0], size[1])
		at := picture(size[0], pairs...).Arrange(Frame{Width: 440, Height: 400, Font: 11, Radius: 5, Room: 12}, nil).Nodes
		step := at[1][1] - at[0][1]
		assert.Positive(t, step)
		for _, l := range pairs {
			assert.InDelta(t, step, at[l.B][1]-at[l.A][1], 1e-6, size)
			assert.InDelta(t, 220, at[l.B][0], 215, size)
		}
	}
}
