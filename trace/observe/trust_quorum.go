package observe

import (
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// evidenceRules gives, for each detail of evidence, the kind that it belongs to and
// whose voices it needs.
var evidenceRules = map[string]struct {
	by     trace.Evidence
	quorum bool // of trusted peers
	warned bool // of peers that warn
}{
	"local":         {by: trace.ByVerified},
	"quorum":        {by: trace.ByVerified, quorum: true},
	"contradiction": {by: trace.ByConflict},
	"challenges":    {by: trace.ByConflict, quorum: true},
	"warnings":      {by: trace.ByConflict, warned: true},
	"citation":      {by: trace.ByConflict},
	"strikes":       {by: trace.ByConflict},
	"equivocation":  {by: trace.ByMalicious},
	"proof":         {by: trace.ByMalicious},
	"replay":        {by: trace.ByMalicious},
}

// Quorum checks that evidence by several peers rests on enough of them: distinct
// trusted peers, and distinct events. It can't detect that two ids share a key.
type Quorum struct {
	// Set these before the first event.
	Strikes int           // distinct events on which a block by strikes must rest; 0: there is no such block
	MinAge  time.Duration // how long each voter must have been trusted, in votes on claims too

	trace.ViolationLog
	levels    *Peers
	quorum    int
	warners   int
	trustedAt []peerMap[clock.Time] // by node: when it last began to trust a peer; anchors have no entry at first
}

// NewQuorum returns the checker of "quorum". At least quorum peers must confirm or
// challenge, or warners must warn; both are at least 1. levels must get each event
// before the checker does.
func NewQuorum(levels *Peers, names []string, quorum, warners int) *Quorum {
	return &Quorum{ViolationLog: trace.NewViolationLog("quorum", names), levels: levels, quorum: quorum, warners: warners, trustedAt: make([]peerMap[clock.Time], len(names))}
}

// Reads implements Selective.
func (c *Quorum) Reads(k trace.Kind) bool {
	return k == trace.TrustUpdated || c.MinAge > 0 && (k == trace.NodeUp || k == trace.ClaimResolved)
}

// Emit checks a transition.
func (c *Quorum) Emit(e *trace.Event) {
	if !c.Reads(e.Kind) || c.levels.dishonest[e.Node] {
		return
	}
	if c.MinAge > 0 {
		c.checkAges(e)
	}
	if e.Kind != trace.TrustUpdated {
		return
	}
	c.Evaluations++
	if problem := c.violation(e); problem != "" {
		c.Violated(e.T, e.Seq, func() string {
			return fmt.Sprintf("%s changes its trust in %s on evidence %s (%q): %s", c.NodeNames[e.Node], c.NodeNames[e.Peer], e.Evidence, e.By, problem)
		})
	}
}

// checkAges follows how long peers have been trusted, and checks the voters of a decision.
func (c *Quorum) checkAges(e *trace.Event) {
	for _, since := range c.trustedAt[e.Node] {
		if age := e.T.Sub(since.value); age < c.MinAge && slices.Contains(e.Voices, since.peer) {
			c.Violated(e.T, e.Seq, func() string {
				return fmt.Sprintf("%s counts the vote of %s, which it has trusted for only %v; min_age is %v", c.NodeNames[e.Node], c.NodeNames[since.peer], age, c.MinAge)
			})
		}
	}
	switch {
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		c.trustedAt[e.Node] = nil
	case e.Kind == trace.TrustUpdated && e.To == trace.TrustTrusted:
		*c.trustedAt[e.Node].at(e.Peer) = e.T
	}
}

// violation describes what is wrong with the evidence for a transition, or returns "".
func (c *Quorum) violation(e *trace.Event) string {
	must := e.Evidence == trace.ByVerified || e.Evidence == trace.ByConflict || e.Evidence == trace.ByMalicious
	if e.By == "" && !must {
		return ""
	}
	g, known := evidenceRules[e.By]
	suspectsStranger := g.warned && e.Evidence == trace.ByIntroduction
	if !known || g.by != e.Evidence && !suspectsStranger {
		return "no rule allows this evidence"
	}
	k := 0
	switch {
	case g.quorum:
		k = c.quorum
	case g.warned:
		k = c.warners
	case e.By == "strikes" && c.Strikes == 0:
		return "strikes are not enabled"
	case e.By == "strikes" && distinctEvents(e) < c.Strikes:
		return fmt.Sprintf("needs %d strikes, has %d", c.Strikes, distinctEvents(e))
	default:
		return ""
	}
	if problem := voicesViolation(c.levels, c.NodeNames, e, k); problem != "" {
		return problem
	}
	if events := distinctEvents(e); events < k {
		return fmt.Sprintf("needs %d supporting events, has %d", k, events)
	}
	return ""
}

// voicesViolation describes why the voices of an event about its peer are not those of
// k distinct trusted peers, or returns "".
func voicesViolation(levels *Peers, names []string, e *trace.Event, k int) string {
	for i, v := range e.Voices {
		switch {
		case v == e.Node || v == e.Peer:
			return fmt.Sprintf("%s is not allowed to vote", names[v])
		case slices.Contains(e.Voices[:i], v):
			return fmt.Sprintf("the vote of %s was counted twice", names[v])
		case levels.Level(e.Node, v) != trace.TrustTrusted:
			return fmt.Sprintf("the vote of %s was counted, but its level is %s", names[v], levels.Level(e.Node, v))
		}
	}
	if len(e.Voices) < k {
		return fmt.Sprintf("needs %d votes, has %d", k, len(e.Voices))
	}
	return ""
}

// distinctEvents returns the number of distinct causes of an event.
func distinctEvents(e *trace.Event) int {
	n := 0
	if e.Cause != 0 {
		n++
	}
	for i, seq := range e.Because {
		if seq != 0 && seq != e.Cause && !slices.Contains(e.Because[:i], seq) {
			n++
		}
	}
	return n
}

// BlockedCheck checks that honest nodes neither accept nor forward anything that a
// blocked peer sent or forwarded. A node may forward what it stored before it blocked the previous hop.
type BlockedCheck struct {
	trace.ViolationLog
	levels *Peers

	blockedAt map[[2]sim.NodeID]uint64 // by node and peer: number of the event that blocked it; nil without stores
}

// NewBlockedCheck returns the checker of "blocked". levels must get each event before
// the checker does.
func NewBlockedCheck(levels *Peers, names []string) *BlockedCheck {
	return &BlockedCheck{ViolationLog: trace.NewViolationLog("blocked", names), levels: levels}
}

// Reads implements Selective.
func (c *BlockedCheck) Reads(k trace.Kind) bool {
	return k == trace.EnvelopeDelivered || k == trace.EnvelopeForwarded || k == trace.SessionDeliver || k == trace.TrustUpdated || k == trace.StorePut
}

// note records what storedBefore needs.
func (c *BlockedCheck) note(e *trace.Event) {
	if e.Kind == trace.StorePut && c.blockedAt == nil {
		c.blockedAt = map[[2]sim.NodeID]uint64{}
	} else if e.Kind == trace.TrustUpdated && c.blockedAt != nil && c.levels.Level(e.Node, e.Peer) == trace.TrustBlocked {
		c.blockedAt[[2]sim.NodeID{e.Node, e.Peer}] = e.Seq
	}
}

// storedBefore reports whether a node forwards an envelope that it stored before it blocked the
// previous hop. The cause of such an event is the store_put.
func (c *BlockedCheck) storedBefore(e *trace.Event, peer sim.NodeID) bool {
	return e.Kind == trace.EnvelopeForwarded && peer != e.Origin && e.Cause < c.blockedAt[[2]sim.NodeID{e.Node, peer}]
}

// Emit checks what a node accepted.
func (c *BlockedCheck) Emit(e *trace.Event) {
	if !c.Reads(e.Kind) || c.levels.dishonest[e.Node] {
		return
	}
	if e.Kind == trace.TrustUpdated || e.Kind == trace.StorePut {
		c.note(e)
		return
	}
	if c.Evaluations++; !c.levels.blocks[e.Node] {
		return
	}
	if e.Kind == trace.SessionDeliver {
		if c.levels.Level(e.Node, e.Peer) == trace.TrustBlocked {
			c.Violated(e.T, e.Seq, func() string {
				return fmt.Sprintf("%s accepts %s from its session with %s, which it has blocked", c.NodeNames[e.Node], trace.MessageName(e), c.NodeNames[e.Peer])
			})
		}
		return
	}
	for _, peer := range [...]sim.NodeID{e.Origin, e.Peer} {
		if c.levels.Level(e.Node, peer) == trace.TrustBlocked && !c.storedBefore(e, peer) {
			c.Violated(e.T, e.Seq, func() string {
				return fmt.Sprintf("%s accepts envelope %s (path %s) although it has blocked %s", c.NodeNames[e.Node], e.ID, c.RouteText(e.Path), c.NodeNames[peer])
			})
			return
		}
	}
}
