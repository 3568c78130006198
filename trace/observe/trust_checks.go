package observe

import (
	"fmt"

	"meshsim/sim"
	"meshsim/trace"
)

// legalTransitions are the trust transitions that docs/spec/protocols.md, "Trust", allows;
// all other evidence leaves the level unchanged. They are repeated here so that this
// package does not depend on package trust, which it checks.
var legalTransitions = map[trustStep]bool{
	{trace.TrustUnknown, trace.ByHandshake, trace.TrustProbing}:    true,
	{trace.TrustUnknown, trace.ByIntroduction, trace.TrustProbing}: true,
	{trace.TrustUnknown, trace.ByMalicious, trace.TrustBlocked}:    true,
	{trace.TrustProbing, trace.ByVerified, trace.TrustTrusted}:     true,
	{trace.TrustProbing, trace.ByConflict, trace.TrustBlocked}:     true,
	{trace.TrustProbing, trace.ByMalicious, trace.TrustBlocked}:    true,
	{trace.TrustTrusted, trace.ByConflict, trace.TrustProbing}:     true,
	{trace.TrustTrusted, trace.ByMalicious, trace.TrustBlocked}:    true,
	{trace.TrustTrusted, trace.ByDecay, trace.TrustProbing}:        true,
	{trace.TrustBlocked, trace.ByOverride, trace.TrustProbing}:     true,
	{trace.TrustUnknown, trace.ByBlock, trace.TrustBlocked}:        true,
	{trace.TrustProbing, trace.ByBlock, trace.TrustBlocked}:        true,
	{trace.TrustTrusted, trace.ByBlock, trace.TrustBlocked}:        true,
}

// trustStep is a transition: from a level, by evidence, to a level.
type trustStep struct {
	from trace.Trust
	by   trace.Evidence
	to   trace.Trust
}

// isOverride reports whether an event is an operator's command to forgive a peer.
func isOverride(e *trace.Event) bool {
	return e.Kind == trace.Action && e.What == "override" && e.Peer >= 0
}

// TrustTransitions checks that trust levels change only by legal transitions, each from
// the level that the previous one led to. A node that restarts without its state knows
// only its anchors. After an override, the peer may present a new key; it then starts
// at unknown, once, without an event that says so.
type TrustTransitions struct {
	AnyModel bool // check only what holds under every trust model; set it before the first event

	trace.ViolationLog
	levels   *Peers
	released []map[sim.NodeID]bool // by node: peers whose keys an override released
}

// NewTrustTransitions returns the checker of "trust_transitions".
func NewTrustTransitions(names []string, anchors Anchors) *TrustTransitions {
	return &TrustTransitions{
		ViolationLog: trace.NewViolationLog("trust_transitions", names),
		levels:       NewPeers(MetricsConfig{Nodes: len(names), Anchors: anchors}),
		released:     make([]map[sim.NodeID]bool, len(names)),
	}
}

// Reads implements Selective.
func (c *TrustTransitions) Reads(k trace.Kind) bool {
	return k == trace.TrustUpdated || k == trace.NodeUp || k == trace.Action
}

// Emit checks a transition.
func (c *TrustTransitions) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.TrustUpdated:
		c.Evaluations++
		c.check(e)
	case isOverride(e):
		addPeer(c.released, e.Node, e.Peer)
		return
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		c.released[e.Node] = nil
	case e.Kind != trace.NodeUp:
		return
	}
	c.levels.Emit(e)
}

func (c *TrustTransitions) check(e *trace.Event) {
	held := c.levels.Level(e.Node, e.Peer)
	if e.From == trace.TrustUnknown && held != trace.TrustUnknown && c.released[e.Node][e.Peer] {
		held = trace.TrustUnknown
		delete(c.released[e.Node], e.Peer)
	}
	if e.From != held || !c.allows(e) {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s changes its trust in %s from %s to %s on evidence %s; the level was %s", c.NodeNames[e.Node], c.NodeNames[e.Peer], e.From, e.To, e.Evidence, held)
		})
	}
}

func (c *TrustTransitions) allows(e *trace.Event) bool {
	if c.AnyModel && e.Evidence != trace.ByOverride && e.Evidence != trace.ByBlock {
		return e.From != trace.TrustBlocked && e.To != trace.TrustUnknown && e.From != e.To
	}
	return legalTransitions[trustStep{e.From, e.Evidence, e.To}]
}

// addPeer adds a peer to the set of a node.
func addPeer(peers []map[sim.NodeID]bool, node, peer sim.NodeID) {
	if peers[node] == nil {
		peers[node] = make(map[sim.NodeID]bool)
	}
	peers[node][peer] = true
}

// TrustHandshake checks that no peer is trusted without having answered a challenge of
// the node. The first answer shows as a transition by handshake, a completed handshake,
// or both. Anchors are exempt, since the scenario vouches for their keys. After an
// override, a peer at unknown must answer again with its new key.
type TrustHandshake struct {
	trace.ViolationLog
	met     []map[sim.NodeID]bool // by node: peers that answered
	anchors Anchors
}

// NewTrustHandshake returns the checker of "trust_handshake".
func NewTrustHandshake(names []string, anchors Anchors) *TrustHandshake {
	return &TrustHandshake{ViolationLog: trace.NewViolationLog("trust_handshake", names), met: make([]map[sim.NodeID]bool, len(names)), anchors: anchors}
}

// Reads implements Selective.
func (c *TrustHandshake) Reads(k trace.Kind) bool {
	return k == trace.TrustUpdated || k == trace.HandshakeCompleted || k == trace.NodeUp
}

// Emit checks a transition to trusted.
func (c *TrustHandshake) Emit(e *trace.Event) {
	switch {
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		c.met[e.Node] = nil
	case e.Kind == trace.HandshakeCompleted, e.Kind == trace.TrustUpdated && e.Evidence == trace.ByHandshake:
		addPeer(c.met, e.Node, e.Peer)
	case e.Kind == trace.TrustUpdated && e.From == trace.TrustUnknown:
		delete(c.met[e.Node], e.Peer)
	}
	if e.Kind != trace.TrustUpdated {
		return
	}
	c.Evaluations++
	if e.To == trace.TrustTrusted && !c.met[e.Node][e.Peer] && !c.anchors.Has(e.Node, e.Peer) {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s trusts %s, which never answered a challenge", c.NodeNames[e.Node], c.NodeNames[e.Peer])
		})
	}
}
