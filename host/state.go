package host

import (
	"hash/crc32"
	"maps"
	"slices"

	"meshsim/host/internal/kernel"
	"meshsim/internal/hosting/hostrun"
)

// listState adds an action for each file on the simulated disk, and for each open socket. Unlike the
// program's actions, they also count after a failure.
func (n *node) listState() {
	listFiles(n, (*kernel.Disk).Sizes, func(data []byte) int64 { return int64(len(data)) })
	if n.network != nil {
		for _, text := range n.network.Describe() {
			n.actions = append(n.actions, hostrun.Action{Kind: hostrun.Socket, Text: text})
		}
	}
}

// hashFiles adds an action with the hash of each file on the simulated disk.
func (n *node) hashFiles() {
	listFiles(n, (*kernel.Disk).Hashes, func(data []byte) uint64 { return uint64(crc32.ChecksumIEEE(data)) })
}

// listFiles adds an action with a number for each file, which is on a private disk or in the node's store.
func listFiles[T int64 | uint64](n *node, ofPrivate func(*kernel.Disk) map[string]T, ofStored func([]byte) T) {
	numbers := map[string]T{}
	switch stored := n.stored; {
	case n.disk != nil:
		if _, kept := n.env.Store.Get(diskKey); kept { // unsynced data goes only at the next start; see recoverDisk
			numbers = ofPrivate(n.disk)
		}
	case stored == nil: // the node is down, or its program has not used the disk since it started
		stored = mountDisk(n.env.Store, nil)
		fallthrough
	default:
		for name, file := range stored.names {
			numbers[name] = ofStored(file.data)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(numbers)) {
		n.actions = append(n.actions, hostrun.Action{Kind: hostrun.File, Name: name, Tag: uint64(numbers[name])})
	}
}
