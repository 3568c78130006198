// Package adaptive implements the routing strategy adaptive, which learns from signed end-to-end
// acknowledgements which neighbours deliver. It follows Castor (Galuba et al., INFOCOM 2010).
// docs/spec/protocols.md, "Adaptive routing", has the rules and the differences from the paper.
//
// Start with routing.go, which chooses the next hops. flows.go holds the estimates, packets.go
// tracks packets until they time out, and ack.go defines the acknowledgement. node.go connects
// them to a node.
package adaptive
