package export

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/core/msgtype"
	"meshsim/sim"
	"meshsim/trace"
)

var trustTable = Table{Name: "trust", Doc: "a change of a node's trust in a peer", Columns: columns(trustColumns), open: openTrust}

var trustColumns = []column[trustRow]{
	{Column{"t_ns", Integer, "virtual time of the change, ns"}, func(r *trustRow) cell { return integer(r.t) }},
	{Column{"node", Text, "node whose trust changed"}, func(r *trustRow) cell { return text(r.node) }},
	{Column{"peer", Text, "node that it trusts or distrusts"}, func(r *trustRow) cell { return text(r.peer) }},
	{Column{"from_level", Text, "previous level: unknown, probing, trusted or blocked"},
		func(r *trustRow) cell { return text(r.from.String()) }},
	{Column{"to_level", Text, "new level"}, func(r *trustRow) cell { return text(r.to.String()) }},
	{Column{"reason", Text, "kind of evidence; restart if the node lost its state, which trust.transitions doesn't count"},
		func(r *trustRow) cell { return text(r.reason) }},
	{Column{"detail", Text, "the specific evidence, if its kind is ambiguous"}, func(r *trustRow) cell { return text(r.detail) }},
	{Column{"node_is_adversary", Boolean, "the node is an adversary at any time of the run"},
		func(r *trustRow) cell { return r.nodeIsAdversary }},
	{Column{"peer_is_adversary", Boolean, "the peer is an adversary at any time of the run"},
		func(r *trustRow) cell { return r.peerIsAdversary }},
	{Column{"since_first_lie_ns", Integer, "time since the peer's first possible lie, ns; empty if there was none yet"},
		func(r *trustRow) cell { return r.sinceLie }},
	{Column{"first_block", Boolean,
		"trust.distrust_ns counts this change: an honest node first blocks a liar that it met, after the warm-up"},
		func(r *trustRow) cell { return r.firstBlock }},
	{Column{"model", Text, "the trust model's view of the peer, such as its score; empty for the state machine"},
		func(r *trustRow) cell { return text(r.model) }},
}

type trustRow struct {
	t                                 clock.Time
	node, peer, reason, detail, model string
	from, to                          trace.Trust

	nodeIsAdversary, peerIsAdversary, sinceLie, firstBlock cell
}

// The levels that events report. Sinks may not import package trust.
const (
	unknown trace.Trust = iota
	_                   // probing
	trusted
	blocked
)

// trustChanges writes the changes of trust, and times them as the metric trust.distrust_ns does.
type trustChanges struct {
	run      *Run
	out      rowWriter
	config   trace.MetricsConfig
	nodes    []trustNode
	seesLies bool // the scenario is known, and the events include every statement
}

type trustNode struct {
	adversary bool
	liar      *trace.Liar // nil unless its lies are timed
	firstLie  clock.Time  // clock.Never before it
	opinions  []opinion   // by peer; nil until one changes
}

type opinion struct {
	level trace.Trust
	met   bool // the peer has answered a challenge, or is an anchor
	timed bool // the node has blocked the peer since its first lie
}

func openTrust(r *Run, out rowWriter) rows {
	h := &r.Header
	t := &trustChanges{run: r, out: out, nodes: slices.Repeat([]trustNode{{firstLie: clock.Never}}, len(h.Names))}
	if r.Metrics == nil {
		r.note("the columns about adversaries and lies are empty, because the trace's scenario is not available")
		return t
	}
	t.config = *r.Metrics
	for _, node := range t.config.Dishonest {
		t.nodes[node].adversary = true
	}
	t.seesLies = h.Level >= trace.LevelProtocol && h.From == 0 && len(h.Nodes) == 0
	if !t.seesLies {
		r.note("since_first_lie_ns and first_block are empty, because the trace may lack the first lie; export the scenario to get them")
		return t
	}
	for _, l := range t.config.Liars {
		if l.Exposable {
			t.nodes[l.Node].liar = &l
		}
	}
	return t
}

func (t *trustChanges) Emit(e *trace.Event) {
	switch {
	case e.Node < 0:
	case e.Kind == trace.EnvelopeSent && e.Flow.Name == "", e.Kind == trace.SessionOffer:
		t.nodes[e.Node].onSent(e)
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		t.onRestart(e)
	case e.Peer < 0:
	case e.Kind == trace.HandshakeCompleted:
		t.opinion(e.Node, e.Peer).met = true
	case e.Kind == trace.TrustUpdated:
		t.onUpdate(e)
	}
}

func (n *trustNode) onSent(e *trace.Event) {
	l := n.liar
	if l != nil && e.T >= l.Start && msgtype.IsStatement(e.Type) && (l.During == nil || l.During.Contains(e.T)) {
		n.firstLie = min(n.firstLie, e.T)
	}
}

func (t *trustChanges) onUpdate(e *trace.Event) {
	o := t.opinion(e.Node, e.Peer)
	o.level = e.To
	o.met = e.Evidence.String() == "handshake" || o.met && e.From != unknown
	first := e.To == blocked && o.met && !o.timed && t.nodes[e.Peer].firstLie <= e.T
	o.timed = o.timed || first
	t.write(e, e.Evidence.String(), first && !t.nodes[e.Node].adversary && e.T >= t.config.From)
}

// onRestart writes the levels that a node has forgotten, for which there are no events.
func (t *trustChanges) onRestart(e *trace.Event) {
	before, after := t.nodes[e.Node].opinions, t.initialOpinions(e.Node)
	t.nodes[e.Node].opinions = after
	change := trace.Event{T: e.T, Kind: e.Kind, Node: e.Node}
	for peer, was := range before {
		after[peer].timed = was.timed
		change.Peer, change.From, change.To = sim.NodeID(peer), was.level, after[peer].level
		if change.From != change.To {
			t.write(&change, "restart", false)
		}
	}
}

func (t *trustChanges) opinion(node, peer sim.NodeID) *opinion {
	n := &t.nodes[node]
	if n.opinions == nil {
		n.opinions = t.initialOpinions(node)
	}
	return &n.opinions[peer]
}

func (t *trustChanges) initialOpinions(node sim.NodeID) []opinion {
	all := make([]opinion, len(t.nodes))
	if int(node) < len(t.config.Anchors) {
		for _, peer := range t.config.Anchors[node] {
			all[peer] = opinion{level: trusted, met: true}
		}
	}
	return all
}

func (t *trustChanges) write(e *trace.Event, reason string, firstBlock bool) {
	if !t.run.chosen.has(e) {
		return
	}
	names, peer := t.run.Header.Names, &t.nodes[e.Peer]
	writeRow(t.out, trustColumns, &trustRow{
		t: e.T, node: names[e.Node], peer: names[e.Peer], from: e.From, to: e.To, reason: reason, detail: e.By, model: e.Detail,
		nodeIsAdversary: cell{boolean: t.nodes[e.Node].adversary, null: t.run.Metrics == nil},
		peerIsAdversary: cell{boolean: peer.adversary, null: t.run.Metrics == nil},
		sinceLie:        cell{integer: int64(e.T - peer.firstLie), null: peer.firstLie > e.T},
		firstBlock:      cell{boolean: firstBlock, null: !t.seesLies},
	})
}

func (*trustChanges) finish() {}
