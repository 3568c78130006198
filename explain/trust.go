package explain

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/internal/diagnostic"
	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios/run"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// AtTheEnd stands for the end of the run, where a time is expected.
const AtTheEnd = time.Duration(-1)

// ExplainTrust says why node a trusts peer b, or does not, at a time or AtTheEnd: what
// changed the level, who convinced a, and why a believed them. If a does not trust b,
// it says what is missing.
func ExplainTrust(p *RecordedRun, a, b string, at time.Duration) (*Explanation, error) {
	return explainTrust(p, a, b, at, true)
}

// explainTrust is ExplainTrust. Without saysWhatIsMissing, it gives no advice on earning trust.
func explainTrust(p *RecordedRun, a, b string, at time.Duration, saysWhatIsMissing bool) (*Explanation, error) {
	node, peer, err := p.pair(a, b)
	if err != nil {
		return nil, err
	}
	x := &Explanation{Question: fmt.Sprintf("%s's trust in %s at %v", a, b, at), Accounts: []CausalChain{}}
	until := clock.Time(at)
	if at == AtTheEnd {
		x.Question = fmt.Sprintf("%s's trust in %s at the end of the run", a, b)
		until = math.MaxInt64
	}
	watch, result, err := p.observe(until, node)
	if err != nil {
		return nil, err
	}
	t := &trustExplainer{nodeObserver: watch, explained: map[uint64]bool{}}
	turns := watch.trustChanges(node, peer, math.MaxUint64)
	x.Accounts = append(x.Accounts, t.trustChain(node, peer, turns))
	if p.Scenario == nil {
		x.Answer = t.levelSummary(node, peer, turns, nil)
	} else {
		if at == AtTheEnd {
			at = time.Duration(result.SimNS)
		}
		m, err := run.Inspect(p.Scenario, at, []string{a}, p.options)
		if err != nil {
			return nil, err
		}
		x.Answer = t.levelSummary(node, peer, turns, &m.Nodes[0])
		if saysWhatIsMissing {
			x.Answer = append(x.Answer, t.missingForTrust(&m.Nodes[0], node, peer, p.Scenario.Trust.Verify)...)
		}
		record := peerRecord(&m.Nodes[0], t.name(peer))
		if x.Answer[0] == record.Trust { // scripts read the bare level
			x.Hints.Lead = fmt.Sprintf("%s rates %s as %s", a, b, record.Trust)
		}
		if !isAdversary(result, t.name(node)) { // a colluder ignores proofs whatever its model says
			x.Hints.Reason = ignoredProof(a, record)
		}
		if pair := (subject{node, peer}); record.Trust == "unknown" || record.Trust == "probing" {
			waits, err := p.waiting(until, func(r request) bool { return pair.isHandshake(r) || pair.isStatement(r) })
			if err != nil {
				return nil, err
			}
			x.Answer = slices.Insert(x.Answer, 1, waits...)
		}
		if record.Model != "" {
			x.Answer = slices.Insert(x.Answer, 1, "the trust model now has: "+diagnostic.OneLine(record.Model))
		}
		if t.otherModel && record.Conflicts > 0 && record.Trust != "blocked" { // tolerated conflicts leave no event
			x.Answer = append(x.Answer, describeConflicts(a, record))
		}
		if t.customModel {
			unchanged, err := p.unchangedTrust(t.eventFormatter, subject{node, peer}, until, record.Trust, result.Digest)
			if err != nil {
				return nil, err
			}
			if hasSteps(unchanged) {
				x.Accounts = append(x.Accounts, unchanged)
			}
		}
		x.Answer = append(x.Answer, defenceState(&m.Nodes[0], t.name(peer), &p.Scenario.Trust)...)
	}
	if !t.customModel {
		x.addForPeople(watch.unusedEvidence(subject{node, peer}, x.Accounts[0]))
	}
	x.Answer = append(x.Answer, t.strikes(turns)...)
	x.Notes = p.Notes
	return x, nil
}

func isAdversary(r *run.Result, node string) bool {
	return slices.ContainsFunc(r.Adversaries, func(a run.AdversaryResult) bool { return slices.Contains(a.Nodes, node) })
}

