package assemble

import (
	"time"

	"meshsim/mesh"
	"meshsim/mesh/memory"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

func (b *Builder) announces() bool { return b.Scenario.Registry.Announce > 0 }

// tracksPeers reports whether a node must expire peers or accept announcements of programs.
func (b *Builder) tracksPeers(id sim.NodeID) bool {
	return b.Scenario.Registry.Expire > 0 || b.besidePrograms(id)
}

// announcer returns the protocol by which a node announces itself and learns of peers.
func (b *Builder) announcer(n *nodeParts) mesh.Protocol {
	r := &b.Scenario.Registry
	return mesh.NewAnnouncer(mesh.AnnounceConfig{
		Peer: b.peers[n.Self], Registry: n.registry, Interval: time.Duration(r.Announce), Expire: time.Duration(r.Expire), Chance: n.Announce,
	})
}

func (b *Builder) sharesMemory() bool { return b.Scenario.SharedMemory() != (schema.Memory{}) }

// memory returns the protocol by which a node shares its records.
func (b *Builder) memory(n *nodeParts) mesh.Protocol {
	m := b.sharedMemory()
	return memory.New(memory.Config{
		Registry: n.registry, Sync: time.Duration(m.Sync), ChunkSize: int(m.ChunkSize), Limit: int(m.Limit), Chance: n.Sync, Quiet: !b.sharesMemory(),
		MTU: b.chunkLimit(),
	})
}

// sharedMemory returns the settings of the nodes that have a shared memory; zero if none has.
func (b *Builder) sharedMemory() schema.Memory {
	s := b.Scenario
	if s.Memory == nil && b.Programs != nil {
		s = &schema.Scenario{Memory: &schema.Memory{}} // for the defaults
	}
	return s.SharedMemory()
}

// chunkLimit returns memory.Config.MTU.
func (b *Builder) chunkLimit() int64 {
	return lowerLimit(b.media().mtu, oneSecondOf(b.media().slowest))
}
