package explain

import (
	"cmp"
	"slices"
	"strings"

	"meshsim/clock"
	"meshsim/internal/protocol/pacing"
	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios/effective"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
	"meshsim/verdict/expect"
)

// claimCase is a claim at an honest node.
type claimCase struct {
	received, last *trace.Event // last is its latest change, or the restart that dropped it
	counts         trace.Summary
}

func (c *claimCase) isUndecided() bool { return c.counts.Claims.Pending+c.counts.Claims.Disputed > 0 }

// isDecided is not the opposite of isUndecided, since a dropped claim is neither.
func (c *claimCase) isDecided() bool { return c.counts.Claims.Accepted+c.counts.Claims.Rejected > 0 }

// outcome groups claims. The state alone would not tell a forgotten claim from one that still waits.
func (c *claimCase) outcome() string { return c.last.Kind.String() + " " + c.last.State }

// update sets the claim's latest event, and lets the metrics count this claim alone.
func (c *claimCase) update(last *trace.Event) {
	claims := observe.NewClaims(1)
	for _, e := range slices.Compact([]*trace.Event{c.received, last}) {
		alone := *e
		alone.Node = 0
		claims.Emit(&alone)
	}
	c.last = last
	c.counts.Claims = claims.Summary()
}

// claimCases returns the claims that honest nodes received, except those that ended during the warm-up.
func (s *trustSurvey) claimCases() (all []*claimCase) {
	open := map[sim.NodeID][]*claimCase{}
	for i := range s.events {
		e := &s.events[i]
		if e.Kind == trace.ClaimReceived && len(s.rolesOf(e.Node)) == 0 {
			c := &claimCase{received: e}
			c.update(e)
			all = append(all, c)
			open[e.Node] = append(where(open[e.Node], (*claimCase).isUndecided), c)
		}
		for _, c := range open[e.Node] {
			resolves := e.Kind == trace.ClaimResolved && e.Claim == c.received.Claim && e.Peer == c.received.Peer
			forgets := losesState(e)
			if c.isUndecided() && (resolves || forgets) {
				c.update(e)
			}
		}
	}
	for _, c := range all {
		if len(s.rolesOf(c.received.Peer)) > 0 {
			c.counts.Claims.HonestRejected = 0
		}
	}
	return where(all, func(c *claimCase) bool { return c.isUndecided() || c.last.T >= clock.Time(s.scenario.Measure.Warmup) })
}

// offendingClaims returns the received claims that the metrics count or, if they are too low, that they miss.
func (s *trustSurvey) offendingClaims(reads []expect.Read) []*claimCase {
	r, all := reads[0], s.claimCases()
	switch {
	case r.Call != "":
		return where(all, func(c *claimCase) bool { return c.received.Claim == r.Args[0] && s.name(c.received.Node) == r.Args[1] })
	case r.Metric == "claims.sent":
		return nil
	case r.Metric == "claims.decided_ratio":
		return where(all, func(c *claimCase) bool { return c.isDecided() == (r.Miss >= 0) })
	case strings.Contains(r.Metric, "_ns."):
		slices.SortStableFunc(all, func(a, b *claimCase) int { return cmp.Compare(b.last.T-b.received.T, a.last.T-a.received.T) })
		if open := where(all, func(c *claimCase) bool { return !c.isDecided() }); len(open) > 0 {
			return open
		}
		return all[:min(1, len(all))]
	}
	cases := where(all, func(c *claimCase) bool {
		counted := slices.ContainsFunc(reads, func(r expect.Read) bool { return field(&c.counts, r.Metric).Int() > 0 })
		return counted == (r.Miss >= 0)
	})
	return preferring(cases, func(c *claimCase) bool { // a right decision is the least likely to be the problem
		return c.isUndecided() || c.counts.Claims.Dropped+c.counts.Claims.FalseAccepted+c.counts.Claims.TrueRejected > 0
	})
}

