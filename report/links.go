package report

import (
	"time"

	"meshsim/trace"
)

// links is what each link carried and lost, both directions together.
type links struct {
	axis  axis
	ends  [][2]int
	of    map[pair]int32
	all   []link
	drawn bool // and so is their traffic over time

	dots     [][]dot // by step, copies that are under way at its end
	underWay series  // how many there are

	carried, gone series // by all links
	timed         bool   // the series of all links are kept
}

type link struct {
	carried int64 // copies, without those that a wire made itself
	lost    int64
	offered int64 // all that it was to carry, refused copies included

	carry, gone, offer series // over time, if the mesh is drawn
}

// dot is a copy on a link: how far from the link's first end to the other.
type dot struct {
	link  int32
	place float64
}

// mostDots bounds the copies that are drawn at one moment.
const mostDots = 150

func newLinks(a axis, m Mesh) links {
	l := links{axis: a, ends: m.Links, of: make(map[pair]int32, len(m.Links)), all: make([]link, len(m.Links)), drawn: len(m.Links) <= mostDrawn, dots: make([][]dot, a.n), underWay: make(series, a.n)}
	l.carried, l.gone, l.timed = make(series, a.n), make(series, a.n), l.drawn || m.Field != nil
	for i, e := range m.Links {
		l.of[endsOf(e)] = int32(i)
		if l.drawn {
			l.all[i].carry, l.all[i].gone, l.all[i].offer = make(series, a.n), make(series, a.n), make(series, a.n)
		}
	}
	return l
}

func (l *links) transmitted(e *trace.Event) {
	i, known := l.of[either(e.Node, e.Peer)]
	if !known {
		return
	}
	one := &l.all[i]
	one.offered++
	if e.Copy == 0 {
		one.carried++
	}
	step := l.axis.at(e.T)
	if l.timed {
		l.carried[step]++
		l.travels(i, e)
	}
	if l.drawn {
		one.carry[step]++
		one.offer[step]++
	}
}

// travels notes where a copy is at the end of each step that it is under way.
func (l *links) travels(i int32, e *trace.Event) {
	start, arrive := time.Duration(e.Start), time.Duration(e.Arrive)
	first := (start + l.axis.step - 1) / l.axis.step
	for at := max(1, first); at*l.axis.step < arrive && int(at) <= l.axis.n; at++ {
		step := int(at) - 1
		l.underWay[step]++
		if len(l.dots[step]) == mostDots {
			continue
		}
		place := float64(at*l.axis.step-start) / float64(arrive-start)
		if int(e.Node) != l.ends[i][0] {
			place = 1 - place
		}
		l.dots[step] = append(l.dots[step], dot{i, place})
	}
}

// missed counts a failed try of a radio frame that will be tried again. The last try ends in a drop.
func (l *links) missed(e *trace.Event) {
	if e.LeavesLink() {
		l.lose(e, false)
	}
}

func (l *links) dropped(e *trace.Event) {
	if e.Layer == trace.Wire {
		l.lose(e, e.Node == e.Path[len(e.Path)-1] && !e.ByReceiver())
	}
}

// lose counts a loss. A refused copy never left its node, and has no transmission.
func (l *links) lose(e *trace.Event, refused bool) {
	i, known := l.of[either(e.Node, e.Peer)]
	if !known {
		return
	}
	one, step := &l.all[i], l.axis.at(e.T)
	one.lost++
	if l.timed {
		l.gone[step]++
	}
	if refused {
		one.offered++
	}
	if l.drawn {
		one.gone[step]++
		if refused {
			one.offer[step]++
		}
	}
}
