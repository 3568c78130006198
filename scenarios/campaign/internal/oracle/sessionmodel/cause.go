package sessionmodel

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// variable is a value that the model expects in a field of rtt.Session.
type variable struct {
	name, field string
	value       any // a clock.Time is a reading of the end's clock
}

// realPhases lists the states of rtt.Session by number.
var realPhases = [...]phase{idle, opening, open, suspended}

// variables lists the end's state, with causes before their consequences. If the step is not
// complete, it omits what sending changes.
func (s *end) variables(complete bool) []variable {
	x := &s.expected
	all := []variable{
		{"state", "state", s.phase}, {"session number", "name.Number", s.number}, {"attempt", "attempt", s.attempt}, {"record of the peer's attempt", "peerAttempt", s.peerAttempt},
		{"number of times that the session has opened", "openCount", s.opens},
		{"cumulative acknowledgement", "receive.next", s.next}, {"first unread sequence number", "receive.slots.base", s.unread},
		{"number of fragments that wait in the receiver", "receive.fragments", s.waitingFragments()},
		{"number of messages read", "receive.nextIndex", x[0].index + x[1].index + x[2].index},
		{"number of bytes reassembled", "receive.assembled", x[0].offset + x[1].offset + x[2].offset},
		{"credit from the peer", "send.credit", s.credit}, {"newest acknowledged transmission", "send.newestAcked", s.arrived},
		{"latest RTT sample", "rtt.Latest", s.latest}, {"SRTT", "rtt.SRTT", s.srtt}, {"RTTVAR", "rtt.RTTVar", s.rttvar}, {"RTO", "rtt.RTO", s.rto()},
		{"first unanswered timeout's transmission", "send.timeouts.first", s.episode.first},
		{"last unanswered timeout's transmission", "send.timeouts.last", s.episode.last},
		{"transmission that answered the latest timeout", "send.answered", s.answered},
		{"start of recovery", "window.recoveryStart", s.recovery}, {"earliest loss since an acknowledgement", "window.firstLost", s.firstLost},
		{"congestion window", "window.Size", s.window}, {"slow-start threshold", "window.threshold", min(s.threshold, math.MaxInt)},
		{"byte count of congestion avoidance", "window.ackedBytes", s.progress},
	}
	if complete {
		all = append(all, variable{"number of offers that wait for room", "waiters", len(s.waiting)},
			variable{"number of transmissions", "send.transmissions", s.transmissions},
			variable{"number of queued messages", "queue.len", len(s.queued)}, variable{"number of bytes in flight", "window.InFlight", s.inFlight(0)})
	}
	if complete { // only an open session is paced
		all = append(all, slices.DeleteFunc(s.timers(), func(v variable) bool { return s.phase != open && v.field == "send.paceAt" })...)
	}
	return all
}

func (r *receiver) waitingFragments() (n int) {
	for _, f := range r.slots[r.unread:] {
		if f.Segment != nil && f.More && !f.read {
			n++
		}
	}
	return n
}

// must notes a part of the current step that may leave no event, so that a cause can name it.
func (s *end) must(format string, args ...any) {
	if s.model.sampling {
		s.duties = append(s.duties, fmt.Sprintf(format, args...))
	}
}

func (s *end) timers() []variable {
	return []variable{{"loss timer", "send.lossAt", s.lossAt}, {"retransmission timer", "send.retransmitAt", s.timeoutAt}, {"pacing timer", "send.paceAt", s.paceAt}}
}

// sample is the expected state of an end after a step, which spans the events from first to last.
type sample struct {
	end         *end
	first, last *trace.Event
	now         clock.Time
	effect      string
	duties      []string
	want        []variable // nil if the model is unsure
}

// sample records the end's state after an event.
func (s *end) sample(e *trace.Event) {
	p := s.step
	if p == nil || p.last.T != e.T || e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeDropped {
		p = &sample{end: s, first: e, now: s.now}
		s.step, s.model.samples = p, append(s.model.samples, p)
	}
	if p.duties, s.duties = append(p.duties, s.duties...), nil; e.Kind == trace.SessionOpen || e.Kind == trace.SessionClose {
		p.effect = fmt.Sprintf(" and the %v #%d", e.Kind, e.Seq)
	}
	// An action is recorded before it is carried out, and a timer that is due may have fired unseen.
	if p.last, p.want = e, nil; s.timed && s.order.used == 0 && e.Kind != trace.Action && s.deadline() > s.now {
		p.want = s.variables(!s.midStep() && len(s.deliveries) == 0)
	}
}

// diagnose repeats the run, and describes the first step after which a real session's state differs
// from the model's. Without a failed end, it examines all ends, and also names a timer that spins.
func (m *model) diagnose() (cause, spin string) {
	again := newModel(m.Run, m.parse, m.orders)
	again.sampling = true
	_ = again.Replay(topics, nil, again.take)
	samples, until := map[uint64]*sample{}, &trace.Event{Node: sim.NoNode, T: clock.Time(m.Result.SimNS)}
	for _, p := range again.samples {
		if m.failed == nil || p.end == again.failed && p.end.order == m.failed.order {
			samples[p.last.Seq] = p
		}
	}
	if m.failed != nil {
		until.T = m.Now()
	}
	var ended *world.World
	m.Probe(until, func(e *trace.Event, w *world.World) bool {
		if p := samples[e.Seq]; p != nil && cause == "" {
			cause = p.difference(w, m.failed != nil && e.T == until.T)
		}
		ended = w
		return cause == "" || m.failed == nil
	})
	if m.failed != nil || ended == nil {
		return cause, ""
	}
	return cause, m.spin(ended)
}

