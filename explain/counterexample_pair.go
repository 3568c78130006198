package explain

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/internal/protocol/pacing"
	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// pairCounts gives, for a metric that is no count of pairs, the count that it rises with.
var pairCounts = map[string]string{
	"trust.eclipse_ratio": "trust.trusted_liars", "trust.detection_ratio": "trust.blocked_attackers",
	"trust.false_positive_ratio": "trust.false_blocked", "trust.distrust_ns.count": "trust.blocked_attackers",
	"trust.transitions": "trust.levels.trusted", "trust.convinced": "trust.levels.trusted",
	"trust.false_accusations": "trust.false_blocked", "trust.oscillations": "trust.levels.probing",
	"trust.trusted_ratio": "trust.levels.trusted", "trust.exposed_ratio": "trust.blocked_attackers",
}

// pairCountOf returns the count of pairs behind a metric.
func pairCountOf(metric string) string {
	if strings.HasPrefix(metric, "trust.distrust_ns.") {
		return cmp.Or(pairCounts[metric], "trust.distrust_ns.censored")
	}
	return cmp.Or(pairCounts[metric], metric)
}

// pairExample chooses a pair and explains it.
func (s *trustSurvey) pairExample(reads []expect.Read) subject {
	r := reads[0]
	switch {
	case r.Call != "":
		x := subject{sim.NodeID(slices.Index(s.names, r.Args[0])), sim.NodeID(slices.Index(s.names, r.Args[1]))}
		if min(x.node, x.peer) < 0 || x.node == x.peer {
			return noPair
		}
		return s.explainPair(x, s.rating(x))
	case r.Metric == "trust.tolerated_lies", r.Metric == "trust.judged_lies":
		return s.explainTolerance()
	case isConvergence(r):
		node, peer, why := s.world.Metrics().Peers().Unconverged(s.until)
		if why != "" {
			title := s.name(node) + " " + why + " " + s.name(peer)
			if quiet := s.until.Sub(s.world.Metrics().Peers().Changed()); quiet < s.scenario.Trust.Settle {
				title += fmt.Sprintf("; trust was stable for only the last %v, and trust.settle is %v", quiet, s.scenario.Trust.Settle)
			}
			return s.explainPair(subject{node, peer}, title)
		}
		return s.explainLatest("the last change between honest nodes: ", s.lastEvent(func(e *trace.Event) bool {
			return e.Kind == trace.TrustUpdated && len(s.rolesOf(e.Node))+len(s.rolesOf(e.Peer)) == 0
		}))
	case s.counted != nil && r.Miss >= 0:
		return s.explainLatest("", s.counted) // the run may have more cases later, so this isn't called the last
	}
	cases := s.relevantTo(r, s.offendingPairs(reads))
	switch {
	case len(cases) > 0 && r.Metric == "trust.exposed_ratio" && r.Miss < 0:
		x, _ := s.typicalPair(cases)
		return s.explainPair(x, "no running honest node blocks "+s.name(x.peer)+"; for example, "+s.rating(x))
	case len(cases) > 0:
		x, scope := s.typicalPair(cases)
		return s.explainPair(x, s.rating(x)+" ("+scope+")")
	case r.Miss < 0:
		s.add("no pair falls short: the expectation asks for more than these nodes can reach")
		return noPair
	}
	return s.explainLatest("the last block of an adversary: ", s.lastEvent(func(e *trace.Event) bool {
		return s.isHonestBlock(e) && len(s.rolesOf(e.Peer)) > 0
	}))
}

// explainTolerance names the pair behind trust.tolerated_lies.
func (s *trustSurvey) explainTolerance() subject {
	node, peer, lies := s.world.Metrics().Peers().MostTolerant()
	if lies == 0 {
		s.add("no honest node judged a lie without blocking its author")
		return noPair
	}
	x := subject{node, peer}
	return s.explainPair(x, fmt.Sprintf("%s tolerated %s from %s, and now rates it as %s",
		s.name(node), human.PlainPlural(lies, "lie", "lies"), s.name(peer), s.level(x)))
}

