package mesh

import "meshsim/trace"

// Call records that a client at this node invokes an operation, such as Call(7, "put", "k", 1).
// The scenario's [history] table, or package scenarios/history, checks that the operations of all
// nodes are linearizable. Arguments and results are compared as JSON.
//
// id must differ from those of this node's pending operations, unless the node has crashed since
// their calls. An operation stays pending until Return or Fail, and may take effect at any time
// after its call or never. So record nothing after a timeout.
func (o *Outbox) Call(id uint64, op string, args ...any) {
	o.Event(trace.HistoryCall, trace.HistoryEntry{ID: id, Op: op, Args: args})
}

// Return records that an operation took effect, and its result: nil if it has none.
func (o *Outbox) Return(id uint64, result any) {
	o.Event(trace.HistoryReturn, trace.HistoryEntry{ID: id, Result: result})
}

// Fail records that an operation did not take effect and never will.
func (o *Outbox) Fail(id uint64) { o.Event(trace.HistoryFail, trace.HistoryEntry{ID: id}) }

// Call is Outbox.Call for a protocol.
func (c *Context) Call(id uint64, op string, args ...any) { c.out.Call(id, op, args...) }

// Return is Outbox.Return for a protocol.
func (c *Context) Return(id uint64, result any) { c.out.Return(id, result) }

// Fail is Outbox.Fail for a protocol.
func (c *Context) Fail(id uint64) { c.out.Fail(id) }
