package adaptive

import (
	"container/list"

	"meshsim/mesh"
	"meshsim/sim"
)

// maxFlows limits the flows for which a node keeps estimates.
const maxFlows = 4096

// flowID identifies a flow. The origin's signature covers both ends, so no other node can add
// packets to a flow and spoil its estimates.
type flowID struct{ origin, destination sim.NodeID }

func flowOf(e *mesh.Envelope) flowID { return flowID{e.Origin, e.Destination} }

type flow struct {
	id        flowID
	estimates []estimate // by neighbour index
}

// flowTable holds the most recently used flows. The zero value is empty.
type flowTable struct {
	byID    map[flowID]*list.Element
	recent  list.List // of *flow, most recently used first
	changed []flowID  // those that the current step has scored or evicted
}

// find returns a flow, or nil. It doesn't count as a use.
func (t *flowTable) find(id flowID) *flow {
	if e := t.byID[id]; e != nil {
		return e.Value.(*flow)
	}
	return nil
}

// use returns a flow, and creates it if necessary.
func (t *flowTable) use(id flowID, neighbours int) *flow {
	if e := t.byID[id]; e != nil {
		t.recent.MoveToFront(e)
		return e.Value.(*flow)
	}
	if t.byID == nil {
		t.byID = map[flowID]*list.Element{}
	}
	if len(t.byID) == maxFlows {
		oldest := t.recent.Remove(t.recent.Back()).(*flow).id
		delete(t.byID, oldest)
		t.changed = append(t.changed, oldest)
	}
	f := &flow{id, make([]estimate, neighbours)}
	t.byID[id] = t.recent.PushFront(f)
	return f
}

// score adds a score to a flow's estimate for a neighbour.
func (r *Routing) score(f *flow, neighbour sim.NodeID, score int64) {
	f.estimates[r.index(neighbour)].add(score)
	r.flows.changed = append(r.flows.changed, f.id)
}

// The scores of a packet that was sent to a neighbour. Later acknowledgements of a flooded packet
// score less than the first one, so that the fastest path wins among reliable ones.
const (
	scoreFirst   = 1 << 20
	scoreLater   = scoreFirst / 2
	scoreTimeout = 0
)

// estimate is the reliability of a neighbour for a flow: the exponentially weighted mean of its
// scores, which begin with one timeout. The zero value is an untried neighbour.
type estimate struct {
	sum, weight           int64
	acknowledged, expired int64 // packets, for inspection
}

func (s *estimate) add(score int64) {
	s.sum = s.sum*4/5 + score
	s.weight = max(s.weight, scoreFirst)*4/5 + scoreFirst
	if score == scoreTimeout {
		s.expired++
	} else {
		s.acknowledged++
	}
}

func (s *estimate) value() sim.Ratio { return sim.Share(s.sum, max(s.weight, 1)) }
