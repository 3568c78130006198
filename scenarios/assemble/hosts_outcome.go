package assemble

import (
	"fmt"
	"maps"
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

// HostCalls lists the calls of host programs that the simulation doesn't cover, each once and with a key.
// A key omits details that differ between runs, such as a path.
func (b *Builder) HostCalls() (keys, calls []string) {
	all := map[string]string{}
	for _, h := range slices.Backward(b.hosts) { // the first node's details win
		if noting, ok := h.host.(notingHost); ok {
			maps.Copy(all, noting.Notes())
		}
	}
	keys = slices.Sorted(maps.Keys(all))
	for _, key := range keys {
		calls = append(calls, "hosts: "+all[key])
	}
	return keys, calls
}

// HostFailure returns a node whose host program failed the run, and why. node is "" if none did.
func (b *Builder) HostFailure() (node, cause string, stack []byte) {
	for id, h := range b.hosts {
		if h.host == nil {
			continue
		}
		if cause, stack := h.host.Failure(); cause != "" {
			return b.Mesh.Nodes[id].ID, cause, stack
		}
	}
	return "", "", nil
}
