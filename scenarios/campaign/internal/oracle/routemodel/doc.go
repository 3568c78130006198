// Package routemodel has the reference models of forwarding and routing. Each one predicts a node's
// steps from docs/protocols.md, the scenario and the node's inputs, and reports the first step that
// differs.
//
// [Forwarding] follows each packet through a node. [Routes] and [Forgeries] replay link_state and
// distance_vector: learning.go drives the replay, and neighbours.go holds what both strategies share.
package routemodel
