package mesh

import (
	"slices"

	"meshsim/sim"
	"meshsim/trace"
)

// SeenStore stores which envelopes the nodes of a run have seen. Nodes can't see each
// other's entries; they share one table, by envelope, only because it is faster: an
// envelope in flight is looked up at one node after the other, so its row stays in the
// processor's cache, whereas a table per node would be read at a random place at every
// visit.
//
// A row lives as long as any node remembers its id. It takes 24 bytes, and 6 to 12
// more in the index. In a run of more than 64 nodes it takes 64 more, plus a set
// once more than fewNodes nodes have seen it.
type SeenStore struct {
	rows      []*[seenChunk]seenRow // in chunks, so that growing copies nothing
	rowCount  uint32                // used or not
	freeRows  []uint32              // to be reused
	index     trace.IDIndex
	unindexed bool // no id was searched yet; see AssumeUniqueIDs

	// With more than 64 nodes, the exact nodes of each row:
	lists []*[seenChunk]nodeList // by row
	sets  trace.SetPool          // for rows with many nodes

	owners []*SeenSet // by node
	large  bool       // there are more than 64
}

// seenRow says which nodes remember an id.
type seenRow struct {
	id       trace.EnvelopeID
	nodeBits uint64 // a bit for each node, by the lowest bits of its number; 0: the row is unused
}

// bit returns the bit of a node in nodeBits.
func bit(node sim.NodeID) uint64 { return 1 << (uint(node) % 64) }

// nodeList is the exact set of nodes in a row.
type nodeList struct {
	count uint32               // number of nodes
	set   int32                // their number in sets, or −1: they are in few
	few   [fewNodes]sim.NodeID // the first count elements are valid
}

const (
	seenChunk = 1 << 8
	fewNodes  = 14 // fills a cache line
)

func (m *SeenStore) row(at uint32) *seenRow { return &m.rows[at/seenChunk][at%seenChunk] }

func (m *SeenStore) nodes(at uint32) *nodeList { return &m.lists[at/seenChunk][at%seenChunk] }

// NewSeenStore returns the store for a run with this many nodes.
func NewSeenStore(nodes int) *SeenStore {
	return &SeenStore{
		index: trace.NewIDIndex(), owners: make([]*SeenSet, nodes), large: nodes > 64, sets: trace.NewSetPool(nodes),
	}
}

// AssumeUniqueIDs tells a new store that no envelope is created with the id of an earlier one.
// Copies carry the number of their row, so the store then needs no index until one comes without.
func (m *SeenStore) AssumeUniqueIDs() { m.unindexed = true }

// noRow means that an id has no row.
const noRow = ^uint32(0)

// hinted returns the row at which the envelope's id was found last, if it is still
// there, or nil.
func (m *SeenStore) hinted(e *Envelope) *seenRow {
	if int(e.row/seenChunk) < len(m.rows) {
		if r := m.row(e.row); r.holds(&e.ID) {
			return r
		}
	}
	return nil
}

// search returns the row of an envelope's id, or nil, and stores its index in the
// envelope.
func (m *SeenStore) search(e *Envelope) *seenRow {
	if m.unindexed {
		m.unindexed = false
		m.reindex()
	}
	hash := uint32(e.ID.Hash())
	at, found := m.index.Find(hash, func(at uint32) bool { return m.row(at).holds(&e.ID) })
	if !found {
		e.row = noRow
		return nil
	}
	e.row = at
	return m.row(at)
}

func (r *seenRow) holds(id *trace.EnvelopeID) bool { return r.id == *id && r.nodeBits != 0 }

// add adds a node to a row that does not contain it.
func (m *SeenStore) add(node sim.NodeID, at uint32) {
	if m.large {
		m.addNode(node, m.nodes(at))
	}
	m.row(at).nodeBits |= bit(node)
}

// remove removes a node from a row that contains it. Bits that nodes share stay set
// until the row is empty.
func (m *SeenStore) remove(node sim.NodeID, at uint32) {
	r := m.row(at)
	if !m.large {
		r.nodeBits &^= bit(node)
	} else if m.removeNode(node, m.nodes(at)) {
		r.nodeBits = 0
	}
	if r.nodeBits == 0 {
		m.freeRows = append(m.freeRows, at)
	}
}

// has reports whether a row with the bit of a node really contains the node. With up to
// 64 nodes no bit is shared.
func (m *SeenStore) has(node sim.NodeID, at uint32) bool {
	if !m.large {
		return true
	}
	l := m.nodes(at)
	if l.set >= 0 {
		return m.sets.Has(l.set, uint32(node))
	}
	return slices.Contains(l.few[:l.count], node)
}

// addNode adds a node that is not in the list.
func (m *SeenStore) addNode(node sim.NodeID, l *nodeList) {
	if l.set < 0 && l.count == fewNodes {
		l.set = m.sets.Lend()
		for _, other := range l.few {
			m.sets.Add(l.set, uint32(other))
		}
	}
	if l.set < 0 {
		l.few[l.count] = node
	} else {
		m.sets.Add(l.set, uint32(node))
	}
	l.count++
}

// removeNode removes a node that is in the list, and reports whether the list is empty
// now.
func (m *SeenStore) removeNode(node sim.NodeID, l *nodeList) bool {
	l.count--
	if l.set >= 0 {
		m.sets.Remove(l.set, uint32(node))
	} else {
		l.few[slices.Index(l.few[:], node)] = l.few[l.count]
	}
	if l.count == 0 && l.set >= 0 {
		m.sets.Return(l.set)
	}
	return l.count == 0
}

// addRow creates an empty row for the id of an envelope, which must have none.
func (m *SeenStore) addRow(e *Envelope) {
	var at uint32
	if n := len(m.freeRows); n > 0 {
		at, m.freeRows = m.freeRows[n-1], m.freeRows[:n-1]
	} else {
		if at = m.rowCount; at%seenChunk == 0 {
			m.rows = append(m.rows, new([seenChunk]seenRow))
			if m.large {
				m.lists = append(m.lists, new([seenChunk]nodeList))
			}
		}
		m.rowCount++
	}
	*m.row(at) = seenRow{id: e.ID}
	if m.large {
		*m.nodes(at) = nodeList{set: -1}
	}
	if e.row = at; m.unindexed {
		return
	}
	if m.index.Full() {
		m.reindex()
	}
	m.index.Add(uint32(e.ID.Hash()), at)
}

// reindex rebuilds the index. It goes through the rows in the order of memory, because
// going by slot would wait for memory at each row.
func (m *SeenStore) reindex() {
	m.index.Reset(int(m.rowCount) - len(m.freeRows))
	for at := range m.rowCount {
		if r := m.row(at); r.nodeBits != 0 {
			m.index.Add(uint32(r.id.Hash()), at)
		}
	}
}
