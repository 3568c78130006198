package report

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/text/human"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// claims follows the claims of the whole run. It counts them per receiver, because the
// adversaries, whose decisions don't count, are known only when the page is written.
type claims struct {
	open     map[sim.NodeID]map[string]*claim // the undecided ones, by receiver and id
	counts   map[claim]int64
	mistakes []falseAcceptance // at most maxKept
}

// claim describes a claim at one node. Equal values are counted together.
type claim struct {
	receiver, sender sim.NodeID
	holds            bool
	state            string
}

// falseAcceptance is a node's acceptance of a false claim.
type falseAcceptance struct {
	receiver, sender sim.NodeID
	t                time.Duration
	id               string
	votes            []sim.NodeID
}

func newClaims() claims {
	return claims{open: map[sim.NodeID]map[string]*claim{}, counts: map[claim]int64{}}
}

func (c *claims) emit(e *trace.Event) {
	switch open := c.open[e.Node]; {
	case e.Kind == trace.ClaimReceived:
		if open == nil {
			open = map[string]*claim{}
			c.open[e.Node] = open
		}
		open[e.Claim] = &claim{e.Node, e.Peer, e.Holds, observe.ClaimPending.String()}
		c.counts[*open[e.Claim]]++
	case e.Kind == trace.ClaimResolved && open[e.Claim] != nil: // a filtered trace may lack the receipt
		one := open[e.Claim]
		c.move(one, e.State)
		if e.State != observe.ClaimPending.String() && e.State != observe.ClaimDisputed.String() {
			delete(open, e.Claim)
		}
		if e.State == observe.ClaimAccepted.String() && !one.holds && len(c.mistakes) < maxKept {
			c.mistakes = append(c.mistakes, falseAcceptance{e.Node, one.sender, time.Duration(e.T), e.Claim, slices.Clone(e.Voices)})
		}
	case e.Kind == trace.NodeUp && e.Lose >= trace.LoseState:
		for _, one := range open {
			c.move(one, observe.ClaimDropped.String())
		}
		clear(open)
	}
}

func (c *claims) move(one *claim, state string) {
	c.counts[*one]--
	one.state = state
	c.counts[*one]++
}

// claimTally counts claims by state.
type claimTally map[string]int64

func (t claimTally) of(s observe.ClaimState) int64 { return t[s.String()] }

func (t claimTally) received() (sum int64) {
	for _, n := range t {
		sum += n
	}
	return sum
}

func (t claimTally) row(name, aside string) row {
	return row{Name: name, Aside: aside, Cells: []cell{
		number(t.received()), number(t.of(observe.ClaimAccepted)), number(t.of(observe.ClaimRejected)),
		number(t.of(observe.ClaimDisputed)), number(t.of(observe.ClaimPending)), number(t.of(observe.ClaimDropped)),
	}}
}

// claimTallies adds up the claims that honest nodes received: the true ones, the false ones,
// and the false ones by sender.
func (r *Run) claimTallies() (truths, lies claimTally, bySender map[sim.NodeID]claimTally) {
	truths, lies, bySender = claimTally{}, claimTally{}, map[sim.NodeID]claimTally{}
	behaviours := r.behaviours()
	for kind, n := range r.claims.counts {
		switch {
		case behaviours[kind.receiver] != "":
		case kind.holds:
			truths[kind.state] += n
		default:
			if bySender[kind.sender] == nil {
				bySender[kind.sender] = claimTally{}
			}
			lies[kind.state] += n
			bySender[kind.sender][kind.state] += n
		}
	}
	return truths, lies, bySender
}

// claimView shows the decisions about claims, and the first false acceptances.
type claimView struct {
	Table    *table
	Mistakes []happening
}

// claimSide reports false if no honest node received a claim.
func (r *Run) claimSide() (side, bool) {
	truths, lies, bySender := r.claimTallies()
	if truths.received()+lies.received() == 0 {
		return side{}, false
	}
	senders := slices.SortedFunc(maps.Keys(bySender), func(a, b sim.NodeID) int {
		x, y := bySender[a], bySender[b]
		return cmp.Or(cmp.Compare(y.of(observe.ClaimAccepted), x.of(observe.ClaimAccepted)), cmp.Compare(y.received(), x.received()), cmp.Compare(a, b))
	})
	caption := "Claims that " + r.judges() + "s received, by their final state"
	if r.mesh.From > 0 {
		caption += ", including the warm-up"
	}
	const maxSenders = 10
	if left := len(senders) - maxSenders; left > 0 {
		caption += "; " + human.Plural(int64(left), "more sender", "more senders") + " omitted"
		senders = senders[:maxSenders]
	}
	rows, behaviours := []row{truths.row("True claims", ""), lies.row("False claims", "")}, r.behaviours()
	for _, n := range senders {
		rows = append(rows, bySender[n].row("False claims from "+r.mesh.Names[n], behaviours[n]))
	}
	titles := []string{"Claims", "Received", "Accepted", "Rejected", "Disputed", "Pending", "Dropped"}
	find := "No false claim was received."
	if lies.received() > 0 {
		find = "False claims accepted: " + outOf(lies.of(observe.ClaimAccepted), lies.received()) + "."
	}
	if truths.received() > 0 {
		find += " True claims rejected: " + outOf(truths.of(observe.ClaimRejected), truths.received()) + "."
	}
	return side{Find: find, Claims: &claimView{newTable("claims", caption, titles, rows).without(3), r.mistakeMoments(10)}}, true
}

// falseAcceptances returns those of honest nodes, in order of time.
func (r *Run) falseAcceptances() []falseAcceptance {
	behaviours := r.behaviours()
	return slices.DeleteFunc(slices.Clone(r.claims.mistakes), func(m falseAcceptance) bool { return behaviours[m.receiver] != "" })
}

// mistakeMoments describes at most limit false acceptances: the first ones and the last.
func (r *Run) mistakeMoments(limit int) (moments []happening) {
	all := r.falseAcceptances()
	for i, m := range all {
		if i >= limit-1 && i < len(all)-1 {
			continue
		}
		text := r.mesh.Names[m.receiver] + " accepts the false claim " + m.id + " from " + r.mesh.Names[m.sender]
		if len(m.votes) > 0 {
			text += ", with votes from " + some(r.names(m.votes), 4)
		}
		if i >= limit {
			text += " (the last of " + human.Count(int64(len(all))) + ")"
		}
		h := r.happens(m.t, text)
		h.Failed = true
		moments = append(moments, h)
	}
	return moments
}

// mistakesOverTime counts the false acceptances in each step.
func (r *Run) mistakesOverTime() series {
	over := make(series, r.axis.n)
	for _, m := range r.falseAcceptances() {
		over[r.axis.at(clock.Time(m.t))]++
	}
	return over
}

func outOf(n, total int64) string { return human.Count(n) + " of " + human.Count(total) }