// describeConflicts says how many of a peer's statements a node has judged false.
func describeConflicts(node string, record mesh.PeerRecord) string {
	return fmt.Sprintf("%s judged %s by %s false, first at %v by its own clock",
		node, human.PlainPlural(record.Conflicts, "statement", "statements"), record.Peer, clock.Time(record.FirstConflictNS))
}

// pair returns two different nodes by their ids.
func (p *RecordedRun) pair(a, b string) (node, peer sim.NodeID, err error) {
	if node, err = p.node(a); err != nil {
		return node, peer, err
	}
	if peer, err = p.node(b); err == nil && node == peer {
		err = fmt.Errorf("%s has no trust level for itself; give two different nodes", a)
	}
	return node, peer, err
}

// node returns a node by its id. If there is none, the scenario's own error is the most
// helpful.
func (p *RecordedRun) node(id string) (sim.NodeID, error) {
	i := slices.Index(p.Names, id)
	if i >= 0 {
		return sim.NodeID(i), nil
	}
	if p.Scenario != nil {
		if m, err := topology.New(p.Scenario); err == nil {
			if n, ok := m.Lookup(id); ok {
				return n, nil
			}
		}
		if _, err := run.Inspect(p.Scenario, 0, []string{id}, p.options); err != nil {
			return sim.NoNode, err
		}
	}
	return sim.NoNode, fmt.Errorf("there is no node %q", id)
}

// trustExplainer describes changes of trust and their grounds, each change once.
type trustExplainer struct {
	*nodeObserver
	explained map[uint64]bool // by number of the event
}

// maxDepth bounds how far back the explanation follows who convinced whom.
const maxDepth = 12

// trustChain describes all changes of a level.
func (t *trustExplainer) trustChain(node, peer sim.NodeID, turns []*trace.Event) CausalChain {
	title := fmt.Sprintf("changes of %s's trust in %s", t.name(node), t.name(peer))
	return abridgedChain(title, turns, func(e *trace.Event) Step { return t.explainChange(e, 0) })
}

// explainChange describes one change of a level, and its grounds.
func (t *trustExplainer) explainChange(e *trace.Event, depth int) Step {
	if e.Kind != trace.TrustUpdated {
		return t.step(e)
	}
	step := Step{T: e.T, Seq: e.Seq, Text: fmt.Sprintf("%s changes its trust in %s from %s to %s (%s): %s", t.name(e.Node), t.name(e.Peer), e.From, e.To, e.Evidence, t.reason(e))}
	if t.explained[e.Seq] {
		step.Text = fmt.Sprintf("%s rates %s as %s (explained above)", t.name(e.Node), t.name(e.Peer), e.To)
		return step
	}
	if depth == maxDepth {
		step.Text += "; …"
		return step
	}
	t.explained[e.Seq] = true
	step.Grounds = t.grounds(e, evidenceTexts[evidenceKind(e)].message, depth)
	return step
}

// evidenceText describes a kind of evidence: the type of the messages that bring it,
// and a sentence.
type evidenceText struct{ message, words string }

// evidenceTexts describe the kinds of evidence. In the sentences, A is the node that
// judges, B the peer that it judges, and VOICES are the peers that were counted.
var evidenceTexts = map[string]evidenceText{
	"handshake":     {"", "B answered a challenge from A"},
	"introduction":  {"INTENT", "a peer that A trusts introduced B"},
	"local":         {"", "a statement by B matches a fact that A knows first-hand"},
	"quorum":        {"FACT_CONFIRM", "a statement by B was confirmed by VOICES, which A trusts"},
	"contradiction": {"", "a statement by B contradicts a fact that A knows first-hand"},
	"challenges":    {"FACT_CHALLENGE", "a statement by B was contradicted by VOICES, which A trusts"},
	"warnings":      {"INTENT", "B was accused by VOICES, which A trusts"},
	"citation":      {"", "B cited a source that does not support its statement"},
	"strikes":       {"", "B reached the limit of strikes at A"},
	"equivocation":  {"", "B made two statements that contradict each other"},
	"proof":         {"", "an accusation carried statements that B signed and that A found false or contradictory"},
	"replay":        {"", "a message from B was replayed"},
	"override":      {"", "an operator lifted the block on B"},
	"block":         {"", "the code of A blocked B"},
	"decay":         {"", "A has heard nothing from B since SILENCE"},
}

