package observe

import (
	"meshsim/sim"
	"meshsim/trace"
)

// Ledger follows every copy of every envelope, from events alone. It is the first of
// the Observers; the others use what it found out about the current event.
//
// A copy is identified by envelope id, path and copy number. An envelope that is
// forwarded to k neighbours counts as k copies to hand over until links have taken
// them, which normally happens in the same step. After every event created = delivered
// + dropped + open, where open is counted separately and not computed from the others.
type Ledger struct {
	table  recordTable
	copies copySet
	stored map[storedCopy]transferred // nil until a node stores a copy

	endedCopies
	created, open int64
	fingerprint   uint64
	current       step
	drops         DropFilter
}

// endedCopies counts the copies that have ended.
type endedCopies struct {
	delivered, dropped int64
	reasons            [trace.ReasonCount]int64
}

// step is what the ledger found out about the current event.
type step struct {
	violation     violation
	revisit       bool // the node processed this envelope before, and should remember that
	firstDelivery bool // of this envelope to this destination
}

// violation is an inconsistency between an event and the previous ones.
type violation uint8

const (
	noViolation    violation = iota
	sentTwice                // the id was submitted before
	unknownID                // no envelope with this id is in flight
	notOpen                  // the copy that ends is not open
	notHandedOver            // the sender has no copy to hand over
	notHeldForward           // the node neither holds the forwarded copy nor got it delivered
)

// NewLedger returns the ledger for a run of n nodes. It remembers who processed an
// envelope while a copy is open, and until more than seenMax (at least 1) other
// envelopes have ended since: as many ids as a node remembers.
func NewLedger(n, seenMax int) *Ledger {
	if seenMax < 1 {
		panic("trace: a ledger must remember at least one envelope")
	}
	return &Ledger{table: newRecordTable(n, seenMax), copies: newCopySet()}
}

// Open returns the number of open copies.
func (l *Ledger) Open() int64 { return l.open }

// missing returns the imbalance of the counts, which should be 0.
func (l *Ledger) missing() int64 { return l.created - l.delivered - l.dropped - l.open }

// Fingerprint returns the sum of CopyHash over the open copies, modulo 2⁶⁴. If it
// equals that of the copies really held, they are almost certainly the same ones.
func (l *Ledger) Fingerprint() uint64 { return l.fingerprint }

// HandOver is the copy number of a copy that no link has taken yet.
const HandOver int32 = -1

// CopyHash identifies a copy in flight by its envelope id, its path (origin, hops so
// far and, on a link, the receiver) and the copy number that its last link gave it.
func CopyHash(id trace.EnvelopeID, path []sim.NodeID, copy int32) uint64 {
	return copyHash(id.Hash(), hashPath(path), copy)
}

// copyHash combines hashes that were computed separately, so that they can be reused.
func copyHash(id, path uint64, copy int32) uint64 {
	return trace.HashCopy(id, path, copy)
}

// pathMultiplier is the multiplier of MurmurHash2. It fits in 31 bits, so that it can
// be an immediate operand.
const pathMultiplier = 0x5bd1e995

// hashPath returns a polynomial over the nodes, modulo 2⁶⁴: one multiplication per
// node, so that a path can be extended cheaply.
func hashPath(path []sim.NodeID) uint64 {
	h := uint64(1) // makes the length of the path count
	for _, node := range path {
		h = (h + uint64(uint32(node))) * pathMultiplier
	}
	return h
}

func extendPath(h uint64, node sim.NodeID) uint64 { return (h + uint64(uint32(node))) * pathMultiplier }

// onOther handles an event that is not about an envelope.
func (l *Ledger) onOther(e *trace.Event) {
	l.current = step{}
	if e.Kind == trace.NodeUp && e.Lose >= trace.LoseState {
		l.table.removeMark(processedAt(e.Node))
	} else if e.Kind == trace.StorePut {
		l.onStorePut(e)
	}
}

// search finds or creates the record of an envelope without a valid hint.
func (l *Ledger) search(e *trace.Event) *record {
	i, known := l.table.find(&e.ID)
	e.Hint = i
	if known == (e.Kind == trace.EnvelopeSent) {
		l.unexpected(e, known)
	}
	return &l.table.records[i]
}

// unexpected records the violation of submitting a known id, or of any other event with
// an unknown one.
func (l *Ledger) unexpected(e *trace.Event, known bool) {
	switch {
	case known:
		l.current.violation = sentTwice
	case !e.Injected:
		l.current.violation = unknownID
	}
}

func (l *Ledger) onSent(e *trace.Event, r *record) {
	path := hashPath(e.Path)
	if e.Copies == 0 {
		l.created++
		l.begin(r, copyHash(e.ID.Hash(), path, 0), 1)
	} else {
		l.created += int64(e.Copies)
		l.begin(r, copyHash(e.ID.Hash(), path, HandOver), e.Copies)
	}
	r.marks.add(processedAt(e.Node), &l.table.sets)
}

func (l *Ledger) onTransmitted(e *trace.Event, r *record) {
	last := len(e.Path) - 1
	id, path := e.ID.Hash(), hashPath(e.Path[:last])
	onLink := copyHash(id, extendPath(path, e.Path[last]), e.Copy)
	if e.Copy != 0 {
		l.created++
		l.begin(r, onLink, 1)
		return
	}
	if handOver := copyHash(id, path, HandOver); !l.replace(r, handOver, onLink, 1) {
		l.end(r, handOver, notHandedOver)
		l.begin(r, onLink, 1)
	}
}

