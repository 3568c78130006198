package nodeview

import (
	"cmp"
	"strings"
	"time"

	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/explain"
	"meshsim/internal/diagnostic"
	"meshsim/internal/text/trustmark"
	"meshsim/scenarios/world"
)

// peerRecords prints what a node knows, what it stores about its peers, and undecided
// claims.
func (p *printer) peerRecords(n *world.State) {
	if len(n.FirstHand) > 0 {
		p.Line("    first-hand facts: %s", strings.Join(n.FirstHand, ", "))
	}
	for i := range n.Dossiers {
		p.peerRecord(&n.Dossiers[i])
	}
	for _, c := range n.Claims {
		p.Line("    claim %s from %s: %s, source %s (tier %s): %s; needs %d confirmations, confirmed by: %s, contradicted by: %s, no answer from: %s",
			c.Claim, c.From, c.Statement, cmp.Or(c.Source, "none"), c.Tier, c.State, c.Needs, orNobody(c.Agree), orNobody(c.Contradict), orNobody(c.NotAnswered))
		for _, v := range c.Uncounted {
			p.Line("      the vote by %s does not count: %s", v.Peer, trustmark.WhyUncounted(v.Shared, v.With))
		}
	}
}

func (p *printer) peerRecord(d *world.PeerRecord) {
	text := d.Trust
	if d.Anchor {
		text += ", an anchor"
	}
	if d.Fingerprint != "" {
		text += ", key " + d.Fingerprint
	}
	if d.Caught {
		text += ", caught misbehaving by this node"
	}
	p.Line("    peer %-12s %s", d.Peer, text)
	if d.Model != "" {
		p.Line("      trust model: %s", diagnostic.OneLine(d.Model))
	}
	for _, s := range d.Said {
		p.Line("      stated %s (version %d)", s.Statement, s.Version)
	}
	for _, proof := range d.Proofs {
		p.Line("      earned trust with %s (version %d)", proof.Fact, proof.Version)
	}
	for _, k := range d.Kept {
		p.Line("      %s (version %d) is being verified: %d of %d confirmations (%s), %d contradictions (%s), asked: %s",
			k.Statement, k.Version, len(k.Confirmed), k.Needs, orNobody(k.Confirmed), len(k.Challenged), orNobody(k.Challenged), orNobody(k.Asked))
		for _, v := range k.Uncounted {
			p.Line("        the vote by %s does not count: %s", v.Peer, trustmark.WhyUncounted(v.Shared, v.With))
		}
	}
	for _, line := range explain.ProofLines(d) {
		p.Line("      %s", line)
	}
	for _, w := range d.Warnings {
		counts := "pending until " + w.By + " is trusted"
		switch {
		case w.Used:
			counts = "already applied"
		case w.Trusted:
			counts = "counts as a vote"
		}
		for _, v := range d.UncountedWarnings {
			if v.Peer == w.By {
				counts = "does not count: " + trustmark.WhyUncounted(v.Shared, v.With)
			}
		}
		p.Line("      %s %s (%s)", p.Wording("warning from", "accusation by"), w.By, counts)
	}
	for _, i := range d.Introductions {
		p.Line("      introduced %s: pending until %s is trusted, expires at %v", i.Subject, d.Peer, time.Duration(i.ExpiresNS))
	}
	if d.Unanswered > 0 {
		p.Line("      has not answered %s", console.Plural(int64(d.Unanswered), "message"))
	}
}

func orNobody(ids []string) string {
	if len(ids) == 0 {
		return "nobody"
	}
	return strings.Join(ids, " ")
}
