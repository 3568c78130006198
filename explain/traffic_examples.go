package explain

import (
	"time"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/trace"
)

// maxSpareEvents bounds the events of the ended messages that are kept although they are in no way remarkable.
const maxSpareEvents = 10_000

// exampleStore keeps the events of the messages that an explanation may choose to follow. That choice is made only
// after the pass, and all events would take too much memory. So it keeps the messages that are under way, the slowest
// one, the first that was lost for each cause, and as many others as maxSpareEvents allows.
type exampleStore struct {
	byID   map[trace.EnvelopeID]*keptMessage
	events int // of all kept messages

	slowest   *keptMessage
	firstLost map[string]*keptMessage // by cause
}

type keptMessage struct {
	*message
	events []trace.Event
	roles  int // how often it is the slowest or the first lost
}

func newExampleStore() *exampleStore {
	return &exampleStore{byID: map[trace.EnvelopeID]*keptMessage{}, firstLost: map[string]*keptMessage{}}
}

// isAbout reports whether an event belongs in the account of a message.
func isAbout(id trace.EnvelopeID, e *trace.Event) bool {
	return (e.Kind.OfMessage() || onAir(e)) && e.ID == id
}

// begin keeps a message from its submission e on, unless it has earlier events because its sender was paused.
func (s *exampleStore) begin(m *message, e *trace.Event) {
	if m.Sent == e.T {
		s.byID[m.ID] = &keptMessage{message: m}
		s.add(e)
	}
}

func (s *exampleStore) add(e *trace.Event) {
	if e.Seq == 0 || !isAbout(e.ID, e) {
		return
	}
	switch k := s.byID[e.ID]; {
	case k == nil:
	case s.events == maxRecorded:
		s.forget(k)
	default:
		k.events = append(k.events, e.Clone())
		s.events++
	}
}

func (s *exampleStore) forget(k *keptMessage) {
	s.events -= len(k.events)
	k.events = nil
	delete(s.byID, k.ID)
}

// release forgets a message that has no role, if there is no room to spare. k may be nil.
func (s *exampleStore) release(k *keptMessage) {
	if k != nil && k.roles == 0 && s.events > maxSpareEvents {
		s.forget(k)
	}
}

// handOver moves a role from one message, which may be nil, to another, and returns the latter.
func (s *exampleStore) handOver(from, to *keptMessage) *keptMessage {
	to.roles++
	if from != nil {
		from.roles--
		s.release(from)
	}
	return to
}

func (k *keptMessage) longestLatency() time.Duration {
	if k == nil || len(k.Data.arrivals) == 0 {
		return -1
	}
	return k.Data.arrivals[len(k.Data.arrivals)-1].latency()
}

// sortOut decides whether to keep a message that has no copy under way.
func (d *deliveries) sortOut(m *message) {
	s := d.examples
	k := s.byID[m.ID]
	if k == nil {
		return
	}
	if d.isMeasured(m) && d.isRecent(m.Sent) {
		if k.longestLatency() > s.slowest.longestLatency() {
			s.slowest = s.handOver(s.slowest, k)
		}
		if m.Lost() > 0 {
			cause := ""
			if m.Data.lastDrop != nil {
				cause = d.dropCause(m.Data.lastDrop)
			}
			if first := s.firstLost[cause]; first == nil || m.Data.order < first.Data.order {
				s.firstLost[cause] = s.handOver(first, k)
			}
		}
	}
	s.release(k)
}

// follow returns the events of a message in the whole run, and what became of it. The latter is nil unless it is an
// application message.
func (q *failureExplainer) follow(id trace.EnvelopeID) (*eventRecorder, *message, error) {
	if d := q.traffic; d != nil {
		if k := d.examples.byID[id]; k != nil && q.isOver(k.message, d.at) {
			return &eventRecorder{eventFormatter: d.eventFormatter, events: k.events}, k.message, nil
		}
	}
	w := &eventRecorder{eventFormatter: q.run.formatter(), match: func(e *trace.Event) bool { return isAbout(id, e) }}
	track, tracked := q.run.trackMessage(id)
	_, err := q.run.Play(annotatedSink{func(e *trace.Event) {
		track(e)
		if !e.Kind.IsAnnotation() {
			w.Emit(e)
		}
	}})
	return w, tracked(), err
}

// isOver reports whether a message can have no event after a time. Otherwise it takes a second pass, because the first
// must stop at the failure, where the explanation reads its metrics and routes.
func (q *failureExplainer) isOver(m *message, at clock.Time) bool {
	if at == clock.Time(q.result.SimNS) {
		return true
	}
	s := q.run.Scenario
	isRetried := m.InSession || s.Radio != nil
	hasUnknownCode := q.hasGoCode() || assemble.HasPrograms(s)
	mayBeSentAgain := isRetried || hasUnknownCode || len(s.Adversaries) > 0
	awaitsMisses := m.Lost() > 0 && m.LacksMisses()
	return !m.Open() && !mayBeSentAgain && !awaitsMisses
}
