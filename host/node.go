package host

import (
	"log/slog"
	"strings"
	"sync"
	"time"

	"meshsim/clock"
	"meshsim/host/internal/kernel"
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
// A node lasts for the whole run, while each incarnation of its program has a new Host and process.
type node struct {
	env   world.NodeEnv
	run   build.HostRun
	name  string // of the program
	main  func(*Host) error
	epoch time.Duration // the date at time 0, relative to process.Epoch

	machine
	incarnations uint64       // of the program so far
	disk         *kernel.Disk // nil until the first start, and if the files are real
	notes        kernel.Notes

	mu      sync.Mutex // guards the fields below, which the program's goroutines write
	actions []func(*mesh.Context)
	failure string
	stack   []byte // of the failure
}

// machine is the state that a power failure destroys.
type machine struct {
	process *process.Process // nil while the node is down
	running bool             // the process runs the program; after a kill, it only serves the network
	kernel  *kernel.Kernel
	network *sockets.Stack
	stored  *storedFiles  // nil until the program asks for it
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
		n.boot(c, in.Tag, in.Command == nil)
	case in.Kind == mesh.Do && in.Command.Kind == mesh.KillProgram && n.running:
		n.spawn(c, false)
	case in.Kind == mesh.Do && in.Command.Kind == mesh.RestartProgram && !n.running && n.process != nil:
		n.spawn(c, true)
	case in.Kind == mesh.Timer && in.Tag == n.tag:
		n.due = process.Never
		n.step(c, nil)
	}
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

// Notes implements build.NotingHost.
func (n *node) Notes() map[string]string { return n.notes.All() }
