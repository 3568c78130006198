package rules

import (
	"cmp"
	"slices"

	"meshsim/clock"
	"meshsim/fuzz/oracle/record"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/selfcheck/machine"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trust"
)

// trustOracles names the oracle that reports each rule of trustModel. judgements reports all others, so
// that no finding is lost.
var trustOracles = map[string]string{
	"R15": "polls", "T3": "polls", "T8": "polls", "T22": "polls",
	"T6": "recommendations", "T10": "recommendations", "T11": "recommendations", "T12": "recommendations",
	"T15": "recommendations", "T16": "recommendations", "T21": "recommendations", "T23": "recommendations", "T29": "recommendations",
	"A2": "statements", "A20": "statements", "T24": "statements", "A10": "collusion", "T18": "blocks", "T19": "strikes", "T20": "strikes",
}

// trustRule returns one of the oracles that share trustModel.
func trustRule(oracle string) func(*replay) *finding {
	return func(r *replay) *finding {
		f := r.Shared("trust", func() *finding { return replayTrust(r) })
		if f == nil || cmp.Or(trustOracles[f.Rule], "judgements") != oracle {
			return nil
		}
		return f
	}
}

// trustModel predicts the steps that nodes take after each input or timeout: answers, changes
// of trust, polls, introductions and warnings. It requires exactly those steps, in order. See
// docs/spec/protocols.md, "Facts" and "Trust".
type trustModel struct {
	*replay
	*knowledge
	rules     *schema.Trust
	ranking   sim.Ranking
	stores    bool
	deceivers []deceiver // by node
	nodes     *machine.Table[struct{}, trustNode]
	peers     *machine.Table[sim.NodeID, trustPeer]

	unread   [][]trustStep           // by node: its remaining inputs and steps
	cutOff   map[sim.NodeID]bool     // nodes whose lists in unread end early
	firstKey map[sim.NodeID]string   // fingerprints from before any loss of identity
	nonces   map[string]*trace.Event // of all introductions and warnings so far

	stated  map[pair][]*keptStatement // by author and receiver; no crash erases them
	doubted map[sim.NodeID]bool       // paced nodes stay in doubt, since the model has lost track of those statements

	n       *trustNode    // the node whose turn it is
	step    *world.Step   // in which it acts
	clock   *record.Clock // in that step
	input   *trace.Event  // the event that it reacts to; nil for a timeout
	latest  *trustStep    // its latest step in this turn, or nil
	aged    *trustPeer    // the peer that has come of age in this turn, or nil
	changed []trustChange
	busy    bool // applying the consequences of changed
	failure *finding
}

// unusedKey stands for the fingerprint of an anchor that signs nothing with its first key.
const unusedKey = "unused"

// trustNode is a node's state, apart from what it knows about each peer.
type trustNode struct {
	machine.State
	up     *trace.Event // its latest start
	ranked []*trustPeer // never modified in place, because loops over it may add peers
	polls  []*factPoll
	relays []*heldIntroduction

	deceptions []deceptionState
	raised     map[string]int64 // by fact: how far a colluder's votes have raised its version

	timers    map[world.StepID][]*trustTimer // by the step that set them
	undecided []*trustTimer                  // those without jitter that may have fired
	inDoubt   bool                           // see trust_timers.go
}

// trustPeer is what a node knows about a peer.
type trustPeer struct {
	machine.State
	id         sim.NodeID
	listed     bool // in trustNode.ranked
	level      trust.Level
	since      *trace.Event // the latest change of level
	young      bool
	ofAge      *trustTimer
	ofAgeLocal clock.Time // when its probation ends by the node's clock

	key, releasedKey string           // fingerprints
	proof            *trace.Event     // its first answer to a challenge; nil if it must authenticate
	greeted          *trace.Event     // caches the result of hasGreeted
	announced        map[string]int64 // by fingerprint: the newest incarnation in its handshake messages
	incarnation      int64            // when it last answered a challenge

	peerEvidence
	told     map[notice]int64 // the hop limits of the recommendations that it was sent
	waiting  []*heldIntroduction
	requests []*trustRequest
	outcomes map[string]string // by fact: how the latest poll about its statement ended
}

func replayTrust(r *replay) *finding {
	m := &trustModel{
		replay: r, rules: &r.Scenario.Trust, stores: r.Scenario.Routing.Stores(), firstKey: map[sim.NodeID]string{}, nonces: map[string]*trace.Event{},
		nodes: machine.NewTable[struct{}, trustNode](r.Machine, "trust", machine.UntilStateLost, nil),
		peers: machine.NewTable[sim.NodeID, trustPeer](r.Machine, "record of", machine.UntilStateLost, nil),
	}
	about := record.SaidCIP | record.HeardCIP | record.Kinds(trace.TrustUpdated, trace.Introduced, trace.Warned, trace.Evicted)
	about |= record.Kinds(trace.NodeUp, trace.NodeDown, trace.Action, trace.RouteChanged, trace.RequestQueued, trace.LinkUp)
	if m.rules.OnReplay == "malicious" {
		about |= record.Rejections | record.Kinds(trace.SessionDrop)
	}
	m.knowledge, m.ranking = r.knowledgeAtStart(), r.Mesh.Ranking(r.Scenario)
	m.deceivers = m.readDeceivers()
	m.readSteps(about)
	return r.Replay(about, func(node sim.NodeID) bool { return len(m.unread[node]) > 0 || m.Paces() }, m.take)
}

