package build

import (
	"fmt"
	"slices"
)

// HostFileHashes returns a hash of each file on the hosts' simulated disks, by keys such as n1:"/data/log".
// The path is quoted, because it may not be valid UTF-8.
func (b *Builder) HostFileHashes() map[string]string {
	all := map[string]string{}
	for id, h := range b.hosts {
		if disk, ok := h.host.(interface{ FileHashes() map[string]uint64 }); ok {
			for path, hash := range disk.FileHashes() {
				all[fmt.Sprintf("%s:%q", b.Mesh.Nodes[id].ID, path)] = fmt.Sprintf("%016x", hash)
			}
		}
	}
	return all
}

// HostOverran reports whether the watchdog has stopped a host program.
func (b *Builder) HostOverran() bool {
	return slices.ContainsFunc(b.hosts, func(h nodeHost) bool {
		watched, ok := h.host.(interface{ Overran() bool })
		return ok && watched.Overran()
	})
}
