package build

import "meshsim/sim"

// WholeNodes lists the nodes in which custom code or a program replaces the built-in node.
// They are known once the world is built.
func (b *Builder) WholeNodes() (ids []sim.NodeID) {
	for id := range sim.NodeID(len(b.custom)) {
		own, program := &b.custom[id], b.Programs.Of(id)
		isGoNode := own.whole != nil && own.inside == nil
		if isGoNode || program != nil && !program.App {
			ids = append(ids, id)
		}
	}
	return ids
}
