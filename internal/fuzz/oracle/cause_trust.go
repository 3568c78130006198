package oracle

import (
	"fmt"

	"meshsim/clock"
	"meshsim/internal/core/inputlog"
	"meshsim/internal/fuzz/oracle/record"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// trustCause describes the first step, up to that of an event, after which the trust table of the
// event's node differs from what the trace and the scenario imply. It returns "" if there is none.
//
// A wrong entry leaves no event, so a finding shows only its consequence.
func trustCause(r *record.Run, until *trace.Event) string {
	m := &impliedTrust{Run: r, node: until.Node}
	var (
		cause string // holds only if no further event of the step follows
		step  uint64
		last  *trace.Event
		ended bool
	)
	r.Probe(until, func(e *trace.Event, w *world.World) bool {
		if w.Steps() != step && last != nil {
			if ended = cause != "" || e.Seq > until.Seq; ended {
				return false
			}
			m.recent = nil
		}
		cause, step, last = "", w.Steps(), e
		m.follow(e)
		table := w.TrustTable(m.node)
		if table != nil && m.up {
			cause = m.compare(table, e)
		}
		return table != nil
	})
	if !ended && cause != "" && !endsInstant(r, last) {
		return ""
	}
	return cause
}

// endsInstant reports whether e is certainly its node's last event at that time.
func endsInstant(r *record.Run, e *trace.Event) bool {
	for i := int(e.Seq); i < len(r.Events); i++ {
		if next := &r.Events[i]; next.T > e.T || next.Node == e.Node {
			return next.T > e.T
		}
	}
	return !r.Cut && !r.Full
}

// impliedTrust is the trust table that a node's events imply.
type impliedTrust struct {
	*record.Run
	node      sim.NodeID
	up        bool
	peers     []impliedPeer
	downAt    clock.Time
	overrides []pendingOverride // oldest first
	recent    []trustInput      // since the table was last seen to be right
}

type impliedPeer struct {
	level         trust.Level
	authenticated bool
	ofAge         clock.Time // when its votes begin to count; 0 if it isn't waiting for that
	ofAgeLocal    clock.Time // by the node's clock
}

// pendingOverride is an override that the node has yet to obey. An action is recorded before its step.
type pendingOverride struct {
	action *trace.Event
	step   *inputlog.Step
}

// trustInput is an event that writes to the trust table.
type trustInput struct {
	*trace.Event
	what string
}

func (m *impliedTrust) follow(e *trace.Event) {
	for ; len(m.overrides) > 0 && m.overrides[0].step.First <= e.Seq; m.overrides = m.overrides[1:] {
		action := m.overrides[0].action
		m.peers[action.Peer].authenticated = false
		m.recent = append(m.recent, trustInput{action, "override of " + m.Name(action.Peer)})
	}
	var what string
	switch {
	case e.Kind == trace.NodeDown:
		m.up, m.downAt = false, e.T
	case e.Kind == trace.NodeUp:
		m.start(e)
		what = "the node starts"
	case m.peers == nil || e.Peer < 0:
	case e.Kind == trace.HandshakeCompleted:
		m.peers[e.Peer].authenticated = true
		what = "handshake completed with " + m.Name(e.Peer)
	case m.Overrides(e):
		if step := m.HandledIn(e); step != nil {
			m.overrides = append(m.overrides, pendingOverride{e, step})
		}
	case e.Kind == trace.TrustUpdated:
		p, evidence := &m.peers[e.Peer], trust.Event(e.Evidence)
		p.level, p.ofAge = trust.Level(e.To), 0
		p.authenticated = p.authenticated || evidence == trust.Handshake
		if age := m.Scenario.Trust.MinAge; age > 0 && p.level == trust.Trusted {
			due := m.Clock(m.node, e).After(e.T, age)
			p.ofAge, p.ofAgeLocal = m.Unpaused(m.node, due), m.LocalTime(e).Add(age)
		}
		what = fmt.Sprintf("%s goes from %v to %v by %v", m.Name(e.Peer), trust.Level(e.From), p.level, evidence)
	}
	if what != "" {
		m.recent = append(m.recent, trustInput{e, what})
	}
}

func (m *impliedTrust) start(e *trace.Event) {
	m.up = true
	if m.peers == nil || e.Lose >= trace.LoseState {
		m.peers = make([]impliedPeer, len(m.Mesh.Nodes))
		anchors := m.Scenario.Anchors(m.Mesh)
		for id := range sim.NodeID(len(m.peers)) {
			if id != m.node && anchors.Has(m.node, id) {
				m.peers[id].level = trust.Trusted
			}
		}
	}
	step := m.HandledIn(e)
	for i := range m.peers {
		if p := &m.peers[i]; p.ofAge > 0 && p.ofAge >= m.downAt { // the crash cancelled the timer
			p.ofAge = clock.Never
			if step != nil {
				due := m.ClockIn(m.node, step).Reaches(step.T, p.ofAgeLocal)
				p.ofAge = m.Unpaused(m.node, due)
			}
		}
	}
}

// compare describes the first wrong entry of the real table at the time of e, or returns "".
func (m *impliedTrust) compare(table *trust.Table, e *trace.Event) string {
	for id := range sim.NodeID(len(m.peers)) {
		p, wrong, writer := &m.peers[id], "", trace.TrustUpdated
		ageKnown := p.ofAge == 0 || p.ofAge != e.T
		switch level := table.Level(id); {
		case level != p.level && len(m.recent) > 0 && m.recent[0].Kind == trace.NodeUp && m.Scenario.Anchors(m.Mesh).Has(m.node, id):
			wrong = fmt.Sprintf("has its anchor %s as %v, not %v", m.Name(id), level, p.level)
		case level != p.level:
			wrong = fmt.Sprintf("has %s as %v, but the recorded changes leave that peer %v", m.Name(id), level, p.level)
		case table.Blocked(id) != (level == trust.Blocked):
			wrong = m.counts(table.Blocked(id), id, "blocked, although that peer's level is "+level.String())
		case table.Authenticated(id) != p.authenticated:
			wrong, writer = m.counts(!p.authenticated, id, "authenticated"), trace.HandshakeCompleted
		case table.Young(id) != (e.T < p.ofAge) && ageKnown:
			wrong = m.counts(table.Young(id), id, fmt.Sprintf("too young to vote (level %v, trust.min_age = %v)", level, m.Scenario.Trust.MinAge))
		default:
			continue
		}
		return fmt.Sprintf("%s, %s's trust table %s", m.when(id, writer, e), m.Name(m.node), wrong)
	}
	return ""
}

func (m *impliedTrust) counts(does bool, peer sim.NodeID, as string) string {
	if does {
		return "wrongly counts " + m.Name(peer) + " as " + as
	}
	return "does not count " + m.Name(peer) + " as " + as
}

// when names the step that made a peer's entry wrong: the latest input about the peer of the kind
// that writes the entry, or else the first input. Without any, the step left no event and came before e.
func (m *impliedTrust) when(peer sim.NodeID, writer trace.Kind, e *trace.Event) string {
	if len(m.recent) == 0 {
		return fmt.Sprintf("by #%d, with no recorded change of trust", e.Seq)
	}
	blamed := m.recent[0]
	for _, in := range m.recent {
		if in.Peer == peer && in.Kind == writer {
			blamed = in
		}
	}
	return fmt.Sprintf("after #%d (%s)", blamed.Seq, blamed.what)
}