// spin says why the timer of a session fires again and again at the end of a stuck run, or returns "".
func (m *model) spin(w *world.World) string {
	_, name, _ := strings.Cut(m.Result.Stuck, "mesh.Sessions at ")
	name, _, _ = strings.Cut(name, ",")
	node, ok := m.Mesh.Lookup(name)
	if !ok {
		return ""
	}
	peers, now := actualPeers(w, node)
	for _, p := range peers {
		session, left := field(p, "session"), time.Duration(number(p, "due")-now)
		if !session.IsValid() || left > time.Microsecond {
			continue
		}
		whom := m.Name(sim.NodeID(number(p, "id")))
		if left > 0 {
			return fmt.Sprintf("%s keeps setting the timer of its session with %s for less than the time to the session's deadline, which is now %v", name, whom, left)
		}
		for _, v := range new(end).timers() {
			if number(session, v.field) <= now {
				return fmt.Sprintf("%s's %s for %s (%s) is due, but is neither stopped nor restarted when it fires", name, v.name, whom, v.field)
			}
		}
		if waiters := field(session, "waiters"); number(session, "waiters") > 0 {
			slots := field(waiters, "slots")
			if number(slots.Index(int(number(waiters, "base"))%slots.Len()), "until") <= now {
				return fmt.Sprintf("%s's oldest offer to %s has waited for room until its time limit, but does not fail when the timer fires", name, whom)
			}
		}
		if realPhases[number(session, "state")] == opening && number(session, "nextOpen") <= now {
			return fmt.Sprintf("%s's time for the next RTT_OPEN to %s (nextOpen) is due, but does not move on when the timer fires", name, whom)
		}
		if field(session, "receive.ready").Bool() && m.config.ReadInterval > 0 && number(session, "receive.nextRead") <= now {
			return fmt.Sprintf("%s's reader is due for a message from %s (receive.nextRead), but does not take it when the timer fires", name, whom)
		}
		return fmt.Sprintf("%s's session with %s gives a deadline at which it has nothing to do, %v after it last sent (session.heartbeat = %v) and %v after it last heard (session.heartbeat_timeout = %v)",
			name, whom, time.Duration(now-number(session, "lastSent")), m.config.Heartbeat, time.Duration(now-number(session, "lastReceived")), m.config.HeartbeatTimeout)
	}
	return ""
}

// difference describes the first variable that is wrong. In the instant of a finding, the model has
// not seen all offers of the step.
func (p *sample) difference(w *world.World, cutShort bool) string {
	s := p.end
	peers, now := actualPeers(w, s.Node())
	i := slices.IndexFunc(peers, func(p reflect.Value) bool { return number(p, "id") == int64(s.peer) })
	for _, v := range p.want {
		if i < 0 || !field(peers[i], "session").IsValid() || cutShort && v.field == "waiters" {
			break
		}
		n := number(peers[i], "session."+v.field)
		if _, isTime := v.value.(clock.Time); isTime && n != -1 && clock.Time(n) != clock.Never {
			n += int64(p.now) - now
		}
		got := reflect.ValueOf(n).Convert(reflect.TypeOf(v.value)).Interface()
		if v.field == "state" {
			got = realPhases[n]
		}
		if got != v.value {
			what := p.first.Kind.String()
			if g := s.model.parse(p.first); g != nil {
				what += fmt.Sprintf(": %s, acknowledging up to %d", segmentName(p.first.Type, g), g.Ack)
			}
			cause := fmt.Sprintf("after #%d at %v (%s)%s, %s's %s (%s) for %s is %v; expected: %v",
				p.first.Seq, p.first.T, what, p.effect, s.who(), v.name, v.field, s.whom(), shown(got), shown(v.value))
			if len(p.duties) > 0 {
				cause += "; that step must " + strings.Join(p.duties, ", then ")
			}
			return cause
		}
	}
	return ""
}

func shown(value any) any {
	switch value {
	case clock.Never, clock.Time(-1), uint64(math.MaxInt):
		return "not set"
	case idle:
		return "idle"
	}
	if t, isTime := value.(clock.Time); isTime {
		return fmt.Sprint("set to ", time.Duration(t))
	}
	return value
}

// actualPeers returns the peers in a node's mesh.Sessions, and the time of its latest step. Reflection keeps
// these internals out of the public API.
func actualPeers(w *world.World, node sim.NodeID) (peers []reflect.Value, now int64) {
	router, _ := w.SessionReporter(node)
	sessions := field(reflect.ValueOf(router), "sessions")
	if !sessions.IsValid() {
		return nil, 0
	}
	for _, p := range field(sessions, "peers").Seq2() {
		peers = append(peers, p)
	}
	return peers, number(sessions, "now")
}

// field follows a dotted path. The result is invalid if the path doesn't exist or leads to nil.
func field(v reflect.Value, path string) reflect.Value {
	for name := range strings.SplitSeq(path, ".") {
		if v = reflect.Indirect(v); v.Kind() != reflect.Struct {
			return reflect.Value{}
		}
		if v = v.FieldByName(name); v.Kind() == reflect.Pointer {
			v = v.Elem()
		}
	}
	return v
}

// number reads an integer, the sum of an array by channel, or the length of a ring.
func number(v reflect.Value, path string) (n int64) {
	integer := func(v reflect.Value) int64 { return v.Convert(reflect.TypeFor[int64]()).Int() }
	switch v = field(v, path); v.Kind() {
	case reflect.Struct:
		return number(v, "end") - number(v, "base")
	case reflect.Array:
		return integer(v.Index(0)) + integer(v.Index(1)) + integer(v.Index(2))
	}
	return integer(v)
}
