package observe

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
	"meshsim/trace"
)

// TestBatchEntryLosesNoField checks that every field of an envelope event either survives
// packing or makes fitsEntry reject the event. A lost field would change the digest only in
// runs that record on a second core.
func TestBatchEntryLosesNoField(t *testing.T) {
	for _, k := range trace.Kinds() {
		if !k.OfEnvelope() {
			continue
		}
		for member := range reflect.TypeFor[trace.Payload]().Fields() {
			for _, base := range []trace.Payload{{}, {Flow: trace.Flow{Name: "t1"}}, {Misdeed: trace.Delayed}} { // some fields depend on these
				e := trace.Event{Kind: k, Node: 3, Peer: 1, Payload: base}
				setNonZero(reflect.ValueOf(&e.Payload).Elem().FieldByIndex(member.Index))
				if !fitsEntry(&e) {
					continue
				}
				b := backlog{batch: new(Batch), header: func(_, _ sim.NodeID) int64 { return 0 }}
				b.add(&e)
				n := &b.batch.entries[0]
				got := trace.Event{Payload: trace.Payload{Path: b.batch.paths, Start: n.start, Arrive: n.arrive, Latency: n.latency, RSSI: n.rssi}}
				n.unpack(&got)
				for _, f := range k.Fields() {
					want, _ := f.In(&e)
					unpacked, _ := f.In(&got)
					assert.Equal(t, want, unpacked, "%v: pack %s in batch.go, or test it in fitsEntry", k, f)
				}
			}
		}
	}
}

func setNonZero(v reflect.Value) {
	switch kind := v.Kind(); {
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case kind == reflect.Bool:
		v.SetBool(true)
	case kind == reflect.String:
		v.SetString("x")
	case kind == reflect.Struct:
		for _, field := range v.Fields() {
			setNonZero(field)
		}
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fallthrough
	default:
		setNonZero(v.Index(0))
	}
}
