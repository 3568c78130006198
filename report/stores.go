package report

import (
	"strings"
	"time"

	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
)

// maxHeld is the largest count of messages that the slider's three digits hold.
const maxHeld = 64*64*64 - 1

// stores counts the messages that nodes hold over time.
type stores struct {
	axis axis
	held map[holding]bool

	// These are changes in each step.
	total  series
	byNode []series // nil if there are too many nodes to draw
}

// holding is a message in the store of a node.
type holding struct {
	node sim.NodeID
	id   trace.EnvelopeID
}

func newStores(a axis, nodes int) *stores {
	s := &stores{axis: a, held: map[holding]bool{}, total: make(series, a.n)}
	if nodes <= mostDrawn {
		for range nodes {
			s.byNode = append(s.byNode, make(series, a.n))
		}
	}
	return s
}

// emit follows the events that package mesh/dtn describes. A store_put is repeated when a transfer
// takes copies along, and the drop of a stored message has no peer.
func (s *stores) emit(e *trace.Event) {
	if e.Kind != trace.StorePut && (e.Kind != trace.EnvelopeDropped || e.Peer != sim.NoNode) {
		return
	}
	h := holding{e.Node, e.ID}
	switch stays := e.Kind == trace.StorePut && e.Copies > 0; {
	case stays && !s.held[h]:
		s.held[h] = true
		s.count(e, 1)
	case !stays && s.held[h]:
		delete(s.held, h)
		s.count(e, -1)
	}
}

func (s *stores) count(e *trace.Event, change int32) {
	step := min(s.axis.after(time.Duration(e.T)), s.axis.n) - 1
	s.total[step] += change
	if s.byNode != nil {
		s.byNode[e.Node][step] += change
	}
}

// coded returns the count of each node at the end of each step, and the largest of the counts.
func (s *stores) coded() (steps []string, peak int32) {
	held := make([]int32, len(s.byNode))
	for step := range s.axis.n {
		var b strings.Builder
		for node := range held {
			held[node] += s.byNode[node][step]
			peak = max(peak, held[node])
			coded(&b, 3, min(int(held[node]), maxHeld))
		}
		steps = append(steps, strings.TrimRight(b.String(), "A"))
	}
	return steps, peak
}

// track plots the contents of all stores on an axis up to top.
func (s *stores) track(top int64) track {
	held := s.total.running()
	p := countPlot("soft", held, top, human.Count(int64(held[s.axis.n-1]))+" at the end")
	return track{Name: "Stored messages", Note: "counted at each holder", Plot: p}
}
