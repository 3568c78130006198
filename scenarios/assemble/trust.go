package assemble

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/mesh/consent"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// readFacts creates the table of facts and sources that all nodes share.
func (b *Builder) readFacts() {
	known := &b.Scenario.Knowledge
	b.facts = &mesh.Facts{}
	for _, f := range known.Sorted() {
		b.facts.All = append(b.facts.All, mesh.Fact{ID: f.ID, Domain: f.Domain, Known: b.Beliefs(&f)})
	}
	for _, source := range known.SortedSources() {
		b.facts.Sources = append(b.facts.Sources, mesh.Source{
			URI: source.URI, Tier: tiers[source.Tier], Key: mesh.NewSourceKey(b.Scenario.Seed, mesh.Algorithm(b.Scenario.Wire.Signatures), source.URI),
			Says: known.Places(func(f *schema.Fact) bool { return slices.Contains(source.Says, f.ID) }),
		})
	}
}

// knowsAny reports whether a node has a belief, right or wrong, about one of the facts.
func (b *Builder) knowsAny(node sim.NodeID, facts []int) bool {
	return slices.ContainsFunc(facts, func(f int) bool { return b.facts.All[f].Known[node] != mesh.Ignorant })
}

// tiers maps the values of a source's tier.
var tiers = map[string]mesh.Tier{
	"unknown": mesh.TierUnknown, "low": mesh.TierLow, "medium": mesh.TierMedium, "high": mesh.TierHigh, "blocked": mesh.TierBlocked,
}

// Beliefs returns what each node knows about a fact. wrong_at overrides known_by.
func (b *Builder) Beliefs(f *schema.Fact) []mesh.Belief {
	beliefs := make([]mesh.Belief, len(b.Mesh.Nodes))
	right, wrong := b.believers(f)
	for _, id := range right {
		beliefs[id] = mesh.Right
	}
	for _, id := range wrong {
		beliefs[id] = mesh.Mistaken
	}
	for id, n := range b.Mesh.Nodes { // all ids of a sybil know the same
		if host, ok := b.Mesh.Lookup(n.Host); ok {
			beliefs[id] = beliefs[host]
		}
	}
	return beliefs
}

// believers returns the nodes in a fact's known_by and wrong_at.
func (b *Builder) believers(f *schema.Fact) (right, wrong []sim.NodeID) {
	return b.resolveList(f.KnownBy, "knowledge/"+f.ID+"/known_by"), b.resolveList(f.WrongAt, "knowledge/"+f.ID+"/wrong_at")
}

// resolveList resolves a list of nodes, in ascending order. Random ones are drawn as in
// resolveSet.
func (b *Builder) resolveList(list schema.NodeList, path string) []sim.NodeID {
	if schema.HasRandom(list) {
		return b.resolveSet(schema.NodeSet{IDs: list}, path)
	}
	nodes, _ := b.Mesh.ResolveNodes(list) // validated
	return nodes
}

// HasClaims reports whether any node may ever make a claim.
func (b *Builder) HasClaims() bool {
	s := b.Scenario
	return schema.HasTraffic[schema.Claims](s) || slices.ContainsFunc(s.Actions, func(a schema.Action) bool { _, is := a.Kind.(schema.Claim); return is })
}

// claims returns the protocol for claims. It uses the trust levels of the node's
// handshakes.
func (b *Builder) claims(n *nodeParts) mesh.Protocol {
	t, c := &b.Scenario.Trust, &b.Scenario.Handshake
	return mesh.NewClaims(mesh.ClaimsConfig{
		Identity: n.Identity, Codec: b.wire, Facts: b.facts, Trusts: n.handshakes.Trusts(), Quorum: int(t.Quorum),
		Max: int(t.ClaimsMax), Overflow: mesh.ClaimOverflow(effective.ClaimsOverflow(b.Scenario)), VerifyTimeout: time.Duration(t.VerifyTimeout),
		Retry: time.Duration(c.Retry), Tries: int(c.Tries), Backoff: time.Duration(c.Backoff), Rounds: int(c.Rounds), Chance: n.Claims,
		Young: n.handshakes.Trust.Young,
	})
}

// usesHCP reports whether the scenario uses HCP, the protocol for humans.
func (b *Builder) usesHCP() bool {
	return b.asks(msgtype.HCP) || slices.ContainsFunc(b.Scenario.Actions, func(a schema.Action) bool { _, sets := a.Kind.(schema.SetHuman); return sets })
}

func (b *Builder) hcp(n *nodeParts) mesh.Protocol {
	h := consent.New(n.Self)
	h.Stable = n.Stable
	return h
}