// take follows a node up to an event.
func (m *trustModel) take(e *trace.Event) *finding {
	for unread := &m.unread[e.Node]; m.failure == nil && len(*unread) > 0 && (*unread)[0].position() <= e.Seq; {
		m.takeNext(e.Node)
	}
	if m.isPacedTry(e) {
		m.takeTry(e)
	}
	if !m.isDelayed(e) {
		return m.failure
	}
	if step := m.HandledIn(e); step != nil { // the step may have no events
		m.nodes.Peek(e.Node, struct{}{}).Expect(new(machine.Timer), machine.Deadline{Latest: step.T, Adjusted: true, Then: func() *finding {
			m.takeSilentSteps(e.Node, step.T)
			return m.failure
		}})
	}
	return m.failure
}

// takeNext handles a node's next input, or a step that no input explains.
func (m *trustModel) takeNext(node sim.NodeID) {
	s := m.unread[node][0]
	step := s.logged
	if step == nil {
		if step = m.StepOf(node, s.event); s.event.Kind == trace.NodeUp || s.event.Kind == trace.Action {
			step = m.HandledIn(s.event)
		}
		if step == nil || step.T != s.event.T {
			step = &world.Step{T: s.event.T, First: s.event.Seq}
		}
	}
	m.turn(node, step, func() {
		if s.act == actInput {
			m.unread[node], m.input = m.unread[node][1:], s.input
		}
		switch {
		case s.act != actInput:
			m.doubtOrder(0)
			m.unprompted(&s)
		case s.input != nil:
			m.doubtOrder(0)
			m.react(s.input)
		default:
			m.handlesTimer()
		}
	})
}

// turn lets a node act in a step.
func (m *trustModel) turn(node sim.NodeID, step *world.Step, act func()) {
	m.n, m.step, m.input, m.latest, m.aged = m.nodes.Peek(node, struct{}{}), step, nil, nil, nil
	if m.clock = m.ClockIn(node, step); step.First == 0 { // a timer that the log lacks
		m.clock = m.ClockAt(node, step.T)
	}
	m.n.inDoubt = m.n.inDoubt || m.doubted[node]
	if len(m.unread[node]) > 0 || !m.cutOff[node] {
		act()
	}
	if m.n.inDoubt && m.Paces() {
		put(&m.doubted, node, true)
	}
}

// Now returns the time of the current step. The machine is ahead of that if the step has no events.
func (m *trustModel) Now() clock.Time { return m.step.T }

// localNow returns what the current node's clock shows.
func (m *trustModel) localNow() clock.Time { return m.clock.Local.At(m.Now()) }

// react predicts the steps that follow an input.
func (m *trustModel) react(e *trace.Event) {
	said := m.cip(e)
	if said != nil && said.Fingerprint == "" { // an external message counts as signed with the key for its sender's envelopes
		p := m.peer(said.Sender)
		said = new(*said)
		said.Fingerprint = cmp.Or(p.key, p.releasedKey, m.firstKey[p.id], unusedKey)
	}
	switch {
	case e.Kind == trace.NodeUp:
		m.starts(e)
	case e.Kind == trace.NodeDown:
		m.cancelTimers()
	case e.Kind == trace.Action:
		m.obeys(e)
	case e.Kind == trace.LinkUp:
		m.meets(e, m.peer(e.Peer))
	case e.Kind == trace.RouteChanged:
		m.hurry(m.peer(e.Destination))
	case e.Kind == trace.EnvelopeDropped, e.Kind == trace.SessionDrop:
		m.weigh(m.touch(said.Sender), evidence{rule: "H18", kind: trust.Malicious, by: "replay"})
	default:
		m.getsMessage(e, said)
		m.hurry(m.peer(said.Sender))
	}
}

// getsMessage handles a valid message.
func (m *trustModel) getsMessage(e *trace.Event, said *cipText) {
	switch {
	case said.Goal == "ask": // it belongs to the handshake
	case e.Type == "HELLO", e.Type == "HELLO_ACK", e.Type == "STATE_UPDATE":
		m.shakesHands(e, m.peer(said.Sender), said)
	case e.Type == "INTENT":
		m.getsRecommendation(m.touch(said.Sender), said)
	case e.Type == "DECISION_SHARE":
		m.answered(m.peer(said.Sender), said)
	case e.Type == "FACT_PROPOSE":
		m.getsProposal(m.touch(said.Sender), said)
	default:
		m.getsAnswer(m.touch(said.Sender), said)
	}
}

