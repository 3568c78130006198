//go:build linux && amd64

package kernel

import (
	"encoding/binary"
	"hash/crc64"
	"maps"
	"path"
	"slices"
)

// walk visits every file and directory with its absolute path, in a fixed order.
func (d *Disk) walk(visit func(name string, n *inode)) {
	for dirs := []*inode{d.root}; len(dirs) > 0; dirs = dirs[1:] {
		for _, name := range slices.Sorted(maps.Keys(dirs[0].children)) {
			n := dirs[0].children[name]
			if n.isDir() {
				dirs = append(dirs, n)
			}
			visit(path.Join(dirs[0].path(), name), n)
		}
	}
}

func mapFiles[T any](d *Disk, f func(*inode) T) map[string]T {
	d.mu.Lock()
	defer d.mu.Unlock()
	values := map[string]T{}
	d.walk(func(name string, n *inode) {
		if !n.isDir() {
			values[name] = f(n)
		}
	})
	return values
}

// Sizes returns the size of each file, by its absolute path.
func (d *Disk) Sizes() map[string]int64 { return mapFiles(d, func(n *inode) int64 { return n.size }) }

// Hashes returns a hash of each file's content, by its absolute path.
func (d *Disk) Hashes() map[string]uint64 {
	table := crc64.MakeTable(crc64.ECMA)
	return mapFiles(d, func(n *inode) uint64 {
		sum := crc64.Checksum(binary.AppendVarint(nil, n.size), table)
		for page, data := range n.nonzeroPages {
			sum = crc64.Update(sum, table, binary.AppendVarint(nil, page))
			sum = crc64.Update(sum, table, data)
		}
		return sum
	})
}
