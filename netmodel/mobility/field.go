package mobility

import (
	"errors"
	"math"

	"meshsim/clock"
)

// Field is a set of nodes with a limited range. A node's number is its index in Tracks.
type Field struct {
	Tracks []Track
	End    clock.Time // the last time of interest

	// MaxRange is the range of every link, unless Range is set. Range returns the range of one
	// direction of a pair: at most MaxRange, and negative if there is never a link.
	MaxRange int64
	Range    func(from, to int) int64

	// MaxLinks and MaxContacts bound the result. Both count each direction.
	MaxLinks, MaxContacts int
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
	s := &search{Field: f, latest: map[[2]int32]int{}}
	var moving, resting []int
	for node, tr := range f.Tracks {
		if tr.Moves() {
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
	latest   map[[2]int32]int // index in contacts, for links with a moving end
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
				s.contacts, s.links = append(s.contacts, Contact{int32(ends[0]), int32(ends[1]), 0, clock.Never}), s.links+1
			}
		}
		if s.err() != nil {
			return
		}
	}
}

// follow finds the contacts of the moving nodes, which are the first of all nodes. It divides the
// time into windows, and examines only the pairs whose bounding boxes are close in a window.
func (s *search) follow(nodes []int, moving int) {
	side, window, settled := s.scale()
	cells, boxes, next := newGrid(side), make([]box, len(nodes)), make([]int, len(nodes))
	for from, until := clock.Time(0), clock.Time(-1); until < s.End && s.err() == nil; from = until + 1 {
		if until = from + window; until >= settled {
			until = s.End
		}
		for i, node := range nodes {
			tr := s.Tracks[node]
			for tr.time(next[i]) <= from {
				next[i]++
			}
			// A contact's start is rounded, so the nodes may meet just outside the window.
			boxes[i] = tr.bounds(max(from-1, 0), until+1).grow(s.reach())
		}
		for i, j := range cells.overlaps(boxes, moving) {
			a, b := nodes[i], nodes[j]
			forward, back := s.rangeOf(a, b), s.rangeOf(b, a)
			eachPiece(s.Tracks[a], s.Tracks[b], next[i], next[j], until, func(p piece) {
				start, end := p.contact(forward)
				if forward >= 0 && start < end && from <= start && start <= until {
					s.add(a, b, start, end)
				}
				if back != forward {
					start, end = p.contact(back)
				}
				if back >= 0 && start < end && from <= start && start <= until {
					s.add(b, a, start, end)
				}
			})
			if s.err() != nil {
				return
			}
		}
	}
}

// add records a contact, or extends the link's latest one if they touch.
func (s *search) add(from, to int, start, end clock.Time) {
	if end > s.End {
		end = clock.Never
	}
	link := [2]int32{int32(from), int32(to)}
	at, known := s.latest[link]
	if known && s.contacts[at].End == start {
		s.contacts[at].End = end
		return
	}
	if !known {
		s.links++
	}
	s.latest[link] = len(s.contacts)
	s.contacts = append(s.contacts, Contact{link[0], link[1], start, end})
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
