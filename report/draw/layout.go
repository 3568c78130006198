package draw

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/gonum/mat"

	"meshsim/netmodel"
)

// point is a position, in units of the desired edge length.
type point struct{ x, y float64 }

func (p point) sub(q point) point { return point{p.x - q.x, p.y - q.y} }
func (p point) length() float64   { return math.Hypot(p.x, p.y) }

// layout positions every node: where the picture says, if it does for all nodes, and
// otherwise by distances in the graph, with components beside each other.
func layout(p *Picture, edges []edge) []point {
	if points, ok := knownPlaces(p.Nodes); ok {
		return points
	}
	near := make([][]int, len(p.Nodes))
	for _, e := range edges {
		near[e.a] = append(near[e.a], e.b)
		near[e.b] = append(near[e.b], e.a)
	}
	points := make([]point, len(p.Nodes))
	var parts [][]int
	done := make([]bool, len(p.Nodes))
	for i := range p.Nodes {
		if !done[i] {
			part := component(i, near, done)
			slices.SortFunc(part, func(a, b int) int { return cmp.Or(Natural(p.Nodes[a].ID, p.Nodes[b].ID), a-b) })
			parts = append(parts, part)
			layoutComponent(part, near, points)
		}
	}
	pack(parts, points)
	return points
}

// planar returns the places of the nodes on a plane, if all have one of the same kind.
func planar(nodes []Node) ([]point, bool) {
	points := make([]point, len(nodes))
	var south, north int64 = math.MaxInt64, math.MinInt64
	for i, n := range nodes {
		if n.Place.Kind == netmodel.Nowhere || n.Place.Kind != nodes[0].Place.Kind {
			return nil, false
		}
		points[i] = point{float64(n.Place.X), -float64(n.Place.Y)}
		south, north = min(south, n.Place.Y), max(north, n.Place.Y)
	}
	if len(nodes) > 0 && nodes[0].Place.Kind == netmodel.OnEarth { // equirectangular, true at the middle latitude
		middle := float64(south+north) / 2 / 1e7 * math.Pi / 180
		unwrap(points)
		for i := range points {
			points[i].x *= math.Cos(middle)
		}
	}
	return points, true
}

// unwrap keeps points together that all lie within 90° of the antimeridian.
func unwrap(points []point) {
	if slices.ContainsFunc(points, func(p point) bool { return math.Abs(p.x) < 90e7 }) {
		return
	}
	for i := range points {
		if points[i].x < 0 {
			points[i].x += 360e7
		}
	}
}

// extent returns the longer side of the nodes' area in metres, or 0 if it is unknown.
func extent(nodes []Node) float64 {
	points, ok := planar(nodes)
	if !ok || len(nodes) == 0 {
		return 0
	}
	metres := map[netmodel.PlaceKind]float64{netmodel.OnEarth: earthRadius * math.Pi / 180 / 1e7, netmodel.OnPlane: 1e-6}
	low, high := bounds(points)
	return max(high.x-low.x, high.y-low.y) * metres[nodes[0].Place.Kind]
}

// knownPlaces scales the result of planar so that the mean distance suits the edge length.
func knownPlaces(nodes []Node) ([]point, bool) {
	points, ok := planar(nodes)
	if !ok {
		return nil, false
	}
	low, high := bounds(points)
	span := max(high.x-low.x, high.y-low.y)
	if span == 0 {
		return points, len(nodes) <= 1
	}
	rescale(points, low, 1.4*math.Sqrt(float64(len(nodes)))/span)
	return points, true
}

// rescale makes a point the origin, and multiplies all distances from it.
func rescale(points []point, origin point, factor float64) {
	for i, p := range points {
		points[i] = point{(p.x - origin.x) * factor, (p.y - origin.y) * factor}
	}
}

