package record

import (
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// sentKey is the key with which an envelope was sent. No event has it.
type sentKey struct {
	key              sim.Key
	known, ambiguous bool
}

// hearSent stores the key and the payload of an envelope that is about to be sent.
func (r *Run) hearSent(e *mesh.Envelope) {
	if !r.Full && !r.Cut {
		r.SetKey(e.ID, e.Key)
		r.hear(e)
	}
}

// SetKey stores the key that selects the random values of an envelope.
func (r *Run) SetKey(id trace.EnvelopeID, key sim.Key) {
	envelope := int(r.Index.envelope(&id))
	for len(r.keys) <= envelope {
		r.keys = append(r.keys, sentKey{})
	}
	k := &r.keys[envelope]
	*k = sentKey{key, true, k.ambiguous || k.known && k.key != key}
}

// KeyOf returns the key of the envelope that an event is about. known is false if no node sent the
// envelope as its own, or if its id came with several keys.
func (r *Run) KeyOf(e *trace.Event) (key sim.Key, known bool) {
	if envelope := int(r.Index.Briefs[e.Seq-1].Envelope); envelope < len(r.keys) {
		k := r.keys[envelope]
		return k.key, k.known && !k.ambiguous
	}
	return sim.Key{}, false
}
