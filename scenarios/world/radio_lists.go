package world

// An overloaded radio with an unlimited queue holds many envelopes, and its node may cancel one
// for each frame that it hears. So they are in linked lists, with an index by id.

// outgoingList is a doubly linked list of envelopes.
type outgoingList struct {
	first, last *outgoing
	len         int
}

func (l *outgoingList) push(o *outgoing) {
	if o.list, o.prev, o.next = l, l.last, nil; l.last == nil {
		l.first = o
	} else {
		l.last.next = o
	}
	l.last = o
	l.len++
}

// unlink removes o from its list, if it is in one.
func (o *outgoing) unlink() {
	l := o.list
	if l == nil {
		return
	}
	if o.prev == nil {
		l.first = o.next
	} else {
		o.prev.next = o.next
	}
	if o.next == nil {
		l.last = o.prev
	} else {
		o.next.prev = o.prev
	}
	o.list = nil
	l.len--
}

// eachOutgoing calls f for the queued envelopes, and then for the resting ones. f may unlink its
// argument.
func (t *transceiver) eachOutgoing(f func(*outgoing)) {
	for _, first := range [...]*outgoing{t.queue.first, t.resting.first} {
		for o := first; o != nil; o = o.next {
			f(o)
		}
	}
}

// index adds o to byID.
func (t *transceiver) index(o *outgoing) {
	o.sameID, t.byID[o.envelope.ID] = t.byID[o.envelope.ID], o
}

// unindex removes o from byID. It keeps o.sameID, so that a loop can go on from o.
func (t *transceiver) unindex(o *outgoing) {
	id := o.envelope.ID
	switch before := t.byID[id]; {
	case before != o:
		for before.sameID != o {
			before = before.sameID
		}
		before.sameID = o.sameID
	case o.sameID != nil:
		t.byID[id] = o.sameID
	default:
		delete(t.byID, id)
	}
}
