package trace

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

// TestBatchEntryLosesNoField checks that every field of an envelope event either survives
// packing or makes fitsEntry reject the event. A lost field would change the digest only in
// runs that record on a second core.
func TestBatchEntryLosesNoField(t *testing.T) {
	for _, k := range Kinds() {
		if !k.OfEnvelope() {
			continue
		}
		for _, f := range kinds[k].fields {
			e := Event{Kind: k, Node: 3, Peer: 1}
			setSample(&e, f)
			if f.absent(&e.Payload) { // its condition depends on another field
				setSample(&e, fieldFlow)
				if f.absent(&e.Payload) {
					setSample(&e, fieldMisdeed)
				}
			}
			if !fitsEntry(&e) {
				continue
			}
			b := backlog{batch: new(Batch), header: func(_, _ sim.NodeID) int64 { return 0 }}
			b.add(&e)
			n := &b.batch.entries[0]
			got := Event{Payload: Payload{Path: b.batch.paths, Start: n.start, Arrive: n.arrive, Latency: n.latency, RSSI: n.rssi}}
			n.unpack(&got)
			assert.True(t, e.Payload.Equal(&got.Payload), "%v: pack %s in batch.go, or test it in fitsEntry", k, f.name)
		}
	}
}
