package observe

import "meshsim/trace"

// account is what the ledger knows about one envelope, whether or not a copy is open.
type account struct {
	id       trace.EnvelopeID
	consumed uint64 // hash of the latest copy that was delivered, or refused by its handler, and not forwarded yet; 0: none
	older    uint64 // number of ids that had ended when this one appeared, itself included
	marks    markSet

	// For the metrics of the message.
	measured bool            // submitted within the window
	arrived  bool            // a unicast message reached its destination
	dropped  trace.Reason    // why it may be lost; see noteDrop
	lostBy   trace.LossCause // under which contributes is counted, if negative
	entry    int32           // index in Metrics.entries
	missing  int32           // expected deliveries that have not happened

	stranded  bool // the hop limit has stranded its pair
	outOfHops bool // it counts in stranding.ofProtocols

	place int32 // index in past, which the envelope keeps while it is known
}

// record is an envelope with its open copies. It fits into two cache lines.
type record struct {
	account
	copies     [2]uint64 // hashes of open copies; further ones are in the ledger's set
	copyCounts [2]int32  // open copies with each hash
	open       int32     // all open copies

	// contributes is how many deliveries the message adds to those in flight or, if it is
	// negative, to those lost.
	contributes int32
}

// pastRecord is the permanent place of a known envelope. It contains the account while
// no copy is open.
type pastRecord struct {
	account
	record     int32 // index of the record with the account while a copy is open, else −1
	prev, next int32 // in the list of envelopes without an open copy, oldest first; −1 at its ends
	forgotten  bool
	closedAt   uint64  // value of births when the last copy ended
	message    message // if it is measured
}

// recordTable finds records by envelope id. Envelopes without an open copy are moved to
// a list, oldest first, which keeps at most keep of them (at least 1). So the records
// of open envelopes, which every event needs, are few and stay in the cache, and the
// others are accessed mostly in the order of memory.
//
// An envelope gets its place when it appears. Only then is the index of all known ids
// used; later events have a hint.
type recordTable struct {
	records     []record
	freeRecords []int32 // to be reused
	opened      int     // records of open envelopes

	past       []*[pastChunk]pastRecord // in chunks, so that growing copies nothing
	freePlaces []int32                  // to be reused
	places     int32                    // number of places
	known      trace.IDIndex
	keep       int

	revived bool // the current event's envelope had no open copy and is still in the list

	// relayed is the place of the latest broadcast that reached a node, or −1. It stays in the list as an
	// extra entry, because other envelopes may end before the node forwards it.
	relayed int32

	// onForget is called before the envelope in the place watched, or −1, is forgotten.
	watched  int32
	onForget func()

	oldest, newest int32         // ends of the list of past records, −1 if it is empty
	pastCount      int           // length of that list
	births         uint64        // ids that appeared, or returned after newer ones
	sets           trace.SetPool // for marks
}

const pastChunk = 1 << 7

func newRecordTable(nodes, keep int) recordTable {
	return recordTable{known: trace.NewIDIndex(), keep: keep, relayed: -1, watched: -1, oldest: -1, newest: -1, sets: trace.NewSetPool(2 * nodes)}
}

func (t *recordTable) pastAt(place int32) *pastRecord {
	return &t.past[uint32(place)/pastChunk][uint32(place)%pastChunk]
}

// accountAt returns the current account of a known envelope.
func (t *recordTable) accountAt(place int32) *account {
	p := t.pastAt(place)
	if p.record >= 0 {
		return &t.records[p.record].account
	}
	return &p.account
}

// hinted returns the record of an id at the index hint, which find returned earlier, if
// it is still there and has an open copy, or nil.
func (t *recordTable) hinted(id *trace.EnvelopeID, hint int32) *record {
	if i := int(hint); uint(i) < uint(len(t.records)) {
		if r := &t.records[i]; r.open > 0 && r.id == *id {
			return r
		}
	}
	return nil
}

// find returns the index of an id's record, creating one if needed, and whether the id
// was known. The record stays in place until relocate, which must follow before the
// next event.
func (t *recordTable) find(id *trace.EnvelopeID) (i int32, known bool) {
	hash := uint32(id.Hash())
	place := t.place(id, hash)
	if place < 0 {
		return t.begin(id, hash), false
	}
	p := t.pastAt(place)
	if p.record >= 0 {
		return p.record, true
	}
	i = t.vacantRecord()
	t.records[i] = record{account: p.account, contributes: -p.missing}
	t.revived = true
	return i, true
}

