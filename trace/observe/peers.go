package observe

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// Anchors are, by node, the peers that it trusts from the start; nil: none.
type Anchors [][]sim.NodeID

// Has reports whether a node trusts a peer from the start.
func (a Anchors) Has(node, peer sim.NodeID) bool {
	return int(node) < len(a) && slices.Contains(a[node], peer)
}

// Peers is a sink that counts handshakes and follows trust levels. For dishonest nodes
// it only keeps their levels, which don't count.
type Peers struct {
	cfg        MetricsConfig
	now        clock.Time // of the latest event, or the end of the run
	handshakes handshakes
	trust      trace.TrustSummary // without what counts computes
	levels     [trace.TrustCount]int64
	opinions   [][]opinion  // by node and peer; nil: the node has none
	holders    []sim.NodeID // the nodes that have opinions
	blocks     []bool       // by node: it has blocked a peer at some time
	up         []bool
	dishonest  []bool
	liars      map[sim.NodeID]*liar // the exposable ones
	distrust   durations
	convergence
	exposure

	changedForAdversary clock.Time
	mostTolerant        [2]sim.NodeID // the node and peer that first reached ToleratedLies
}

// opinion is a node's view of a peer.
type opinion struct {
	level  trace.Trust
	met    bool  // the peer answered a challenge of the node, or is its anchor
	heard  bool  // a FACT_PROPOSE of the peer has arrived; only between honest nodes
	fell   bool  // the level fell and has not risen since
	timed  bool  // of a liar: the time until it was blocked is counted
	swings uint8 // reversals of the level's direction, up to oscillating; it survives a crash

	forgotten  trace.Trust // the highest level for an honest peer that restarts have erased; unknown once it is regained
	accused    bool        // a conflict has counted against an honest peer, so a repeated fact may not verify it
	forgotLiar bool        // the pair was among MetLiars when the node lost its state, so it stays there
}

// NewPeers returns the sink for a run. It uses the part of the configuration that is
// about nodes and trust.
func NewPeers(cfg MetricsConfig) *Peers {
	n := cfg.Nodes
	p := &Peers{
		cfg: cfg, handshakes: handshakes{from: cfg.From, started: make([]peerMap[clock.Time], n)},
		opinions: make([][]opinion, n), blocks: make([]bool, n), up: make([]bool, n), dishonest: make([]bool, n),
		exposure: exposure{trustedPeers: make([]trustedPeers, n), blockers: make([]int64, n)},
		liars:    make(map[sim.NodeID]*liar), convergence: newConvergence(n),
	}
	for _, node := range cfg.Dishonest {
		p.dishonest[node] = true
	}
	for _, l := range cfg.Liars {
		if l.Exposable {
			p.liars[l.Node] = &liar{Liar: l, lied: clock.Never}
		}
	}
	for i, anchors := range cfg.Anchors {
		for _, peer := range anchors {
			p.set(sim.NodeID(i), peer, opinion{level: trace.TrustTrusted, met: true})
		}
	}
	return p
}

// Reads implements Selective.
func (p *Peers) Reads(k trace.Kind) bool {
	return k >= trace.NodeDown && k <= trace.TrustUpdated || k == trace.NodeUp || k == trace.Evicted
}

// Emit counts the event.
func (p *Peers) Emit(e *trace.Event) {
	p.now = e.T
	p.handshakes.emit(e)
	switch e.Kind {
	case trace.HandshakeCompleted:
		o := p.opinion(e.Node, e.Peer)
		o.met = true
		p.set(e.Node, e.Peer, o)
	case trace.HandshakeFailed:
		*p.gaveUp[e.Node].at(e.Peer) = true
	case trace.TrustUpdated:
		p.transition(e)
	case trace.Evicted:
		p.trust.Evicted.Count(e.Name) // during the warm-up too, since the loss outlasts it
	case trace.NodeUp:
		if e.Lose >= trace.LoseState {
			p.forget(e.Node)
		}
		p.setUp(e.Node, true)
	case trace.NodeDown:
		p.setUp(e.Node, false)
		p.loseWaiting(e.Node)
		p.unanswered[e.Node] = nil
	}
}

// transition handles a change of trust. A peer at level unknown has not answered a
// challenge; if it did before, that was with a key that the node released.
func (p *Peers) transition(e *trace.Event) {
	p.trust.Transitions++ // during the warm-up too: it tells expectations whether there was anything to converge
	o := p.opinion(e.Node, e.Peer)
	was := o.level
	o.level = e.To
	o.met = e.Evidence == trace.ByHandshake || o.met && e.From != trace.TrustUnknown
	if !p.dishonest[e.Node] {
		p.measure(e, &o, was)
	}
	p.set(e.Node, e.Peer, o)
}

// tally adds to a counter, unless the warm-up is still running.
func (p *Peers) tally(counter *int64, n int) {
	if p.now >= p.cfg.From {
		*counter += int64(n)
	}
}