// offendingPairs asks the metrics which pairs they count. If they are too low, it returns the pairs that they miss.
func (s *trustSurvey) offendingPairs(reads []expect.Read) (cases []subject) {
	var own trace.Summary
	var counters []func() int64
	for _, r := range reads {
		counters = append(counters, field(&own, pairCountOf(r.Metric)).Int)
	}
	first := pairCountOf(reads[0].Metric)
	ofHonestPeers := strings.HasPrefix(first, "trust.levels.") || first == "trust.met" || first == "trust.false_blocked"
	wasTrusted := s.everTrusted() // such a pair leaves the counts while one of its nodes is down
	for node := range sim.NodeID(len(s.names)) {
		for peer := range sim.NodeID(len(s.names)) {
			own.Trust = s.world.Metrics().TrustOfPair(node, peer)
			eligible := own.Trust.AttackerPairs > 0
			if ofHonestPeers {
				areHonest := len(s.rolesOf(node))+len(s.rolesOf(peer)) == 0
				isMissing := reads[0].Miss < 0 && areHonest && wasTrusted[subject{node, peer}]
				eligible = node != peer && (own.Trust.Levels != trace.TrustLevels{} || isMissing)
			}
			counted := slices.ContainsFunc(counters, func(count func() int64) bool { return count() > 0 })
			if eligible && counted == (reads[0].Miss >= 0) {
				cases = append(cases, subject{node, peer})
			}
		}
	}
	return cases
}

// relevantTo removes the offending pairs of a count that don't affect the ratio that was read.
func (s *trustSurvey) relevantTo(r expect.Read, cases []subject) []subject {
	switch {
	case r.Metric == "trust.trusted_ratio":
		return where(cases, s.bothRun())
	case r.Metric == "trust.exposed_ratio" && r.Miss < 0:
		return where(cases, func(x subject) bool {
			blockers, _, _ := s.world.Metrics().Peers().Blockers([]sim.NodeID{x.peer})
			return blockers == 0
		})
	}
	return cases
}

// bothRun returns a test of whether both nodes of a pair are running.
func (s *trustSurvey) bothRun() func(subject) bool {
	isUp := make([]bool, len(s.names))
	for node := range isUp {
		isUp[node] = s.world.State(sim.NodeID(node)).Up
	}
	return func(x subject) bool { return isUp[x.node] && isUp[x.peer] }
}

// typicalPair returns a pair whose nodes occur in the most cases, and says how common it is.
func (s *trustSurvey) typicalPair(cases []subject) (x subject, scope string) {
	// Nodes that never tried to meet, or that have nothing to tell each other, are often not meant to trust each other.
	// Trust that was lost shows what broke.
	hasStatements := map[subject]bool{}
	for from, to := range validate.StatingPairs(s.scenario) {
		hasStatements[subject{to, from}] = true
	}
	wasTrusted := s.everTrusted()
	// A check may well allow for the nodes that are down, and the metrics omit them.
	candidates := preferring(cases, s.bothRun())
	candidates = preferring(candidates, func(x subject) bool { return hasStatements[x] })
	candidates = preferring(candidates, func(x subject) bool { return s.handshakes[x] != nil })
	candidates = preferring(candidates, func(x subject) bool { return wasTrusted[x] })
	occurs := make([]int, len(s.names))
	for _, x := range candidates {
		occurs[x.node]++
		occurs[x.peer]++
	}
	x = slices.MaxFunc(candidates, func(a, b subject) int { return occurs[a.node] + occurs[a.peer] - occurs[b.node] - occurs[b.peer] })
	scope = human.PlainPlural(len(cases), "offending pair", "offending pairs")
	worst := sim.NodeID(slices.Index(occurs, slices.Max(occurs)))
	if n := len(where(cases, func(x subject) bool { return x.node == worst || x.peer == worst })); n > 1 && 3*n > len(cases) {
		scope += fmt.Sprintf(", %d with %s", n, s.name(worst))
	}
	return x, scope
}

func (s *trustSurvey) everTrusted() map[subject]bool {
	pairs := map[subject]bool{}
	for i := range s.events {
		if e := &s.events[i]; e.Kind == trace.TrustUpdated && e.To.String() == "trusted" {
			pairs[subject{e.Node, e.Peer}] = true
		}
	}
	return pairs
}

