package mobility

import (
	"errors"
	"math"
	"slices"

	"meshsim/clock"
)

// Field is a set of nodes with a limited range. A node's number is its index in Tracks.
type Field struct {
	Tracks []Track
	End    clock.Time // the last time of interest

	// Present limits the time in which each node has contacts. It may be nil.
	Present []Span

	// MaxRange is the range of every link, unless Range is set. Range returns the range of one
	// direction of a pair: at most MaxRange, and negative if there is never a link.
	MaxRange int64
	Range    func(from, to int) int64

	// MaxLinks and MaxContacts bound the result. Both count each direction.
	MaxLinks, MaxContacts int
}

// Span is the time Start ≤ t < End.
type Span struct{ Start, End clock.Time }

// Always is the span of a node that never leaves.
var Always = Span{End: clock.Never}

func (f *Field) present(node int) Span {
	if f.Present == nil {
		return Always
	}
	return f.Present[node]
}

// Contact is a time in which To is in range of From: Start ≤ t < End. End is clock.Never if the
// contact outlasts the field's End.
type Contact struct {
	From, To   int32
	Start, End clock.Time
}

// The errors of Field.Contacts.
var (
	ErrLinks    = errors.New("too many links")
	ErrContacts = errors.New("too many contacts")
)

// Contacts returns all contacts that start by the field's End. Those of one link are in order of
// time, and neither overlap nor touch. Their times depend only on the link's range and two tracks.
func (f *Field) Contacts() ([]Contact, error) {
	s := &search{Field: f, latest: map[[2]int32][2]int32{}}
	var moving, resting []int
	for node, tr := range f.Tracks {
		if tr.Moves() || f.present(node) != Always {
			moving = append(moving, node)
		} else {
			resting = append(resting, node)
		}
	}
	s.linkResting(resting)
	if len(moving) > 0 {
		s.follow(append(moving, resting...), len(moving))
	}
	if err := s.err(); err != nil {
		return nil, err
	}
	return s.contacts, nil
}

// search collects the contacts of a field.
type search struct {
	*Field
	contacts []Contact
	links    int
	latest   map[[2]int32][2]int32 // by pair with a moving end and by direction: 1 + index in contacts, or 0
}

func (s *search) err() error {
	switch {
	case s.links > s.MaxLinks:
		return ErrLinks
	case len(s.contacts) > s.MaxContacts:
		return ErrContacts
	}
	return nil
}

func (f *Field) rangeOf(from, to int) float64 {
	if f.Range == nil {
		return float64(f.MaxRange)
	}
	return float64(f.Range(from, to))
}

// reach is MaxRange with a margin for the rounding of positions, and for that in within.
func (f *Field) reach() int64 { return f.MaxRange + f.MaxRange>>40 + 2 }

// linkResting finds the contacts between nodes that never move.
func (s *search) linkResting(nodes []int) {
	points := make([]Point, len(nodes))
	for i, node := range nodes {
		points[i] = s.Tracks[node][0]
	}
	for i, j := range Near(points, s.reach()) {
		apart := points[i].vector().minus(points[j].vector())
		for _, ends := range [...][2]int{{nodes[i], nodes[j]}, {nodes[j], nodes[i]}} {
			if r := s.rangeOf(ends[0], ends[1]); r >= 0 && within(apart, r) {
				s.append(Contact{int32(ends[0]), int32(ends[1]), 0, clock.Never})
				s.links++
			}
		}
		if s.err() != nil {
			return
		}
	}
}

// follow finds the contacts of the moving nodes, which are the first of all nodes. It divides the
// time into windows, and examines only the pairs whose bounding boxes are close in a window. The
// first windows are short, so that a crowd exceeds the limits before its whole movement is examined.
func (s *search) follow(nodes []int, moving int) {
	side, window, settled := s.scale()
	cells, next := newGrid(side), make([]int, len(s.Tracks))
	var boxes []box
	var present []int // the nodes of the boxes
	for from, until := clock.Time(0), clock.Time(-1); until < s.End && s.err() == nil; from = until + 1 {
		if until = from + min(window, window>>12+8*from); until >= settled {
			until = s.End
		}
		boxes, present = boxes[:0], present[:0]
		for _, node := range nodes {
			if span := s.present(node); span.End <= from || span.Start > until {
				continue
			}
			tr := s.Tracks[node]
			for tr.time(next[node]) <= from {
				next[node]++
			}
			// A contact's start is rounded, so the nodes may meet just outside the window.
			boxes, present = append(boxes, tr.bounds(max(from-1, 0), until+1).grow(s.reach())), append(present, node)
		}
		for i, j := range cells.overlaps(boxes, len(present)-(len(nodes)-moving)) { // resting nodes are never absent
			a, b := present[i], present[j]
			s.meet(a, b, next, Span{from, until + 1})
			if s.err() != nil {
				return
			}
		}
	}
}

