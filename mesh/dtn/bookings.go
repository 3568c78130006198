package dtn

import (
	"cmp"
	"slices"
	"sort"

	"meshsim/clock"
)

// booking is the time that a message has in a contact.
type booking struct {
	*item
	contact PlannedContact
	from    clock.Time // the transfer lasts from then until contact.Sent
	number  uint64     // bookings are made in this order
}

// bookings has the messages that contact_graph routes over one link. Its lists may include messages
// that have left the store.
type bookings struct {
	queue   []booking                 // for the current contact
	waiting []booking                 // for later contacts, ordered by contact and then by number
	booked  map[clock.Time]clock.Time // by the start of a contact: until when the routed messages use it
	room    []vacancy                 // ascending in both fields

	queuedUntil clock.Time // the end of the latest booking that has entered the queue
	outdated    bool       // a new search might find a better contact for a message
}

// vacancy says that no contact that starts before some time has room for a message of this size or more.
type vacancy struct {
	size int64
	from clock.Time
}

// roomFrom returns the start of the first contact that may have room for a message.
func (b *bookings) roomFrom(size int64) clock.Time {
	i := sort.Search(len(b.room), func(i int) bool { return b.room[i].size > size })
	if i == 0 {
		return 0
	}
	return b.room[i-1].from
}

// noRoomBefore notes that the contacts that start before some time have no room for a message.
func (b *bookings) noRoomBefore(start clock.Time, size int64) {
	if start <= b.roomFrom(size) {
		return
	}
	i := sort.Search(len(b.room), func(i int) bool { return b.room[i].size >= size })
	j := sort.Search(len(b.room), func(j int) bool { return b.room[j].from > start })
	b.room = slices.Replace(b.room, i, j, vacancy{size, start})
}

// begun returns the number of waiting messages whose contact starts at some time or earlier.
func (b *bookings) begun(t clock.Time) int {
	return sort.Search(len(b.waiting), func(i int) bool { return b.waiting[i].contact.Start > t })
}

// onSchedule reports whether all messages can leave exactly as booked, given the time from which the link is free.
func (b *bookings) onSchedule(now, free clock.Time) bool {
	begun := b.begun(now)
	if begun < len(b.waiting) && b.waiting[begun].contact.Start < free {
		return false
	}
	for _, due := range slices.Concat(b.queue, b.waiting[:begun]) {
		if due.from != free || due.contact.End <= now {
			return false
		}
		free = due.contact.Sent
	}
	return free >= b.queuedUntil
}

// cancel removes all bookings, and returns them: first the queue, then the others in the order in which they were made.
func (b *bookings) cancel() []booking {
	slices.SortFunc(b.waiting, func(x, y booking) int { return cmp.Compare(x.number, y.number) })
	all := append(b.queue, b.waiting...)
	*b = bookings{booked: map[clock.Time]clock.Time{}}
	return all
}