// claimExample chooses a claim and explains it. It returns the receiver and the sender, if the claim arrived.
func (s *trustSurvey) claimExample(reads []expect.Read) subject {
	r, cases, total := reads[0], s.offendingClaims(reads), s.world.Metrics().Summary().Claims
	ofTransit := slices.Contains([]string{"claims.lost", "claims.in_flight", "claims.overdue"}, r.Metric)
	needsArrival := r.Miss < 0 && r.Metric != "claims.sent" || ofTransit
	missing := total.Lost + total.InFlight
	countsSender := func(sim.NodeID) bool { return true }
	if r.Metric == "claims.decided_ratio" && r.Miss < 0 { // of the claims that didn't arrive, it counts only the honest ones
		missing = total.Overdue
		countsSender = func(sender sim.NodeID) bool { return len(s.rolesOf(sender)) == 0 }
		if total.HonestUnsent > max(missing, int64(len(cases))) {
			s.addUnsentClaims(total.HonestUnsent)
			return noPair
		}
	}
	if strings.HasPrefix(r.Metric, "claims.send_to_decision_ns.") || needsArrival && missing > int64(len(cases)) {
		s.addWaiting(func(w request) bool {
			counts := r.Metric != "claims.lost" || w.fate != ""
			isClaimToHonestNode := w.kind == pacing.Claim && len(s.rolesOf(w.to)) == 0
			return isClaimToHonestNode && counts && countsSender(w.from)
		})
		s.addMissingClaim(countsSender)
		if total.Lost > 0 && r.Call == "" {
			s.addFullQueue("")
		}
	}
	switch {
	case len(cases) > 0:
		return s.explainClaim(cases)
	case r.Call != "":
		s.add("%s has not received claim %s", r.Args[1], r.Args[0])
		s.addFullQueue(r.Args[1])
		s.addWaiting(func(w request) bool { return w.kind == pacing.Claim && w.claim == r.Args[0] })
		s.addLosses("with claims for "+r.Args[1], func(m *protocolMessage) bool { return m.isClaim && s.name(m.to) == r.Args[1] })
		s.addClaimIDs()
	case len(s.lines) > 0:
	case total.Unsent > 0:
		s.addUnsentClaims(total.Unsent)
	case r.Miss < 0:
		s.add("by %v, %s sent to honest nodes; a node claims only the facts that it knows",
			s.until, human.PlainPlural(total.Sent, "claim was", "claims were"))
	}
	return noPair
}

func (s *trustSurvey) addUnsentClaims(n int64) {
	s.add("%s due while the sender was down or paused", human.PlainPlural(n, "claim was", "claims were"))
	if crash := s.lastEvent(func(e *trace.Event) bool { return e.Kind == trace.NodeDown }); crash != nil {
		s.add("%s went down at %v", s.name(crash.Node), crash.T)
	}
}

// addClaimIDs lists the claims that did arrive, in case an expectation has the wrong id.
func (s *trustSurvey) addClaimIDs() {
	var ids claimIDs
	for i := range s.events {
		ids.note(&s.events[i])
	}
	s.add("%s", ids.hint())
}

// addFullQueue says if a node may have turned claims away, which no event shows. "" stands for any node.
func (s *trustSurvey) addFullQueue(node string) {
	t := &s.scenario.Trust
	if overflow := effective.ClaimsOverflow(s.scenario); overflow != "fair" && overflow != "block" {
		return
	}
	waiting := make([]int64, len(s.names))
	for _, e := range s.events {
		switch {
		case losesState(&e):
			waiting[e.Node] = 0
		case e.Kind == trace.ClaimResolved && e.State != observe.ClaimDisputed.String():
			waiting[e.Node]--
		case e.Kind == trace.ClaimReceived:
			if waiting[e.Node]++; waiting[e.Node] >= t.ClaimsMax && (node == "" || node == s.name(e.Node)) {
				s.add("%s's queue was full at %v (trust.claims_max is %d); a full queue ignores claims until their senders repeat them",
					s.name(e.Node), e.T, t.ClaimsMax)
				return
			}
		}
	}
}

