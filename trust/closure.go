package trust

import "meshsim/sim"

// ClosureInput is what decides who comes to trust whom: who knows what, who proposes it
// to whom, who meets whom, and the rules. It contains no times: every proposal arrives,
// and every trusted peer answers.
type ClosureInput struct {
	Nodes         int
	Rules         Rules
	Facts         []Fact
	Proposals     []Proposal
	Meetings      [][2]sim.NodeID  // pairs that authenticate each other
	Anchors       [][]sim.NodeID   // by node: peers that it trusts from the start, never itself; nil: none
	Introductions []IntroductionOf // by operators; those by nodes follow from Rules.Mode
	Keys          []int            // by node: equal numbers are one key; nil: all keys differ
}

// Rules are the settings of docs/spec/protocols.md, "Trust".
type Rules struct {
	Local  bool // facts that a node knows at first hand verify a peer
	Quorum int  // confirmations by trusted peers that verify a peer; 0: no number does
	Mode   Introducing
	Hops   int // hop limit of introductions; 0 means 1
}

// Introducing is what nodes do with introductions of their own accord.
type Introducing uint8

// These are the modes. In every mode, nodes pass on what an operator introduces.
const (
	IntroduceNone Introducing = iota // nodes introduce nobody
	IntroduceTell                    // a node introduces its trusted peers to each other
	IntroduceMeet                    // likewise, and a node shakes hands with the peers introduced to it
)

// Fact lists the nodes that know a fact at first hand. A node in both lists is mistaken.
type Fact struct{ Right, Wrong []sim.NodeID }

// Proposal means that a node proposes facts to another, as it knows them. Facts that it
// does not know are ignored.
type Proposal struct {
	From, To sim.NodeID
	Facts    []int // indices in ClosureInput.Facts
}

// IntroductionOf means that By introduces Subject to To.
type IntroductionOf struct{ By, To, Subject sim.NodeID }

// Ground is why a node trusts a peer.
type Ground uint8

// These are the grounds.
const (
	NoGround Ground = iota // the node does not trust the peer
	ByAnchor               // the peer is an anchor
	ByLocal                // both know the same at first hand
	ByQuorum               // trusted peers confirm what the peer says
	groundCount
)

var groundNames = [groundCount]string{"", "anchor", "local", "quorum"}

func (g Ground) String() string { return groundNames[g] }

// Proof says why a node can trust a peer, at the earliest: the ground of the first round
// that gives one, local knowledge before a quorum, and then the first fact.
type Proof struct {
	Ground Ground
	Round  int          // 0 for anchors; otherwise one more than the latest round that it builds on
	Fact   int          // ByLocal, ByQuorum: index of the fact
	Voices []sim.NodeID // ByQuorum: peers that confirm it, in the order in which they were trusted
}

// Closure says who can come to trust whom: the least fixed point of the rules.
//
// Every run without liars, mistaken nodes, decay and overrides ends there, in whatever
// order messages arrive, because the rules used here only add trust. Those that take it
// away are left out, so with mistaken nodes, who may agree with each other, the closure
// is an upper bound. A minimum age of voters delays each round, and leaves the
// result unchanged.
type Closure struct {
	nodes  int
	levels []Level
	proofs []Proof
}

// ComputeClosure works in rounds. Each adds all trust that follows from the rounds
// before, so for n nodes there are at most n² rounds, and seldom more than n. A round
// with introductions costs O(n³). Facts cost O(n³f) in all rounds together, since no node
// is examined more than 2n times, and n times that where nodes share keys.
func ComputeClosure(p *ClosureInput) *Closure {
	c := newClosureSolver(p)
	for round := 1; ; round++ {
		c.spreadIntroductions()
		fresh := c.findNewTrust(round)
		if len(fresh) == 0 {
			return c.result()
		}
		for _, f := range fresh {
			c.addTrust(f.node, f.peer, f.proof)
		}
	}
}

// Level returns the final level of a peer at a node; Unknown for the node itself.
func (c *Closure) Level(node, peer sim.NodeID) Level { return c.levels[int(node)*c.nodes+int(peer)] }

// Proof returns why a node comes to trust a peer; its ground is NoGround if it never
// does.
func (c *Closure) Proof(node, peer sim.NodeID) Proof { return c.proofs[int(node)*c.nodes+int(peer)] }

// Unreachable counts ordered pairs of nodes of which the first can never trust the
// second.
type Unreachable struct {
	Pairs      int        // pairs examined
	Strangers  int        // pairs that never meet, and that no trusted peer introduces
	Unproven   int        // pairs that do, but nothing that the peer says can be verified
	Node, Peer sim.NodeID // an example: the first unproven pair, else the first strangers; NoNode: none
}

// CountUnreachable counts the pairs (node, peer) in which the node can never trust the
// peer.
func CountUnreachable(c *Closure, pairs [][2]sim.NodeID) Unreachable {
	h := Unreachable{Pairs: len(pairs), Node: sim.NoNode, Peer: sim.NoNode}
	for _, p := range pairs {
		level := c.Level(p[0], p[1])
		switch level {
		case Trusted:
			continue
		case Probing:
			h.Unproven++
		default:
			h.Strangers++
		}
		if h.Unproven+h.Strangers == 1 || level == Probing && h.Unproven == 1 {
			h.Node, h.Peer = p[0], p[1]
		}
	}
	return h
}
