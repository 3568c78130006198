package assemble

import (
	"time"

	"meshsim/mesh"
	"meshsim/mesh/managed"
	"meshsim/scenarios/world"
)

// radioOf returns what a node knows about its radio, or nil if it has none.
func (b *Builder) radioOf(env world.NodeEnv) *mesh.Radio {
	m, node := b.Mesh, &b.Mesh.Nodes[env.Self]
	if !node.Radio {
		return nil
	}
	r := &mesh.Radio{
		AirTime: m.Radio.AirTime, Slot: m.Radio.Slot,
		Jitter: b.Scenario.Routing.Jitter, Random: b.Scenario.Seed.Stream("radio/" + node.Key + "/jitter"),
	}
	for _, n := range env.Neighbours {
		if !m.Link(env.Self, n).Radio {
			r.Wired = append(r.Wired, n)
		}
	}
	return r
}

var roles = map[string]managed.Role{
	"client": managed.Client, "router": managed.Router, "router_late": managed.RouterLate, "mute": managed.Mute,
}

// managedFlood returns a node's policy under managed_flood.
func (b *Builder) managedFlood(env world.NodeEnv) *managed.Node {
	s := b.Scenario.Routing.ManagedSettings()
	flood := managed.Flood{
		Role: roles[b.Mesh.Nodes[env.Self].Role], Radio: env.Radio,
		SNR: [2]int32{int32(s.SNR.Min), int32(s.SNR.Max)}, Window: [2]int{int(s.Window.Min), int(s.Window.Max)}, Offset: int(s.Offset),
		Repeats: int(s.Repeats), RepeatAfter: time.Duration(s.RepeatAfter),
	}
	return &managed.Node{
		Flood: flood, Self: env.Self, MaxHops: b.MaxHops(env.Self, -1), HopLimit: b.hopLimit, WantsAck: b.wantsAck, Queued: env.Queued,
	}
}

// flooding returns a node's policy under flood or gossip.
func (b *Builder) flooding(env world.NodeEnv, f mesh.Flood) mesh.ForwardingPolicy {
	switch {
	case roles[b.Mesh.Nodes[env.Self].Role] == managed.Mute:
		return managed.Leaf{Own: f}
	case f.Fanout == 0:
		return mesh.Flood{} // one value for all nodes
	}
	return f
}
