package rules

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// recommendations checks which warnings and introductions nodes send, and how the receivers act on
// them. See docs/protocols.md, "Trust".
func recommendations(r *replay) *finding {
	if len(r.Scenario.Knowledge.Facts) == 0 {
		return nil
	}
	m := &recommendationModel{judgementModel: newJudgementModel(r), told: map[notice]bool{}, warned: map[[2]sim.NodeID][]sim.NodeID{}, used: map[[2]sim.NodeID][]sim.NodeID{}, spent: map[[2]sim.NodeID]bool{}, exposed: map[[2]sim.NodeID]bool{}}
	m.waiting = map[[2]sim.NodeID]waitingIntroductions{}
	return r.followHonest(trustTopics|record.Kinds(trace.Introduced, trace.Warned)|record.SaidCIP, m.take)
}

// notice is a warning or introduction that a node sent to a peer about a third node.
type notice struct {
	node, to, subject sim.NodeID
	warning           bool
}

type recommendationModel struct {
	*judgementModel
	now     clock.Time
	told    map[notice]bool
	warned  map[[2]sim.NodeID][]sim.NodeID // warners, by node and subject
	used    map[[2]sim.NodeID][]sim.NodeID // warners whose warnings have counted
	spent   map[[2]sim.NodeID]bool         // warnings may have been used up without a level change; see spend
	exposed map[[2]sim.NodeID]bool         // the node caught the subject itself
	waiting map[[2]sim.NodeID]waitingIntroductions
}

func (m *recommendationModel) take(e *trace.Event) *finding {
	if m.now = e.T; m.Scenario.Trust.MinAge > 0 {
		m.spend(e.Node) // a warner comes of age without an event
	}
	before := m.levels[[2]sim.NodeID{e.Node, e.Peer}]
	if m.judgementModel.take(e) != nil {
		return nil // the judgements rule reports it
	}
	pair := [2]sim.NodeID{e.Node, e.Peer}
	switch e.Kind {
	case trace.NodeUp:
		m.restarts(e)
	case trace.Action:
		if m.Overrides(e) {
			delete(m.warned, pair)
			delete(m.used, pair)
			delete(m.spent, pair)
			delete(m.exposed, pair)
			m.forgetNotices(func(n notice) bool { return n.node == e.Node && n.subject == e.Peer && n.warning })
		}
	case trace.EnvelopeSent:
		if n, ok := m.noticeIn(e); ok {
			m.told[n] = true
		}
	case trace.Introduced:
		return cmp.Or(m.keeps(e), m.introduced(e))
	case trace.Warned:
		return m.counts(e)
	case trace.TrustUpdated:
		if e.By == "warnings" {
			m.used[pair] = append(m.used[pair], e.Voices...)
		}
		if trust.Level(e.To) == trust.Trusted {
			m.waiting[pair] = waitingIntroductions{unsure: m.changesAgain(e, e.Peer)}
		}
		m.spend(e.Node)
		return m.recommends(e, before)
	}
	return nil
}

func (m *recommendationModel) restarts(e *trace.Event) {
	m.forgetNotices(func(n notice) bool { return n.node == e.Node })
	for peer := range sim.NodeID(len(m.Mesh.Nodes)) {
		if pair := [2]sim.NodeID{e.Node, peer}; e.Lose >= trace.LoseState {
			delete(m.waiting, pair)
			delete(m.warned, pair)
			delete(m.used, pair)
			delete(m.spent, pair)
			delete(m.exposed, pair)
		}
	}
}

func (m *recommendationModel) forgetNotices(which func(notice) bool) {
	for n := range m.told {
		if which(n) {
			delete(m.told, n)
		}
	}
}

// recommends checks that a node notifies its peers when it starts to trust or block a node.
func (m *recommendationModel) recommends(e *trace.Event, before trust.Level) *finding {
	subject, t := e.Peer, &m.Scenario.Trust
	if to := trust.Level(e.To); to == trust.Blocked && (trust.Event(e.Evidence) == trust.Malicious || OwnEvidence[e.By]) && t.Warnings != "none" {
		m.exposed[[2]sim.NodeID{e.Node, subject}] = true
		return m.tellsAll(e, subject, true)
	} else if to == trust.Trusted && before != trust.Trusted && t.Introductions != "none" && !m.exposed[[2]sim.NodeID{e.Node, subject}] && len(m.warned[[2]sim.NodeID{e.Node, subject}]) == 0 {
		return m.tellsAll(e, subject, false)
	}
	return nil
}

// tellsAll checks that all other trusted peers are notified about a subject in the same instant,
// unless they were notified earlier.
func (m *recommendationModel) tellsAll(e *trace.Event, subject sim.NodeID, warning bool) *finding {
	told := m.toldAt(e)
	for to := range sim.NodeID(len(m.Mesh.Nodes)) {
		if to == subject || to == e.Node || m.levels[[2]sim.NodeID{e.Node, to}] != trust.Trusted {
			continue
		}
		if n := (notice{e.Node, to, subject, warning}); !m.told[n] && !slices.Contains(told, n) && !m.changesAgain(e, to) {
			word := map[bool]string{true: "warn", false: "notify"}[warning]
			return object(e, "%s does not %s %s about %s, whose trust level changed to %s", m.Name(e.Node), word, m.Name(to), m.Name(subject), e.To)
		}
	}
	return nil
}

