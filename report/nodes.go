package report

import (
	"meshsim/sim"
	"meshsim/trace"
)

// nodes is what happened at each node.
type nodes struct {
	axis  axis
	all   []node
	drawn bool // over time too
}

type node struct {
	sent, arrived, received int64 // messages: its own, of these, others'
	passedOn, dropped       int64 // copies
	busy, failed            series
}

func newNodes(a axis, n int) nodes {
	out := nodes{axis: a, all: make([]node, n), drawn: n <= mostDrawn}
	for i := range out.all {
		if out.drawn {
			out.all[i].busy, out.all[i].failed = make(series, a.n), make(series, a.n)
		}
	}
	return out
}

func (n *nodes) forwarded(e *trace.Event) {
	one := &n.all[e.Node]
	one.passedOn++
	if n.drawn {
		one.busy[n.axis.at(e.T)]++
	}
}

func (n *nodes) dropped(e *trace.Event) {
	one := &n.all[e.Node]
	one.dropped++
	if n.drawn {
		one.failed[n.axis.at(e.T)]++
	}
}

// received counts a message that came for the node.
func (n *nodes) received(at, from sim.NodeID, step int) {
	n.all[at].received++
	n.all[from].arrived++
	if n.drawn {
		n.all[at].busy[step]++
	}
}

// dropKind is a reason and who dropped for it.
type dropKind struct {
	reason trace.Reason
	layer  trace.Layer
}

// drops counts copies by why they ended, over time.
type drops struct {
	axis axis
	by   map[dropKind]series
}

func (d *drops) dropped(e *trace.Event) {
	kind := dropKind{e.Reason, e.Layer}
	if d.by[kind] == nil {
		d.by[kind] = make(series, d.axis.n)
	}
	d.by[kind][d.axis.at(e.T)]++
}
