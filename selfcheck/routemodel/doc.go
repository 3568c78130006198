// Package routemodel has the reference models of forwarding and routing. Each one predicts a node's
// steps from docs/spec/protocols.md, the scenario and the node's inputs, and reports the first step that
// differs.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// [Forwarding] follows each packet through a node. [Routes] and [Forgeries] replay link_state and
// distance_vector: learning.go drives the replay, neighbours.go holds what both strategies share, and
// predictions.go compares. They and [Adaptive] get a node's timers and link changes from inbox.go.
package routemodel
