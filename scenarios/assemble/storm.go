package assemble

import "cmp"

// defaultMaxInFlight lets a storm end within 2 GB of memory.
const defaultMaxInFlight = 1_000_000

// maxInFlight returns the limit that stops a packet storm. Built-in nodes need none.
func (b *Builder) maxInFlight() int64 {
	if !b.Options.Code().facts().ChangesNodes() && b.Programs == nil && b.hosts == nil {
		return 0
	}
	allNodesFlood := int64(len(b.Mesh.Nodes)) * int64(len(b.Mesh.Links))
	return cmp.Or(b.Scenario.Wire.MaxInFlight, max(defaultMaxInFlight, allNodesFlood))
}
