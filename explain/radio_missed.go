package explain

import (
	"fmt"
	"slices"

	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/delivery"
)

// annotatedSink is an eventSink that also gets annotations.
type annotatedSink struct{ eventSink }

// ReadsAnnotations implements trace.AnnotatedSink.
func (annotatedSink) ReadsAnnotations() {}

// trackMessage returns a sink for all events and annotations of the run, and a function
// that afterwards returns an application message, or nil if none has the id.
func (p *RecordedRun) trackMessage(id trace.EnvelopeID) (track eventSink, tracked func() *message) {
	var m *message
	tracker := delivery.NewTracker(len(p.Names), maxEnded, delivery.Hooks[messageHistory]{
		OnSent: func(sent *message, _ *trace.Event) {
			if sent.ID == id {
				m = sent
			}
		},
		OnEvent: noteLoss,
	})
	track = func(e *trace.Event) {
		ofSession := e.Segment() || e.Kind.OfMessage() && !e.Kind.OfEnvelope()
		switchesNode := e.Kind == trace.NodeUp || e.Kind == trace.NodeDown
		if e.ID == id || ofSession || switchesNode {
			tracker.Emit(e)
		}
	}
	return track, func() *message { return m }
}

// countedDrop returns the number of the drop that a message's main loss is counted under, or 0.
func countedDrop(m *message) uint64 {
	if m == nil || m.Lost() == 0 {
		return 0
	}
	main := m.MainCause()
	for receiver := range m.Missing() {
		if miss := m.Miss(receiver); miss != nil && m.Cause(receiver) == main {
			return miss.Cause
		}
	}
	return m.DropSeq
}

// missedReceivers names each receiver that missed a message, with its cause. It returns nil if
// there is none, or if the message took a single path, since its last event then says it all.
func (s *eventFormatter) missedReceivers(m *message) []string {
	if m != nil && lostUnread(m) { // the crash is not among its events
		return []string{fmt.Sprintf("lost unread when %s crashed at %v", s.name(m.Destination), m.Data.lastDrop.T)}
	}
	if m == nil || m.Destination != sim.Everyone && m.Miss(m.Destination) == nil {
		return nil
	}
	missing := slices.Collect(m.Missing())
	switch {
	case len(missing) == 0:
		return nil
	case m.Carried && m.InFlight() > 0:
		return []string{"it has not reached " + s.list(missing, ", ")}
	case m.InFlight() > 0:
		return []string{"it is still in flight, and has not reached " + s.list(missing, ", ")}
	}
	var causes []string
	receivers := map[string][]sim.NodeID{}
	for _, receiver := range missing {
		cause := s.lossCause(m, receiver)
		if miss := m.Miss(receiver); miss != nil && miss.Cause != 0 {
			cause += fmt.Sprintf(" (#%d)", miss.Cause)
		}
		if receivers[cause] == nil {
			causes = append(causes, cause)
		}
		receivers[cause] = append(receivers[cause], receiver)
	}
	lines := []string{"it missed " + human.PlainPlural(len(missing), "receiver", "receivers") + ":"}
	for _, cause := range causes {
		lines = append(lines, "  "+s.list(receivers[cause], ", ")+": "+cause)
	}
	return lines
}

// lossCause says why and where a message was lost for a receiver.
func (s *eventFormatter) lossCause(m *message, receiver sim.NodeID) string {
	switch miss := m.Miss(receiver); {
	case miss == nil && m.Data.lastDrop == nil:
		return "never forwarded to the receiver"
	case lostUnread(m):
		return fmt.Sprintf("session_end: %s crashed before reading it", s.name(receiver))
	case miss == nil:
		return s.dropCause(m.Data.lastDrop)
	case miss.Node == sim.NoNode:
		return "unreached: no path leads there"
	case miss.Reason == trace.NoReason:
		return fmt.Sprintf("unreached: %s did not send it to %s", s.name(miss.Node), s.name(miss.Peer))
	case miss.Cause == 0 && miss.Layer == trace.Wire:
		return fmt.Sprintf("%s: %s has no contact with %s", miss.Reason, s.name(miss.Node), s.name(miss.Peer))
	default:
		return s.dropCause(miss)
	}
}

// lostUnread reports whether a message was in its receiver's session when that node crashed.
func lostUnread(m *message) bool {
	drop := m.Data.lastDrop
	return m.Lost() > 0 && drop != nil && drop.Kind == trace.NodeDown && drop.Node == m.Destination
}