// onForwarded ends the copy that the node holds. A delivered broadcast has no such copy
// any more, and a node that does not hold the envelope never had one.
func (l *Ledger) onForwarded(e *trace.Event, r *record) {
	id, path := e.ID.Hash(), hashPath(e.Path)
	held := copyHash(id, path, e.Copy)
	handOver := copyHash(id, path, HandOver)
	l.created += int64(e.Copies)
	switch {
	case (l.stored != nil || e.Copies == 0) && l.forwardsStored(e, r, held, handOver):
	case e.Injected:
		l.begin(r, handOver, e.Copies)
	case r.consumed == held:
		r.consumed = 0
		l.begin(r, handOver, e.Copies)
	default:
		l.created--
		if !l.replace(r, held, handOver, e.Copies) {
			l.end(r, held, notHeldForward)
			l.begin(r, handOver, e.Copies)
		}
		l.visit(e, r)
	}
}

func (l *Ledger) onDelivered(e *trace.Event, r *record) {
	hash := copyHash(e.ID.Hash(), hashPath(e.Path), e.Copy)
	l.delivered++
	l.end(r, hash, notOpen)
	l.visit(e, r)
	l.consume(e, r, hash)
	switch e.Destination {
	case e.Node:
		l.current.firstDelivery, r.arrived = !r.arrived, true
	case sim.Everyone:
		l.current.firstDelivery = e.Node != e.Origin && r.marks.add(deliveredAt(e.Node), &l.table.sets)
	}
}

func (l *Ledger) onDropped(e *trace.Event, r *record) {
	if l.drops.Counts(e) {
		l.dropped++
		l.reasons[e.Reason]++
	} else {
		l.created-- // the suppression has counted this packet again
	}
	path, copy := hashPath(e.Path), e.Copy
	if e.Layer == trace.Wire && e.Node == e.Path[len(e.Path)-1] {
		switch {
		case e.Reason == trace.Corrupt: // detected by the receiver
		case e.Reason == trace.QueueFull && l.cameFrom(e, r, path): // the receiver's downlink is full
		default:
			copy = HandOver // the link did not accept it
		}
	}
	hash := copyHash(e.ID.Hash(), path, copy)
	l.end(r, hash, notOpen)
	if e.Peer == sim.NoNode {
		l.onDroppedAlone(e)
	}
	if e.Reason.ByHandler() { // like a delivery: a broadcast may be forwarded
		l.visit(e, r)
		l.consume(e, r, hash)
	}
}

// consume notes a copy that has ended at a node, which may still forward it if it is a broadcast.
func (l *Ledger) consume(e *trace.Event, r *record, hash uint64) {
	if r.consumed = hash; e.Destination == sim.Everyone {
		l.table.relayed = r.place
	}
}

// cameFrom reports whether the event's copy is open on the link from the event's peer.
// A copy waiting to be sent there would have the number HandOver.
func (l *Ledger) cameFrom(e *trace.Event, r *record, path uint64) bool {
	last := len(e.Path) - 1
	return last > 0 && e.Peer == e.Path[last-1] && l.isOpen(r, copyHash(e.ID.Hash(), path, e.Copy))
}

// isOpen reports whether a copy with this hash is open.
func (l *Ledger) isOpen(r *record, hash uint64) bool {
	for i := range r.copies {
		if r.copies[i] == hash && r.copyCounts[i] > 0 {
			return true
		}
	}
	return l.copies.has(hash)
}

// replace ends one copy and opens n others in the same place, if that is possible, as
// for most envelopes. It reports whether it did.
func (l *Ledger) replace(r *record, ends, begins uint64, n int32) bool {
	if r.copies[0] != ends || r.copyCounts[0] != 1 {
		return false
	}
	r.copies[0], r.copyCounts[0] = begins, n
	r.open += n - 1
	l.open += int64(n - 1)
	l.fingerprint += begins*uint64(n) - ends
	return true
}

// begin opens n copies. Copies with the first two hashes of an envelope are kept in its
// record, which is in the cache anyway; unicast envelopes seldom need more.
func (l *Ledger) begin(r *record, hash uint64, n int32) {
	l.fingerprint += hash * uint64(n)
	l.open += int64(n)
	r.open += n
	for i := range r.copies {
		if r.copyCounts[i] == 0 || r.copies[i] == hash {
			r.copies[i] = hash
			r.copyCounts[i] += n
			return
		}
	}
	l.copies.add(hash, n)
}

// end ends a copy; if it is not open, that is the given violation.
func (l *Ledger) end(r *record, hash uint64, otherwise violation) {
	switch {
	case r.copies[0] == hash && r.copyCounts[0] > 0:
		r.copyCounts[0]--
	case r.copies[1] == hash && r.copyCounts[1] > 0:
		r.copyCounts[1]--
	case l.copies.remove(hash):
	default:
		if l.current.violation == noViolation {
			l.current.violation = otherwise
		}
		return
	}
	l.fingerprint -= hash
	l.open--
	r.open--
}

// visit records that a node processes the envelope. The origin does so once, by
// submitting it; what it does with that copy belongs to the same visit.
func (l *Ledger) visit(e *trace.Event, r *record) {
	if len(e.Path) == 1 && e.Node == e.Path[0] {
		return
	}
	if m := processedAt(e.Node); !r.marks.addFast(m) && !r.marks.add(m, &l.table.sets) {
		l.current.revisit = l.table.newerThan(r) < uint64(l.table.keep)
	}
}
