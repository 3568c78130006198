// Package hostrun connects the simulator to the machine that runs a host's program. The two exchange only
// data, so the machine can be in this process or in another one; see package isolate.
package hostrun

import (
	"sync/atomic"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/scenarios/build"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// Machine runs the program of one node, for a whole run.
type Machine interface {
	// Handle runs the program until it blocks. The result is valid until the next call.
	Handle(Input) []Action
	// Close frees what outlives a power failure.
	Close()
}

// Started says that a host program has started in this process, and may have changed package-level variables.
var Started atomic.Bool

// Capturer is a set of host programs whose packets can be shown as real IP packets, as host.Programs is.
type Capturer interface {
	NewCapture() func(*mesh.Envelope) []byte
}

// InputKind is the kind of an Input.
type InputKind uint8

const (
	Boot           InputKind = iota // the machine and its program start; Tag counts the starts
	BootIdle                        // likewise, but the program stays down
	PowerOff                        // the machine stops
	KillProgram                     // the program ends, and the machine stays up
	RestartProgram                  // the program starts again after that
	Timer                           // a Wake with this Tag is due
	Receive                         // a packet arrives
	Resume                          // another host has asked for a step, with Nudge
	ListBlocked                     // the run has ended, and wants to know where the goroutines are
	ListState                       // the run is being inspected, and wants the files and sockets
	HashFiles                       // the run has ended, and wants a hash of each file
)

// Input is something that happens to a machine.
type Input struct {
	Kind InputKind
	Now  clock.Time // on the node's wall clock
	Tag  uint64

	From     sim.NodeID
	Protocol string
	Packet   []byte
}

// ActionKind is the kind of an Action.
type ActionKind uint8

const (
	Send       ActionKind = iota // send the packet Data of the protocol Name to To, which may be sim.Everyone
	Wake                         // set a timer with Tag, after Wait
	Event                        // record a program event of the type Name, with Text as its detail
	Report                       // set the number Name to Value
	Note                         // list the call Name in the summary, as Text
	ReadParams                   // the program has read its params
	Nudge                        // step the host To, or all hosts for sim.Everyone
	Stalled                      // the fault stall has put a goroutine to sleep
	Blocked                      // a goroutine has waited at Text for the reason Name, for the time Wait
	Fail                         // end the run because of Text; Data is the stack
	File                         // the disk has the file Name; Tag is its size, or its hash for HashFiles
	Overran                      // the watchdog has stopped the program at the site Text; Fail follows
	Socket                       // the socket that Text describes is open

	FileOperation // the program makes its first file operation of the kind Name
	FileFault     // the fault with the id Tag has affected a file operation
)

// Action is something that a machine asks of the simulator.
type Action struct {
	Kind       ActionKind
	To         sim.NodeID
	Name, Text string
	Data       []byte
	Value      float64
	Wait       time.Duration
	Tag        uint64
}

// PacketTypes are the message types of hosts' packets.
var PacketTypes = []string{"UDP", "TCP"}

// Host is the protocol that drives a machine. The built-in router carries its packets.
type Host struct {
	Machine Machine

	env     world.NodeEnv
	run     build.HostRun
	notes   map[string]string
	failure Action

	fileOperations []string
	overran        bool
}

// New returns the host of a node.
func New(m Machine, env world.NodeEnv, run build.HostRun) *Host {
	return &Host{Machine: m, env: env, run: run, notes: map[string]string{}}
}

// Types implements mesh.Protocol.
func (*Host) Types() []string { return PacketTypes }

// Take implements mesh.Protocol.
func (h *Host) Take(c *mesh.Context, e *mesh.Envelope, _ sim.NodeID) trace.Reason {
	packet, ok := mesh.BytesOf(e.Payload)
	if !ok {
		return trace.UnknownType
	}
	h.step(c, Input{Kind: Receive, Now: c.Now, From: e.Origin, Protocol: e.Type, Packet: packet})
	return trace.NoReason
}

var commands = map[mesh.CommandKind]InputKind{mesh.KillProgram: KillProgram, mesh.RestartProgram: RestartProgram, mesh.ResumeProgram: Resume}

// Tell implements mesh.Protocol.
func (h *Host) Tell(c *mesh.Context, in *mesh.Input) {
	var kind InputKind
	switch known := true; {
	case in.Kind == mesh.Start && in.Command == nil:
		kind = Boot
	case in.Kind == mesh.Start:
		kind = BootIdle
	case in.Kind == mesh.Timer:
		kind = Timer
	case in.Kind != mesh.Do:
		return
	default:
		if kind, known = commands[in.Command.Kind]; !known {
			return
		}
	}
	h.step(c, Input{Kind: kind, Now: c.Now, Tag: in.Tag})
}

// Kill implements build.Host. A machine that loses power can only nudge, which needs no context.
func (h *Host) Kill() { h.step(nil, Input{Kind: PowerOff}) }

func (h *Host) step(c *mesh.Context, in Input) {
	for _, a := range h.Machine.Handle(in) {
		switch a.Kind {
		case Send:
			if a.To == sim.Everyone {
				c.SendToNeighbours(a.Name, mesh.NewBytes(a.Data))
			} else {
				c.Send(a.Name, mesh.NewBytes(a.Data), a.To)
			}
		case Wake:
			c.Wake(a.Wait, a.Tag)
		case Event:
			c.Tell(trace.Event{Kind: trace.ProgramEvent, Peer: sim.NoNode, Payload: trace.Payload{What: a.Name, Detail: a.Text}})
		case Report:
			c.Report(a.Name, a.Value)
		case Note:
			h.notes[a.Name] = a.Text
		case ReadParams:
			_ = h.env.Params.Decode(&struct{}{}) // the attempt counts as reading them
		case Nudge:
			h.run.Peers.Nudge(a.To)
		case Stalled:
			h.run.Peers.Stalled(h.env.Self)
		case FileOperation:
			h.fileOperations = append(h.fileOperations, a.Name)
		case FileFault:
			h.run.Disks.FileFaultApplied(h.env.Self, netmodel.FaultID(a.Tag))
		case Overran:
			h.overran = true
			Overruns.Add(a.Text)
		case Fail:
			h.failure = a
			c.Outbox().Halt(a.Text)
		}
	}
}

// Failure implements build.Host.
func (h *Host) Failure() (cause string, stack []byte) { return h.failure.Text, h.failure.Data }

// Blocked lists the goroutines of the program.
func (h *Host) Blocked() (all []build.BlockedGoroutine) {
	for _, a := range h.Machine.Handle(Input{Kind: ListBlocked}) {
		if a.Kind == Blocked {
			all = append(all, build.BlockedGoroutine{Node: h.env.Names[h.env.Self], Reason: a.Name, Where: a.Text, For: a.Wait})
		}
	}
	return all
}

// State lists the files and sockets of the machine.
func (h *Host) State() (s build.HostState) {
	for _, a := range h.Machine.Handle(Input{Kind: ListState}) {
		switch a.Kind {
		case File:
			s.Files = append(s.Files, world.File{Name: a.Name, Bytes: int64(a.Tag)})
		case Socket:
			s.Sockets = append(s.Sockets, a.Text)
		}
	}
	return s
}

// FileHashes returns a hash of each file of the machine.
func (h *Host) FileHashes() map[string]uint64 {
	hashes := map[string]uint64{}
	for _, a := range h.Machine.Handle(Input{Kind: HashFiles}) {
		hashes[a.Name] = a.Tag
	}
	return hashes
}

// Overran reports whether the watchdog has stopped the program.
func (h *Host) Overran() bool { return h.overran }

// Notes lists the calls of the program that the simulation doesn't cover.
func (h *Host) Notes() map[string]string { return h.notes }

// FileOperations lists the kinds of operations with which the program has changed its private disk.
func (h *Host) FileOperations() []string { return h.fileOperations }

// Close implements io.Closer.
func (h *Host) Close() error {
	h.Machine.Close()
	return nil
}
