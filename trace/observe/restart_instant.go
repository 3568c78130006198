package observe

import "meshsim/trace"

// sharedInstant is a sink that keeps the messages of the instant that both runs of a Restart measure.
// It can repeat how they are submitted, handed to their first link, and dropped on the way there.
type sharedInstant struct {
	table       *recordTable
	events      []keptEvent
	records     map[trace.EnvelopeID]*record // of the applications' envelopes that were sent
	wentFurther bool                         // something else has happened to them, or to their receivers
}

type keptEvent struct {
	trace.Event
	open int32 // copies of its envelope afterwards
}

// listen asks for annotations without AnnotatedSink, which would make the metrics derive more of them.
func (s *sharedInstant) listen(h *Recorder) {
	s.table = &h.observers.Ledger.table
	s.records = make(map[trace.EnvelopeID]*record)
	h.AddSink(s)
	h.annotated = append(h.annotated, s)
}

// Emit implements Sink.
func (s *sharedInstant) Emit(e *trace.Event) {
	if e.Kind == trace.EnvelopeSent && isApplication(e) {
		s.records[e.ID] = new(record)
	}
	isNew := s.records[e.ID] != nil
	switch e.Kind {
	case trace.SessionOffer, trace.MessageUnsent:
		s.events = append(s.events, keptEvent{Event: e.Clone()})
	case trace.EnvelopeSent, trace.EnvelopeTransmitted, trace.EnvelopeDropped:
		if isNew {
			s.events = append(s.events, keptEvent{e.Clone(), s.openCopies(e.ID)})
		}
	case trace.EnvelopeForwarded, trace.EnvelopeDelivered, trace.EnvelopeSuppressed:
		s.wentFurther = s.wentFurther || isNew
	case trace.NodeUp, trace.NodeDown:
		s.wentFurther = true
	}
}

// placeOf returns the place of an envelope in the ledger, or −1 if it is forgotten.
func (s *sharedInstant) placeOf(id trace.EnvelopeID) int32 {
	return s.table.place(&id, uint32(id.Hash()))
}

// openRecord returns the ledger's record of an envelope, or nil if it has no open copy.
func (s *sharedInstant) openRecord(id trace.EnvelopeID) *record {
	place := s.placeOf(id)
	if place < 0 || s.table.pastAt(place).record < 0 {
		return nil
	}
	return &s.table.records[s.table.pastAt(place).record]
}

func (s *sharedInstant) openCopies(id trace.EnvelopeID) int32 {
	if r := s.openRecord(id); r != nil {
		return r.open
	}
	return 0
}

// isRepeatable reports whether the ledger and the sessions still have all messages of the instant.
func (s *sharedInstant) isRepeatable(m *Metrics) bool {
	for i := range s.events {
		e := &s.events[i]
		_, isHeld := m.sessions.places[e.ID]
		if e.Kind == trace.SessionOffer && !isHeld {
			return false
		}
		if e.Kind == trace.EnvelopeSent && s.placeOf(e.ID) < 0 {
			return false
		}
	}
	return !s.wentFurther
}

// repeat lets restarted metrics count the messages.
func (s *sharedInstant) repeat(m *Metrics) {
	for i := range s.events {
		switch e := &s.events[i]; e.Kind {
		case trace.MessageUnsent:
			m.onUnsent(&e.Event)
		case trace.SessionOffer:
			m.sessions.remove(e.ID)
			m.onOffer(&e.Event)
		default:
			s.repeatEnvelope(m, &e.Event, e.open)
		}
	}
}

// repeatEnvelope works on a record of its own, because the ledger's shows the end of the instant.
func (s *sharedInstant) repeatEnvelope(m *Metrics, e *trace.Event, open int32) {
	r, final := s.records[e.ID], s.table.accountAt(s.placeOf(e.ID))
	r.account = *final
	r.open = open
	switch e.Kind {
	case trace.EnvelopeSent:
		m.onSent(e, r)
	case trace.EnvelopeTransmitted:
		m.onTransmitted(e, r)
	case trace.EnvelopeDropped:
		m.onDropped(e, r)
	}
	m.settle(e, r)
	*final = r.account
	if inLedger := s.openRecord(e.ID); inLedger != nil {
		inLedger.contributes = r.contributes
	}
}