// begin creates the record of a new id.
func (t *recordTable) begin(id *trace.EnvelopeID, hash uint32) int32 {
	t.births++
	i, place := t.vacantRecord(), t.vacantPlace()
	r, p := &t.records[i], t.pastAt(place)
	*r = record{}
	r.id, r.older, r.place = *id, t.births-uint64(t.opened), place
	p.id, p.record, p.forgotten = *id, i, false
	t.opened++
	if t.known.Full() {
		t.reindex()
	} else {
		t.known.Add(hash, uint32(place))
	}
	return i
}

// place returns the place of a known id, or −1.
func (t *recordTable) place(id *trace.EnvelopeID, hash uint32) int32 {
	place, found := t.known.Find(hash, func(place uint32) bool {
		p := t.pastAt(int32(place))
		return p.id == *id && !p.forgotten
	})
	if !found {
		return -1
	}
	return int32(place)
}

// reindex rebuilds the index from all places in use.
func (t *recordTable) reindex() {
	t.known.Reset(int(t.places) - len(t.freePlaces))
	for place := range t.places {
		if p := t.pastAt(place); !p.forgotten {
			t.known.Add(uint32(p.id.Hash()), uint32(place))
		}
	}
}

// vacantRecord returns the index of an unused record.
func (t *recordTable) vacantRecord() int32 {
	if last := len(t.freeRecords) - 1; last >= 0 {
		i := t.freeRecords[last]
		t.freeRecords = t.freeRecords[:last]
		return i
	}
	t.records = append(t.records, record{})
	return int32(len(t.records) - 1)
}

// vacantPlace returns an unused place in past.
func (t *recordTable) vacantPlace() int32 {
	if last := len(t.freePlaces) - 1; last >= 0 {
		i := t.freePlaces[last]
		t.freePlaces = t.freePlaces[:last]
		return i
	}
	if t.places%pastChunk == 0 {
		t.past = append(t.past, new([pastChunk]pastRecord))
	}
	t.places++
	return t.places - 1
}

// newerThan returns the largest number of ids that a node can have learnt since it
// processed r: those that appeared later, and those that were in flight when r
// appeared.
func (t *recordTable) newerThan(r *record) uint64 { return t.births - r.older }

// relocate moves the current event's record, by its index, to where it belongs after
// the event.
func (t *recordTable) relocate(i int32) {
	r := &t.records[i]
	switch {
	case r.open > 0 && !t.revived:
		return
	case r.open > 0: // it has open copies again
		t.revived = false
		if t.births > t.pastAt(r.place).closedAt {
			t.births++
		}
		t.unlink(r.place)
		t.pastAt(r.place).record = i
		t.opened++
		return
	case t.revived:
		t.pastAt(r.place).account = r.account
	default:
		t.opened--
		t.close(&r.account)
	}
	t.freeRecords = append(t.freeRecords, i)
	t.revived = false
}

// close appends an envelope to the list of past ones, and forgets the oldest if there
// are too many.
func (t *recordTable) close(a *account) {
	p := t.pastAt(a.place)
	p.account = *a
	p.record, p.prev, p.next, p.closedAt = -1, t.newest, -1, t.births
	if t.newest >= 0 {
		t.pastAt(t.newest).next = a.place
	} else {
		t.oldest = a.place
	}
	t.newest = a.place
	for t.pastCount++; t.pastCount > t.keep; {
		switch {
		case t.oldest != t.relayed:
			t.forget(t.oldest)
		case t.pastCount > t.keep+1:
			t.forget(t.pastAt(t.oldest).next)
		default:
			return
		}
	}
}

// removeMark removes a mark from every envelope, because the node forgot everything
// that it processed. It visits all known envelopes, which is acceptable since it only
// happens after such a crash.
func (t *recordTable) removeMark(m mark) {
	for place := range t.places {
		if !t.pastAt(place).forgotten {
			t.accountAt(place).marks.remove(m, &t.sets)
		}
	}
}

// unlink removes a past record from the list.
func (t *recordTable) unlink(place int32) {
	r := t.pastAt(place)
	if r.prev >= 0 {
		t.pastAt(r.prev).next = r.next
	} else {
		t.oldest = r.next
	}
	if r.next >= 0 {
		t.pastAt(r.next).prev = r.prev
	} else {
		t.newest = r.prev
	}
	t.pastCount--
}

// forget frees a past record.
func (t *recordTable) forget(place int32) {
	if place == t.watched {
		t.onForget()
	}
	t.unlink(place)
	r := t.pastAt(place)
	r.marks.clear(&t.sets)
	r.forgotten = true
	t.freePlaces = append(t.freePlaces, place)
}
