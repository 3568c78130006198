package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

// peerRecord returns what a node stores about a peer; nearly nothing if it never heard
// from it.
func peerRecord(state *world.State, peer string) mesh.PeerRecord {
	i := slices.IndexFunc(state.Dossiers, func(d mesh.PeerRecord) bool { return d.Peer == peer })
	if i < 0 {
		return mesh.PeerRecord{Peer: peer, Trust: "unknown"}
	}
	return state.Dossiers[i]
}

// missingForTrust says what keeps a node from trusting a peer, according to the node's
// own state.
func (t *trustExplainer) missingForTrust(state *world.State, node, peer sim.NodeID, verify string) []string {
	d := peerRecord(state, t.name(peer))
	if d.Trust == "trusted" {
		return nil
	}
	lack := &missingEvidence{node: state.ID, peer: d.Peer, verify: verify, PeerRecord: d}
	switch {
	case d.Trust == "blocked":
		lack.add("only an operator can lift the block")
	case !d.Authenticated:
		lack.notAuthenticated(state)
	case len(d.Kept) > 0:
		for i := range d.Kept {
			lack.pendingFact(&d.Kept[i], state)
		}
	case len(d.Said) == 0 && len(d.Proofs) == 0:
		lack.add("missing: %s has not sent %s any statement", lack.peer, lack.node)
	case t.otherModel && len(d.Proofs) > 0:
		needs := ""
		if t.threshold > 0 {
			needs = fmt.Sprintf(", which trusts no score below %.3f (trust.threshold)", float64(t.threshold)/float64(sim.One))
		}
		seen := human.PlainPlural(len(d.Proofs), "verified fact", "verified facts")
		if d.Unconvincing != nil {
			seen += ", most recently " + t.describeVerified(d.Unconvincing)
		}
		lack.add("missing: new evidence that convinces the trust model%s; it has seen %s", needs, seen)
	default:
		for _, proof := range d.Proofs {
			lack.add("missing: a new proof; %q (version %d) has already been used", proof.Fact, proof.Version)
		}
		for _, s := range d.Said {
			lack.usedFact(s, state.FirstHand)
		}
	}
	lack.untrustedAdvice(state)
	if d.Trust != "blocked" {
		lack.lostMessages(t.lost[[2]sim.NodeID{node, peer}])
	}
	return lack.lines
}

// describeVerified says when and how a node verified a fact.
func (t *trustExplainer) describeVerified(e *trust.Evidence) string {
	how := fmt.Sprintf("%q at %v by the node's own clock", e.Fact, e.Now)
	if len(e.Voters) == 0 {
		return how + ", without votes"
	}
	return fmt.Sprintf("%s, confirmed by %s (%s)", how, human.PlainPlural(len(e.Voters), "voter", "voters"), t.list(e.Voters, ", "))
}

// missingEvidence collects what is missing for trust.
type missingEvidence struct {
	mesh.PeerRecord
	node, peer string
	verify     string
	lines      []string
}

func (l *missingEvidence) add(format string, args ...any) {
	l.lines = append(l.lines, fmt.Sprintf(format, args...))
}

// handshakeStates describes the states of mesh.HandshakeStatus for people.
var handshakeStates = map[string]string{
	"idle":       "no handshake is in progress",
	"hello_sent": "their handshake is waiting for an answer to its first message",
	"ack_sent":   "their handshake is waiting for its last message",
	"backoff":    "their handshake is pausing before its next attempt",
}

// notAuthenticated says that the peer has not proved its identity.
func (l *missingEvidence) notAuthenticated(state *world.State) {
	how := "no handshake was started"
	for _, m := range state.Meetings {
		if m.Peer == l.peer {
			how = cmp.Or(handshakeStates[m.State], "their handshake is "+m.State)
		}
	}
	l.add("missing: %s has not answered a challenge from %s: %s", l.peer, l.node, how)
	for _, k := range l.Kept {
		l.add("its statement %q is pending until then", k.Statement)
	}
}

// pendingFact says how far a fact is verified.
func (l *missingEvidence) pendingFact(k *mesh.KeptFact, state *world.State) {
	l.add("missing: %q, stated by %s, has %d of %s%s", k.Statement, l.peer, len(k.Confirmed), human.PlainPlural(k.Needs, "confirmation", "confirmations"), inParentheses(k.Confirmed))
	if len(k.Challenged) > 0 {
		l.add("contradicted by: %s", strings.Join(k.Challenged, ", "))
	}
	if len(k.Asked) > 0 {
		l.add("asked, no answer yet: %s", strings.Join(k.Asked, ", "))
	}
	others := slices.DeleteFunc(slices.Clone(k.Answered), func(id string) bool {
		counted := slices.Contains(k.Confirmed, id) || slices.Contains(k.Challenged, id)
		return counted || slices.Contains(k.TooYoung, id) || isUncounted(k.Uncounted, id)
	})
	if len(others) > 0 {
		l.add("answered, but not counted: %s", strings.Join(others, ", "))
	}
	if !slices.ContainsFunc(state.Dossiers, func(d mesh.PeerRecord) bool { return d.Trust == "trusted" }) {
		l.add("%s has no trusted peer to ask", l.node)
	}
}

// usedFact says why a fact that was received no longer helps.
func (l *missingEvidence) usedFact(s mesh.PeerStatement, firstHand []string) {
	fact := strings.TrimPrefix(s.Statement, "not ")
	switch {
	case slices.Contains(l.Proofs, mesh.Proof{Fact: fact, Version: s.Version}):
	case knows(firstHand, fact) && !slices.Contains(firstHand, s.Statement):
		l.add("missing: a statement that %s agrees with; %q (version %d) contradicts what it knows", l.node, s.Statement, s.Version)
	case l.verify == "local" && !knows(firstHand, fact):
		l.add("missing: %s can't check %q (version %d) itself, and with verify = %q it does not ask its peers", l.node, s.Statement, s.Version, l.verify)
	default:
		l.add("missing: %q (version %d) is no longer being verified; %s would have to repeat it", s.Statement, s.Version, l.peer)
	}
}

// untrustedAdvice lists introductions and warnings that did not count.
func (l *missingEvidence) untrustedAdvice(state *world.State) {
	for i := range state.Dossiers {
		d := &state.Dossiers[i]
		for _, word := range d.Introductions {
			if word.Subject == l.peer && l.Trust == "unknown" {
				l.add("%s introduced it, but %s does not trust %s", d.Peer, l.node, d.Peer)
			}
		}
	}
	for _, w := range l.Warnings {
		switch {
		case w.Used, isUncounted(l.UncountedWarnings, w.By):
		case w.Trusted:
			l.add("%s accused it", w.By)
		default:
			l.add("%s accused it, but %s does not trust %s", w.By, l.node, w.By)
		}
	}
}

// lostMessages says where messages from the peer were lost.
func (l *missingEvidence) lostMessages(groups *dropGroups) {
	if groups != nil {
		l.add("%s from %s to %s did not arrive:", human.PlainPlural(groups.total, "message", "messages"), l.peer, l.node)
		l.lines = append(l.lines, groups.lines("  ")...)
	}
}

// inParentheses lists node ids after a number, if there are any.
func inParentheses(who []string) string {
	if len(who) == 0 {
		return ""
	}
	return " (" + strings.Join(who, ", ") + ")"
}
