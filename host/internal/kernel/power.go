//go:build linux && amd64

package kernel

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
)

// outcome is what a power failure leaves of the unsynced changes.
type outcome struct {
	entries int // of the journal that survive
	files   []fileOutcome
}

type fileOutcome struct {
	*inode
	newSize int64
	shrinks bool   // its truncations survive
	lost    []span // the ranges that get their durable content back
}

// LosePower discards some of the changes that were not synced, and describes them. The seed decides which.
// weak says that the outcome is one that ext4 rules out; the argument ext4 prevents those. No kernel may be using the disk.
func (d *Disk) LosePower(seed uint64, ext4 bool) (undone []string, weak bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	o := d.drawOutcome(rand.New(rand.NewPCG(seed, 0)))
	allowed, weak := d.restrictToExt4(o)
	if ext4 {
		o, weak = allowed, false
	}
	var names []string
	for _, e := range slices.Backward(d.journal[o.entries:]) {
		names = append(names, e.describe())
		for _, c := range slices.Backward(e.undo) {
			c.apply()
		}
	}
	slices.Reverse(names)
	losses := map[*inode]string{}
	for _, f := range o.files {
		d.bytes += f.newSize - f.size
		losses[f.inode] = f.apply()
	}
	d.syncs = nil
	d.commit()
	d.walk(func(name string, n *inode) {
		if loss := losses[n]; loss != "" {
			undone = append(undone, fmt.Sprintf("changes to %q: %s", name, loss))
		}
	})
	return append(undone, names...), weak
}

func (d *Disk) drawOutcome(random *rand.Rand) outcome {
	o := outcome{entries: []int{0, len(d.journal), random.IntN(len(d.journal) + 1)}[random.IntN(3)]}
	for _, n := range d.inodes {
		if !n.isDir() {
			o.files = append(o.files, n.drawOutcome(random))
		}
	}
	return o
}

// drawOutcome keeps none, some or all of the changes since the last sync, with equal probability.
func (n *inode) drawOutcome(random *rand.Rand) fileOutcome {
	n.findStores(n.checkpoints[0])
	f := fileOutcome{inode: n, newSize: n.size, shrinks: true}
	switch old := n.checkpoints[0]; random.IntN(3) {
	case 0:
		f.newSize, f.shrinks, f.lost = old.size, false, []span{wholeFile}
	case 1:
		for _, page := range slices.Sorted(maps.Keys(old.pages)) {
			if random.IntN(2) == 0 {
				f.lost = append(f.lost, span{page, page + pageSize})
			}
		}
		if random.IntN(2) == 0 {
			f.lost = append(f.lost, span{old.lastWrite.cut(random), old.lastWrite.to})
		}
		f.newSize = span{old.shortest, n.size}.cut(random)
	}
	return f
}

// cut returns a random point at which the writing of the range may have stopped.
func (s span) cut(random *rand.Rand) int64 {
	at := s.from + random.Int64N(s.to-s.from+1)
	return max(at&^(sectorSize-1), s.from)
}

// apply makes the outcome the durable state of its file. It describes the loss, or returns "" if there is none.
func (f fileOutcome) apply() string {
	size, end, sectors := f.size, f.checkpoints[0].size, f.loseAbandoned()
	if f.shrinks {
		end = f.checkpoints[0].shortest
	}
	f.setSize(f.newSize)
	for _, s := range f.lost {
		sectors += f.restore(span{s.from, min(s.to, end)})
	}
	f.endSync(f.beginSync(wholeFile))
	switch {
	case size == f.size && sectors == 0:
		return ""
	case size == f.size:
		return fmt.Sprintf("old content in %d of its sectors", sectors)
	case sectors == 0:
		return fmt.Sprintf("its size is %d instead of %d", f.size, size)
	}
	return fmt.Sprintf("its size is %d instead of %d, with old content in %d of its sectors", f.size, size, sectors)
}

// describe names the change. All later ones must have been undone, since they may have moved its directory.
func (e journalEntry) describe() string {
	name := func(i int) string { return path.Join(e.undo[i].dir.path(), e.undo[i].name) }
	switch {
	case len(e.undo) > 1:
		return fmt.Sprintf("the rename of %q to %q at %v", name(1), name(0), e.at)
	case e.undo[0].to == nil:
		return fmt.Sprintf("the creation of %q at %v", name(0), e.at)
	}
	return fmt.Sprintf("the removal of %q at %v", name(0), e.at)
}