func (s *trustSurvey) rating(x subject) string {
	return fmt.Sprintf("%s rates %s as %s", s.name(x.node), s.name(x.peer), s.level(x))
}

// explainLatest explains a change of trust that came too late or too often. e may be nil.
func (s *trustSurvey) explainLatest(title string, e *trace.Event) subject {
	if e == nil {
		return noPair
	}
	x := subject{e.Node, e.Peer}
	s.add("%s%s", title, s.describeChange(e))
	s.noteAccusation(e)
	s.noteAccusation(s.addFall(x, e.Seq))
	s.addUnreliable(append([]sim.NodeID{x.node, x.peer}, e.Voices...)...)
	s.addDelays(x)
	return x
}

func (s *trustSurvey) describeChange(e *trace.Event) string {
	return fmt.Sprintf("%s rated %s as %s at %v, because %s", s.name(e.Node), s.name(e.Peer), e.To, e.T, s.reason(e))
}

// addDelays lists what may have held up a change of trust.
func (s *trustSurvey) addDelays(x subject) {
	s.delayed = true
	s.addOutage(x.node)
	s.addOutage(x.peer)
	s.addPairLosses(x)
	s.addStatements(x)
}

// addFall describes the latest evidence against a peer before an event, and returns it, or nil.
func (s *trustSurvey) addFall(x subject, before uint64) *trace.Event {
	for _, e := range slices.Backward(s.trustChanges(x.node, x.peer, before)) {
		if e.Kind == trace.TrustUpdated && (e.From.String() == "trusted" || e.To.String() == "blocked") {
			s.add("the level fell from %s to %s at %v: %s", e.From, e.To, e.T, s.reason(e))
			return e
		}
	}
	return nil
}

func (s *trustSurvey) addPairLosses(x subject) {
	s.addLosses("between "+s.name(x.node)+" and "+s.name(x.peer), func(m *protocolMessage) bool {
		return x == subject{m.from, m.to} || x == subject{m.to, m.from}
	})
}

// explainPair says why a node has its level for a peer.
func (s *trustSurvey) explainPair(x subject, title string) subject {
	state := s.world.State(x.node)
	record := peerRecord(&state, s.name(x.peer))
	if record.Model != "" {
		title += ": " + diagnostic.OneLine(record.Model)
	}
	s.add("%s", title)
	changes := s.trustChanges(x.node, x.peer, math.MaxUint64)
	summary := s.levelSummary(x.node, x.peer, changes, &state)[0]
	isAdversary := len(s.rolesOf(x.peer)) > 0
	switch {
	case record.Trust == "blocked":
		s.add("%s", summary)
		if block := s.blockOf(x.node, x.peer); block != nil {
			s.noteAccusation(block)
			s.addUnreliable(append([]sim.NodeID{x.node, x.peer}, block.Voices...)...)
		}
		s.lines = append(s.lines, s.strikes(changes)...)
	case s.addOutage(x.node), s.addOutage(x.peer) && !isAdversary:
	case isAdversary && s.addInnocence(x):
	case !record.Authenticated && !record.Anchor:
		s.whyUnmet(x, &state)
	case isAdversary:
		s.whyUnblocked(x, &state)
	case record.Trust == "trusted":
		s.add("%s", summary)
		s.addFall(x, math.MaxUint64)
		s.addDelays(x)
	default:
		s.whyUntrusted(x, &state)
	}
	s.lines = append(s.lines, defenceState(&state, record.Peer, &s.scenario.Trust)...)
	return x
}

