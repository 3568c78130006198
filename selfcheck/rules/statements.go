package rules

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// deceiver holds the behaviours of a node that concern trust. See docs/spec/protocols.md, "Adversaries".
type deceiver struct {
	lying     *adversaryEntry // nil unless it lies, equivocates or is a sybil
	lies      map[string]bool // by fact
	colludes  bool
	loyal     bool              // a sybil that always backs the others
	flips     map[peerFact]bool // of an equivocator, as far as the trace has shown them
	campaigns []deception
}

type peerFact struct {
	peer sim.NodeID
	fact string
}

// deception is what an adversary tells each peer that it has authenticated, once.
type deception struct {
	*adversaryEntry
	act      trustAct
	subjects []sim.NodeID // nil for proposals
}

// deceptionState is the progress of a deception.
type deceptionState struct {
	*deception
	told   map[*trustPeer]bool
	toldAt map[*trustPeer]clock.Time
	next   *trustTimer
}

// deceptionInterval is how often an adversary looks for new peers to deceive.
const deceptionInterval = time.Second

// readDeceivers returns the behaviours of each node.
func (m *trustModel) readDeceivers() []deceiver {
	all, plans := make([]deceiver, len(m.Mesh.Nodes)), assemble.Misconducts(m.Scenario, m.Mesh)
	for i := range plans {
		for _, node := range plans[i].Nodes {
			switch d, plan := &all[node], m.entryFor(node, &m.Scenario.Adversaries[i]); kind := plan.behaviour.(type) {
			case schema.Lie:
				d.lying, d.colludes = plan, kind.Collude
				for fact, domain := range m.domains {
					put(&d.lies, fact, kind.Domain == "" || kind.Domain == domain)
				}
			case schema.Equivocate:
				d.lying, d.flips = plan, map[peerFact]bool{}
			case schema.SybilAttack:
				d.loyal = true
				d.lying, d.campaigns = plan, append(d.campaigns, deception{plan, actPropose, nil})
				for fact := range m.domains {
					put(&d.lies, fact, !slices.ContainsFunc(m.nodesWhere(m.Honest), func(id sim.NodeID) bool { return m.beliefs[fact][id].knows }))
				}
			case schema.Slander:
				d.campaigns = append(d.campaigns, deception{plan, actWarn, m.slandered(node, kind)})
			case schema.IntroduceLiars:
				d.campaigns = append(d.campaigns, deception{plan, actIntroduce, m.nodesWhere(func(id sim.NodeID) bool { return !m.Honest(id) })})
			}
		}
	}
	return all
}

// slandered returns the targets of a slanderer. Each one has its own sample of random targets.
func (m *trustModel) slandered(by sim.NodeID, kind schema.Slander) []sim.NodeID {
	if schema.HasRandom(kind.Targets) {
		return m.Mesh.Select(schema.NodeSet{IDs: kind.Targets}, m.Scenario.Seed.Stream("adversary/"+m.Mesh.Nodes[by].Key+"/targets"))
	}
	targets, _ := m.Mesh.ResolveNodes(kind.Targets)
	return targets
}

func (m *trustModel) nodesWhere(is func(sim.NodeID) bool) (all []sim.NodeID) {
	for id := range sim.NodeID(len(m.Mesh.Nodes)) {
		if is(id) {
			all = append(all, id)
		}
	}
	return all
}

func (m *trustModel) misbehaves(a *adversaryEntry) bool { return a.activeAt(m.localNow()) }

// says returns what the current node tells a peer about a fact, and in which version. An equivocator's
// first statement to each peer is random, so it is taken from the step that makes it, which may be nil.
func (m *trustModel) says(to *trustPeer, fact string, step *trustStep) (b belief, version int64) {
	d, key := &m.deceivers[m.n.Node()], peerFact{to.id, fact}
	b, version = m.belief(fact), 1+m.n.raised[fact]
	if d.lies[fact] {
		b.holds, version = b.holds != m.misbehaves(d.lying), version+d.lying.switchesUntil(m.localNow())
		if d.lying.begin == 0 && m.localNow() >= 0 { // it was never honest, so its first statement is no change
			version--
		}
	}
	if d.flips != nil && b.knows && m.misbehaves(d.lying) {
		switch _, known := d.flips[key]; {
		case known, step == nil:
		case step.isQueued():
			m.n.inDoubt = true
		default:
			d.flips[key] = step.said.holds != b.holds
		}
		b.holds = b.holds != d.flips[key]
	}
	return b, version
}

// backs reports whether the current node colludes with a peer at this time.
func (m *trustModel) backs(peer sim.NodeID) bool {
	d := &m.deceivers[m.n.Node()]
	if d.loyal {
		return m.deceivers[peer].loyal
	}
	return d.colludes && m.deceivers[peer].colludes && m.misbehaves(d.lying)
}

// backProposal expects a colluder to confirm an accomplice's proposal. If that departs from its other
// statements, the vote has a version of its own.
func (m *trustModel) backProposal(to *trustPeer, said *cipText) {
	b, version := m.says(to, said.fact, nil)
	if !b.knows || b.holds != said.relayed.holds {
		version++
		put(&m.n.raised, said.fact, m.n.raised[said.fact]+2)
	}
	m.answer(to, said, factAnswer{"A10", "FACT_CONFIRM", "", said.relayed.holds, version})
}

// checkProposal checks the content of the next step, a new proposal.
func (m *trustModel) checkProposal(s *trustStep) {
	s.whenSent(m.checkStatement)
	m.keepStatement(s)
}

