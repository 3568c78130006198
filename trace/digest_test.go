package trace

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/zeebo/xxh3"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testmem"
)

func digestOf(events ...Event) string {
	d := NewDigest(sampleNames)
	for i := range events {
		d.Emit(&events[i])
	}
	return d.Sum()
}

// TestDigestSeesEveryField checks that changing a field changes the digest if, and only
// if, the kind has the field.
func TestDigestSeesEveryField(t *testing.T) {
	for _, k := range Kinds() {
		before := digestOf(sampleEvent(k, 1))
		for f, changes := range mutations {
			for i, change := range changes {
				e := sampleEvent(k, 1)
				setSample(&e, f)
				if sharesMember(k, f) {
					continue
				}
				if !slices.Contains(kinds[k].fields, f) {
					assert.Equal(t, before, digestOf(e), "%v has no %s", k, f.name)
					continue
				}
				change(&e)
				assert.NotEqual(t, before, digestOf(e), "%v, change %d of %s", k, i, f.name)
			}
		}
	}
}

// sharesMember reports whether the kind lacks the field, but has one that is kept in the
// same member of the payload.
func sharesMember(k Kind, f *field) bool {
	member := func(f *field) *field {
		switch f {
		case fieldEventType, fieldQuestion:
			return fieldWhat
		case fieldContent, fieldAnswer, fieldModel:
			return fieldDetail
		case fieldHash:
			return fieldRecord
		case fieldFrameCopies, fieldStoredCopies:
			return fieldCopies
		case fieldFramePath:
			return fieldPath
		case fieldEnd:
			return fieldArrive
		case fieldError:
			return fieldWhy
		case fieldReceivers:
			return fieldVoices
		case fieldMissReason, fieldUnsentReason:
			return fieldReason
		}
		return f
	}
	return !slices.Contains(kinds[k].fields, f) && slices.ContainsFunc(kinds[k].fields, func(own *field) bool { return member(own) == member(f) })
}

func TestMutationsCoverEveryField(t *testing.T) {
	for _, f := range allFields {
		assert.Equal(t, f == fieldHops || f == fieldError, len(mutations[f]) == 0, "mutations of %s", f.name)
	}
}

func TestDigestSeesKindTimeAndPlace(t *testing.T) {
	before := digestOf(sampleEvent(LinkUp, 1))
	for name, change := range map[string]func(*Event){
		"kind":      func(e *Event) { e.Kind = LinkDown },
		"t":         func(e *Event) { e.T++ },
		"node":      func(e *Event) { e.Node = 4 },
		"node none": func(e *Event) { e.Node = sim.NoNode },
		"peer":      func(e *Event) { e.Peer = 0 },
		"peer none": func(e *Event) { e.Peer = sim.NoNode },
		"swapped":   func(e *Event) { e.Node, e.Peer = e.Peer, e.Node },
	} {
		e := sampleEvent(LinkUp, 1)
		change(&e)
		assert.NotEqual(t, before, digestOf(e), name)
	}
}

func TestDigestIgnoresWhatIsNotRecorded(t *testing.T) {
	e := sampleEvent(EnvelopeSent, 7)
	before := digestOf(e)
	e.Seq, e.Cause, e.Because = 8, 3, nil
	assert.Equal(t, before, digestOf(e), "seq, cause and because are not recorded")

	outside := sampleEvent(ExpectationFailed, 0)
	assert.Equal(t, before, digestOf(outside, e, outside), "an event of seq 0 is outside the record")

	unasked := sampleEvent(EnvelopeSent, 7)
	unasked.Flow, unasked.N = Flow{}, 5
	counted := unasked
	counted.N = 6
	assert.Equal(t, digestOf(unasked), digestOf(counted), "without a flow there is no n")
}

func TestDigestSeesOrderAndNames(t *testing.T) {
	a, b := sampleEvent(NodeUp, 1), sampleEvent(LinkUp, 2)
	assert.NotEqual(t, digestOf(a, b), digestOf(b, a))
	assert.NotEqual(t, digestOf(a), digestOf(a, a))

	renamed := NewDigest([]string{"n0", "m1", "n2", "n3", "n4", "n5"})
	renamed.Emit(&a)
	assert.NotEqual(t, digestOf(a), renamed.Sum())
}

