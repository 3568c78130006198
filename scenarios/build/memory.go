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
	// Programs announce themselves unasked, and one above this node wants to hear that itself.
	besidePrograms := b.Programs != nil && b.Programs.Of(env.Self) == nil
	if g := &b.Scenario.Registry; g.Announce > 0 || g.Expire > 0 || besidePrograms {
		all = append(all, mesh.NewAnnouncer(mesh.AnnounceConfig{
			Peer: b.peers[env.Self], Registry: registry, Interval: time.Duration(g.Announce), Expire: time.Duration(g.Expire), Chance: env.Announce,
		}))
	}
	if m := b.Scenario.SharedMemory(); m != (schema.Memory{}) {
		all = append(all, mesh.NewSharedMemory(mesh.SharedMemoryConfig{
			Registry: registry, Sync: time.Duration(m.Sync), ChunkSize: int(m.ChunkSize), Limit: int(m.Limit), Chance: env.Sync,
		}))
	}
	return all
}
