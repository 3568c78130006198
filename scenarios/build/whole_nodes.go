package build

import (
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// WholeNodes lists the nodes in which custom code or a program replaces the built-in node.
// They are known once the world is built.
func (b *Builder) WholeNodes() (ids []sim.NodeID) {
	for id := range sim.NodeID(len(b.custom)) {
		if b.isWhole(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// IdealRouters counts the nodes that get their routes from the whole topology, without learning them.
// They are known once the world is built.
func (b *Builder) IdealRouters() (count int) {
	if b.Scenario.Routing.Strategy != "shortest_path" {
		return 0
	}
	for id := range sim.NodeID(len(b.custom)) {
		if !b.isWhole(id) && !b.custom[id].routing {
			count++
		}
	}
	return count
}

// CustomRouting reports whether there is a whole node, a custom policy, or a wrapper that implements world.Router.
// That is known once the world is built.
func (b *Builder) CustomRouting() bool {
	for id, own := range b.custom {
		if b.isWhole(sim.NodeID(id)) || own.routing || own.wrapperRoutes() {
			return true
		}
	}
	return false
}

func (c *customNode) wrapperRoutes() bool {
	outer, routes := mesh.As[world.Router](c.whole)
	inner, _ := mesh.As[world.Router](c.inside)
	return routes && outer != inner
}

func (b *Builder) isWhole(id sim.NodeID) bool {
	program := b.Programs.Of(id)
	return b.IsReplaced(id) || program != nil && !program.App
}