// TestDigestGolden checks a value that may change only together with RecordVersion.
func TestDigestGolden(t *testing.T) {
	assert.Equal(t, 2, RecordVersion)
	assert.Equal(t, "4856a4043c1b2bc6394fe661e7c7c582", digestOf())
	run := sampleRun(ExpectationFailed)
	for i := range run {
		run[i].Payload = Payload{}
		for _, f := range kinds[run[i].Kind].fields {
			if f.storage != afterMarker {
				setSample(&run[i], f)
			}
		}
	}
	assert.Equal(t, "1aa5906e2c0c717e729ddd96d7023547", digestOf(run...), "kinds and fields added later must not change it")
}

func TestDigestIsIndependentOfBatches(t *testing.T) {
	whole, cut := NewDigest(sampleNames), NewDigest(sampleNames)
	for round := range 400 {
		for _, e := range sampleRun(ExpectationFailed) {
			whole.Emit(&e)
			cut.Emit(&e)
			if round%7 == 0 {
				cut.Sum()
			}
		}
	}
	assert.Equal(t, whole.Sum(), cut.Sum())
	assert.Equal(t, whole.Sum(), whole.Sum(), "Sum takes nothing away")
}

func TestDigestCheckpoints(t *testing.T) {
	d := NewDigest(sampleNames)
	e := sampleEvent(NodeUp, 1)
	d.Emit(&e)
	first := d.Checkpoint(clock.Time(clock.Second))
	second := d.Checkpoint(clock.Time(2 * clock.Second))
	assert.Equal(t, Checkpoint{T: 1_000_000_000, Events: 1, Digest: digestOf(e)}, first)
	assert.Equal(t, Checkpoint{T: 2_000_000_000, Events: 1, Digest: digestOf(e)}, second)
	assert.Equal(t, []Checkpoint{first, second}, d.Checkpoints())
}

// referenceHeader returns what the digest covers before the first event.
func referenceHeader(names []string) *bytes.Buffer {
	var w bytes.Buffer
	_ = binary.Write(&w, binary.LittleEndian, []int64{RecordVersion, int64(len(names))})
	for _, name := range names {
		_ = binary.Write(&w, binary.LittleEndian, uint32(len(name)))
		w.WriteString(name)
	}
	return &w
}

