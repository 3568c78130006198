//go:build linux && amd64

package kernel

import (
	"slices"
	"time"
)

// commitInterval is the default of ext4's mount option commit.
const commitInterval = 5 * time.Second

// restrictToExt4 adds the changes that ext4 would have kept too. It leaves an outcome that ext4 allows as it is, so
// a run that has only such outcomes is the same on both kinds of disk.
func (d *Disk) restrictToExt4(o outcome) (_ outcome, changed bool) {
	last, links := d.committed, linkChanges{}
	for _, e := range d.journal[o.entries:] {
		links.replace(e.done, e.undo)
	}
	if o.entries > 0 {
		last = max(last, d.journal[o.entries-1].number)
	}
	survives := func(s stamp) bool { return s.number > 0 && (s.number <= last || d.now-s.at > commitInterval) }
	for before := -1; before != o.entries; { // an entry may reveal a file whose size implies more entries
		for _, f := range o.files {
			if links.visible(f.inode) {
				last = max(last, f.lastResize())
			}
		}
		for before = o.entries; o.entries < len(d.journal) && survives(d.journal[o.entries].stamp); o.entries++ {
			links.replace(d.journal[o.entries].undo, d.journal[o.entries].done)
			changed = true
		}
	}
	o.files = slices.Clone(o.files)
	for i := range o.files {
		f := &o.files[i]
		if !links.visible(f.inode) {
			continue
		}
		old := f.checkpoints[0]
		if !f.shrinks && survives(old.shrunk) {
			f.newSize, f.shrinks, changed = old.shortest, true, true
		}
		if f.newSize < old.flushedSize && survives(old.flushed) {
			f.newSize, changed = old.flushedSize, true
		}
	}
	return o, changed
}

// linkChanges counts the names that inodes gain or lose in an outcome.
type linkChanges map[*inode]int

func (l linkChanges) visible(n *inode) bool { return n.links+l[n] > 0 }

func (l linkChanges) replace(from, to []dirChange) {
	for i := range from {
		l[from[i].to]--
		l[to[i].to]++
	}
}

// lastResize returns the number of the last change of size that the outcome certainly keeps, or 0.
func (f fileOutcome) lastResize() (number int) {
	old := f.checkpoints[0]
	if f.shrinks {
		number = old.shrunk.number
	}
	if f.newSize > old.size {
		number = max(number, old.grown.number)
	}
	return number
}