// evidenceKind returns the kind of evidence that changed a level.
func evidenceKind(e *trace.Event) string { return cmp.Or(e.By, e.Evidence.String()) }

// reason describes the evidence that changed a level.
func (t *trustExplainer) reason(e *trace.Event) string {
	return t.describeEvidence(e, t.silentSince[e.Seq].String())
}

// describeEvidence describes the evidence that changed a level. silence is the time of
// the last message received, for decay.
func (s *eventFormatter) describeEvidence(e *trace.Event, silence string) string {
	sentence := evidenceTexts[evidenceKind(e)].words
	if peer, byAction := s.blockActions[e.Cause]; byAction && peer == e.Peer {
		sentence = "an operator blocked B with a block action"
	}
	words := strings.Fields(sentence)
	for i, w := range words {
		switch w {
		case "A":
			words[i] = s.name(e.Node)
		case "B":
			words[i] = s.name(e.Peer)
		case "VOICES,":
			words[i] = s.list(e.Voices, ", ") + ","
		case "SILENCE":
			words[i] = silence
		}
	}
	return strings.Join(words, " ") + modelNote(e.Detail)
}

// modelNote formats the trust model's view of a peer, if it has one, for the end of a sentence.
func modelNote(view string) string {
	if view == "" {
		return ""
	}
	return " (" + diagnostic.OneLine(view) + ")"
}

// grounds returns what an event rests on: the messages received and, for each peer that
// was counted, why it was trusted. message is the beginning of the types of messages by
// which peers are counted.
func (t *trustExplainer) grounds(e *trace.Event, message string, depth int) (grounds []Step) {
	evidence := t.causes(e)
	voices := slices.Clone(e.Voices)
	for _, of := range evidence {
		if evidenceKind(e) == "introduction" && of.Type == message {
			voices = append(voices, senderOf(of))
		}
	}
	for _, of := range evidence {
		step := t.step(of)
		if isDelivery(of) {
			step = Step{T: of.T, Seq: of.Seq, Text: t.describeDelivery(of)}
			if i := slices.Index(voices, senderOf(of)); i >= 0 && strings.HasPrefix(of.Type, message) {
				voices = slices.Delete(voices, i, i+1)
				step.Grounds = []Step{t.whyTrusted(e.Node, senderOf(of), e, depth+1)}
			}
		}
		grounds = append(grounds, step)
	}
	for _, voice := range voices { // the trace does not contain the messages
		grounds = append(grounds, Step{T: e.T, Text: "the vote of " + t.name(voice) + " was counted", Grounds: []Step{t.whyTrusted(e.Node, voice, e, depth+1)}})
	}
	return grounds
}

// senderOf returns who sent a message that arrived, in an envelope or through a
// session.
func senderOf(e *trace.Event) sim.NodeID {
	if e.Kind == trace.SessionDeliver {
		return e.Peer
	}
	return e.Origin
}

// whyTrusted says why a node trusted a peer at an event.
func (t *trustExplainer) whyTrusted(node, peer sim.NodeID, when *trace.Event, depth int) Step {
	turns := t.trustChanges(node, peer, when.Seq)
	if n := len(turns); n > 0 && turns[n-1].Kind == trace.TrustUpdated {
		return t.explainChange(turns[n-1], depth)
	}
	return Step{Text: fmt.Sprintf("%s has trusted %s from the start, as an anchor", t.name(node), t.name(peer))}
}

// levelSummary returns the level, since when, and why.
func (t *trustExplainer) levelSummary(node, peer sim.NodeID, turns []*trace.Event, state *world.State) []string {
	a, b := t.name(node), t.name(peer)
	var last *trace.Event
	if n := len(turns); n > 0 && turns[n-1].Kind == trace.TrustUpdated {
		last = turns[n-1]
	}
	level := ""
	switch {
	case state != nil:
		level = peerRecord(state, b).Trust
	case last != nil:
		level = last.To.String()
	default:
		return []string{fmt.Sprintf("the trace records no change: %s either does not know %s or has trusted it from the start", a, b)}
	}
	switch {
	case last != nil && last.To.String() == level:
		return []string{fmt.Sprintf("%s since %v: %s", level, last.T, t.reason(last))}
	case last == nil && level == "trusted":
		return []string{fmt.Sprintf("trusted from the start: %s is an anchor", b)}
	}
	return []string{level}
}
