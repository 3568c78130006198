package world

import (
	"meshsim/mesh"
	"meshsim/trace/observe"
)

// namingClaims extends OnSent or OnOffered to tell the metrics which claim a message carries.
// Using the hooks keeps this test out of runs without claims.
func (w *World) namingClaims(next func(*mesh.Envelope)) func(*mesh.Envelope) {
	return func(e *mesh.Envelope) {
		if p, ok := e.Payload.(interface{ ClaimID() string }); ok && p.ClaimID() != "" {
			message, claim := e.ID, p.ClaimID()
			w.hub.WithMetrics(func(m *observe.Metrics) { m.NameClaim(message, claim) })
		}
		if next != nil {
			next(e)
		}
	}
}