// addInnocence reports whether an adversary did nothing for which it could be blocked, and says so.
func (s *trustSurvey) addInnocence(x subject) bool {
	peer := x.peer
	roles := s.rolesOf(peer)
	switch {
	case slices.ContainsFunc(roles, func(a run.AdversaryResult) bool { return slices.Contains(a.HeldBack, s.name(peer)) }):
		s.add("%s queued lies, but sent none: %s", s.name(peer), pacedLies)
		s.addStatements(x)
	case s.world.Metrics().Peers().NeverLied(peer) && s.addWaiting(x.isStatement):
		s.add("%s has sent no lie so far", s.name(peer))
	case s.world.Metrics().Peers().NeverLied(peer):
		s.add("%s never lied: while it was active, it made no statement about a fact that it lies about", s.name(peer))
		for i, a := range s.scenario.Adversaries {
			if lie, lies := a.Behaviour.(schema.Lie); lies && slices.Contains(s.adversaries[i].Nodes, s.name(peer)) {
				s.add("it is set to lie from %v, about %s", a.Begins(), cmp.Or(lie.Domain, "any domain"))
			}
		}
		s.addStatements(x)
	case !slices.ContainsFunc(roles, func(a run.AdversaryResult) bool { return a.ExposedBy != "" }):
		s.add("%s has the behaviour %s, which leaves no evidence of a lie", s.name(peer), roles[0].Behaviour)
	default:
		return false
	}
	return true
}

// addSkew says if the clocks of a pair are too far apart for a handshake, which needs both directions.
func (s *trustSurvey) addSkew(x subject) {
	skew, window := time.Duration(s.world.State(x.node).ClockNS-s.world.State(x.peer).ClockNS).Abs(), effective.TimestampWindow(s.scenario)
	switch {
	case skew <= window:
	case s.maxAge > window:
		s.add("their clocks differ by %v; without trust.timestamp_window, a timestamp may be %v old, but only %v ahead",
			skew, s.maxAge.Round(time.Second), window)
	default:
		s.add("their clocks differ by %v, which exceeds trust.timestamp_window (%v)", skew, window)
	}
}

func (s *trustSurvey) whyUnmet(x subject, state *world.State) {
	s.addSkew(x)
	s.addWaiting(x.isHandshake)
	e, other := s.handshakes[x], s.handshakes[subject{x.peer, x.node}]
	if e == nil || other != nil && other.Detail != "" && e.Kind != trace.HandshakeFailed { // only the peer has a reason
		e = other
	}
	if e == nil {
		s.add("neither has started a handshake with the other (handshake.auto is %q)", s.scenario.Handshake.Auto)
		return
	}
	s.addPairLosses(x)
	s.add("%s has not authenticated %s; the last step, at %v, was %s", state.ID, s.name(x.peer), e.T, s.sentence(e))
}

// addStatements says when a peer sent statements to a node, and which of them were lost.
func (s *trustSurvey) addStatements(x subject) {
	node, peer := s.name(x.node), s.name(x.peer)
	isStatement := func(m *protocolMessage) bool { return m.typ == "FACT_PROPOSE" && x == subject{m.to, m.from} }
	s.addLosses("with "+peer+"'s statements to "+node, isStatement)
	waits := s.addWaiting(x.isStatement)
	switch sent := where(s.messages, isStatement); {
	case len(sent) == 0 && waits:
	case len(sent) == 0:
		s.add("by %v, %s had sent %s no statement; check from, to, start and domain of the facts traffic", s.until, peer, node)
	case len(sent) == 1:
		s.add("%s sent %s its only statement at %v", peer, node, sent[0].sent)
	default:
		s.add("%s sent %s its first statement at %v, and its last at %v", peer, node, sent[0].sent, sent[len(sent)-1].sent)
	}
}

