//go:build meshsim_host

package sockets_test

import (
	"net"
	"runtime/debug"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/scenarios/hosting/wire"
)

const latency = 10 * time.Millisecond

// network joins the hosts n0 and n1 by a link with a fixed latency.
type network struct {
	t      *testing.T
	now    time.Duration
	hosts  [2]*testHost
	flying []packet
	sent   []packet
	starts uint64

	drop func(packet) bool
}

type testHost struct {
	stack   *sockets.Stack
	process *process.Process
	next    time.Duration
}

type packet struct {
	arrival  time.Duration
	from, to wire.NodeID
	protocol string
	data     []byte
}

func newNetwork(t *testing.T) *network {
	n := &network{t: t}
	n.restart(0)
	n.restart(1)
	return n
}

// restart replaces a host by a new incarnation.
func (n *network) restart(self wire.NodeID) {
	if old := n.hosts[self]; old != nil {
		old.process.Kill()
	}
	n.starts++
	h := &testHost{next: process.Never}
	h.stack = sockets.New(sockets.Config{Self: self, Names: []string{"n0", "n1"}, Incarnation: n.starts,
		Send: func(to wire.NodeID, protocol string, data []byte, _ wire.Scope) {
			p := packet{n.now + latency, self, to, protocol, data}
			n.sent = append(n.sent, p)
			if n.drop == nil || !n.drop(p) {
				n.flying = append(n.flying, p)
			}
		}})
	h.process = process.New(n.starts, h.stack, func(v any) { n.t.Errorf("panic: %v\n%s", v, debug.Stack()) })
	n.t.Cleanup(func() { h.process.Kill() })
	n.hosts[self] = h
}

// start runs f in a host until it blocks.
func (n *network) start(host wire.NodeID, f func()) {
	h := n.hosts[host]
	h.next = h.process.Step(n.now, n.now, f)
}

// run runs f in a host, and advances time until f returns.
func (n *network) run(host wire.NodeID, f func()) {
	n.t.Helper()
	done, limit := false, n.now+time.Hour
	n.start(host, func() { f(); done = true })
	for !done {
		first := wire.NodeID(0)
		if n.hosts[1].next < n.hosts[0].next {
			first = 1
		}
		if len(n.flying) > 0 && n.flying[0].arrival <= n.hosts[first].next {
			p := n.flying[0]
			n.now, n.flying = p.arrival, n.flying[1:]
			n.start(p.to, func() { n.hosts[p.to].stack.Receive(p.from, p.protocol, p.data, 0) })
			continue
		}
		require.Less(n.t, n.hosts[first].next, limit, "the function did not return")
		n.now = max(n.now, n.hosts[first].next)
		n.start(first, nil)
	}
}

// serve handles each connection to port 80 of n0.
func (n *network) serve(handle func(*net.TCPConn)) {
	n.start(0, func() {
		l := must(net.ListenTCP("tcp", &net.TCPAddr{Port: 80}))
		for {
			go handle(must(l.AcceptTCP()))
		}
	})
}

func dial() *net.TCPConn { return must(net.Dial("tcp", "n0:80")).(*net.TCPConn) }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func errOf[T any](_ T, err error) error { return err }