// addMissingClaim names a claim whose message did not arrive, preferably one that no retry got through.
func (s *trustSurvey) addMissingClaim(countsSender func(sim.NodeID) bool) {
	lastArrived := map[subject]clock.Time{}
	var missing []*protocolMessage
	for _, m := range s.messages {
		switch {
		case !m.isClaim || len(s.rolesOf(m.to)) > 0 || !countsSender(m.from):
		case m.arrived:
			lastArrived[subject{m.to, m.from}] = m.sent
		default:
			missing = append(missing, m)
		}
	}
	if len(missing) == 0 {
		return
	}
	m := preferring(missing, func(m *protocolMessage) bool { return m.sent >= lastArrived[subject{m.to, m.from}] })[0]
	s.add("%s's claim to %s, sent at %v, did not arrive: %s", s.name(m.from), s.name(m.to), m.sent,
		cmp.Or(m.place, "it is still in flight"))
	if x := (subject{m.to, m.from}); s.level(x) == "blocked" {
		s.explainPair(x, s.rating(x))
	}
	s.addLosses("with claims", func(m *protocolMessage) bool { return m.isClaim })
}

// explainClaim explains the first of the cases that have the most common outcome.
func (s *trustSurvey) explainClaim(cases []*claimCase) subject {
	alike := map[string]int{}
	for _, c := range cases {
		alike[c.outcome()]++
	}
	c := slices.MaxFunc(cases, func(a, b *claimCase) int { return alike[a.outcome()] - alike[b.outcome()] })
	e, x := c.received, subject{c.received.Node, c.received.Peer}
	status := "forgot it in a restart at " + c.last.T.String()
	if isClaimEvent(c.last) {
		status = s.claimStatus(c.last)
	}
	what := quoteFact(e.Statement, e.Holds) + " from " + s.name(x.peer)
	if e.Source != "" {
		what += citation(e.Source) + " (tier " + e.Tier + ")"
	}
	s.add("claim %s, %s: %s %s", e.Claim, what, s.name(x.node), status)
	s.addUnreliable(append([]sim.NodeID{x.peer}, c.last.Voices...)...)
	if c.counts.Claims.FalseAccepted > 0 {
		s.noteDeception(x)
	}
	switch {
	case c.isUndecided():
		s.whyUndecided(x, e.Claim)
	case c.last.State == "dropped":
		s.add("trust.claims_max is %d", s.scenario.Trust.ClaimsMax)
		if effective.ClaimsOverflow(s.scenario) == "fair" {
			s.add("the queue was full, so a newer claim of the same sender replaced this undecided one")
		}
	case c.last.State == "rejected" && s.level(x) == "blocked":
		s.explainPair(x, s.rating(x))
	case c.last.T > e.T:
		s.add("it had waited for %v, since %v", c.last.T.Sub(e.T), e.T)
		if changes := s.trustChanges(x.node, x.peer, c.last.Seq); len(changes) > 0 && changes[len(changes)-1].T > e.T {
			s.add("%s has rated the sender as %s", s.name(x.node), s.levelSummary(x.node, x.peer, changes, nil)[0])
		}
		s.addLosses("to or from "+s.name(x.node)+" in that time", func(m *protocolMessage) bool {
			return (m.from == x.node || m.to == x.node) && e.T <= m.sent && m.sent < c.last.T
		})
	}
	return x
}

func (s *trustSurvey) whyUndecided(x subject, id string) {
	state := s.world.State(x.node)
	i := slices.IndexFunc(state.Claims, func(c mesh.WaitingClaim) bool { return c.Claim == id })
	if s.addOutage(x.node) || i < 0 {
		return
	}
	c := &state.Claims[i]
	if s.level(x) != "trusted" {
		s.explainPair(x, "its sender is not trusted: "+s.rating(x))
		return
	}
	s.addWitnesses(x, c.Statement)
	s.addVoters(x.node, c.Claim, c.NotAnswered, c.TooYoung)
	for _, line := range missingVoices(c) {
		s.add("%s", strings.TrimSpace(line))
	}
}