func (s *trustSurvey) whyUnblocked(x subject, state *world.State) {
	record := peerRecord(state, s.name(x.peer))
	lie := slices.IndexFunc(record.Said, func(said mesh.PeerStatement) bool { return strings.HasPrefix(said.Statement, "not ") })
	if effective.Proofs(s.scenario) {
		s.noteUnconvinced(x)
	}
	fall := s.addFall(x, math.MaxUint64)
	fellByConflict := fall != nil && evidenceKind(fall) != "decay"
	stateLoss := s.lastEvent(func(e *trace.Event) bool { return losesState(e) && e.Node == x.node })
	switch {
	case fall != nil && fall.To.String() == "blocked":
		s.add("an operator has since lifted the block")
	case record.Conflicts > 0 && !fellByConflict:
		s.add("%s, but that was not enough for a block", describeConflicts(state.ID, record))
		if len(record.Lies) == 1 {
			s.add(`with trust.warnings = "proof", a block waits for a second lie even if the model asks for it, unless one lie convicts`)
		}
	case s.otherModel && fellByConflict:
		s.add("the trust model does not block %s on the evidence so far", record.Peer)
	case !s.otherModel && fall != nil && record.Trust == "trusted":
		s.add("a true statement has since restored the trust; only trust.strikes counts lies across that")
	case fellByConflict:
		s.add("a block takes a second conflict in a row, unless the peer reaches trust.strikes")
	case lie >= 0 && !knows(state.FirstHand, record.Said[lie].Statement):
		s.addUncheckable(x, record.Said[lie].Statement)
	case lie >= 0:
		s.add("%s has found no conflict in %s's statement %q", state.ID, record.Peer, record.Said[lie].Statement)
		s.addUnreliable(x.node)
	case stateLoss != nil:
		s.add("%s has detected no false statement by %s since it lost its state at %v", state.ID, record.Peer, stateLoss.T)
	default:
		s.add("%s has detected no false statement by %s", state.ID, record.Peer)
	}
	s.noteUnseenLies(x.peer)
	s.addStatements(x)
	if effective.Proofs(s.scenario) {
		return
	}
	warnings := where(record.Warnings, func(w mesh.KeptWarning) bool { return w.Trusted && !w.Used })
	s.add("%s has %d of the %d new accusations that would count as a conflict (trust.warnings is %q)",
		state.ID, len(warnings)-len(record.UncountedWarnings), s.scenario.Trust.Warners, effective.Warnings(s.scenario))
}

func (s *trustSurvey) addUncheckable(x subject, statement string) {
	s.add("%s can't check %s's statement %q first-hand (trust.verify is %q)",
		s.name(x.node), s.name(x.peer), statement, s.scenario.Trust.Verify)
	s.noteLimit("votes never lower trust, so only nodes that know a fact (known_by) block those who lie about it")
}

func (s *trustSurvey) whyUntrusted(x subject, state *world.State) {
	record := peerRecord(state, s.name(x.peer))
	if fall := s.addFall(x, math.MaxUint64); fall != nil {
		s.noteAccusation(fall)
		s.addUnreliable(append([]sim.NodeID{x.node, x.peer}, fall.Voices...)...)
	}
	switch {
	case len(record.Kept) > 0:
		kept := record.Kept[0]
		if !knows(state.FirstHand, kept.Statement) {
			s.add("%s does not know %q first-hand, so it needs confirmations", state.ID, kept.Statement)
		}
		s.addWitnesses(x, kept.Statement)
		s.addVoters(x.node, "", kept.Asked, kept.TooYoung)
	case len(record.Said) > 0:
	case len(s.world.State(x.peer).FirstHand) == 0:
		s.add("%s knows no fact first-hand (known_by), so it has nothing to prove itself with", record.Peer)
	case !schema.HasTraffic[schema.Facts](s.scenario):
		s.add(`the scenario has no traffic of the kind "facts", by which nodes earn trust`)
	default:
		s.addStatements(x)
	}
	if len(record.Kept)+len(record.Said) > 0 {
		s.lines = append(s.lines, s.missingForTrust(state, x.node, x.peer, s.scenario.Trust.Verify)...)
	}
}

// addVoters says why votes that a node asked for are missing, or don't count. claim is "" in a poll about a statement.
func (s *trustSurvey) addVoters(node sim.NodeID, claim string, silent, young []string) {
	if len(young) > 0 {
		s.add("%s not count yet, because of trust.min_age (%v)",
			human.PlainPlural(len(young), "vote does", "votes do"), s.scenario.Trust.MinAge)
	}
	s.addWaiting(func(r request) bool {
		return r.kind == pacing.Question && r.from == node && r.claim == claim && slices.Contains(silent, s.name(r.to))
	})
	s.addLosses("between "+s.name(node)+" and the peers that it asked", func(m *protocolMessage) bool {
		return m.from == node && slices.Contains(silent, s.name(m.to)) || m.to == node && slices.Contains(silent, s.name(m.from))
	})
}
