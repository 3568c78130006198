package host

import (
	"encoding/json"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"meshsim/clock"
	"meshsim/host/internal/kernel"
	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/internal/hosting/hostrun"
	"meshsim/internal/results/logline"
	"meshsim/scenarios/build"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// maxWait bounds the simulator's timers, so that a very long sleep can't overflow the clock.
const maxWait = 1000 * time.Hour

// node is the hostrun.Machine that steps a host's goroutines. A node lasts for the whole run, while each
// incarnation of its program has a new Host and process.
type node struct {
	env   world.NodeEnv
	run   build.HostRun
	name  string // of the program
	main  func(*Host) error
	epoch time.Duration // the date at time 0, relative to process.Epoch
	now   clock.Time    // of the current input

	machine
	incarnations uint64       // of the program so far
	disk         *kernel.Disk // nil until the first start, and if the files are real
	notes        kernel.Notes
	fileFaults   fileFaults
	stall        world.Stall // of the current step
	stallEnd     clock.Time
	stallDraws   *rand.Rand    // nil until the first stall
	lastOp       atomic.Uint64 // of the history; a kill leaves operations pending, so only a start resets it

	mu      sync.Mutex // guards the fields below, which the program's goroutines write
	actions []hostrun.Action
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

// Handle implements hostrun.Machine.
func (n *node) Handle(in hostrun.Input) []hostrun.Action {
	n.now, n.actions = in.Now, n.actions[:0]
	switch up := n.process != nil; {
	case in.Kind == hostrun.Boot, in.Kind == hostrun.BootIdle:
		n.boot(in.Tag, in.Kind == hostrun.Boot)
	case in.Kind == hostrun.PowerOff:
		n.powerOff() // a shared goroutine may act once more, too late
		n.actions = slices.DeleteFunc(n.actions, func(a hostrun.Action) bool { return a.Kind != hostrun.Nudge })
	case in.Kind == hostrun.ListState: // the files outlast a crash
		n.listState()
	case in.Kind == hostrun.HashFiles:
		n.hashFiles()
	case !up: // the program has failed
	case in.Kind == hostrun.Receive:
		network := n.network
		n.step(func() { network.Receive(in.From, in.Protocol, in.Packet) })
	case in.Kind == hostrun.Timer && in.Tag == n.tag:
		n.due = process.Never
		n.step(nil)
	case in.Kind == hostrun.ListBlocked:
		n.listBlocked()
	case in.Kind == hostrun.Resume:
		n.step(nil)
	case in.Kind == hostrun.KillProgram && n.running, in.Kind == hostrun.RestartProgram && !n.running:
		n.spawn(!n.running)
	}
	return n.actions
}

// step runs f, if it is not nil, and the goroutines until all are blocked.
func (n *node) step(f func()) {
	now := n.env.Monotonic().Sub(n.started)
	n.applyStall()
	n.advanceDisk()
	n.fileFaults.update()
	next := n.process.Step(now, n.epoch+time.Duration(n.now), f)
	if overrun := n.process.Overrun(); overrun != nil {
		n.abandon(overrun)
	} else {
		for other, ok := n.process.Disturbed(); ok; other, ok = n.process.Disturbed() {
			n.queue(hostrun.Action{Kind: hostrun.Nudge, To: sim.NodeID(other)})
		}
	}

	n.mu.Lock()
	failure, stack := n.failure, n.stack
	n.mu.Unlock()
	switch {
	case failure != "":
		n.powerOff()
		// The log line puts the failure into the digest, so that a replay notices when it is gone.
		summary, _, _ := strings.Cut(failure, "\n")
		n.actions = append(n.actions, logAction(logline.Line{Level: slog.LevelError.String(), Message: stableText(summary)}),
			hostrun.Action{Kind: hostrun.Fail, Text: failure, Data: stack})
	case next < n.due:
		wait := min(max(next-now, 1), maxWait)
		n.due, n.tag = now+wait, n.tag+1
		n.queue(hostrun.Action{Kind: hostrun.Wake, Wait: wait, Tag: n.tag})
	}
}

// queue adds an action to the result of the current input.
func (n *node) queue(a hostrun.Action) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.failure == "" { // the trace ends at the failure, although other goroutines finish the step
		n.actions = append(n.actions, a)
	}
}

func logAction(line logline.Line) hostrun.Action {
	text, _ := json.Marshal(line) // it has only strings
	return hostrun.Action{Kind: hostrun.Event, Name: logline.EventType, Text: string(text)}
}

// send queues a packet of the network stack.
func (n *node) send(to sim.NodeID, protocol string, packet []byte) {
	n.queue(hostrun.Action{Kind: hostrun.Send, To: to, Name: protocol, Data: packet})
}

// note queues a call that the simulation doesn't cover, for the summary.
func (n *node) note(call, text string) {
	n.queue(hostrun.Action{Kind: hostrun.Note, Name: call, Text: text})
}

// decodeParams is Host.Params.
func (n *node) decodeParams(into any) error {
	n.queue(hostrun.Action{Kind: hostrun.ReadParams})
	return n.env.Params(into)
}

// fail ends the run after the current step. The first failure counts.
func (n *node) fail(cause string, stack []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.failure == "" {
		n.failure, n.stack = cause, stack
	}
}
