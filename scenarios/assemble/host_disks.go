package assemble

import (
	"cmp"

	"meshsim/netmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// DiskIndex returns a function that reports whether a node has a host program with a private disk.
func DiskIndex(s *schema.Scenario) func(id string) bool {
	programOf, diskOf := HostIndex(s), diskKeys(s)
	return func(id string) bool {
		program, _ := programOf(id)
		return program != "" && isPrivate(diskOf(id))
	}
}

// diskKeys returns a function that gives the value of a node's key disk.
func diskKeys(s *schema.Scenario) func(id string) string {
	disks := map[string]string{}
	for _, n := range s.Nodes {
		if n.Disk != nil {
			disks[n.ID] = *n.Disk
		}
	}
	return func(id string) string { return cmp.Or(disks[id], s.NodeDefaults.Disk, schema.DefaultDisk) }
}

func isPrivate(disk string) bool { return disk == "private" || disk == "ext4" }

func (p hostPeers) FileFaultsOf(id sim.NodeID) []world.FileFault { return p.b.World.FileFaultsOf(id) }

func (p hostPeers) FileFaultApplied(id sim.NodeID, fault netmodel.FaultID) {
	p.b.World.FileFaultApplied(id, fault)
}

// FileOperations returns the kinds of operations with which each host has changed its private disk.
func (b *Builder) FileOperations() map[sim.NodeID][]string {
	used := map[sim.NodeID][]string{}
	for id, h := range b.hosts {
		if user, ok := h.host.(interface{ FileOperations() []string }); ok {
			used[sim.NodeID(id)] = user.FileOperations()
		}
	}
	return used
}
