package routing

import (
	"encoding/binary"
	"hash/crc32"
	"math/bits"
	"slices"
	"time"

	"meshsim/mesh"
)

// A node retransmits adverts hop by hop, like OSPF (RFC 2328, section 13.6). In place of
// acknowledgements, hellos carry a checksum, and an equal checksum acknowledges all adverts at once.

// Bounds of the time between two retransmissions, in ticks. The lower one leaves time for the neighbour's next hello.
const (
	minResendGap = 2
	maxResendGap = 32
)

// checksum summarizes the links that a node knows. It omits sequence numbers, so a lost refresh needs no repair.
type checksum struct {
	crc  uint32
	used bool // false if the node retransmits to nobody
}

// updateChecksum computes the checksum for the coming hellos.
func (l *LinkState) updateChecksum() {
	if !l.sum.used {
		return
	}
	const batchBytes = 1024 // the CPU's instructions for a CRC need more bytes than one advert has
	l.sum.crc = 0
	l.buf = l.buf[:0]
	for origin, entry := range l.database {
		if entry.advert == nil {
			continue
		}
		for _, link := range entry.advert.links {
			l.buf = binary.BigEndian.AppendUint32(l.buf, uint32(origin))
			l.buf = binary.BigEndian.AppendUint32(l.buf, uint32(link.to))
			l.buf = binary.BigEndian.AppendUint64(l.buf, uint64(link.cost))
		}
		if len(l.buf) >= batchBytes {
			l.sum.crc = crc32.Update(l.sum.crc, crc32.IEEETable, l.buf)
			l.buf = l.buf[:0]
		}
	}
	l.sum.crc = crc32.Update(l.sum.crc, crc32.IEEETable, l.buf)
}

// retransmit starts a round of the adverts that are due to each neighbour whose checksum differs. Every advert backs
// off on its own, so a recent change is repaired quickly, without the rest of the database.
//
// Checksums also differ while adverts are queued, and copies would only lengthen that queue. So the node
// postpones them until a hello shows that the neighbour makes no progress.
func (l *LinkState) retransmit(c *mesh.Context) {
	for i := range l.links {
		link := &l.links[i]
		switch {
		case !l.needsResends(c, link):
			link.postponed = 0
		case !link.stuck:
			link.postponed++
		default:
			l.startRound(c, link)
			link.stuck = false
			link.postponed = 0
		}
	}
	if !l.resending {
		l.resendNext(c)
	}
}

// needsResends reports whether a neighbour may lack adverts that the node should resend.
func (l *LinkState) needsResends(c *mesh.Context, link *neighbourLink) bool {
	return link.adjacent && link.sum != l.sum && retransmitsTo(c, link.to)
}

// startRound lists the adverts that are due to a neighbour, in place of any that are left from the last round.
//
// A full queue or a rate limit drops the end of a round, so each round starts at another advert. Steps of the
// golden ratio spread those starts evenly, whatever the number of rounds.
func (l *LinkState) startRound(c *mesh.Context, link *neighbourLink) {
	const goldenRatio = 0x9e3779b9 // its fractional part, times 2³²
	link.resends = nil
	known := 0
	for _, origin := range c.Router().RankedNodes(len(l.database)) {
		entry := &l.database[origin]
		if entry.advert == nil {
			continue
		}
		known++
		if resendDue(l.ticks-max(entry.changed, link.joined), link.postponed) {
			link.resends = append(link.resends, origin)
		}
	}
	if len(link.resends) == 0 {
		return
	}
	l.resendGap = l.Hello * 4 / 5 / time.Duration(known) // even the whole database is through before the next tick
	link.rounds++
	first := uint64(link.rounds*goldenRatio) * uint64(len(link.resends)) >> 32
	link.resends = slices.Concat(link.resends[first:], link.resends[:first])
}

// resendNext sends each neighbour the next advert of its round. A burst would overflow the queue that lost the adverts,
// so they are paced.
func (l *LinkState) resendNext(c *mesh.Context) {
	for i := range l.links {
		link := &l.links[i]
		if len(link.resends) == 0 || !l.needsResends(c, link) {
			link.resends = nil
			continue
		}
		l.sendStored(c, link.resends[0], link.to)
		link.resends = link.resends[1:]
		l.resending = l.resending || len(link.resends) > 0
	}
	if l.resending {
		c.Wake(l.resendGap, tagResend)
	}
}

// resendDue reports whether to repeat an advert so many ticks after it was first sent: after 2, 4, 6, 8, 12, 16, 24,
// 32, 48, …, or up to postponed ticks later.
func resendDue(ticks, postponed uint64) bool {
	gap := uint64(1) << bits.Len64(ticks/4)
	return ticks >= minResendGap && ticks%min(max(gap, minResendGap), maxResendGap) <= postponed
}