// component returns the component of a node, breadth first.
func component(from int, near [][]int, done []bool) []int {
	part := []int{from}
	done[from] = true
	for k := 0; k < len(part); k++ {
		for _, to := range near[part[k]] {
			if !done[to] {
				done[to] = true
				part = append(part, to)
			}
		}
	}
	return part
}

// maxRefined is the largest component that is refined, which costs the square of its
// size. Larger ones only get a first layout: nobody can read them anyway.
const maxRefined = 700

// layoutComponent lays out one component.
func layoutComponent(part []int, near [][]int, points []point) {
	n := len(part)
	local := make(map[int]int, n)
	for k, node := range part {
		local[node] = k
	}
	edges := 0
	neighbours := make([][]int, n)
	for k, node := range part {
		for _, to := range near[node] {
			neighbours[k] = append(neighbours[k], local[to])
		}
		edges += len(near[node])
	}
	at := circle(n)
	row := pathOrder(neighbours, edges/2)
	if regular := regularLayout(neighbours, edges/2); regular != nil {
		at = regular
	} else if n > maxRow && row != nil {
		fold(row, at)
	} else if n > 2 && edges < n*(n-1) {
		at = pivotMDS(neighbours, at)
		if n <= maxRefined {
			majorizeStress(at, neighbours)
		}
		if row != nil {
			startLeft(at)
		}
	}
	for k, node := range part {
		points[node] = at[k]
	}
}

// startLeft mirrors a line that begins in the right half, because people read from the
// left.
func startLeft(at []point) {
	low, high := bounds(at)
	if at[0].x <= (low.x+high.x)/2 {
		return
	}
	for i := range at {
		at[i].x = low.x + high.x - at[i].x
	}
}

// maxRow is the most nodes of a line in one row: as many as are still readable on a page.
const maxRow = 15

// pathOrder returns the nodes of a component that is a single line, from the end with the
// smaller number; nil for other components.
func pathOrder(near [][]int, edges int) []int {
	end := slices.IndexFunc(near, func(beside []int) bool { return len(beside) == 1 })
	if edges != len(near)-1 || end < 0 || slices.ContainsFunc(near, func(beside []int) bool { return len(beside) > 2 }) {
		return nil
	}
	row, before := []int{end}, -1
	for at := end; len(row) < len(near); {
		next := near[at][0]
		if next == before {
			next = near[at][1]
		}
		before, at = at, next
		row = append(row, at)
	}
	return row
}

// fold lays out a line in rows of alternating direction.
func fold(row []int, at []point) {
	columns := max(maxRow, int(math.Ceil(math.Sqrt(float64(len(row))))))
	for i, node := range row {
		x, y := i%columns, i/columns
		if y%2 == 1 {
			x = columns - 1 - x
		}
		at[node] = point{float64(x), float64(y)}
	}
}

// circle puts n points on a circle, an edge length apart.
func circle(n int) []point {
	at := make([]point, n)
	if n < 2 {
		return at
	}
	radius := 0.5 / math.Sin(math.Pi/float64(n))
	for k := range at {
		sin, cos := math.Sincos(2 * math.Pi * float64(k) / float64(n))
		at[k] = point{radius * sin, -radius * cos}
	}
	return at
}

// hops returns the number of links from one node to each other one.
func hops(from int, near [][]int) []float64 {
	away := make([]float64, len(near))
	for i := range away {
		away[i] = -1
	}
	away[from] = 0
	queue := []int{from}
	for k := 0; k < len(queue); k++ {
		for _, to := range near[queue[k]] {
			if away[to] < 0 {
				away[to] = away[queue[k]] + 1
				queue = append(queue, to)
			}
		}
	}
	return away
}

