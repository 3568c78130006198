package host

import (
	"fmt"
	"runtime/debug"
	"slices"

	"meshsim/host/internal/kernel"
	"meshsim/host/internal/process"
	"meshsim/host/internal/sockets"
	"meshsim/internal/hosting/hostrun"
	"meshsim/sim"
)

// The purposes of a node's random draws.
const (
	drawProgram = iota
	drawIdle    // for the process that serves the network after a kill
	drawDisk
	drawStall
	drawDevice
	drawDiskFault
)

// diskKey is set in the node's store while it has a private disk. A crash that erases the store erases the disk.
const diskKey = "host.disk/private"

// system is what a process finds through the runtime.
type system struct {
	*sockets.Stack
	*kernel.Kernel
}

// boot starts the machine for the given time, and its program unless that is being kept down.
func (n *node) boot(number uint64, withProgram bool) {
	n.powerOff()
	n.lastOp.Store(0)
	env := &n.env
	if n.run.Strict && !kernel.Intercepts {
		n.fail("strict = true needs linux/amd64; elsewhere, system calls are real", nil)
		withProgram = false
	}
	if n.run.PrivateDisk {
		if err := n.recoverDisk(number); err != nil {
			n.fail(err.Error(), nil)
			withProgram = false
		}
	}
	n.network = sockets.New(sockets.Config{Self: env.Self, Names: env.Names, Incarnation: number, MTU: int(n.run.MTU), Send: n.send})
	n.started, n.incarnations = env.Monotonic(), max(n.incarnations, number-1) // a pause may have swallowed a start
	if process.Sharing() {                                                     // a shared timer needs one time scale for all hosts
		n.started = 0
	}
	n.spawn(withProgram)
}

// recoverDisk leaves the private disk as the power failure before a start has left it.
func (n *node) recoverDisk(number uint64) (err error) {
	if _, kept := n.env.Store.Get(diskKey); kept {
		n.losePower(number)
		return nil
	}
	n.Close()
	n.env.Store.Set(diskKey, []byte{1})
	n.disk, err = kernel.NewDisk()
	return err
}

// spawn replaces the process by a new one, with or without the program.
func (n *node) spawn(withProgram bool) {
	env, inherits, draw := &n.env, n.process != nil, uint32(drawIdle)
	n.endProcess()
	n.finishSyncs()
	if n.running, n.due = withProgram, process.Never; withProgram {
		n.incarnations, draw = n.incarnations+1, drawProgram
	}
	n.fileFaults.crashing = false
	name := env.Names[env.Self]
	n.kernel = kernel.New(kernel.Config{
		Name: name, Node: int(env.Self), Incarnation: n.incarnations, Disk: n.disk, Device: n.device(), Notes: &n.notes,
		Faults: &n.fileFaults, Strict: n.run.Strict,
	})
	n.process = process.New(env.Draws.Draw(sim.Key{N: n.incarnations}, draw), &system{n.network, n.kernel}, func(p any) {
		n.fail(fmt.Sprint("panic: ", p), debug.Stack())
	})
	n.process.SetNode(int(env.Self))
	n.process.StuckSites = hostrun.Overruns.Sites()
	n.process.Join(n.lockTable(), &scheduleLog{node: n, yielded: map[uintptr]bool{}})
	n.process.Label = fmt.Sprintf("the program %s on node %s (scenario %q, seed %d)", n.name, name, n.run.Scenario, n.run.Seed)
	h := &Host{Name: name, Incarnation: int(n.incarnations), Nodes: slices.Clone(env.Names), node: n}
	if env.Params != nil {
		h.Params = n.decodeParams
	}
	n.step(func() {
		if inherits {
			n.network.CloseAll()
		}
		if !withProgram {
			return
		}
		if err := n.main(h); err != nil {
			n.fail(fmt.Sprintf("the program %s returned an error: %v", n.name, err), nil)
		}
	})
}

func (n *node) endProcess() {
	if n.process == nil {
		return
	}
	if orphans := n.process.Kill(); orphans {
		n.queue(hostrun.Action{Kind: hostrun.Nudge, To: sim.Everyone})
	}
	if n.kernel.Exit(); n.stored != nil {
		n.stored.closeAll()
	}
}

func (n *node) powerOff() {
	n.advanceDisk()
	n.endProcess()
	n.machine = machine{}
}

// Close implements hostrun.Machine. It frees the private disk.
func (n *node) Close() {
	if n.disk != nil {
		n.disk.Close()
		n.disk = nil
	}
}
