package report

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/internal/text/scale"
	"meshsim/trace"
	"meshsim/trace/sendqueue"
)

// queues holds the peaks of the sessions' send queues in each step.
type queues struct {
	*sendqueue.Tracker
	axis    axis
	current map[pair]int32 // depths of the queues that are not empty
	depth   series         // of the deepest queue, up to the latest change
	wait    []float64      // longest wait that ended in the step, in ms

	deepest, longest sendqueue.Change

	seq     uint64 // of the latest event
	partial bool   // events are missing, so a queue may seem never to drain
}

func newQueues(a axis, m Mesh) *queues {
	q := &queues{axis: a, current: map[pair]int32{}, wait: make([]float64, a.n)}
	q.Tracker = sendqueue.NewTracker(len(m.Names), m.SessionMTU, q.onChange)
	return q
}

func (q *queues) emit(e *trace.Event) {
	q.partial = q.partial || e.Seq > q.seq+1
	q.seq = max(q.seq, e.Seq)
	if !q.partial {
		q.Emit(e)
	}
}

func (q *queues) onChange(c *sendqueue.Change) {
	step, ends := q.axis.at(c.T), pair{c.Node, c.Peer}
	q.extendTo(step)
	q.current[ends] = int32(c.Depth)
	if c.Depth == 0 {
		delete(q.current, ends)
	}
	q.depth[step] = max(q.depth[step], int32(c.Depth))
	q.wait[step] = max(q.wait[step], float64(c.Wait())/float64(time.Millisecond))
	if c.Depth > q.deepest.Depth {
		q.deepest = *c
	}
	if c.Wait() > q.longest.Wait() {
		q.longest = *c
	}
}

// extendTo starts the steps up to the given one at the current depth.
func (q *queues) extendTo(step int) {
	for len(q.depth) <= step {
		q.depth = append(q.depth, slices.Max(slices.AppendSeq([]int32{0}, maps.Values(q.current))))
	}
}

// finish extends the depths to the end of the run, which may precede the end of the axis.
func (q *queues) finish(end time.Duration) {
	q.Flush()
	q.extendTo(min(q.axis.n, q.axis.after(end)) - 1)
	q.depth = append(q.depth, make(series, q.axis.n-len(q.depth))...)
}

func (r *Run) queueTracks(s *scales) []track {
	q := r.queues
	peak := func(value string, c *sendqueue.Change) string {
		if c.Kind == "" {
			return "none"
		}
		return "at most " + value + ", from " + r.mesh.Names[c.Node] + " to " + r.mesh.Names[c.Peer]
	}
	depth := countPlot("soft", q.depth, s.queueDepth, peak(human.Count(q.deepest.Depth)+" waiting", &q.deepest))
	top := cmp.Or(s.queueWait, 1)
	wait := &plot{
		Columns: r.axis.n, Height: countHeight, Layers: []layer{{"soft", area(q.wait, top, countHeight)}},
		Label: peak(scale.Moment(q.longest.Wait()), &q.longest),
	}
	wait.fractionalAxis(top, "")
	caveat := ""
	if q.Guessed {
		caveat = " (estimated)"
	}
	return []track{
		{Name: "Send queue", Note: "peak depth, messages" + caveat, Plot: depth},
		{Name: "Wait in send queue", Note: "longest, ms" + caveat, Plot: wait},
	}
}