// judgement returns the rules by which a node judges its peers.
func (b *Builder) judgement(n *nodeParts) mesh.JudgementConfig {
	t := &b.Scenario.Trust
	return mesh.JudgementConfig{
		Facts: b.facts, Local: t.Verify != "quorum", Quorum: t.Verify != "local", K: int(t.Quorum),
		VerifyTimeout: time.Duration(t.VerifyTimeout), Anchors: b.anchors(n.Self),
		Warnings: mesh.Warnings(effective.Warnings(b.Scenario)), Warners: int(t.Warners),
		Introductions: mesh.Introductions(t.Introductions), Hops: int(t.IntroductionHops), Expire: time.Duration(t.IntroductionExpire),
		MaxIntroductions: int(t.IntroductionsMax), Decay: time.Duration(t.Decay),
		Strikes: int(t.Strikes), StrikeExpire: t.StrikeExpire, MinAge: t.MinAge,
		Model: n.model, BlankModel: n.blankModel, Disjoint: t.Votes == "disjoint",
		OnLie: b.lieObserver(n.Self),
	}
}

// lieObserver returns what passes the lies that a node judges to the metrics, or nil if nobody can lie.
func (b *Builder) lieObserver(node sim.NodeID) func(sim.NodeID, int64) {
	if len(b.Scenario.Adversaries) == 0 {
		return nil
	}
	return func(peer sim.NodeID, tolerated int64) {
		if b.World != nil {
			b.World.JudgedLie(node, peer, tolerated)
		}
	}
}

// checkedMinAge returns the age of voters that the quorum invariant demands. Nodes measure it by
// their own clocks and events have true times, so it is 0 if any clock may run at another speed.
func (b *Builder) checkedMinAge() time.Duration {
	if b.clocksDrift() {
		return 0
	}
	return b.Scenario.Trust.MinAge
}

// clocksDrift reports whether any clock may drift or jump.
func (b *Builder) clocksDrift() bool {
	return slices.ContainsFunc(b.clocks, func(c clock.Clock) bool { return c.At(clock.Time(time.Hour)).Sub(c.At(0)) != time.Hour }) ||
		slices.ContainsFunc(b.Scenario.Faults, func(f schema.Fault) bool { _, skews := f.Kind.(schema.ClockSkew); return skews })
}

// anchors returns the nodes that a node trusts from the start: those of [trust] and its
// own, but never itself.
func (b *Builder) anchors(node sim.NodeID) []sim.NodeID {
	all := b.Mesh.Named(slices.Concat(b.Scenario.Trust.Anchors, b.Mesh.Nodes[node].Anchors))
	return slices.DeleteFunc(all, func(id sim.NodeID) bool { return id == node })
}

// Anchors returns for each node the nodes that it trusts from the start.
func Anchors(s *schema.Scenario, m *topology.Mesh) observe.Anchors {
	return (&Builder{Scenario: s, Mesh: m}).allAnchors()
}

// allAnchors returns the anchors of each node, or nil if there are none.
func (b *Builder) allAnchors() [][]sim.NodeID {
	if !b.Anchored() {
		return nil
	}
	all := make([][]sim.NodeID, len(b.Mesh.Nodes))
	for id := range all {
		all[id] = b.anchors(sim.NodeID(id))
	}
	return all
}

// Anchored reports whether any node has anchors.
func (b *Builder) Anchored() bool {
	some := func(anchors []string) bool { return len(b.Mesh.Named(anchors)) > 0 }
	return some(b.Scenario.Trust.Anchors) || slices.ContainsFunc(b.Mesh.Nodes, func(n topology.MeshNode) bool { return some(n.Anchors) })
}

// changesTrust reports whether anything except handshakes may ever change a trust level.
func (b *Builder) changesTrust() bool {
	s := b.Scenario
	sybils := slices.ContainsFunc(s.Adversaries, func(a schema.Adversary) bool { _, is := a.Behaviour.(schema.SybilAttack); return is })
	return sybils || schema.HasTraffic[schema.Facts](s) || schema.HasTraffic[schema.Claims](s) || b.Anchored() || slices.ContainsFunc(s.Actions, func(a schema.Action) bool {
		switch a.Kind.(type) {
		case schema.Override, schema.Block, schema.Introduce, schema.Warn, schema.Claim:
			return true
		}
		return false
	})
}

// Handshaking reports whether any node starts handshakes.
func Handshaking(s *schema.Scenario) bool {
	return s.Handshake.Auto != "none" || schema.HasTraffic[schema.Handshakes](s)
}

// LintKnowledge warns about facts that no node knows.
func (b *Builder) LintKnowledge(r *schema.Report) {
	k := &b.Scenario.Knowledge
	for i := range k.Facts {
		if f := &k.Facts[i]; len(f.KnownBy) == 0 && len(f.WrongAt) == 0 {
			r.Lint("unknown_fact", schema.ElementPath("knowledge.facts", i), nil, "is not known to any node; set known_by or wrong_at")
		}
	}
}

// Pretrusted returns all nodes that are an anchor of any node, ascending.
func (b *Builder) Pretrusted() []sim.NodeID {
	all := slices.Concat(b.allAnchors()...)
	slices.Sort(all)
	return slices.Compact(all)
}

// source returns the number of the source with this uri, or mesh.NoSource.
func (b *Builder) source(uri string) int {
	i := slices.IndexFunc(b.Scenario.Knowledge.SortedSources(), func(s schema.Source) bool { return s.URI == uri })
	if i < 0 {
		return mesh.NoSource
	}
	return i
}
