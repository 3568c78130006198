package report

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// outages are the times at which links and nodes are down.
type outages struct {
	axis   axis
	since  map[pair]time.Duration
	failed map[pair]bool // a fault, rather than the end of a contact, last took the link down
	seen   []outage      // at the end of some step
	nodes  series        // 1: one was down in this step
	links  series
	falls  map[sim.NodeID]fall
}

// fall is how often a node was down, and when it was first.
type fall struct {
	times    int
	from, to time.Duration
}

// outage is a link, or a node without a second one, that is down at the ends of the
// steps from … until − 1, counted from 1.
type outage struct {
	pair
	from, until int
	failed      bool // see outages
}

// newOutages begins with the links that are down at the start, for which a run has no event.
func newOutages(a axis, down [][2]int) outages {
	o := outages{axis: a, since: map[pair]time.Duration{}, failed: map[pair]bool{}, falls: map[sim.NodeID]fall{}}
	o.nodes, o.links = make(series, a.n), make(series, a.n)
	for _, l := range down {
		o.since[endsOf(l)] = 0
	}
	return o
}

func (o *outages) emit(e *trace.Event) {
	what := pair{e.Node, sim.NoNode}
	if e.Kind == trace.LinkDown || e.Kind == trace.LinkUp {
		what = either(e.Node, e.Peer)
	}
	if e.Kind != trace.LinkDown && e.Kind != trace.NodeDown {
		o.end(what, time.Duration(e.T))
	} else if _, down := o.since[what]; !down {
		o.since[what], o.failed[what] = time.Duration(e.T), e.Cause != 0
	}
}

// end ends the outage of a link or node, if it is down.
func (o *outages) end(what pair, to time.Duration) {
	from, down := o.since[what]
	if !down {
		return
	}
	delete(o.since, what)
	steps := o.links
	if what.b == sim.NoNode {
		steps = o.nodes
		f := o.falls[what.a]
		if f.times++; f.times == 1 {
			f.from, f.to = from, min(to, o.axis.end)
		}
		o.falls[what.a] = f
	}
	for i := o.axis.at(clock.Time(from)); i <= o.axis.at(clock.Time(to)); i++ {
		steps[i] = 1
	}
	if one := (outage{what, o.axis.after(from), o.axis.after(to), o.failed[what]}); one.from < one.until {
		o.seen = append(o.seen, one)
	}
}

// finish ends what is still down at the end of the run.
func (o *outages) finish(names int, links [][2]int) {
	for i := range names {
		o.end(pair{sim.NodeID(i), sim.NoNode}, o.axis.end+1)
	}
	for _, l := range links {
		o.end(endsOf(l), o.axis.end+1)
	}
}