// rank orders the levels from worst to best.
var rank = [trace.TrustCount]int8{trace.TrustBlocked: 0, trace.TrustUnknown: 1, trace.TrustProbing: 2, trace.TrustTrusted: 3}

// measure updates the metrics that depend on transitions of honest nodes.
func (p *Peers) measure(e *trace.Event, o *opinion, was trace.Trust) {
	p.tally(&p.trust.Convinced, len(e.Voices))
	switch {
	case rank[o.level] < rank[was]:
		o.fell = true
	case rank[o.level] > rank[was] && o.fell:
		o.fell = false
		p.tally(&p.trust.Oscillations, 1)
	}
	if p.dishonest[e.Peer] {
		p.changedForAdversary = p.now
		p.timeDistrust(e.Peer, o)
		return
	}
	if e.Evidence == trace.ByConflict || e.Evidence == trace.ByMalicious {
		o.accused = true
		p.tally(&p.trust.FalseAccusations, 1)
	}
	p.noteChange(e.Node, e.Peer, o, was, p.now)
	p.noteSwing(e.Node, e.Peer, o, was)
}

// forget resets a node to its initial trust.
func (p *Peers) forget(node sim.NodeID) {
	p.gaveUp[node] = nil
	for i, was := range p.opinions[node] {
		peer, o := sim.NodeID(i), opinion{timed: was.timed, swings: was.swings}
		o.forgotLiar = p.metLiar(peer, was)
		if p.cfg.Anchors.Has(node, peer) {
			o.level, o.met = trace.TrustTrusted, true
		}
		if !p.dishonest[node] && !p.dishonest[peer] {
			p.noteForgetting(node, peer, &o, was)
		}
		p.set(node, peer, o)
	}
}

// setUp records whether a node runs, and recounts the pairs that it is part of.
func (p *Peers) setUp(node sim.NodeID, up bool) {
	if up != p.up[node] {
		p.switched[node] = append(p.switched[node], p.now)
	}
	for _, sign := range [...]int64{-1, +1} {
		for peer := range p.opinions[node] {
			p.count(node, sim.NodeID(peer), sign)
		}
		if !p.dishonest[node] {
			p.countOpinionsOf(node, sign)
			if p.up[node] {
				p.running += sign
			}
		}
		p.up[node] = up
	}
}

func (p *Peers) opinion(node, peer sim.NodeID) opinion {
	if p.opinions[node] == nil || peer < 0 {
		return opinion{}
	}
	return p.opinions[node][peer]
}

func (p *Peers) set(node, peer sim.NodeID, o opinion) {
	p.count(node, peer, -1)
	if p.opinions[node] == nil {
		p.opinions[node] = make([]opinion, len(p.opinions))
		p.holders = append(p.holders, node)
	}
	p.opinions[node][peer] = o
	p.blocks[node] = p.blocks[node] || o.level == trace.TrustBlocked
	p.count(node, peer, +1)
}

// countOpinionsOf calls count for every opinion of a peer.
func (p *Peers) countOpinionsOf(peer sim.NodeID, sign int64) {
	for _, node := range p.holders {
		p.count(node, peer, sign)
	}
}

// count adds or subtracts what a node's opinion of a peer contributes to the metrics.
func (p *Peers) count(node, peer sim.NodeID, sign int64) {
	switch o := p.opinion(node, peer); {
	case p.dishonest[node] || !p.up[node]:
	case p.dishonest[peer] && !p.isJudged(peer):
	case p.dishonest[peer]:
		p.countAttacker(node, peer, o, sign)
		p.countLiar(peer, o, sign)
	default:
		p.countHonest(node, peer, o, sign)
	}
}

// Level returns a node's current trust level for a peer. For a node that is down, it is the
// level at the time of the crash.
func (p *Peers) Level(node, peer sim.NodeID) trace.Trust { return p.opinion(node, peer).level }

// counts updates a summary, except for the times of distrust.
func (p *Peers) counts(s trace.TrustSummary) trace.TrustSummary {
	times := s.DistrustNS
	s = p.trust
	s.DistrustNS = times
	honest, l := int64(p.cfg.Nodes-len(p.cfg.Dishonest)), &p.levels
	s.Levels = trace.TrustLevels{Probing: l[trace.TrustProbing], Trusted: l[trace.TrustTrusted], Blocked: l[trace.TrustBlocked]}
	s.Levels.Unknown = honest*(honest-1) - s.Levels.Probing - s.Levels.Trusted - s.Levels.Blocked
	s.FalseBlocked = s.Levels.Blocked
	s.Honest, s.Down = honest, honest-p.running
	s.RunningPairs = p.running * (p.running - 1)
	s.TrustedRatio = trace.Ratio(s.Levels.Trusted, s.RunningPairs)
	p.fillExposure(&s)
	return s
}
