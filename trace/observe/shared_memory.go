package observe

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// SharedMemory is a sink that follows which nodes hold which records.
type SharedMemory struct {
	limit     int64          // records that a node keeps
	from      clock.Time     // end of the warm-up
	to        clock.Time     // start of the drain
	numbers   map[string]int // of records: the index in published, or −1 for a dishonest author
	published []clock.Time   // when the records of honest authors appeared
	measured  int            // how many of them, from the first, count towards completeness
	nodes     []memoryNode

	// Of running honest nodes.
	up, held int64
	sync     durations // those that are catching up after a start
	lacking  openWork  // for each of the others that lacks a record, when the oldest such appeared
}

// memoryNode is the state of one node.
type memoryNode struct {
	up, dishonest bool

	has      []uint64 // a bit for each record received since the node last lost its state
	received int64    // number of those bits, of measured records
	next     int      // the first record that it lacks

	target int        // records published before its latest start
	since  clock.Time // the first start after which it has not caught up
}

func (n *memoryNode) catchingUp() bool { return n.next < n.target }

func (n *memoryNode) hasRecord(i int) bool { return i/64 < len(n.has) && n.has[i/64]&(1<<(i%64)) != 0 }

// NewSharedMemory returns the sink for a mesh of that many nodes, each of which keeps
// up to limit records.
func NewSharedMemory(nodes int, limit int64) *SharedMemory {
	return &SharedMemory{limit: limit, to: clock.Never, numbers: map[string]int{}, nodes: make([]memoryNode, nodes)}
}

// Reads implements Selective.
func (s *SharedMemory) Reads(k trace.Kind) bool {
	return k == trace.NodeUp || k == trace.NodeDown || k == trace.MemoryUpdated
}

// Emit counts the event.
func (s *SharedMemory) Emit(e *trace.Event) {
	record := -1
	if e.Kind == trace.MemoryUpdated {
		record = s.number(e)
	}
	n := &s.nodes[e.Node]
	if n.dishonest {
		return
	}
	s.count(n, -1)
	switch {
	case e.Kind == trace.NodeUp:
		if !n.catchingUp() { // otherwise the clock keeps running, so that a crash can't hide a slow sync
			n.since = e.T
		}
		if e.Lose >= trace.LoseState {
			*n = memoryNode{since: n.since}
		}
		n.up, n.target = true, len(s.published)
	case e.Kind == trace.NodeDown:
		n.up = false
	case record >= 0 && !n.hasRecord(record):
		s.receive(n, record, e.T)
	}
	s.count(n, +1)
}

// number returns the number of the event's record, and publishes it if it is new. The first
// node to have a record made it, or got it from a program that did.
func (s *SharedMemory) number(e *trace.Event) int {
	i, known := s.numbers[e.Record]
	if known {
		return i
	}
	author := e.Peer
	if author == sim.NoNode {
		author = e.Node
	}
	if s.nodes[author].dishonest {
		s.numbers[e.Record] = -1
		return -1
	}
	i = len(s.published)
	s.numbers[e.Record], s.published = i, append(s.published, e.T)
	if e.T <= s.to || s.published[0] > s.to { // the drain counts only if it has all the records
		s.measured++
	}
	for k := range s.nodes {
		if n := &s.nodes[k]; n.up && n.next == i {
			s.lacking.add(e.T)
		}
	}
	return i
}

func (s *SharedMemory) receive(n *memoryNode, record int, t clock.Time) {
	for len(n.has) <= record/64 {
		n.has = append(n.has, 0)
	}
	n.has[record/64] |= 1 << (record % 64)
	if record < s.measured {
		n.received++
	}
	wasCatchingUp := n.catchingUp()
	for n.hasRecord(n.next) {
		n.next++
	}
	if wasCatchingUp && !n.catchingUp() && t >= s.from {
		s.sync.finished.Add(int64(t.Sub(n.since)))
	}
}

// count adds or subtracts what an honest node contributes to the metrics.
func (s *SharedMemory) count(n *memoryNode, sign int64) {
	if !n.up {
		return
	}
	s.up += sign
	s.held += sign * min(n.received, s.limit)
	switch {
	case n.catchingUp():
		s.sync.open.change(n.since, sign)
	case n.next < len(s.published):
		s.lacking.change(s.published[n.next], sign)
	}
}

// fill updates a summary, except for the latency.
func (s *SharedMemory) fill(m *trace.MemorySummary, grace time.Duration, now clock.Time) {
	m.Records, m.Completeness = int64(len(s.numbers)), trace.Ratio(s.held, int64(s.measured)*s.up)
	m.Behind = s.sync.open.len() + s.lacking.olderThan(grace, now)
}
