package host

import (
	"fmt"
	"time"

	"meshsim/internal/results/logline"
	"meshsim/sim"
)

// maxUndone bounds the changes that the log lists for one power failure.
const maxUndone = 10

// advanceDisk lets time pass on the private disk, if it has power.
func (n *node) advanceDisk() {
	if n.disk != nil && n.process != nil {
		n.disk.Advance(time.Duration(n.env.Now()))
	}
}

// finishSyncs completes the syncs that a kill has interrupted.
func (n *node) finishSyncs() {
	if n.disk != nil {
		n.disk.FinishSyncs()
	}
	if n.stored != nil {
		n.stored.finishSyncs()
	}
}

// losePower applies the power failure before a start to the private disk, and logs what it undid.
func (n *node) losePower(start uint64) {
	log := func(level, message string) { n.queue(logAction(logline.Line{Level: level, Message: message})) }
	undone, weak := n.disk.LosePower(n.env.Draws.Draw(sim.Key{N: start}, drawDisk), n.run.Ext4)
	if len(undone) > maxUndone+1 {
		undone = append(undone[:maxUndone], fmt.Sprintf("%d more changes", len(undone)-maxUndone))
	}
	for _, change := range undone {
		log(logline.UndoneLevel, change)
	}
	if weak {
		log(logline.WeakDiskLevel, "ext4 with its default options would have kept more")
	}
}

// device returns the number of the private disk. Libraries track open files by device and inode in package-level
// variables, which hosts, incarnations and perhaps runs share.
func (n *node) device() uint64 {
	ofSeed := n.env.Draws.Draw(sim.Key{}, drawDevice) >> 33
	return ofSeed<<32 + uint64(n.env.Self)<<16 + n.incarnations
}
