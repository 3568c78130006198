package trace

// sharedInstant is a sink that keeps the messages of the instant that both runs of a Restart measure.
// It can repeat how they are submitted, handed to their first link, and dropped on the way there.
type sharedInstant struct {
	table       *recordTable
	events      []keptEvent
	records     map[EnvelopeID]*record // of the applications' envelopes that were sent
	wentFurther bool                   // something else has happened to them, or to their receivers
}

type keptEvent struct {
	Event
	open int32 // copies of its envelope afterwards
}

// listen asks for annotations without AnnotatedSink, which would make the metrics derive more of them.
func (s *sharedInstant) listen(h *Recorder) {
	s.table = &h.observers.Ledger.table
	s.records = make(map[EnvelopeID]*record)
	h.AddSink(s)
	h.annotated = append(h.annotated, s)
}

// Emit implements Sink.
func (s *sharedInstant) Emit(e *Event) {
	if e.Kind == EnvelopeSent && isApplication(e) {
		s.records[e.ID] = new(record)
	}
	isNew := s.records[e.ID] != nil
	switch e.Kind {
	case SessionOffer, MessageUnsent:
		s.events = append(s.events, keptEvent{Event: e.Clone()})
	case EnvelopeSent, EnvelopeTransmitted, EnvelopeDropped:
		if isNew {
			s.events = append(s.events, keptEvent{e.Clone(), s.openCopies(e.ID)})
		}
	case EnvelopeForwarded, EnvelopeDelivered, EnvelopeSuppressed:
		s.wentFurther = s.wentFurther || isNew
	case NodeUp, NodeDown:
		s.wentFurther = true
	}
}

// placeOf returns the place of an envelope in the ledger, or −1 if it is forgotten.
func (s *sharedInstant) placeOf(id EnvelopeID) int32 { return s.table.place(&id, uint32(id.Hash())) }

// openRecord returns the ledger's record of an envelope, or nil if it has no open copy.
func (s *sharedInstant) openRecord(id EnvelopeID) *record {
	place := s.placeOf(id)
	if place < 0 || s.table.pastAt(place).record < 0 {
		return nil
	}
	return &s.table.records[s.table.pastAt(place).record]
}

func (s *sharedInstant) openCopies(id EnvelopeID) int32 {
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
		if e.Kind == SessionOffer && !isHeld {
			return false
		}
		if e.Kind == EnvelopeSent && s.placeOf(e.ID) < 0 {
			return false
		}
	}
	return !s.wentFurther
}

// repeat lets restarted metrics count the messages.
func (s *sharedInstant) repeat(m *Metrics) {
	for i := range s.events {
		switch e := &s.events[i]; e.Kind {
		case MessageUnsent:
			m.onUnsent(&e.Event)
		case SessionOffer:
			m.sessions.remove(e.ID)
			m.onOffer(&e.Event)
		default:
			s.repeatEnvelope(m, &e.Event, e.open)
		}
	}
}

// repeatEnvelope works on a record of its own, because the ledger's shows the end of the instant.
func (s *sharedInstant) repeatEnvelope(m *Metrics, e *Event, open int32) {
	r, final := s.records[e.ID], s.table.accountAt(s.placeOf(e.ID))
	r.account = *final
	r.open = open
	switch e.Kind {
	case EnvelopeSent:
		m.onSent(e, r)
	case EnvelopeTransmitted:
		m.onTransmitted(e, r)
	case EnvelopeDropped:
		m.onDropped(e, r)
	}
	m.settle(e, r)
	*final = r.account
	if inLedger := s.openRecord(e.ID); inLedger != nil {
		inLedger.contributes = r.contributes
	}
}
