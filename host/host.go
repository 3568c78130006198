package host

import (
	"cmp"
	"fmt"
	"net/netip"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"meshsim/host/internal/machine"
	"meshsim/host/internal/sockets"
	"meshsim/mesh"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/world"
)

// Host is a program's view of its node, from a start to the next crash. Its methods may be called
// from any goroutine of the program.
type Host struct {
	Name        string       // the node's id, which is also its host name
	Incarnation int          // 1 at the first start; each restart adds 1
	Nodes       []string     // the ids of all nodes, including this one and those without a program
	Params      world.Params // from the scenario; read them with Params.Decode

	node *node

	mount sync.Once
	disk  *Disk
}

// Addr returns the IPv4 address of a node. An unknown name fails the run.
func (h *Host) Addr(name string) netip.Addr {
	names := h.node.env.Names
	id := slices.Index(names, name)
	if id < 0 {
		h.Failf("Host.Addr: there is no node %q; allowed: one of Host.Nodes, such as %s", name, strings.Join(names[:min(3, len(names))], ", "))
	}
	return sockets.Addr(wire.NodeID(id))
}

// Addr6 returns the global IPv6 address of a node. An unknown name fails the run.
func (h *Host) Addr6(name string) netip.Addr { return sockets.ToIPv6(h.Addr(name)) }

// Report sets a number that expectations read as program('n1').NAME. A crash does not clear it.
func (h *Host) Report(name string, value float64) {
	h.record(func(o *mesh.Outbox) { o.Report(name, value) })
}

// Event adds an event of kind program to the trace, with the detail as JSON. It is part of the
// digest, and custom invariants can read it.
func (h *Host) Event(eventType string, detail any) {
	h.record(func(o *mesh.Outbox) { o.Event(eventType, detail) })
}

// Failf fails the run with a message and the caller's stack. It does not return. Unlike a panic,
// the failure can't be recovered, so Failf also works in an HTTP handler.
func (h *Host) Failf(format string, args ...any) {
	h.node.Fail(cmp.Or(fmt.Sprintf(format, args...), "Host.Failf was called"), debug.Stack())
	select {}
}

// Call records that a client invokes an operation, such as Call("put", "k", 1). The scenario's
// [history] table checks that the operations of all nodes are linearizable. Arguments and
// results are compared as JSON.
//
// The operation stays pending until Return or Fail, and may take effect at any time after its
// call or never. After a timeout, call neither.
func (h *Host) Call(op string, args ...any) *Op {
	id := h.node.lastOp.Add(1)
	h.record(func(o *mesh.Outbox) { o.Call(id, op, args...) })
	return &Op{h, id}
}

// Op is a pending operation in the history.
type Op struct {
	host *Host
	id   uint64
}

// Return records that the operation took effect, and its result, or nil if it has none.
func (op *Op) Return(result any) { op.host.record(func(o *mesh.Outbox) { o.Return(op.id, result) }) }

// Fail records that the operation did not take effect and never will.
func (op *Op) Fail() { op.host.record(func(o *mesh.Outbox) { o.Fail(op.id) }) }

// record queues the events and reports that write produces. It calls write at once, because the
// program may change the values before the step ends. An invalid value fails the run even if the
// program recovers from panics.
func (h *Host) record(write func(*mesh.Outbox)) {
	defer func() {
		if p := recover(); p != nil {
			h.Failf("%v", p)
		}
	}()
	for _, a := range hostrun.Recorded(write) {
		if a.Kind == wire.Report {
			a.Tag = machine.Origin()
		}
		h.node.Queue(a)
	}
}
