package draw

import "slices"

// regularLayout draws a grid upright, a ring as a circle and a tree in levels, and returns nil for
// other components. It recognises them by their links, since files and traces name no kind.
func regularLayout(near [][]int, edges int) []point {
	if edges == len(near)-1 {
		return treeLayout(near)
	}
	corners := withDegree(near, 2)
	if len(corners) == 4 {
		for _, right := range corners[1:] {
			if at := gridLayout(near, corners[0], right); at != nil {
				return at
			}
		}
	}
	if len(corners) == len(near) {
		return ringLayout(near)
	}
	return nil
}

func withDegree(near [][]int, degree int) (nodes []int) {
	for node := range near {
		if len(near[node]) == degree {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// gridLayout derives each node's row and column from its distances to the two top corners. It
// returns nil unless the nodes get different cells and all links join adjacent ones.
func gridLayout(near [][]int, left, right int) []point {
	fromLeft, fromRight := hops(left, near), hops(right, near)
	at := make([]point, len(near))
	for i := range at {
		column := (fromLeft[i] - fromRight[i] + fromLeft[right]) / 2
		at[i] = point{column, fromLeft[i] - column}
	}
	taken := map[point]bool{}
	for i, p := range at {
		if taken[p] || slices.ContainsFunc(near[i], func(j int) bool { return p.sub(at[j]).length() != 1 }) {
			return nil
		}
		taken[p] = true
	}
	return at
}

// ringLayout goes clockwise from the first node, at the top.
func ringLayout(near [][]int) []point {
	at := make([]point, len(near))
	before, node := slices.Max(near[0]), 0
	for _, p := range circle(len(near)) {
		at[node] = p
		next := near[node][0]
		if next == before {
			next = near[node][1]
		}
		before, node = node, next
	}
	return at
}

// maxLeaves is the number of leaves that fit side by side in a report.
const maxLeaves = 50

// treeLayout gives each leaf a column, and centres each parent above its children. It returns nil
// for lines, stars and very wide trees, which other layouts show better.
func treeLayout(near [][]int) []point {
	leaves := len(withDegree(near, 1))
	if leaves <= 2 || leaves == len(near)-1 || leaves > maxLeaves {
		return nil
	}
	root := treeRoot(near)
	depth := hops(root, near)
	rowHeight := max(1, float64(leaves)/2.5/slices.Max(depth)) // keeps a wide tree from being flat
	at, column := make([]point, len(near)), 0.0
	var place func(node int)
	place = func(node int) {
		first := column
		for _, child := range slices.Sorted(slices.Values(near[node])) {
			if depth[child] > depth[node] {
				place(child)
			}
		}
		column = max(column, first+1)
		at[node] = point{(first + column - 1) / 2, depth[node] * rowHeight}
	}
	place(root)
	return at
}

// treeRoot returns the first node, which is the root of a generated tree, unless the tree's centre
// saves more than one level.
func treeRoot(near [][]int) int {
	fromFarthest := func(away []float64) []float64 { return hops(slices.Index(away, slices.Max(away)), near) }
	height := fromFarthest(hops(0, near))
	for i, d := range fromFarthest(height) { // the deepest leaf is always an end of the longest path
		height[i] = max(height[i], d)
	}
	if least := slices.Min(height); height[0] > least+1 {
		return slices.Index(height, least)
	}
	return 0
}
