package cli

import (
	"fmt"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/internal/text/human"
	"meshsim/scenarios/run"
	"meshsim/suite"
	"meshsim/trace"
	"meshsim/trace/metricdef"
)

// peers prints trust, claims, the shared memory and handshakes, if the run had any.
func (p *printer) peers(r *run.Result) {
	m := &r.Metrics
	p.trustSummary(r)
	p.claims(&m.Claims)
	p.sharedMemory(m)
	p.consent(&m.Consent)
	h := &m.Handshakes
	allCompleted := *h == trace.HandshakeSummary{Started: h.Started, Completed: h.Started}
	if impliedByTrust := allCompleted && m.Trust.Transitions > 0; !p.terse || !impliedByTrust {
		p.handshakes(h)
	}
	p.evictions(&m.Trust)
}

func (p *printer) trustSummary(r *run.Result) {
	t := &r.Metrics.Trust
	p.trustLevels(t, r.AdversaryTrustNS)
	p.liars(t)
	p.exposure(t)
	p.Rows("note", suite.WhitewashingNote(r))
}

func (p *printer) sharedMemory(m *trace.Summary) {
	if s := &m.Memory; s.Records > 0 {
		p.Rows("memory", fmt.Sprintf("%s, %s replicated, %s behind", console.Plural(s.Records, "record"),
			metricdef.Format("memory.completeness", s.Completeness), console.Plural(s.Behind, "node")),
			waitingTime("time to catch up after a start", &s.SyncLatencyNS))
	}
}

func (p *printer) consent(c *trace.ConsentSummary) {
	if *c != (trace.ConsentSummary{}) {
		p.Rows("consent", human.Join(", ", human.Count(c.Accepted)+" accepted", human.Count(c.Refused)+" refused",
			unlessZero("%s deferred", c.Deferred), pluralUnlessZero("%s", c.CheckIn, "check-in")))
	}
}

func (p *printer) handshakes(h *trace.HandshakeSummary) {
	if *h != (trace.HandshakeSummary{}) {
		states := human.Join(", ", human.Count(h.Started)+" started", human.Count(h.Completed)+" completed",
			unlessZero("%s failed", h.Failed), unlessZero("%s deferred", h.Deferred),
			unlessZero("%s abandoned", h.Abandoned), unlessZero("%s unfinished", h.Pending))
		p.Rows("handshakes", states+unlessZero(" (%s overdue)", h.Overdue))
	}
}

func (p *printer) evictions(t *trace.TrustSummary) { p.Rows("evicted", suite.Evictions(t)) }

// trustLevels prints whether trust between honest nodes converged, and to which levels. adversaryNS
// is the time of the last change of trust in an adversary.
func (p *printer) trustLevels(t *trace.TrustSummary, adversaryNS int64) {
	if t.Transitions == 0 {
		return
	}
	state := "not converged"
	if t.Converged && t.ConvergedAtNS == 0 {
		state = "unchanged between honest nodes"
	} else if t.Converged {
		state = fmt.Sprintf("converged at %v", console.Short(t.ConvergedAtNS))
		if adversaryNS > t.ConvergedAtNS {
			state += fmt.Sprintf(" between honest nodes (trust in adversaries changed until %v)", console.Short(adversaryNS))
		}
	}
	l := &t.Levels
	levels := human.Join(", ", unlessZero("%s trusted", l.Trusted), unlessZero("%s probing", l.Probing),
		unlessZero("%s unknown", l.Unknown), unlessZero("%s blocked", l.Blocked))
	if allTrusted := l.Probing+l.Unknown+l.Blocked == 0; p.terse && allTrusted && l.Trusted > 0 {
		state, levels = state+", all "+human.Count(l.Trusted)+" honest pairs trusted", ""
	}
	if levels != "" {
		levels = "ordered pairs of honest nodes: " + levels
	}
	var falseBlocks string
	if t.FalseBlocked > 0 {
		falseBlocks = fmt.Sprintf("%s (false-positive rate %s)", console.Plural(t.FalseBlocked, "false block"),
			metricdef.Format("trust.false_positive_ratio", t.FalsePositiveRatio))
	}
	p.Rows("trust", human.Join(", ", state, console.Plural(t.Transitions, "level change"),
		pluralUnlessZero("%s", t.Oscillations, "oscillation"),
		pluralUnlessZero("%s", t.FalseAccusations, "false accusation"), falseBlocks), levels)
}

// liars prints how many honest nodes detected the liars that they know, and how quickly.
func (p *printer) liars(t *trace.TrustSummary) {
	var blocked, delay string
	if t.MetLiars > 0 {
		pairs := console.Plural(t.MetLiars, "(honest node, liar) pair")
		when := "by the end"
		if p.midRun {
			when = p.Wording(when, "so far")
		}
		blocked = fmt.Sprintf("%s, blocked in %s of %s", when, human.Count(t.MetLiars-t.MissedLiars), pairs)
		if t.MetAttackers < t.AttackerPairs {
			blocked += " that met"
		}
	}
	if d := &t.DistrustNS; d.Count > 0 || d.Censored != t.MissedLiars { // otherwise it repeats that none is blocked
		delay = waitingTime("time to block", d)
	}
	p.Rows("liars", blocked, delay)
}

