package host

import (
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"sync/atomic"

	"meshsim/host/internal/machine"
	"meshsim/host/internal/process"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/hosting/hostrun"
	"meshsim/scenarios/hosting/wire"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// node is the machine of a function host. It lasts for the whole run, while each incarnation has a new Host.
type node struct {
	*machine.Machine
	env  world.NodeEnv
	run  assemble.HostRun
	name string // of the program
	main func(*Host) error

	stored *storedFiles  // nil from a power failure until the program asks for it
	lastOp atomic.Uint64 // of the history; a kill leaves operations pending, so only a power failure resets it
}

func newNode(name string, main func(*Host) error, env world.NodeEnv, run assemble.HostRun) *node {
	n := &node{env: env, run: run, name: name, main: main}
	n.Machine = machine.New(machine.Config{
		Node: hostrun.NodeOf(name, env, run), Start: n.start, Ended: n.ended,
		Locks: n.lockTable(), StuckSites: hostrun.Overruns.Sites,
		Draw: func(key uint64, purpose uint32) uint64 { return n.env.Draws.Draw(sim.Key{N: key}, purpose) },
	})
	return n
}

// lockTable returns the table in which the hosts of the run wait for mutexes, or nil.
func (n *node) lockTable() *process.Locks {
	run, ok := n.run.Peers.(interface{ Shared() *any })
	if !ok {
		return nil
	}
	shared := run.Shared()
	if *shared == nil {
		*shared = new(process.Locks)
	}
	return (*shared).(*process.Locks)
}

func (n *node) start(system *machine.System, incarnation uint64) (value any, main func()) {
	h := &Host{Name: n.env.Names[n.env.Self], Incarnation: int(incarnation), Nodes: slices.Clone(n.env.Names), node: n}
	if n.env.Params != nil {
		h.Params = n.decodeParams
	}
	return system, func() {
		if err := n.main(h); err != nil {
			n.Fail(fmt.Sprintf("the program %s returned an error: %v", n.name, err), nil)
		}
	}
}

func (n *node) ended(powered bool) {
	switch {
	case !powered:
		n.stored = nil
		n.lastOp.Store(0)
	case n.stored != nil:
		n.stored.closeAll()
		n.stored.finishSyncs()
	}
}

// decodeParams is Host.Params.
func (n *node) decodeParams(into any) error {
	n.Queue(wire.Action{Kind: wire.ReadParams})
	return n.env.Params(into)
}

// Handle implements hostrun.Machine. It adds the files in the node's store, which the machine doesn't know.
func (n *node) Handle(in wire.Input) []wire.Action {
	actions := n.Machine.Handle(in)
	if n.run.PrivateDisk || in.Kind != wire.ListState && in.Kind != wire.HashFiles {
		return actions
	}
	stored := n.stored
	if stored == nil {
		stored = mountDisk(n.env.Store, nil)
	}
	for _, name := range slices.Sorted(maps.Keys(stored.names)) {
		data := stored.names[name].data
		file := wire.Action{Kind: wire.File, Name: name, Tag: uint64(len(data))}
		if in.Kind == wire.HashFiles {
			file.Tag = uint64(crc32.ChecksumIEEE(data))
		}
		actions = append(actions, file)
	}
	return actions
}
