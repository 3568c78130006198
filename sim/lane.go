package sim

import "meshsim/clock"

// lane is a queue for events that are scheduled in the order of their times, such as arrivals
// over links of the same latency. They need no sorting, and lie side by side in memory.
type lane[E any] struct {
	head, tail, spare *laneChunk[E]
	read, written     int           // places in head and tail
	len               int           // repetitions included
	repeated          uint32        // how often the first entry was popped already
	first, last       key           // valid if len > 0
	lastEntry         *laneEntry[E] // likewise
}

type laneChunk[E any] struct {
	entries [laneChunkLen]laneEntry[E]
	next    *laneChunk[E]
}

type laneEntry[E any] struct {
	key   key // in place of a slot, it has the number of repetitions
	event E
}

const laneChunkLen = 128

// push appends a zero event whose key is the latest, and returns it.
func (l *lane[E]) push(k key) *E {
	if l.tail == nil {
		l.tail = new(laneChunk[E])
		l.head = l.tail
	}
	if l.len == 0 {
		l.first = k
	}
	entry := &l.tail.entries[l.written]
	entry.key, l.last, l.lastEntry = k, k, entry
	l.len++
	if l.written++; l.written == laneChunkLen {
		if l.spare == nil {
			l.spare = new(laneChunk[E])
		}
		l.tail.next, l.spare = l.spare, l.spare.next
		l.tail, l.written = l.tail.next, 0
	}
	return &entry.event
}

// repeat adds a repetition to the last entry, whose key must be the one before k.
func (l *lane[E]) repeat(k key) {
	l.lastEntry.key.order++
	l.last = k
	l.len++
}

// pop copies the first event to ev, and returns which repetition of it is due, from 0. An entry
// keeps its key until the last one: no other event can come between them.
func (l *lane[E]) pop(ev *E) (repetition uint32) {
	entry := &l.head.entries[l.read]
	*ev, repetition = entry.event, l.repeated
	l.len--
	if repetition < entry.key.slot() {
		l.repeated++
		return repetition
	}
	*entry, l.repeated = laneEntry[E]{}, 0
	if l.read++; l.read == laneChunkLen {
		done := l.head
		l.head, l.read = done.next, 0
		done.next, l.spare = l.spare, done
	}
	l.first = l.head.entries[l.read].key
	return repetition
}

func (l *lane[E]) each(f func(at clock.Time, ev *E, repetition uint32)) {
	chunk, i, repetition := l.head, l.read, l.repeated
	for range l.len {
		entry := &chunk.entries[i]
		f(clock.Time(entry.key.time), &entry.event, repetition)
		if repetition++; repetition <= entry.key.slot() {
			continue
		}
		if i, repetition = i+1, 0; i == laneChunkLen {
			chunk, i = chunk.next, 0
		}
	}
}
