package build

import "meshsim/sim"

// WholeNodes lists the nodes in which custom code or a program replaces the built-in node.
// They are known once the world is built.
func (b *Builder) WholeNodes() (ids []sim.NodeID) {
	for id := range sim.NodeID(len(b.custom)) {
		program := b.Programs.Of(id)
		if b.IsReplaced(id) || program != nil && !program.App {
			ids = append(ids, id)
		}
	}
	return ids
}