// referenceRecord writes the record as documented, without optimizations.
func referenceRecord(w *bytes.Buffer, e *Event) {
	put := func(v any) { _ = binary.Write(w, binary.LittleEndian, v) }
	text := func(s string) { put(uint32(len(s))); w.WriteString(s) }
	node := func(id sim.NodeID) { put(int32(id)) }
	put(uint8(e.Kind))
	put(int64(e.T))
	node(e.Node)
	node(e.Peer)
	values := map[*field]func(){
		fieldID: func() { put(e.ID) }, fieldType: func() { text(e.Type) }, fieldControl: func() { put(e.Control) },
		fieldOrigin: func() { node(e.Origin) }, fieldDestination: func() { node(e.Destination) },
		fieldPath: func() {
			put(uint32(len(e.Path)))
			for _, id := range e.Path {
				node(id)
			}
		},
		fieldHops: func() {}, fieldSize: func() { put(e.Size) },
		fieldFlow: func() {
			if text(e.Flow.Name); e.Flow.Name != "" {
				put(e.Flow.IsRow)
			}
		},
		fieldN: func() {
			if e.Flow.Name != "" {
				put(e.N)
			}
		},
		fieldCopies: func() { put(int64(e.Copies)) }, fieldCopy: func() { put(int64(e.Copy)) }, fieldInjected: func() { put(e.Injected) },
		fieldStart: func() { put(int64(e.Start)) }, fieldArrive: func() { put(int64(e.Arrive)) }, fieldLatency: func() { put(int64(e.Latency)) },
		fieldReason: func() { text(reasonNames[e.Reason]) }, fieldLayer: func() { text(layerNames[e.Layer]) },
		fieldIncarnation: func() { put(e.Incarnation) }, fieldName: func() { text(e.Name) }, fieldWhat: func() { text(e.What) },
		fieldDetail: func() { text(e.Detail) }, fieldNext: func() { node(e.Next) }, fieldMetric: func() { put(e.Metric) }, fieldSeqno: func() { put(e.Seqno) },
		fieldLose: func() {
			if e.Lose != NoLose {
				put(uint8(0))
				text(loseNames[e.Lose])
			}
		},
		fieldBy: func() {
			if e.By != "" {
				put(uint8(0))
				text(e.By)
			}
		},
		fieldModel: func() {
			if e.Detail != "" {
				put(uint8(254))
				text(e.Detail)
			}
		},
		fieldVoices: func() {
			if len(e.Voices) > 0 {
				put(uint8(255))
				put(uint32(len(e.Voices)))
				for _, id := range e.Voices {
					node(id)
				}
			}
		},
		fieldSubject: func() { node(e.Subject) }, fieldHopsLeft: func() { put(e.HopsLeft) }, fieldRule: func() { put(e.Rule) },
		fieldClaim: func() { text(e.Claim) }, fieldStatement: func() { text(e.Statement) }, fieldHolds: func() { put(e.Holds) },
		fieldSource: func() { text(e.Source) }, fieldTier: func() { text(e.Tier) }, fieldState: func() { text(e.State) },
		fieldWhy: func() { text(e.Why) }, fieldChannel: func() { text(e.Channel) }, fieldPolicy: func() { text(e.Policy) },
		fieldReconnects: func() { put(e.Reconnects) }, fieldIndex: func() { put(e.Index) }, fieldSegmentHops: func() { put(e.SegmentHops) },
		fieldStoredCopies: func() { put(int64(e.Copies)) }, fieldUsed: func() { put(e.Used) },
		fieldSession: func() { put(e.Session) }, fieldRecord: func() { text(e.Record) },
		fieldFrom: func() { text(trustNames[e.From]) }, fieldTo: func() { text(trustNames[e.To]) }, fieldEvent: func() { text(evidenceNames[e.Evidence]) },
		fieldMisdeed: func() {
			if e.Misdeed != NoMisdeed {
				put(uint8(0))
				text(misdeedNames[e.Misdeed])
			}
		},
		fieldEventType: func() { text(e.What) }, fieldContent: func() { text(e.Detail) },
		fieldQuestion: func() { text(e.What) }, fieldHash: func() { text(e.Record) }, fieldAnswer: func() { text(e.Detail) }, fieldError: func() {},
		fieldKept: func() {
			if e.Misdeed == Delayed {
				put(int64(e.Kept))
			}
		},
		fieldEnd: func() { put(int64(e.Arrive)) }, fieldTry: func() { put(int64(e.Try)) }, fieldSenses: func() { put(int64(e.Senses)) }, fieldAck: func() { put(e.Ack) },
		fieldRSSI: func() {
			if e.RSSI != 0 {
				put(uint8(0))
				put(int64(e.RSSI))
			}
		},
		fieldReceivers: func() {
			put(uint32(len(e.Voices)))
			for _, id := range e.Voices {
				node(id)
			}
		},
		fieldMissReason: func() {
			if e.Reason != NoReason {
				put(uint8(0))
				text(reasonNames[e.Reason])
			}
		},
		fieldSkew: func() {
			if e.Skew != 0 {
				put(uint8(0))
				put(int64(e.Skew))
			}
		},
	}
	values[fieldUnsentReason] = values[fieldMissReason]
	values[fieldFrameCopies], values[fieldFramePath] = values[fieldCopies], values[fieldPath]
	for _, f := range kinds[e.Kind].fields {
		if values[f] == nil {
			panic("referenceRecord has no entry for the field " + f.name)
		}
		values[f]()
	}
}

func TestDigestAgreesWithItsDocumentation(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		names := drawNames(t)
		events := rapid.SliceOfN(genEvent(len(names)), 0, 200).Draw(t, "events")
		d := NewDigest(names)
		record := referenceHeader(names)
		for i := range events {
			d.Emit(&events[i])
			if events[i].Seq != 0 {
				referenceRecord(record, &events[i])
			}
		}
		want := xxh3.Hash128(record.Bytes()).Bytes()
		require.Equal(t, hex.EncodeToString(want[:]), d.Sum())
	})
}

func TestDigestEmitDoesNotAllocate(t *testing.T) {
	d := NewDigest(sampleNames)
	for _, k := range Kinds() {
		e := sampleEvent(k, 1)
		allocs := testmem.AllocsPerRun(2000, func() { d.Emit(&e) })
		assert.Zero(t, allocs, fmt.Sprint(k))
	}
}

