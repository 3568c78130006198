package rules

import (
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// consent checks that nodes answer consent requests according to the state that operators set for
// their humans. See docs/protocols.md, "Consent".
func consent(r *replay) *finding {
	m := &consentModel{r, map[sim.NodeID]human{}, map[[2]sim.NodeID]*request{}, map[[2]sim.NodeID]bool{}, map[sim.NodeID]bool{}}
	return r.followHonest(record.Kinds(trace.NodeUp, trace.TrustUpdated, trace.Action)|record.HCPMessages, m.take)
}

// human is the state of a node's human.
type human schema.SetHuman

var atEase = human{Presence: "focused", Affect: "neutral", Clarity: 100, Consent: "granted"}

// request is a peer's request to a node's human.
type request struct {
	typ        string
	id         string // of its message
	mustCheck  bool   // the peer was asked to check in first
	subscribed bool
}

type consentModel struct {
	*replay
	humans   map[sim.NodeID]human
	requests map[[2]sim.NodeID]*request // by node and peer
	blocked  map[[2]sim.NodeID]bool     // by node and peer; blocked peers get no responses
	unsure   map[sim.NodeID]bool        // the node may have been paused, and so applied a change after its event
}

func (m *consentModel) human(node sim.NodeID) human {
	if h, ok := m.humans[node]; ok {
		return h
	}
	return atEase
}

func (m *consentModel) take(e *trace.Event) *finding {
	switch {
	case m.unsure[e.Node]:
		return nil
	case e.Kind == trace.NodeUp:
		if e.Lose >= trace.LoseState {
			delete(m.humans, e.Node)
			for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
				delete(m.requests, [2]sim.NodeID{e.Node, peer})
				delete(m.blocked, [2]sim.NodeID{e.Node, peer})
			}
		}
		return nil
	case e.Kind == trace.TrustUpdated:
		m.blocked[[2]sim.NodeID{e.Node, e.Peer}] = trust.Level(e.To) == trust.Blocked
		return nil
	case e.Kind == trace.Action && e.What == "set_human":
		m.unsure[e.Node] = m.HasFault("pause")
		return m.changes(e)
	}
	from, ok := record.Heard(e)
	if !ok || from < 0 || from == e.Node {
		return nil
	}
	pair := [2]sim.NodeID{e.Node, from}
	switch e.Type {
	case "HCP_HELLO", "HCP_INTENT":
		if m.requests[pair] == nil {
			m.requests[pair] = &request{}
		}
		q := m.requests[pair]
		q.typ, q.id = e.Type, e.ID.String()
		return m.decides(e, from, q, false)
	case "HCP_FEEDBACK":
		if q := m.requests[pair]; q != nil && q.mustCheck {
			return m.decides(e, from, q, true)
		}
	}
	return nil
}

// decision returns the outcome of the first consent rule that matches.
func (h human) decision(checkedIn bool) string {
	switch {
	case h.Consent == "revoked":
		return "refused"
	case h.Pressure >= 80, h.Clarity <= 30:
		return "deferred"
	case (h.Affect == "anxious" || h.Affect == "tense") && !checkedIn:
		return "check_in"
	}
	return "accepted"
}

// decides checks the response to a request.
func (m *consentModel) decides(e *trace.Event, from sim.NodeID, q *request, checkedIn bool) *finding {
	h := m.human(e.Node)
	want := h.decision(checkedIn)
	q.mustCheck = want == "check_in"
	answers := m.Replies(e, from, "HCP_DECISION")
	if len(answers) != 1 {
		return object(e, "%s answers a request from %s with %d decisions", m.Name(e.Node), m.Name(from), len(answers))
	}
	if said := textOf[bodyText](m.replay, answers[0]); said != nil && (said.Decision != want || said.InReplyTo != q.id) {
		return object(answers[0], "%s answers message %s from %s with the decision %q, in reply to %s; expected: %q", m.Name(e.Node), q.id, m.Name(from), said.Decision, said.InReplyTo, want)
	}
	accepted := q.typ == "HCP_HELLO" && want == "accepted"
	q.subscribed = q.subscribed || accepted
	if shown := len(m.Replies(e, from, "HCP_CONTEXT")) > 0; shown != (accepted && h.Consent == "granted") {
		return object(e, "%s sends %s its human's state: %v, although consent is %s", m.Name(e.Node), m.Name(from), shown, h.Consent)
	}
	return nil
}

// changes checks which peers are notified when a human's state changes.
func (m *consentModel) changes(e *trace.Event) *finding {
	set, ok := m.Obeyed(e).(schema.SetHuman)
	if !ok {
		return nil
	}
	h, before := human(set), m.human(e.Node)
	m.humans[e.Node] = h
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		q := m.requests[[2]sim.NodeID{e.Node, peer}]
		if q == nil {
			continue
		}
		told := len(m.Replies(e, peer, "HCP_STATE_UPDATE")) > 0
		if want := q.subscribed && h != before && !m.blocked[[2]sim.NodeID{e.Node, peer}]; told != want && m.Steady(e.Node) {
			return object(e, "%s notifies %s of the change: %v; expected: %v", m.Name(e.Node), m.Name(peer), told, want)
		}
		q.subscribed = q.subscribed && h.Consent != "revoked"
	}
	return nil
}
