package mobility

import (
	"iter"
	"math/bits"
	"slices"
)

// box is a rectangle that includes its edges.
type box struct{ left, bottom, right, top int64 }

func boxAt(x, y int64) box { return box{x, y, x, y} }

func (b box) union(c box) box {
	return box{min(b.left, c.left), min(b.bottom, c.bottom), max(b.right, c.right), max(b.top, c.top)}
}

// grow extends a box to the right and upwards. Two boxes that have grown by r overlap if they were
// at most r apart along both axes.
func (b box) grow(r int64) box { return box{b.left, b.bottom, b.right + r, b.top + r} }

func (b box) overlaps(c box) bool {
	return b.left <= c.right && c.left <= b.right && b.bottom <= c.top && c.bottom <= b.top
}

// grid finds overlapping boxes. Its square cells are hashed, so empty space costs nothing.
type grid struct {
	shift int // the side of a cell is 2^shift

	// Buffers for consecutive searches.
	entries, sorted []entry
	ends            []int32
}

// entry says that a box touches a cell.
type entry struct {
	column, row int64
	box         int32
}

// newGrid returns a grid whose cells are at least as large as side, and less than twice as large.
func newGrid(side int64) *grid { return &grid{shift: bits.Len64(uint64(max(side, 1) - 1))} }

// overlaps yields each pair i < j of overlapping boxes with i < active once.
func (g *grid) overlaps(boxes []box, active int) iter.Seq2[int, int] {
	return func(yield func(i, j int) bool) {
		g.fill(boxes)
		start := int32(0)
		for _, end := range g.ends {
			bucket := g.sorted[start:end]
			start = end
			for k, e := range bucket {
				if int(e.box) >= active {
					break
				}
				for _, f := range bucket[k+1:] {
					a, b := boxes[e.box], boxes[f.box]
					// Two boxes may share several cells. Only the lower left one reports them.
					if e.column == f.column && e.row == f.row && a.overlaps(b) &&
						max(a.left, b.left)>>g.shift == e.column && max(a.bottom, b.bottom)>>g.shift == e.row &&
						!yield(int(e.box), int(f.box)) {
						return
					}
				}
			}
		}
	}
}

// fill sorts the boxes into buckets by their cells. Each bucket is in the order of the boxes.
func (g *grid) fill(boxes []box) {
	g.entries = g.entries[:0]
	for i, b := range boxes {
		for column := b.left >> g.shift; column <= b.right>>g.shift; column++ {
			for row := b.bottom >> g.shift; row <= b.top>>g.shift; row++ {
				g.entries = append(g.entries, entry{column, row, int32(i)})
			}
		}
	}
	width := bits.Len(uint(len(g.entries)))
	bucket := func(e entry) uint64 {
		return (uint64(e.column)*0x9E3779B97F4A7C15 + uint64(e.row)*0xC2B2AE3D27D4EB4F) >> (64 - width)
	}
	g.ends = append(g.ends[:0], make([]int32, 1<<width)...)
	for _, e := range g.entries {
		g.ends[bucket(e)]++
	}
	total := int32(0)
	for i, n := range g.ends {
		g.ends[i], total = total, total+n
	}
	g.sorted = slices.Grow(g.sorted[:0], len(g.entries))[:len(g.entries)]
	for _, e := range g.entries {
		at := &g.ends[bucket(e)]
		g.sorted[*at] = e
		*at++
	}
}

// Near yields each pair i < j of points that are at most r apart along both axes, in no particular
// order. It ignores their times.
func Near(points []Point, r int64) iter.Seq2[int, int] {
	boxes := make([]box, len(points))
	for i, p := range points {
		boxes[i] = boxAt(p.X, p.Y).grow(r)
	}
	return newGrid(2*r).overlaps(boxes, len(boxes))
}
