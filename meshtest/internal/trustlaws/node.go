package trustlaws

import (
	"fmt"
	"strconv"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trust"
)

// node calls a model as a built-in node does, and checks the laws that need no second node.
type node struct {
	*Check
	// An ideal node doesn't rely on the model to forget or to store. It takes a blank model after
	// an override, and keeps the old one after a restart.
	ideal  bool
	polled bool

	model            trust.Model
	store            *mesh.Store
	born, now, jumps time.Duration
	peers            map[sim.NodeID]*peerView
	subject          *peerView

	record    Record // of the subject
	unjudged  bool   // the record doesn't tell the subject's whole story
	convicted bool   // the model has blocked the subject, rather than an operator
	saw       [trust.Block + 1]bool
	skipped   bool // the node has withheld evidence that may move a level but not a block

	repeats     int    // how often the current step has happened before
	postponed   Record // the latest one that the promise has not seen, if isPostponed
	isPostponed bool
}

type peerView struct {
	id            sim.NodeID
	level         trust.Level
	authenticated bool
	polls         int // how often voters have spoken about it
	warnings      int
	truths, lies  int                          // without repeated ones, since the node last forgot it
	facts         [trust.Conflict + 1]struct { // by kind of evidence
		count        int
		last, domain string
	}
}

func (n *node) peer(id sim.NodeID) *peerView {
	if n.peers[id] == nil {
		n.peers[id] = &peerView{id: id}
	}
	return n.peers[id]
}

func (n *node) advance(pause time.Duration, repeats int) { n.now, n.repeats = n.now+pause, repeats }

// fail ends the game with a breach.
func (n *node) fail(l law, format string, args ...any) {
	panic(breach{law: l, text: fmt.Sprintf(format, args...), view: n.model.Describe(n.subject.id)})
}

// boot creates a model at a time, which may be in the past.
func (n *node) boot(at time.Duration, store *mesh.Store) {
	defer func(now time.Duration) { n.now = now }(n.now)
	n.born, n.now, n.store = at, at, store
	now := func() clock.Time { return clock.Time(n.now) }
	env := n.Env
	env.Store, env.Now, env.Monotonic = store, now, now
	model, err := n.NewModel(env)
	if err != nil || model == nil {
		panic(breach{law: lawContract, text: fmt.Sprintf("NewTrust returns %v, %v", model, err)})
	}
	n.model = model
}

func (n *node) forgetSubject() {
	n.askPostponed()
	n.record = Record{Evidence: n.record.Evidence[:0]}
	n.unjudged, n.convicted = n.subject.level == trust.Trusted, false
	clear(n.saw[:])
}

// restart loses the node's state, and meets the subject again.
func (n *node) restart() {
	switch {
	case n.ideal && !n.Stored:
		n.boot(n.now, new(mesh.Store))
	case !n.ideal || !n.keeps(lawRestart):
		n.boot(n.now, n.store)
	}
	wasBlocked := n.subject.level == trust.Blocked
	for _, p := range n.peers {
		p.level, p.authenticated = trust.Unknown, false
		p.facts[trust.Verified].last, p.facts[trust.Conflict].last = "", ""
		if !n.Stored {
			p.truths, p.lies, p.warnings = 0, 0, 0
		}
	}
	if !n.Stored {
		n.forgetSubject()
	}
	n.unjudged = n.unjudged || n.Stored && (wasBlocked || !n.keeps(lawRestart))
	n.show(n.subject, actHandshake.evidence)
	if n.convicted && n.subject.level != trust.Blocked && n.keeps(lawRestart) {
		n.fail(lawRestart, "the peer is %v after its next handshake, although it was blocked", n.subject.level)
	}
}

// doAll performs a step once for each of its peers.
func (n *node) doAll(s *step) {
	for _, id := range n.othersOf(n.subject.id, s.first, s.others) {
		n.do(s, n.peer(id))
	}
	if s.others == 0 {
		n.do(s, n.subject)
	}
}