// changesAgain reports whether the node's trust in peer or in e.Peer changes later in the same instant.
func (m *recommendationModel) changesAgain(e *trace.Event, peer sim.NodeID) bool {
	for _, f := range m.sameInstant(e) {
		if f.Kind == trace.TrustUpdated && (f.Peer == peer || f.Peer == e.Peer) {
			return true
		}
	}
	return false
}

// sameInstant returns the events that follow e at the same node and instant.
func (m *recommendationModel) sameInstant(e *trace.Event) (all []*trace.Event) {
	for i := int(e.Seq); i < len(m.Events) && m.Events[i].T == e.T; i++ {
		if m.Events[i].Node == e.Node {
			all = append(all, &m.Events[i])
		}
	}
	return all
}

func (m *recommendationModel) toldAt(e *trace.Event) (all []notice) {
	for _, f := range m.sameInstant(e) {
		if n, ok := m.noticeIn(f); ok {
			all = append(all, n)
		}
	}
	return all
}

// noticeIn returns the warning or introduction that an event sends, if any.
func (m *recommendationModel) noticeIn(e *trace.Event) (n notice, ok bool) {
	if e.Kind != trace.EnvelopeSent || e.Type != "INTENT" {
		return n, false
	}
	said := m.cip(e)
	if said == nil || said.goal == "ask" {
		return n, false
	}
	subject, _ := m.Mesh.Lookup(said.topic)
	return notice{e.Node, e.Destination, subject, said.goal == "warn"}, true
}

// introduced checks that an introduction by a trusted peer makes its subject known.
func (m *recommendationModel) introduced(e *trace.Event) *finding {
	from := [2]sim.NodeID{e.Node, e.Peer}
	if m.levels[from] != trust.Trusted || !m.proven[from] || m.levels[[2]sim.NodeID{e.Node, e.Subject}] != trust.Unknown || m.expired(e) {
		return nil
	}
	for _, f := range m.sameInstant(e) {
		if f.Kind == trace.TrustUpdated && f.Peer == e.Subject && trust.Event(f.Evidence) == trust.Introduction {
			return nil
		}
	}
	return object(e, "%s ignores an introduction from its trusted peer %s for %s", m.Name(e.Node), m.Name(e.Peer), m.Name(e.Subject))
}

// expired reports whether an introduction has expired, or may have.
func (m *recommendationModel) expired(e *trace.Event) bool {
	expires, known := m.expiry(e)
	return !known || e.T > expires
}

// expiry returns when an introduction expires at its receiver, if that is known.
func (m *recommendationModel) expiry(e *trace.Event) (clock.Time, bool) {
	if e.Cause == 0 || !m.Steady(e.Node) {
		return 0, false
	}
	said := m.cip(&m.Events[e.Cause-1])
	if said == nil {
		return 0, false
	}
	return said.expires, true
}

// counts checks that enough warnings count as a conflict.
func (m *recommendationModel) counts(e *trace.Event) *finding {
	pair := [2]sim.NodeID{e.Node, e.Subject}
	if !slices.Contains(m.warned[pair], e.Peer) {
		m.warned[pair] = append(m.warned[pair], e.Peer)
	}
	if m.Scenario.Trust.MinAge > 0 && !m.Steady(e.Node) {
		return nil // the ages of the warners depend on the node's clock
	}
	voices := m.voices(pair)
	level := m.levels[pair]
	if m.spend(e.Node); voices < int(m.Scenario.Trust.Warners) || m.spent[pair] || slices.ContainsFunc(m.Mesh.Nodes, func(n topology.MeshNode) bool { return n.Host != "" }) {
		return nil
	}
	for _, f := range m.sameInstant(e) {
		if f.Kind == trace.TrustUpdated && f.Peer == e.Subject {
			return nil
		}
	}
	return object(e, "%d trusted peers have warned %s about %s, but the trust level is still %s", voices, m.Name(e.Node), m.Name(e.Subject), level)
}

// voices counts the trusted peers that warned a node about a subject and whose warnings are still unused.
func (m *recommendationModel) voices(pair [2]sim.NodeID) (n int) {
	for _, by := range m.warned[pair] {
		if m.mayVote([2]sim.NodeID{pair[0], by}, m.now) && !slices.Contains(m.used[pair], by) {
			n++
		}
	}
	return n
}

// spend marks the subjects that got enough warnings while they were unknown or blocked. A conflict
// doesn't change those levels, so the warnings are used up without any event.
func (m *recommendationModel) spend(node sim.NodeID) {
	for subject := range sim.NodeID(len(m.Mesh.Nodes)) {
		pair := [2]sim.NodeID{node, subject}
		if level := m.levels[pair]; (level == trust.Unknown || level == trust.Blocked) && m.voices(pair) >= int(m.Scenario.Trust.Warners) {
			m.spent[pair] = true
		}
	}
}

// OwnEvidence lists the first-hand evidence that lets a node warn others about a peer that it
// blocked for a conflict. A node may always warn about malicious behaviour, which it witnessed
// itself.
var OwnEvidence = map[string]bool{"contradiction": true, "citation": true, "strikes": true}