// meet records the contacts of a pair that start in a window. next has each track's first point after its start.
func (s *search) meet(a, b int, next []int, window Span) {
	forward, back := s.rangeOf(a, b), s.rangeOf(b, a)
	both := Span{max(s.present(a).Start, s.present(b).Start), min(s.present(a).End, s.present(b).End)}
	contact := func(from, to int, start, end clock.Time) Contact {
		if start, end = max(start, both.Start), min(end, both.End); start >= end || start < window.Start || start >= window.End {
			return Contact{}
		}
		return Contact{int32(from), int32(to), start, end}
	}
	eachPiece(s.Tracks[a], s.Tracks[b], next[a], next[b], window.End-1, func(p piece) {
		var found [2]Contact
		start, end := p.contact(forward)
		if forward >= 0 {
			found[0] = contact(a, b, start, end)
		}
		if back != forward {
			start, end = p.contact(back)
		}
		if back >= 0 {
			found[1] = contact(b, a, start, end)
		}
		if found[0].End > 0 || found[1].End > 0 {
			s.add([2]int32{int32(a), int32(b)}, found)
		}
	})
}

// add records a pair's contact in each direction, or extends the latest one if they touch. A
// direction without a contact has the zero value.
func (s *search) add(pair [2]int32, found [2]Contact) {
	before := s.latest[pair]
	latest := before
	for direction, c := range found {
		if c.End > s.End {
			c.End = clock.Never
		}
		switch n := latest[direction]; {
		case c.End == 0:
		case n > 0 && s.contacts[n-1].End == c.Start:
			s.contacts[n-1].End = c.End
		default:
			if n == 0 {
				s.links++
			}
			s.append(c)
			latest[direction] = int32(len(s.contacts))
		}
	}
	if latest != before {
		s.latest[pair] = latest
	}
}

// append doubles the capacity when it runs out. The built-in grows by a quarter, and would copy
// millions of contacts five times over.
func (s *search) append(c Contact) {
	if n := len(s.contacts); n == cap(s.contacts) {
		s.contacts = slices.Grow(s.contacts, n)
	}
	s.contacts = append(s.contacts, c)
}

// scale chooses the side of the grid's cells and the length of a window, which affect only the
// speed of the search. A cell holds a few nodes, and the average node crosses one in a window. No
// node moves between the time settled and End.
func (f *Field) scale() (side int64, window, settled clock.Time) {
	extent, travelled := f.Tracks[0].bounds(0, f.End), 0.0
	for _, tr := range f.Tracks {
		extent = extent.union(tr.bounds(0, f.End))
		for i := 1; i < len(tr) && tr[i-1].T <= f.End; i++ {
			t := min(tr[i].T, f.End)
			if d := tr.position(i, t).minus(tr[i-1].vector()).length(); d > 0 {
				travelled, settled = travelled+d, max(settled, t)
			}
		}
	}
	width, height, n := float64(extent.right-extent.left), float64(extent.top-extent.bottom), float64(len(f.Tracks))
	spacing := max(math.Sqrt(float64(width*height)/n), max(width, height)/n)
	cell := float64(2 * max(spacing, float64(f.reach())))
	return int64(cell), clock.Time(float64(settled) / max(1, travelled/float64(n*cell))), settled
}

// bounds returns a box around the node's positions in the interval from … until.
func (tr Track) bounds(from, until clock.Time) box {
	b := boxAt(tr.At(from)).union(boxAt(tr.At(until)))
	for i := tr.next(from); tr.time(i) <= until; i++ {
		b = b.union(boxAt(tr[i].X, tr[i].Y))
	}
	return b
}