// exposure prints how honest nodes rate adversaries of any behaviour. It prints nothing if that
// would only repeat that all liars are blocked.
func (p *printer) exposure(t *trace.TrustSummary) {
	if t.MetAttackers+t.BlockedAttackers == 0 || t.BlockedAttackers == t.AttackerPairs && t.MetLiars == t.AttackerPairs {
		return
	}
	var eclipse string
	if t.TrustedLiars > 0 {
		eclipse = fmt.Sprintf("adversaries are up to %s of one node's trusted peers",
			metricdef.Format("trust.eclipse_ratio", t.EclipseRatio))
	}
	pairs := console.Plural(t.AttackerPairs, "(honest node, adversary) pair") +
		unlessZero(", including %s without a current handshake", t.AttackerPairs-t.MetAttackers) // a restart may have erased one
	p.Rows("detection", fmt.Sprintf("%s: %s blocked%s, %s still trusted", pairs,
		human.Count(t.BlockedAttackers), console.Percent(t.BlockedAttackers, t.AttackerPairs), human.Count(t.TrustedLiars)), eclipse)
}

// claims prints the decisions about claims, and what became of the claims that were sent.
func (p *printer) claims(c *trace.ClaimSummary) {
	if c.Sent == 0 && c.Received == 0 && c.Unsent == 0 {
		return
	}
	states := human.Join(", ", unlessZero("%s accepted", c.Accepted), unlessZero("%s rejected", c.Rejected),
		unlessZero("%s disputed", c.Disputed), unlessZero("%s pending", c.Pending), unlessZero("%s dropped", c.Dropped))
	falseClaims := ""
	if c.FalseReceived > 0 || c.FalseAccepted > 0 {
		falseClaims = fmt.Sprintf("%s of %s accepted", human.Count(c.FalseAccepted), console.Plural(c.FalseReceived, "false claim"))
	}
	received := human.Join(": ", human.Count(c.Received)+" received", states)
	p.Rows("claims", human.Join("; ", received, falseClaims, pluralUnlessZero("%s rejected", c.TrueRejected, "true claim")),
		waitingTime("time to decide", &c.DecisionNS), waitingTime("from sending", &c.SendToDecisionNS),
		human.Join(", ", human.Count(c.Sent)+" sent", unlessZero("%s lost", c.Lost),
			unlessZero("%s in flight", c.InFlight), unlessZero("%s overdue", c.Overdue)),
		unlessZero("%s unsent (sender down or paused)", c.Unsent))
}

// waitingTime formats a distribution of durations, with the cases that have not finished. It
// returns "" if there are no cases.
func waitingTime(name string, l *trace.LatencySummary) string {
	var finished, waiting string
	if l.Count > 0 {
		finished = fmt.Sprintf("%v mean, %s max", console.Short(l.Mean), percentileText(l, 100, l.Max))
	}
	if l.Censored > 0 {
		waiting = fmt.Sprintf("%s of %s still waiting after %v on average", human.Count(l.Censored), human.Count(l.Count+l.Censored), console.Short(l.CensoredMean))
	}
	if finished+waiting == "" {
		return ""
	}
	return name + ": " + human.Join("; ", finished, waiting)
}

// adversary prints the nodes of an [[adversary]], how many honest nodes block them, and their harm.
func (p *printer) adversary(a *run.AdversaryResult) {
	if len(a.Nodes) == 0 {
		p.Row("adversary", "no nodes (%s)", a.Behaviour)
		return
	}
	blocked := fmt.Sprintf("blocked by %s of %s%s", human.Count(a.BlockedBy), console.Plural(a.HonestNodes, "honest node"), unlessZero(", and partly by %s more", a.PartlyBlockedBy))
	var accepted, neverLied string
	if a.FalseAccepted > 0 {
		accepted = console.Plural(a.FalseAcceptedTotal, "false claim") + " accepted" + unlessZero(", %s of them from other nodes", a.FalseAcceptedTotal-a.FalseAccepted)
	}
	if len(a.NeverLied) > 0 {
		neverLied = graphview.ShortList(a.NeverLied) + " never lied"
	}
	p.Row("adversary", "%s (%s): %s", graphview.ShortList(a.Nodes), a.Behaviour,
		human.Join("; ", blocked, harmToPackets(&a.Harm), accepted, neverLied))
}

// harmToPackets lists the effects of adversaries on packets; "" if there were none.
func harmToPackets(h *trace.AttackImpact) string {
	delayed := ""
	if h.Delayed > 0 {
		delayed = fmt.Sprintf("%s delayed by %v on average", console.Plural(h.Delayed, "packet"), console.Short(int64(h.Delay)/h.Delayed))
	}
	return human.Join(", ", pluralUnlessZero("%s dropped", h.Dropped, "packet"), pluralUnlessZero("%s altered", h.Altered, "packet"),
		pluralUnlessZero("%s injected", h.Injected, "packet"), delayed)
}