// starts handles a start or restart. A crash ends all requests, and the node treats each peer that it
// still trusts as newly trusted.
func (m *trustModel) starts(e *trace.Event) {
	n := m.n
	for id := range sim.NodeID(len(m.Mesh.Nodes)) {
		if n.up == nil && m.anchors.Has(e.Node, id) {
			p := m.peer(id)
			p.level, p.key = trust.Trusted, cmp.Or(m.firstKey[id], unusedKey)
		}
	}
	n.up = e
	for _, q := range n.polls {
		q.asked = nil
	}
	for _, p := range n.ranked {
		p.requests, p.told = nil, nil
		if p.young {
			m.awaitAge(p)
		}
		if p.level == trust.Trusted {
			m.changed = append(m.changed, trustChange{p, p.level})
		}
	}
	m.applyConsequences()
	m.startDeceptions()
}

// meets handles a contact that begins.
func (m *trustModel) meets(e *trace.Event, p *trustPeer) {
	m.takeRouteChanges(e)
	if m.Greets() {
		m.hurry(p)
	}
	for _, subject := range m.n.ranked {
		m.passProof(p, subject)
	}
}

// obeys handles an operator's action.
func (m *trustModel) obeys(e *trace.Event) {
	m.takeRouteChanges(e)
	switch action := m.Obeyed(e).(type) {
	case schema.Block:
		m.weigh(m.touch(e.Peer), evidence{rule: "T18", kind: trust.Block})
	case schema.Override:
		m.overrides(m.touch(e.Peer))
	case schema.Introduce:
		m.recommendByAction(action.Subject, actIntroduce)
	case schema.Warn:
		m.recommendByAction(action.Subject, actWarn)
	}
}

func (m *trustModel) recommendByAction(id string, act trustAct) {
	subject, _ := m.Mesh.Lookup(id)
	m.recommend(trustActs[act].rule, m.touch(m.input.Peer), notice{subject, act}, nil)
}

// shakesHands follows a handshake. A node replies with a STATE_UPDATE if and only if a peer has answered
// one of its challenges, as the handshakes rule checks.
func (m *trustModel) shakesHands(e *trace.Event, p *trustPeer, said *cipText) {
	proves := said.Answer != "" && m.Confirms(e, p.id)
	if e.Type == "HELLO" || e.Type == "HELLO_ACK" && proves {
		put(&p.announced, said.Fingerprint, max(p.announced[said.Fingerprint], said.Incarnation))
	}
	if !proves {
		return
	}
	p.Note(e)
	if p.releasedKey != "" && p.releasedKey != said.Fingerprint { // a stranger has taken the id
		m.setLevel(p, trust.Unknown, e)
	}
	p.key, p.releasedKey, p.proof = said.Fingerprint, "", cmp.Or(p.proof, e)
	m.weigh(p, evidence{rule: "T1", kind: trust.Handshake})
	if p.incarnation != 0 && p.incarnation < p.announced[p.key] { // it may have lost what it was told
		if p.told = nil; p.level == trust.Trusted {
			m.brief(p)
		}
	}
	p.incarnation = p.announced[p.key]
	for _, subject := range m.n.ranked {
		m.passProof(p, subject)
	}
	m.restate(p)
	for _, q := range slices.Clone(m.n.polls) {
		if q.author == p {
			m.review(q)
		}
	}
}

// unprompted handles a step that no input or timer explains. It must come from the application or from
// another protocol.
func (m *trustModel) unprompted(s *trustStep) {
	switch {
	case !m.isNext(s):
	case s.act == actChange && (s.event.By == "citation" || trust.Event(s.event.Evidence) == trust.Decay): // see claims and decay
		m.record(m.touch(s.peer), m.consume().event)
	case m.nextRequest().act == actPropose:
		m.checkOwnProposal(m.nextRequest())
	}
	if m.isNext(s) {
		m.forbid(s)
	}
}

// peer returns what the current node knows about a peer.
func (m *trustModel) peer(id sim.NodeID) *trustPeer {
	p := m.peers.Peek(m.n.Node(), id)
	if !p.listed {
		p.id, p.listed = id, true
		ranking := m.ranking.Of(m.n.Node())
		i, _ := slices.BinarySearchFunc(m.n.ranked, id, func(q *trustPeer, id sim.NodeID) int { return ranking.Compare(q.id, id) })
		m.n.ranked = slices.Insert(slices.Clip(m.n.ranked), i, p)
	}
	return p
}

// touch is like peer, but also adds the input to the peer's history.
func (m *trustModel) touch(id sim.NodeID) *trustPeer {
	p := m.peer(id)
	p.Note(m.input)
	return p
}

// put sets an entry of a map, which it creates if necessary.
func put[K comparable, V any](table *map[K]V, key K, value V) {
	if *table == nil {
		*table = map[K]V{}
	}
	(*table)[key] = value
}