// TestDigestInPlaceAgreesWithTable checks that records written in place equal those
// written by the table of kinds, wherever they start in the buffer.
func TestDigestInPlaceAgreesWithTable(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		names := drawNames(t)
		d := NewDigest(names)
		e := genEvent(len(names)).Filter(func(e Event) bool { return e.Kind.OfEnvelope() }).Draw(t, "event")
		if rapid.Bool().Draw(t, "much") {
			e.Type += strings.Repeat("y", rapid.IntRange(0, digestBatch).Draw(t, "more"))
			e.Path = append(e.Path, slices.Repeat([]sim.NodeID{0}, rapid.IntRange(0, 255).Draw(t, "hops"))...)
		}
		want := appendRecord(nil, &e)
		if !FitsDigestBuffer(&e) {
			return
		}
		buf, start := d.buf[:2*digestBatch], rapid.IntRange(0, digestBatch-1).Draw(t, "start")
		for i := range buf {
			buf[i] = 0xa5
		}
		d.n = uint16(start)
		d.emitInPlace(&e)
		end := start + len(want)
		require.Equal(t, want, buf[start:end])
		require.Equal(t, bytes.Repeat([]byte{0xa5}, start), buf[:start])
		if end >= digestBatch {
			end = 0 // hashed
		}
		require.Equal(t, end, int(d.n))
	})
}

// TestDigestWritesStringsOfAnyLength checks short strings, which are written by
// adjacent or overlapping stores.
func TestDigestWritesStringsOfAnyLength(t *testing.T) {
	const letters = "abcdefghijklmnopqrstuvwxyz"
	for n := range len(letters) + 1 {
		buf := new(recordBuf)
		end := putString(buf, 7, letters[:n])
		assert.Equal(t, appendRecordString(nil, letters[:n]), buf[7:end], "%d bytes", n)
		assert.Equal(t, make([]byte, 7), buf[:7], "%d bytes", n)
	}
}

// TestDigestWritesMostEnvelopesInPlace checks that events of the usual size are written
// in place.
func TestDigestWritesMostEnvelopesInPlace(t *testing.T) {
	for k := EnvelopeSent; k <= EnvelopeDropped; k++ {
		e := sampleEvent(k, 1)
		e.Path = make([]sim.NodeID, 100)
		assert.True(t, FitsDigestBuffer(&e), fmt.Sprint(k))
	}
}

// TestDigestOfLongRecords checks names and types that are longer than the buffer.
func TestDigestOfLongRecords(t *testing.T) {
	for _, size := range []int{digestBatch - 300, digestBatch - 100, digestBatch, 2 * digestBatch, 3*digestBatch + 1, 1<<16 - 300, 1 << 16, 1 << 17} {
		names := []string{"n0", strings.Repeat("n", size)}
		d := NewDigest(names)
		record := referenceHeader(names)
		for i := range 20 {
			e := sampleEvent(EnvelopeSent, uint64(i+1))
			e.Node, e.Peer, e.Origin, e.Path = 0, 0, 0, []sim.NodeID{0}
			switch i % 5 {
			case 1:
				e.Type = strings.Repeat("t", size)
			case 2:
				e.Origin = 1
			case 3:
				e = sampleEvent(FaultBegin, uint64(i+1))
				e.Node, e.Peer, e.Name = 0, sim.NoNode, strings.Repeat("f", size)
			}
			d.Emit(&e)
			referenceRecord(record, &e)
		}
		want := xxh3.Hash128(record.Bytes()).Bytes()
		assert.Equal(t, hex.EncodeToString(want[:]), d.Sum(), "%d bytes", size)
	}
}

// TestDigestOfHopAgreesWithTable checks the fast path that writes both records of a hop. The
// transmission inherits the fields that follow does not reset, so all of them are set.
func TestDigestOfHopAgreesWithTable(t *testing.T) {
	hop := Transmission{To: 5, Start: 7, Arrive: 9}
	for _, k := range []Kind{EnvelopeSent, EnvelopeForwarded} {
		e := sampleEvent(EnvelopeTransmitted, 1)
		e.Kind, e.RSSI = k, 0 // a hop is never by radio
		for _, f := range kinds[k].fields {
			setSample(&e, f)
		}
		second := e.Clone()
		second.BecomeTransmission(hop, 1)
		want := appendRecord(appendRecord(nil, &e), &second)

		d := NewDigest(sampleNames)
		d.EmitHop(&e, hop)
		assert.Equal(t, want, d.buf[:d.n], k)
	}
}
