package observe

import (
	"fmt"
	"slices"

	"meshsim/trace"
)

// reception is a copy on its way to a radio.
type reception struct {
	transmitted uint64 // number of the event
	frame       Interval
}

func (i Interval) overlaps(other Interval) bool { return i.Start < other.End && other.Start < i.End }

// expect notes a transmission to the node, and forgets those that have ended.
func (n *radioNode) expect(e *trace.Event) {
	n.incoming = slices.DeleteFunc(n.incoming, func(in reception) bool { return in.frame.End < e.T })
	n.incoming = append(n.incoming, reception{e.Seq, Interval{e.Start, e.Arrive}})
}

// checkFrame checks a frame against the earlier ones of its node.
func (r *Radios) checkFrame(e *trace.Event, n *radioNode, frame Interval) {
	r.Evaluations++
	if frame.Start < n.latest.End {
		r.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s starts a frame at %v, but its previous frame ends at %v", r.NodeNames[e.Node], frame.Start, n.latest.End)
		})
	}
	if r.cfg.PerHour == 0 {
		return
	}
	if used := n.allowance.add(frame); used > r.cfg.PerHour {
		r.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s sends for %v in the hour before %v; the duty cycle allows %v", r.NodeNames[e.Node], used, frame.End, r.cfg.PerHour)
		})
	}
}

// checkReception checks an event by which a node may be handling a copy from its radio. By then
// the node can have committed one more frame, such as the acknowledgement.
func (r *Radios) checkReception(e *trace.Event) {
	n := &r.nodes[e.Node]
	i := slices.IndexFunc(n.incoming, func(in reception) bool { return in.transmitted == e.Cause })
	if i < 0 {
		return
	}
	frame := n.incoming[i].frame
	n.incoming = slices.Delete(n.incoming, i, i+1)
	r.Evaluations++
	if frame.overlaps(n.latest) || frame.overlaps(n.previous) {
		r.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s receives envelope %s, although it was sending during its frame (%v to %v)", r.NodeNames[e.Node], e.ID, frame.Start, frame.End)
		})
	}
}