// do performs a step once, for one peer.
func (n *node) do(s *step, p *peerView) {
	switch s.act {
	case actWait:
	case actJumpAhead, actJumpBack:
		n.jumps += s.act.jump
		n.unjudged = n.unjudged || !n.keeps(lawClock) // a record has only monotonic times
	case actRestart:
		n.restart()
	case actRead:
		n.read()
	case actOverride:
		n.override(p)
	default:
		isTruthOfBystander := p != n.subject && s.act == actTruth
		hasSaidAll := isTruthOfBystander && n.counts != nil && p.truths >= n.counts.Truths
		if p.level == trust.Blocked || hasSaidAll {
			return
		}
		e := s.act.evidence
		if isStatement(&e) && !p.authenticated && p.level != trust.Trusted {
			n.show(p, actHandshake.evidence)
		}
		if e.By == "warnings" || e.By == "quorum" {
			if e.Voters = n.votersAbout(p); e.Voters == nil {
				return
			}
		}
		if p.complete(&e, domains[s.domain]) {
			n.show(p, e)
		}
	}
}

func (n *node) override(p *peerView) {
	if n.ideal && len(n.peers) == 1 && n.keeps(lawOverride) {
		n.boot(n.born, new(mesh.Store))
	} else {
		n.model.Judge(trust.Evidence{Now: clock.Time(n.now + n.jumps), Peer: p.id, Level: p.level, Kind: trust.Override})
	}
	*p = peerView{id: p.id, level: trust.Next(p.level, trust.Override)}
	if p == n.subject {
		n.forgetSubject()
		n.unjudged = n.unjudged || !n.keeps(lawOverride)
	}
}

// complete adds the fact to evidence, and reports whether a node could have it.
// All peers state the same facts, and lie about those that they also state truly.
func (p *peerView) complete(e *trust.Evidence, domain string) bool {
	if isStatement(e) && e.By != "citation" {
		f := &p.facts[e.Kind]
		if !e.Repeated {
			f.count++
			f.last, f.domain = domain+strconv.Itoa(f.count), domain
		}
		e.Fact, e.Domain = f.last, f.domain
	}
	return (!e.Repeated || e.Fact != "") && (e.Kind != trust.Decay || p.level == trust.Trusted)
}

func (p *peerView) count(e *trust.Evidence) {
	switch {
	case e.By == "warnings":
		p.warnings++
	case e.Repeated || !isStatement(e):
	case e.Kind == trust.Verified:
		p.truths++
	default:
		p.lies++
	}
}

func isStatement(e *trust.Evidence) bool {
	return e.Kind == trust.Verified || e.Kind == trust.Conflict && e.By != "warnings"
}

// show gives the model a piece of evidence, and applies its answer.
func (n *node) show(p *peerView, e trust.Evidence) {
	if p.level == trust.Blocked {
		return
	}
	again := e.Kind == trust.Handshake && p.authenticated
	p.authenticated = p.authenticated || e.Kind == trust.Handshake
	e.Now, e.Peer, e.Level, e.Authenticated = clock.Time(n.now+n.jumps), p.id, p.level, p.authenticated
	optional := e.Kind != trust.Handshake && e.Kind != trust.Malicious && e.Kind != trust.Block
	ignored := p == n.subject && optional && n.Ignores != nil && n.Ignores(e)
	n.skipped = n.skipped || ignored || again && p == n.subject
	p.count(&e)
	if ignored && n.ideal {
		return
	}
	switch answer := n.model.Judge(e); {
	case e.Kind == trust.Block:
		p.level = trust.Blocked
	case answer > trust.Blocked:
		n.fail(lawContract, "Judge returns the level %d", answer)
	case e.Level == trust.Unknown && e.By == "warnings" && answer != trust.Blocked:
		p.level = trust.Probing
	case e.Level == trust.Unknown && e.Kind == trust.Handshake:
		p.level = max(answer, trust.Probing)
	case answer == trust.Unknown && e.Level != trust.Unknown,
		answer == trust.Trusted && e.Level != trust.Trusted && !p.authenticated && !n.unjudged:
		n.fail(lawContract, "a peer that is %v (authenticated: %t) becomes %v", e.Level, e.Authenticated, answer)
	default:
		p.level = answer
	}
	if p == n.subject {
		n.checkLevel(e, ignored)
	}
}
