package host

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"meshsim/host/internal/kernel"
	"meshsim/internal/hosting/hostrun"
	"meshsim/internal/results/logline"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// fileFaults applies crash points and the fault disk to a node's file operations. It implements kernel.Faults.
type fileFaults struct {
	node *node

	mu       sync.Mutex
	current  []world.FileFault
	counts   map[netmodel.FaultID]int // the operations that each fault has counted
	used     []kernel.Operation       // in the run so far
	crashing bool                     // this incarnation has reached a crash point
}

// update prepares the next step.
func (f *fileFaults) update() {
	if n := f.node; n.run.Disks != nil {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.current = append(f.current[:0], n.run.Disks.FileFaultsOf(n.env.Self)...)
	}
}

// CrashesBefore implements kernel.Faults.
func (f *fileFaults) CrashesBefore(op kernel.Operation, file func() string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !slices.Contains(f.used, op) {
		f.used = append(f.used, op)
		f.node.queue(hostrun.Action{Kind: hostrun.FileOperation, Name: string(op)})
	}
	for _, fault := range f.current {
		point, ok := fault.Effect.(world.CrashPoint)
		if !ok || f.crashing || f.counts[fault.ID] == 0 && point.Before != string(op) {
			continue
		}
		f.counts[fault.ID]++
		if f.counts[fault.ID] > point.Skip {
			f.crashing = true
			f.record(fault, fmt.Sprintf("crashes just before it can %s %q", op, file()))
		}
	}
	return f.crashing
}

// Suffers implements kernel.Faults.
func (f *fileFaults) Suffers(effect kernel.Effect, file func() string) (delay time.Duration, suffers bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	env := &f.node.env
	for i, fault := range f.current {
		disk, ok := fault.Effect.(world.DiskFault)
		if !ok || disk.Effect != string(effect) {
			continue
		}
		f.counts[fault.ID]++
		// The key omits the fault's id, which changes when shrinking removes another fault.
		key := sim.Key{N: uint64(env.Now()) + uint64(f.counts[fault.ID])<<32 + uint64(i)<<56}
		if env.Draws.Draw(key, drawDiskFault)%uint64(disk.OneIn) == 0 {
			f.record(fault, fmt.Sprintf("gets the disk fault %s on %q", effect, file()))
			return min(disk.Delay, fault.Until.Sub(env.Now())), true
		}
	}
	return 0, false
}

func (f *fileFaults) record(fault world.FileFault, text string) {
	f.node.queue(logAction(logline.Line{Level: logline.FaultLevel, Message: kernel.Caller() + " " + text}))
	f.node.queue(hostrun.Action{Kind: hostrun.FileFault, Tag: uint64(fault.ID)})
}
