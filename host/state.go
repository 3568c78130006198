package host

import (
	"maps"
	"slices"

	"meshsim/internal/hosting/hostrun"
)

// listState adds an action for each file on the simulated disk, and for each open socket. Unlike the
// program's actions, they also count after a failure.
func (n *node) listState() {
	sizes := map[string]int64{}
	switch stored := n.stored; {
	case n.disk != nil:
		if _, kept := n.env.Store.Get(diskKey); kept { // unsynced data goes only at the next start; see recoverDisk
			sizes = n.disk.Sizes()
		}
	case stored == nil: // the node is down, or its program has not used the disk since it started
		stored = mountDisk(n.env.Store, nil)
		fallthrough
	default:
		for name, file := range stored.names {
			sizes[name] = int64(len(file.data))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sizes)) {
		n.actions = append(n.actions, hostrun.Action{Kind: hostrun.File, Name: name, Tag: uint64(sizes[name])})
	}
	if n.network != nil {
		for _, text := range n.network.Describe() {
			n.actions = append(n.actions, hostrun.Action{Kind: hostrun.Socket, Text: text})
		}
	}
}