// pivotMDS is classical scaling of the hop distances to a few nodes that are far from
// each other (Brandes, Pich: "Eigensolver methods for progressive multidimensional
// scaling of large data", GD 2006). Where it cannot tell nodes apart, they move slightly
// towards their place on the circle.
func pivotMDS(near [][]int, around []point) []point {
	const maxPivots = 50
	n := len(near)
	k := min(n, maxPivots)
	c := mat.NewDense(n, k, nil)
	closest := slices.Repeat([]float64{math.Inf(1)}, n)
	pivot := 0
	for j := range k {
		away := hops(pivot, near)
		for i, d := range away {
			c.Set(i, j, d*d)
			closest[i] = min(closest[i], d)
		}
		pivot = slices.Index(closest, slices.Max(closest))
	}
	doubleCentre(c)
	var gram mat.SymDense
	gram.SymOuterK(1, c.T())
	var eigen mat.EigenSym
	at := make([]point, n)
	if !eigen.Factorize(&gram, true) {
		return around
	}
	var vectors, xy mat.Dense
	eigen.VectorsTo(&vectors)
	xy.Mul(c, vectors.Slice(0, k, k-2, k))
	scale := 0.0
	for i := range n {
		scale = max(scale, math.Abs(xy.At(i, 0)), math.Abs(xy.At(i, 1)))
	}
	wide := math.Sqrt(float64(n)) / max(scale, 1e-12)
	for i := range at {
		at[i] = point{xy.At(i, 1)*wide + around[i].x*0.02, xy.At(i, 0)*wide + around[i].y*0.02}
	}
	return at
}

// doubleCentre subtracts the means of rows and columns, adds the mean of all, and
// multiplies by −1/2.
func doubleCentre(c *mat.Dense) {
	n, k := c.Dims()
	rows, columns, all := make([]float64, n), make([]float64, k), 0.0
	for i := range n {
		for j := range k {
			v := c.At(i, j)
			rows[i] += v / float64(k)
			columns[j] += v / float64(n)
			all += v / float64(n*k)
		}
	}
	for i := range n {
		for j := range k {
			c.Set(i, j, -(c.At(i, j)-rows[i]-columns[j]+all)/2)
		}
	}
}

// majorizeStress lowers the stress Σ (|x_i−x_j| − d_ij)²/d_ij² node by node (Gansner,
// Koren, North: "Graph drawing by stress majorization", GD 2004).
func majorizeStress(at []point, near [][]int) {
	const rounds = 120
	away := make([][]float64, len(near))
	for i := range near {
		away[i] = hops(i, near)
	}
	for range rounds {
		for i := range at {
			var sum point
			weights := 0.0
			for j := range at {
				if i == j {
					continue
				}
				d := away[i][j]
				gap := at[i].sub(at[j])
				pull := d / max(gap.length(), 1e-9)
				w := 1 / (d * d)
				sum.x += w * (at[j].x + gap.x*pull)
				sum.y += w * (at[j].y + gap.y*pull)
				weights += w
			}
			at[i] = point{sum.x / weights, sum.y / weights}
		}
	}
}

// pack puts components beside each other in rows, the largest first.
func pack(parts [][]int, points []point) {
	slices.SortStableFunc(parts, func(a, b []int) int { return cmp.Compare(len(b), len(a)) })
	x, y, row, width := 0.0, 0.0, 0.0, 0.0
	for k, part := range parts {
		var own []point
		for _, i := range part {
			own = append(own, points[i])
		}
		low, high := bounds(own)
		if k == 0 {
			width = max(high.x-low.x, math.Sqrt(float64(len(points))))
		} else if x+high.x-low.x > width {
			x, y, row = 0, y+row+1, 0
		}
		for _, i := range part {
			points[i] = point{points[i].x - low.x + x, points[i].y - low.y + y}
		}
		x += high.x - low.x + 1
		row = max(row, high.y-low.y)
	}
}

func bounds(points []point) (low, high point) {
	if len(points) == 0 {
		return
	}
	low, high = points[0], points[0]
	for _, p := range points {
		low = point{min(low.x, p.x), min(low.y, p.y)}
		high = point{max(high.x, p.x), max(high.y, p.y)}
	}
	return low, high
}
