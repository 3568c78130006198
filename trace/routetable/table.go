// Package routetable holds the next hops that nodes have reported, for the check and the explanation of loops.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
package routetable

import (
	"slices"

	"meshsim/sim"
)

// Change is a node's new route to a destination.
type Change struct {
	Node, Destination sim.NodeID
	Next              sim.NodeID // NoNode if the route was removed
}

// Table holds the next hops of all nodes. Its memory grows with the square of the nodes that report routes.
type Table struct {
	Malformed      int64 // the number of reports that could not be read
	FirstMalformed error

	// Ignores reports whether a node's custom events say nothing about its next hops. It may be nil.
	Ignores func(sim.NodeID) bool

	names  []string
	ids    map[string]sim.NodeID
	rows   [][]entry // by node and destination; nil before a node's first report
	custom []bool    // by node; see MarkCustom

	latest    Change
	latestSeq uint64
}

type entry struct {
	next       sim.NodeID
	isReported bool
}

// New returns an empty table for the nodes with these ids.
func New(names []string) *Table {
	t := &Table{names: names, ids: make(map[string]sim.NodeID, len(names)), rows: make([][]entry, len(names))}
	t.custom = make([]bool, len(names))
	for id, name := range names {
		t.ids[name] = sim.NodeID(id)
	}
	return t
}

// Has reports whether a number is that of a node.
func (t *Table) Has(node sim.NodeID) bool { return node >= 0 && int(node) < len(t.names) }

// Set records the change that event seq reports. It must have come from Parse, or passed Validate.
func (t *Table) Set(seq uint64, c Change) {
	if t.rows[c.Node] == nil {
		t.rows[c.Node] = make([]entry, len(t.names))
	}
	t.rows[c.Node][c.Destination] = entry{next: c.Next, isReported: true}
	t.latest, t.latestSeq = c, seq
}

// ChangeOf returns the latest change, if event seq has made it.
func (t *Table) ChangeOf(seq uint64) (Change, bool) { return t.latest, seq != 0 && seq == t.latestSeq }

// Forget removes a node's routes.
func (t *Table) Forget(node sim.NodeID) { clear(t.rows[node]) }

// MarkCustom notes that a node reports its routes with custom events. Any others come from the strategy that
// it has replaced, so the first call removes them.
func (t *Table) MarkCustom(node sim.NodeID) {
	if !t.custom[node] {
		t.custom[node] = true
		t.Forget(node)
	}
}

// IsCustom reports whether MarkCustom was called for a node.
func (t *Table) IsCustom(node sim.NodeID) bool { return t.custom[node] }

// AnyCustom reports whether MarkCustom was called for any node.
func (t *Table) AnyCustom() bool { return slices.Contains(t.custom, true) }

// IsReported reports whether a node has said anything about a destination since its routes were last forgotten.
func (t *Table) IsReported(node, destination sim.NodeID) bool {
	return t.Has(node) && t.Has(destination) && t.rows[node] != nil && t.rows[node][destination].isReported
}

// Next returns a node's next hop to a destination, or NoNode.
func (t *Table) Next(node, destination sim.NodeID) sim.NodeID {
	if node == destination || !t.IsReported(node, destination) {
		return sim.NoNode
	}
	return t.rows[node][destination].next
}

// Loop returns the loop that the next hops from a node lead into, or nil. Its first member is also its last.
func (t *Table) Loop(from, destination sim.NodeID) []sim.NodeID {
	at := from
	for range t.names { // nearly all routes end, and this walk allocates nothing
		if at = t.Next(at, destination); at == sim.NoNode {
			return nil
		}
	}
	return FindLoop(from, func(node sim.NodeID) sim.NodeID { return t.Next(node, destination) })
}

// FindLoop is Table.Loop for any source of next hops, which returns NoNode where a route ends.
func FindLoop(from sim.NodeID, next func(sim.NodeID) sim.NodeID) []sim.NodeID {
	var path []sim.NodeID
	for at := from; at != sim.NoNode; at = next(at) {
		if first := slices.Index(path, at); first >= 0 {
			return append(path[first:], at)
		}
		path = append(path, at)
	}
	return nil
}

// Holder lets a public type share its table by embedding, which adds nothing to its API.
type Holder struct{ table *Table }

// Hold returns the holder of a table.
func Hold(t *Table) Holder { return Holder{t} }

func (h Holder) routeTable() *Table { return h.table }

// Of returns the table whose Holder v embeds, or nil.
func Of(v any) *Table {
	if h, ok := v.(interface{ routeTable() *Table }); ok {
		return h.routeTable()
	}
	return nil
}
