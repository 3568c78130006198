package build

import (
	"time"

	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
)

// sharingProtocols returns the protocols by which a node announces itself and shares its
// memory.
func (b *Builder) sharingProtocols(env world.NodeEnv, registry *mesh.PeerRegistry) (all []mesh.Protocol) {
	if g := &b.Scenario.Registry; g.Announce > 0 || g.Expire > 0 || b.besidePrograms(env.Self) {
		all = append(all, mesh.NewAnnouncer(mesh.AnnounceConfig{
			Peer: b.peers[env.Self], Registry: registry, Interval: time.Duration(g.Announce), Expire: time.Duration(g.Expire), Chance: env.Announce,
		}))
	}
	if asked := b.Scenario.SharedMemory() != (schema.Memory{}); asked || b.besidePrograms(env.Self) {
		m := b.sharedMemory()
		all = append(all, mesh.NewSharedMemory(mesh.SharedMemoryConfig{
			Registry: registry, Sync: time.Duration(m.Sync), ChunkSize: int(m.ChunkSize), Limit: int(m.Limit), Chance: env.Sync, Quiet: !asked,
		}))
	}
	return all
}

// sharedMemory returns the settings of the nodes that have a shared memory; zero if none has.
func (b *Builder) sharedMemory() schema.Memory {
	s := b.Scenario
	if s.Memory == nil && b.Programs != nil {
		s = &schema.Scenario{Memory: &schema.Memory{}} // for the defaults
	}
	return s.SharedMemory()
}
