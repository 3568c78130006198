package host

import (
	"fmt"
	"log/slog"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"time"

	"meshsim/clock"
	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/internal/logline"
	"meshsim/mesh"
	"meshsim/scenarios/build"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// maxWait bounds the simulator's timers, so that a very long sleep can't overflow the clock.
const maxWait = 1000 * time.Hour

// node is the protocol that steps a host's goroutines. The built-in router carries their packets.
// A node lasts for the whole run, while each incarnation has a new Host and process.
type node struct {
	env   world.NodeEnv
	run   build.HostRun
	name  string // of the program
	main  func(*Host) error
	epoch time.Duration // the date at time 0, relative to process.Epoch

	incarnation

	mu      sync.Mutex // guards the fields below, which the program's goroutines write
	actions []func(*mesh.Context)
	failure string
	stack   []byte // of the failure
}

// incarnation is the state that a crash destroys.
type incarnation struct {
	process *process.Process // nil while the node is down
	network *sockets.Stack
	started clock.Time    // on the node's monotonic clock
	due     time.Duration // when the current timer fires, since started
	tag     uint64        // of the current timer; timers with older tags are ignored
}

// Types implements mesh.Protocol.
func (*node) Types() []string { return []string{"UDP", "TCP"} }

// Take implements mesh.Protocol.
func (n *node) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	packet, ok := mesh.BytesOf(e.Payload)
	if !ok {
		return trace.UnknownType
	}
	network, from, protocol := n.network, e.Origin, e.Type
	n.step(c, func() { network.Receive(from, protocol, packet) })
	return trace.NoReason
}

// Tell implements mesh.Protocol.
func (n *node) Tell(c *mesh.Context, in *mesh.Input) {
	switch {
	case in.Kind == mesh.Start:
		n.start(c, in.Tag)
	case in.Kind == mesh.Timer && in.Tag == n.tag:
		n.due = process.Never
		n.step(c, nil)
	}
}

// start calls the program in a new process.
func (n *node) start(c *mesh.Context, number uint64) {
	n.Kill()
	env := &n.env
	n.network = sockets.New(sockets.Config{Self: env.Self, Names: env.Names, Incarnation: number, Send: n.send})
	n.started, n.due = env.Monotonic(), process.Never
	n.process = process.New(env.Draws.Draw(sim.Key{N: number}, 0), n.network, func(p any) {
		n.fail(fmt.Sprint("panic: ", p), debug.Stack())
	})
	n.process.Label = fmt.Sprintf("the program %s on node %s (scenario %q, seed %d)", n.name, env.Names[env.Self], n.run.Scenario, n.run.Seed)
	h := &Host{Name: env.Names[env.Self], Incarnation: int(number), Nodes: slices.Clone(env.Names), Params: env.Params, node: n}
	n.step(c, func() {
		if err := n.main(h); err != nil {
			n.fail(fmt.Sprintf("the program %s returned an error: %v", n.name, err), nil)
		}
	})
}

// step runs f, if it is not nil, and the goroutines until all are blocked. It then performs their
// actions.
func (n *node) step(c *mesh.Context, f func()) {
	if n.process == nil { // the program has failed
		return
	}
	now := n.env.Monotonic().Sub(n.started)
	next := n.process.Step(now, n.epoch+time.Duration(c.Now), f)

	n.mu.Lock()
	actions, failure := n.actions, n.failure
	n.actions = nil
	n.mu.Unlock()
	for _, act := range actions {
		act(c)
	}
	switch {
	case failure != "":
		n.Kill()
		// The log line puts the failure into the digest, so that a replay notices when it is gone.
		summary, _, _ := strings.Cut(failure, "\n")
		c.Outbox().Event(logline.EventType, logline.Line{Level: slog.LevelError.String(), Message: stableText(summary)})
		c.Outbox().Halt(failure)
	case next < n.due:
		wait := min(max(next-now, 1), maxWait)
		n.due, n.tag = now+wait, n.tag+1
		c.Wake(wait, n.tag)
	}
}

// queue adds an action for the end of the current step. The program's goroutines never use the
// Context themselves, so that the simulator's code runs outside their process.
func (n *node) queue(act func(*mesh.Context)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.failure == "" { // the trace ends at the failure, although other goroutines finish the step
		n.actions = append(n.actions, act)
	}
}

// send queues a packet of the network stack.
func (n *node) send(to sim.NodeID, protocol string, packet []byte) {
	n.queue(func(c *mesh.Context) { c.Send(protocol, mesh.NewBytes(packet), to) })
}

// fail ends the run after the current step. The first failure counts.
func (n *node) fail(cause string, stack []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.failure == "" {
		n.failure, n.stack = cause, stack
	}
}

// Failure implements build.Host.
func (n *node) Failure() (cause string, stack []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.failure, n.stack
}

// Kill implements build.Host.
func (n *node) Kill() {
	if n.process != nil {
		n.process.Kill()
	}
	n.incarnation = incarnation{}
}
