package report

import (
	"slices"
	"strings"
	"unicode"

	"meshsim/sim"
)

// matrix shows something of each pair of nodes, rows by columns. Each class is one
// path, whatever the number of cells.
type matrix struct {
	Cell          int  // pixels of a side
	Width, Height int  // of the cells together
	Left, Top     int  // room for names
	Drawn         int  // how wide it is drawn
	Small         bool // no wider than its column, whatever it takes
	Layers        []layer
	Rows, Columns []matrixName // nil: without names
	FontSize      int          // 0: the usual one
	Framed        int          // pixels from the left that the columns of adversaries take
	Label         string
}

type matrixName struct {
	At   float64
	Text string
}

// newMatrix fills the cells by class; "" leaves one empty.
func newMatrix(names []string, rows, columns []sim.NodeID, classes []string, class func(row, column sim.NodeID) string) *matrix {
	paths := make([]path, len(classes))
	for y, a := range rows {
		for x, b := range columns {
			if c := class(a, b); c != "" {
				p := &paths[slices.Index(classes, c)]
				p.to("M", float64(x), float64(y))
				p.WriteString("h1v1h-1z")
			}
		}
	}
	// 510 pixels leave room for the row labels in half a page. Beyond 64 nodes the matrix
	// scrolls rather than shrink its labels further.
	side := max(len(rows), len(columns), 1)
	m := &matrix{Cell: max(9, min(11, 550/side), min(26, 510/side))}
	for i := range paths {
		m.Layers = append(m.Layers, layer{classes[i], paths[i].String()})
	}
	m.Width, m.Height = m.Cell*len(columns), m.Cell*len(rows)
	if m.Cell <= 11 {
		m.FontSize = m.Cell - 1
	}
	middle := func(i int) float64 { return float64(i*m.Cell) + float64(m.Cell)/2 + 3.5 }
	for i, n := range rows {
		m.Left = max(m.Left, labelWidth(names[n]))
		m.Rows = append(m.Rows, matrixName{middle(i), names[n]})
	}
	for i, n := range columns {
		m.Top = max(m.Top, labelWidth(names[n]))
		m.Columns = append(m.Columns, matrixName{middle(i), names[n]})
	}
	m.Small = len(columns) <= 64
	m.Drawn = m.ViewWidth()
	return m
}

// labelWidth estimates the pixels that a name needs. It assumes a wide font, because a clipped
// label can read as the name of another node.
func labelWidth(name string) int {
	width := 8
	for _, r := range name {
		switch {
		case r > unicode.MaxASCII || strings.ContainsRune("mwMW@%", r):
			width += 11
		case unicode.IsUpper(r):
			width += 9
		default:
			width += 7
		}
	}
	return width
}

// ViewWidth and ViewHeight are the size in the matrix's own pixels, names included.
func (m *matrix) ViewWidth() int  { return m.Width + m.Left + 1 }
func (m *matrix) ViewHeight() int { return m.Height + m.Top + 1 }

// shrunk is the matrix without names, so wide.
func (m *matrix) shrunk(width int) *matrix {
	out := *m
	out.Rows, out.Columns, out.Left, out.Top = nil, nil, 1, 1
	out.Drawn = width
	return &out
}

// ordered lists the nodes in which people look them up: by name, numbers by their value,
// the sides of a partition apart, so that a cut is a block.
func (r *Run) ordered() []sim.NodeID {
	sides := make([][]int, len(r.mesh.Names))
	for _, f := range r.Faults {
		for n, side := range f.Groups {
			sides[n] = append(sides[n], side)
		}
	}
	return sorted(len(r.mesh.Names), func(a, b sim.NodeID) int {
		if c := slices.Compare(sides[a], sides[b]); c != 0 {
			return c
		}
		return r.Compare(r.mesh.Names[a], r.mesh.Names[b])
	})
}

// reachView says who gets through to whom.
type reachView struct {
	Said   string
	Turned bool // columns send to rows
	Matrix *matrix
}

// reachClasses are the shares that arrived, from all to less than half.
var reachClasses = []string{"l0", "l1", "l2", "l3", "l4"}

func (p reach) class() string {
	if p.due == 0 {
		return ""
	}
	share := float64(p.got) / float64(p.due)
	for i, least := range []float64{0.9999, 0.95, 0.8, 0.5} {
		if share >= least {
			return reachClasses[i]
		}
	}
	return reachClasses[4]
}

// reach is the matrix of who reaches whom; nil where it says nothing: all arrives, or
// there are few pairs, or too many.
func (r *Run) reach() *reachView {
	if r.messages.pairs == nil {
		return nil
	}
	n := len(r.mesh.Names)
	of := func(a, b sim.NodeID) reach { return r.messages.pairs[int(a)*n+int(b)] }
	var from, to []sim.NodeID
	worst, used := pair{}, 0
	order := r.ordered()
	for _, a := range order {
		for _, b := range order {
			p := of(a, b)
			if p.due == 0 {
				continue
			}
			used++
			from, to = with(from, a), with(to, b)
			if w := of(worst.a, worst.b); p.due-p.got > w.due-w.got {
				worst = pair{a, b}
			}
		}
	}
	w := of(worst.a, worst.b)
	if used <= 3 || w.due == w.got {
		return nil
	}
	slices.SortFunc(to, func(a, b sim.NodeID) int { return slices.Index(order, a) - slices.Index(order, b) })
	v := &reachView{Turned: len(from) > 2*len(to)}
	v.Said = "Most undelivered messages: " + r.mesh.Names[worst.a] + " to " + r.mesh.Names[worst.b] +
		", with " + outOf(int64(w.got), int64(w.due)) + " delivered."
	if v.Turned {
		v.Matrix = newMatrix(r.markedNames(), to, from, reachClasses, func(row, column sim.NodeID) string { return of(column, row).class() })
	} else {
		v.Matrix = newMatrix(r.markedNames(), from, to, reachClasses, func(row, column sim.NodeID) string { return of(row, column).class() })
	}
	v.Matrix.Label = strings.TrimSuffix(v.Said, ".")
	return v
}
