package world

import (
	"fmt"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// recordingBytes extends OnSent or OnOffered to record the hash of a mesh.Bytes payload.
// Using the hooks keeps this test out of runs without custom code.
func (w *World) recordingBytes(next func(*mesh.Envelope)) func(*mesh.Envelope) {
	return func(e *mesh.Envelope) {
		if p, ok := e.Payload.(*mesh.Bytes); ok {
			w.emitFact(trace.Event{Kind: trace.PayloadBytes, Node: e.Origin, Peer: sim.NoNode, Payload: trace.Payload{
				ID: e.ID, Size: p.Size(), Record: fmt.Sprintf("%016x", p.Code()),
			}}, w.current.causeOfActs())
		}
		if next != nil {
			next(e)
		}
	}
}
