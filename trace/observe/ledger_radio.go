package observe

import "meshsim/trace"

// onRadio follows a copy through a radio_frame or radio_missed that has copies. A frame turns
// its waiting copy into one for each receiver, and perhaps one for a repeat. A missed try
// returns its copy from the link to the sender.
func (l *Ledger) onRadio(e *trace.Event) {
	r := l.openRecord(e)
	if r == nil || len(e.Path) == 0 {
		l.current.violation = unknownID
		return
	}
	waitsAt, copy := e.Path, HandOver
	if e.Kind == trace.RadioMissed {
		waitsAt, copy = e.Path[:len(e.Path)-1], 0
	}
	id := e.ID.Hash()
	ends, begins := copyHash(id, hashPath(e.Path), copy), copyHash(id, hashPath(waitsAt), HandOver)
	l.created += int64(e.Copies) - 1
	if !l.replace(r, ends, begins, e.Copies) {
		l.end(r, ends, notOpen)
		l.begin(r, begins, e.Copies)
	}
}

// openRecord returns the record of the event's envelope, or nil if it has no open copy.
func (l *Ledger) openRecord(e *trace.Event) *record {
	t := &l.table
	if r := t.hinted(&e.ID, e.Hint); r != nil {
		return r
	}
	place := t.place(&e.ID, uint32(e.ID.Hash()))
	if place < 0 || t.pastAt(place).record < 0 {
		return nil
	}
	e.Hint = t.pastAt(place).record
	return &t.records[e.Hint]
}
