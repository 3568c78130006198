package observe

import (
	"slices"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// ClaimState is the state of a claim at a node.
type ClaimState uint8

const (
	NoClaim ClaimState = iota // never received, or forgotten
	ClaimPending
	ClaimAccepted
	ClaimRejected
	ClaimDisputed
	ClaimDropped
	claimStateCount
)

var claimStateNames = [claimStateCount]string{"", "pending", "accepted", "rejected", "disputed", "dropped"}

func (s ClaimState) String() string { return claimStateNames[s] }

// ClaimStates lists all states in order, beginning with NoClaim.
func ClaimStates() []ClaimState {
	all := make([]ClaimState, claimStateCount)
	for i := range all {
		all[i] = ClaimState(i)
	}
	return all
}

// claimStateOf returns the state with a name, or NoClaim.
func claimStateOf(name string) ClaimState {
	for s := ClaimPending; s < claimStateCount; s++ {
		if claimStateNames[s] == name {
			return s
		}
	}
	return NoClaim
}

// undecided reports whether a claim in this state still waits for a decision.
func (s ClaimState) undecided() bool { return s == ClaimPending || s == ClaimDisputed }

// Claims is a sink that follows claims. They are identified by receiving node, sender and id.
type Claims struct {
	nodes     []nodeClaims
	dishonest []bool
	transit   *claimTransit // decides which claims count; if it is nil, all do
	young     []youngClaim  // oldest first

	// Of honest nodes.
	byState           [claimStateCount]int64
	falseReceived     int64
	falseAccepted     int64
	trueRejected      int64
	honestRejected    int64
	falseAcceptedFrom map[sim.NodeID]int64 // by sender
	decision          durations
}

// nodeClaims is the state of one node's claims.
type nodeClaims struct {
	received []claim          // since the node last lost its state
	byID     map[string][]int // indices in received; different senders may use the same id
}

// claim is a claim at one node.
type claim struct {
	sender   sim.NodeID
	state    ClaimState
	holds    bool
	tier     string // of its source, when it was received
	received clock.Time
	ended    bool       // it has had a final state
	measured bool       // it counts in the metrics
	sent     *sentClaim // nil if it is unknown
	began    clock.Time // when it was first sent, or else received
}

// youngClaim is a received claim of the drain. It counts once it is final, or old enough to judge.
type youngClaim struct {
	began clock.Time
	node  sim.NodeID
	index int // in nodeClaims.received
}

// NewClaims returns the sink for a mesh of that many nodes. Claims received by
// dishonest ones don't count.
func NewClaims(nodes int, dishonest ...sim.NodeID) *Claims {
	c := &Claims{nodes: make([]nodeClaims, nodes), dishonest: make([]bool, nodes), falseAcceptedFrom: make(map[sim.NodeID]int64)}
	for _, node := range dishonest {
		c.dishonest[node] = true
	}
	return c
}

// Reads implements Selective.
func (c *Claims) Reads(k trace.Kind) bool {
	return k == trace.ClaimReceived || k == trace.ClaimResolved || k == trace.NodeUp
}

// Emit counts the event.
func (c *Claims) Emit(e *trace.Event) {
	switch n := &c.nodes[e.Node]; e.Kind {
	case trace.ClaimReceived:
		if n.byID == nil {
			n.byID = make(map[string][]int)
		}
		n.byID[e.Claim] = append(n.byID[e.Claim], len(n.received))
		n.received = append(n.received, claim{sender: e.Peer, state: ClaimPending, holds: e.Holds, tier: e.Tier, received: e.T})
		cl := &n.received[len(n.received)-1]
		inDrain := false
		if c.transit != nil {
			cl.sent, cl.began = c.transit.reopen(e)
			inDrain = cl.began > c.transit.to
		}
		switch {
		case c.dishonest[e.Node]:
		case inDrain:
			c.postpone(youngClaim{cl.began, e.Node, len(n.received) - 1})
		default: // one of the warm-up counts until it ends there
			c.measure(cl, true)
		}
	case trace.ClaimResolved:
		if cl := n.find(e.Claim, e.Peer); cl != nil {
			c.move(cl, claimStateOf(e.State), e)
		}
	case trace.NodeUp:
		if e.Lose >= trace.LoseState {
			for i := range n.received {
				c.move(&n.received[i], ClaimDropped, e)
			}
			n.received, n.byID = nil, nil
		}
	}
}

// move changes the state of a claim at the event's node. The counts keep the first final
// state of a claim, whatever follows. A claim that ends counts unless it does so in the warm-up.
func (c *Claims) move(cl *claim, to ClaimState, e *trace.Event) {
	isOpen := cl.state.undecided() && !c.dishonest[e.Node]
	if isOpen && !to.undecided() && c.transit != nil {
		cl.ended = true
		c.measure(cl, e.T >= c.transit.from)
		c.transit.conclude(cl.sent, e.T)
	}
	was := *cl
	cl.state = to
	if !isOpen || !cl.measured {
		return
	}
	c.count(&was, -1)
	c.count(cl, +1)
	if to == ClaimAccepted || to == ClaimRejected { // a dropped claim is never decided, and stays censored
		c.decision.open.remove(cl.received)
		c.decision.finished.Add(int64(e.T.Sub(cl.received)))
	}
	if to == ClaimRejected && cl.holds {
		c.trueRejected++
		isAdversary := cl.sender >= 0 && int(cl.sender) < len(c.dishonest) && c.dishonest[cl.sender]
		if !isAdversary {
			c.honestRejected++
		}
	}
	if to == ClaimAccepted && !cl.holds {
		c.falseAccepted++
		c.falseAcceptedFrom[cl.sender]++
	}
}

// measure sets whether an undecided claim counts as received.
func (c *Claims) measure(cl *claim, measured bool) {
	if cl.measured == measured {
		return
	}
	cl.measured = measured
	if measured {
		c.count(cl, +1)
		c.decision.open.add(cl.received)
	} else {
		c.count(cl, -1)
		c.decision.open.remove(cl.received)
	}
}

// postpone lets a claim of the drain wait for mature.
func (c *Claims) postpone(y youngClaim) {
	i := len(c.young)
	for i > 0 && c.young[i-1].began > y.began { // claims mostly arrive in order
		i--
	}
	c.young = slices.Insert(c.young, i, y)
}

// mature lets the claims of the drain count that were first sent before a time, both as sent and as received.
func (c *Claims) mature(cutoff clock.Time) {
	c.transit.mature(cutoff)
	for len(c.young) > 0 && c.young[0].began < cutoff {
		y := c.young[0]
		c.young = c.young[1:]
		received := c.nodes[y.node].received
		isKept := y.index < len(received) && received[y.index].began == y.began // a restart may have erased it
		if isKept && received[y.index].state.undecided() {
			c.measure(&received[y.index], true)
		}
	}
}

// count adds a claim to the counts, or subtracts it.
func (c *Claims) count(cl *claim, sign int64) {
	c.byState[cl.state] += sign
	if !cl.holds {
		c.falseReceived += sign
	}
}

// State returns the current state of the latest claim with an id at a node.
func (c *Claims) State(node sim.NodeID, id string) ClaimState {
	return c.claim(node, id, sim.NoNode).state
}

// claim returns a node's claim, or the zero claim if it was never received.
func (c *Claims) claim(node sim.NodeID, id string, sender sim.NodeID) claim {
	if cl := c.nodes[node].find(id, sender); cl != nil {
		return *cl
	}
	return claim{}
}

// find returns the latest claim with an id from a sender, or else from any sender, or nil.
func (n *nodeClaims) find(id string, sender sim.NodeID) *claim {
	same := n.byID[id]
	for _, i := range slices.Backward(same) {
		if n.received[i].sender == sender {
			return &n.received[i]
		}
	}
	if len(same) == 0 {
		return nil
	}
	return &n.received[same[len(same)-1]]
}

// FalseAcceptedFrom returns how many false claims of a sender honest nodes have accepted.
func (c *Claims) FalseAcceptedFrom(sender sim.NodeID) int64 { return c.falseAcceptedFrom[sender] }

// Summary returns the counts of received claims so far. Metrics adds the sent claims and the times.
func (c *Claims) Summary() trace.ClaimSummary {
	n := &c.byState
	s := trace.ClaimSummary{
		Pending: n[ClaimPending], Accepted: n[ClaimAccepted], Rejected: n[ClaimRejected], Disputed: n[ClaimDisputed], Dropped: n[ClaimDropped],
		FalseReceived: c.falseReceived, FalseAccepted: c.falseAccepted, TrueRejected: c.trueRejected, HonestRejected: c.honestRejected,
	}
	s.Received = s.Pending + s.Accepted + s.Rejected + s.Disputed + s.Dropped
	return s
}