// checkStatement checks the first message of a new proposal.
func (m *trustModel) checkStatement(s *trustStep) {
	b, version := m.says(m.peer(s.peer), s.detail, s)
	if !b.knows {
		m.fail(m.peer(s.peer), "A2", s.event, "%s proposes the fact %s, which it does not know", m.Name(s.event.Node), s.detail).Given("knowledge.facts")
	}
	carries(m, "A2", s, "holds", s.said.holds, b.holds)
	carries(m, "A2", s, "version", s.said.version, version)
	carries(m, "A2", s, "incarnation", s.said.Incarnation, m.n.up.Incarnation)
	m.nonces[s.said.Request] = s.event
}

// startDeceptions sets the timers of an adversary that has started.
func (m *trustModel) startDeceptions() {
	all := m.deceivers[m.n.Node()].campaigns
	if m.n.deceptions == nil {
		m.n.deceptions = make([]deceptionState, len(all))
	}
	for i := range all {
		d := &m.n.deceptions[i]
		switch d.deception = &all[i]; {
		case d.act == actPropose:
			m.sybilGreets()
			m.scheduleDeception(d, m.localNow().Add(deceptionInterval))
		case m.misbehaves(d.adversaryEntry):
			m.scheduleDeception(d, m.localNow())
		default:
			m.scheduleDeception(d, d.nextBeginning(m.localNow()))
		}
	}
}

// sybilGreets requires a sybil that starts to shake hands with all honest nodes, if its registry lists them.
func (m *trustModel) sybilGreets() {
	for _, id := range m.nodesWhere(m.Honest) {
		if m.Scenario.Registry.Start == "all" && !m.hasGreeted(m.peer(id)) {
			m.fail(m.peer(id), "A20", m.n.up, "the sybil %s does not start a handshake with %s, which is in its registry", m.Name(m.n.Node()), m.Name(id)).Given("registry.start")
		}
	}
}

func (m *trustModel) scheduleDeception(d *deceptionState, local clock.Time) {
	d.next.cancel()
	d.next = m.setTimer(deceptionTimer, local, func() { m.deceive(d, false) })
}

// inProgress reports whether an adversary approaches peers now. A sybil always does.
func (m *trustModel) inProgress(d *deceptionState) bool {
	return d.act == actPropose || m.misbehaves(d.adversaryEntry)
}

// deceive expects an adversary's messages to the peers that it has authenticated since its last
// round. Unless the trace shows the round, it may have preceded the inputs of this instant.
func (m *trustModel) deceive(d *deceptionState, visible bool) {
	active := m.inProgress(d)
	for _, p := range m.n.ranked {
		if active && p.proof != nil && !d.told[p] && (visible || p.proof.T < m.Now()) {
			put(&d.told, p, true)
			put(&d.toldAt, p, m.Now())
			m.deceivePeer(d, p)
		} else if visible && m.repeatsNext(d, p) {
			m.n.inDoubt = true
		}
	}
	switch next := m.localNow().Add(deceptionInterval); {
	case d.act == actPropose, d.period == 0 && m.localNow() < d.begin: // its clock was set back
		m.scheduleDeception(d, next)
	case active:
		m.scheduleDeception(d, min(next, d.nextBeginning(m.localNow())))
	default:
		m.scheduleDeception(d, d.nextBeginning(m.localNow()))
	}
}

// deceivePeer expects a recommendation about each subject. A sybil instead makes as many proposals as
// there are facts, of those that it knows in turn.
func (m *trustModel) deceivePeer(d *deceptionState, p *trustPeer) {
	subjects := slices.SortedFunc(slices.Values(d.subjects), m.ranking.Of(p.Node()).Compare)
	for _, subject := range subjects {
		if subject != p.id && subject != p.Node() {
			m.recommend("A20", p, notice{subject, d.act}, nil)
		}
	}
	if d.act != actPropose || p.level == trust.Blocked {
		return
	}
	var known []string
	for _, f := range m.Scenario.Knowledge.Sorted() {
		if m.belief(f.ID).knows {
			known = append(known, f.ID)
		}
	}
	for i := 0; i < len(m.domains) && known != nil; i++ {
		if s := m.request("A20", p, trustMove{act: actPropose, peer: p.id, detail: known[i%len(known)]}, nil, p.proof); s != nil {
			m.checkProposal(s)
		}
	}
}

// mayRepeat reports whether an adversary may have been honest since it approached a peer, and is active again. It then
// makes up anew what it has retracted (A1), and the log doesn't show what that was.
func (m *trustModel) mayRepeat(d *deceptionState, p *trustPeer) bool {
	if d.act == actPropose || !d.told[p] || !m.inProgress(d) {
		return false
	}
	wasStepped := m.clock.Adjusted >= d.toldAt[p] // the clock may then have passed through an honest time, and come back
	return wasStepped || d.switchesUntil(m.localNow()) > d.switchesUntil(m.clock.Local.At(d.toldAt[p]))
}

// repeatsNext reports whether the next step of a round may repeat what the adversary has told a peer. A round takes
// the peers in rank order, so a repeat can follow its messages to new peers.
func (m *trustModel) repeatsNext(d *deceptionState, p *trustPeer) bool {
	if !m.mayRepeat(d, p) {
		return false
	}
	s := m.next()
	return s != nil && s.event.Seq < m.step.End && s.act == d.act && s.peer == p.id
}

// deceives runs the round of an adversary that explains a step, if there is one.
func (m *trustModel) deceives(s *trustStep) {
	for i := range m.n.deceptions {
		d, p := &m.n.deceptions[i], m.peer(s.peer)
		if m.isDue(d.next) && m.inProgress(d) && (d.act == s.act || s.detail == trace.EvictedRequests) && p.proof != nil && !d.told[p] {
			m.deceive(d, true)
			return
		}
		if m.mayRepeat(d, p) && d.act == s.act {
			m.n.inDoubt = true
			return
		}
	}
}
