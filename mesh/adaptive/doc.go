// Package adaptive implements the routing strategy adaptive, which learns from signed end-to-end
// acknowledgements which neighbours deliver. It follows Castor (Galuba et al., INFOCOM 2010).
// docs/spec/protocols.md, "Adaptive routing", has the rules.
// Most users don't need this package; docs/code/write-go-nodes.md lists the ones that they need.
//
// Start with routing.go, which chooses the next hops. flows.go holds the estimates, packets.go
// tracks packets until they time out, and ack.go defines the acknowledgement. node.go connects
// them to a node.
//
// The strategy avoids neighbours that don't deliver, whatever the cause. The expression route(a, b)
// follows the best neighbours, and all usable ones at nodes that may flood.
//
// # Differences from Castor
//
// The paper is W. Galuba, P. Papadimitratos, M. Poturalski, K. Aberer, Z. Despotovic and W. Kellerer,
// "Castor: Scalable Secure Routing for Ad Hoc Networks", IEEE INFOCOM 2010. This list compares the
// package with the implementation at https://github.com/seemoo-lab/click-castor:
//
//   - Signatures authenticate packets and acknowledgements, in place of Castor's flow and ACK
//     authenticators. Envelopes are signed anyway, so data packets carry no further header, but
//     acknowledgements are larger and every node needs the destination's key.
//   - A flow is never renewed, since it has no finite supply of packet identifiers.
//   - Links are point to point, so a flood costs one packet per neighbour, and acknowledgements go
//     only to previous hops.
//   - The flood probability is a polynomial that reaches 0. click-castor's shipped settings use 1 − r,
//     where r is the best estimate, and its elements default to an exponential.
//   - There is one estimate with three scores, and a flooded packet that times out also lowers it. The
//     shipped settings have one estimate too, and break ties by round-trip time; the elements default
//     to the mean of two.
//   - ack_timeout is fixed, and doesn't follow the measured round-trip time.
//   - The rate limit (package ratelimit) is separate, and doesn't adapt to acknowledgements.
package adaptive
