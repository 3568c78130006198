package swarm

import (
	"fmt"
	"slices"
	"time"

	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// maxCircle limits the size of the circle. A statement from every node to every other takes about
// ten messages per pair.
const maxCircle = 8

// circle returns the nodes that exchange knowledge. In a large mesh this is a subset, because only
// a few nodes can gain and lose trust in such a short run.
func (w *swarm) circle() (ids []string) {
	d, n := w.drawsFor("circle"), len(w.mesh.Nodes)
	for _, i := range d.choose(n, d.between(min(n, 4), min(n, maxCircle))) {
		ids = append(ids, w.mesh.Nodes[i].ID)
	}
	return ids
}

// someOfCircle picks up to most nodes of the circle.
func (w *swarm) someOfCircle(d *draws, most int) (ids []string) {
	circle := w.circle()
	for _, i := range d.subset(len(circle), most) {
		ids = append(ids, circle[i])
	}
	return ids
}

// knowledge generates facts, the statements and claims about them, and the trust settings.
func (w *swarm) knowledge() {
	if !w.has("knowledge") {
		return
	}
	w.s.Duration += bySize(w, time.Second, 0) // trust takes a few round trips
	w.facts()
	if w.has("traffic.kind=facts") {
		w.statements(w.drawsFor("facts"), schema.Facts{Domain: w.domain(w.drawsFor("facts/domain"))})
	}
	if w.has("traffic.kind=claims") {
		d := w.drawsFor("claims")
		w.statements(d, schema.Claims{Domain: w.domain(d), Source: w.sourceToCite(d)})
	}
	w.trustRules()
	w.defences()
	w.anchors()
	if w.pollsClaims() {
		w.claimPolls(w.drawsFor("claim polls"))
	}
}

func (w *swarm) pollsClaims() bool {
	return !w.has("large") && w.has("traffic.kind=claims") && w.on("claim polls", 20)
}

// claimPolls makes polls about claims take several rounds: all nodes trust each other, and either
// only one node knows a fact, or only one is wrong about it.
func (w *swarm) claimPolls(d *draws) {
	t, one := &w.s.Trust, schema.NodeList(w.circle()[:1])
	t.Anchors, t.Quorum, t.VerifyTimeout = []string{"honest"}, int64(d.between(1, 2)), w.s.Duration/40
	for i := range w.s.Knowledge.Facts {
		f := &w.s.Knowledge.Facts[i]
		if f.KnownBy, f.WrongAt = one, nil; t.Quorum == 2 {
			f.KnownBy, f.WrongAt = schema.NodeList{"*"}, one
		}
	}
}

// ensureHandshakes makes the nodes of the circle start handshakes with each other. Statements from
// unauthenticated peers have no effect.
func (w *swarm) ensureHandshakes() {
	if w.s.Handshake.Auto == "all" || len(w.mesh.Nodes) < 2 {
		return
	}
	if len(w.mesh.Nodes) <= maxCircle && w.on("all meet", 60) {
		w.s.Handshake.Auto = "all"
		return
	}
	ids := w.circle()
	w.s.Traffic = append(w.s.Traffic, schema.Traffic{
		Name: "meetings", Kind: schema.Handshakes{}, From: schema.NodeSet{IDs: ids}, To: schema.Target{How: schema.ToNodes, IDs: ids},
		Arrivals: "periodic", Interval: w.s.Duration / 100, Count: int64(2 * len(ids)),
	})
}

// facts generates the facts, the nodes that know them, and the sources that confirm them.
func (w *swarm) facts() {
	d, k := w.drawsFor("knowledge"), &w.s.Knowledge
	mistaken := w.on("mistaken", 35)
	for i := range d.between(1, 4) {
		f := schema.Fact{ID: fmt.Sprintf("f%d", i+1), Domain: pick(d, "general", "general", "weather", "tides"), KnownBy: w.knownBy(d)}
		if mistaken && d.chance(60) {
			f.WrongAt = w.knownBy(w.drawsFor("mistaken/" + f.ID))
		}
		k.Facts = append(k.Facts, f)
	}
	d = w.drawsFor("sources")
	for i := range d.below(5) {
		s := schema.Source{URI: fmt.Sprintf("https://s%d", i+1), Tier: d.word(words("knowledge.sources.tier"))}
		for _, fact := range k.Facts {
			if d.chance(50) {
				s.Says = append(s.Says, fact.ID)
			}
		}
		k.Sources = append(k.Sources, s)
	}
}

// knownBy picks the nodes that know a fact: all nodes, nodes that the run picks at random, or some
// of the circle.
func (w *swarm) knownBy(d *draws) schema.NodeList {
	switch how := d.below(10); {
	case how < 3:
		return schema.NodeList{"*"}
	case how < 5:
		return schema.NodeList{schema.Drawn(int64(d.between(1, len(w.mesh.Nodes))))}
	}
	return w.someOfCircle(d, maxCircle)
}

// domain picks the domain of a fact, or "" for any domain.
func (w *swarm) domain(d *draws) string {
	if d.chance(50) {
		return ""
	}
	return pick(d, w.s.Knowledge.Facts...).Domain
}

// sourceToCite picks a source, or "" for none.
func (w *swarm) sourceToCite(d *draws) string {
	if all := w.s.Knowledge.Sources; len(all) > 0 && d.chance(75) {
		return pick(d, all...).URI
	}
	return ""
}

// statements generates traffic in which the circle, or all nodes of a small mesh, send each other
// facts or claims.
func (w *swarm) statements(d *draws, kind schema.TrafficKind) {
	n, ids := len(w.mesh.Nodes), w.circle()
	if n < 2 {
		return
	}
	t := schema.Traffic{
		Name: schema.KindName(kind), Kind: kind, Arrivals: d.word(words("traffic.arrivals")), Start: d.duration(0, w.s.Duration/4),
		From: schema.NodeSet{IDs: ids}, To: schema.Target{How: schema.ToNodes, IDs: ids}, Count: int64(d.between(4, 24)),
	}
	switch how := d.below(4); {
	case how == 0 && n <= maxCircle:
		t.From, t.To, t.Count = schema.NodeSet{}, schema.Target{How: schema.ToEach}, int64(d.between(1, 6))
	case how == 1 && n <= maxCircle:
		t.From, t.To = schema.NodeSet{}, schema.Target{}
	case how == 2 && len(ids) > 2:
		t.From.IDs = ids[:2] // two nodes send the same statements to all others
	}
	t.Interval = max(time.Millisecond, bySize(w, w.s.Duration/2, pick(d, w.s.Duration/10, w.s.Duration/2, w.s.Duration*3/4))/time.Duration(t.Count))
	w.s.Traffic = append(w.s.Traffic, t)
}

// trustRules generates the settings for claims, warnings, introductions and decay.
func (w *swarm) trustRules() {
	t := &w.s.Trust
	t.Verify, t.Warnings, t.Introductions = w.wordOf("trust.verify"), w.wordOf("trust.warnings"), w.wordOf("trust.introductions")
	if d := w.drawsFor("judgement"); w.on("judgement", 80) {
		t.Quorum, t.Warners = int64(d.between(1, 3)), int64(d.between(1, 3))
		t.VerifyTimeout = d.duration(20*time.Millisecond, w.s.Duration/bySize[time.Duration](w, 2, 4))
		t.Settle = d.duration(time.Millisecond, pick(d, w.s.Duration/4, w.s.Duration))
	}
	if w.on("introduction_hops", 65) {
		t.IntroductionHops = int64(w.drawsFor("introduction_hops").between(2, 4))
	}
	w.factor("trust.decay", func(d *draws) { t.Decay = d.duration(w.s.Duration/8, pick(d, w.s.Duration/3, w.s.Duration)) })
	w.factor("trust.introduction_expire", func(d *draws) {
		t.IntroductionExpire = d.duration(w.s.Duration/50, pick(d, w.s.Duration/4, w.s.Duration))
	})
	w.factor("trust.introductions_max", func(d *draws) { t.IntroductionsMax = int64(pick(d, 1, 1, 2, 3)) })
	w.factor("trust.claims_overflow", func(d *draws) {
		t.ClaimsMax, t.ClaimsOverflow = int64(d.between(1, 3)), w.wordOf("trust.claims_overflow")
	})
}

// trustModel keeps the default in most scenarios, since the strictest oracles of trust check no other.
func (w *swarm) trustModel() {
	t, d := &w.s.Trust, w.drawsFor("trust.model")
	if w.on("trust.model", 16) {
		t.Model = pick(d, "state_machine", "beta")
	}
	if w.on("trust.votes", 14) {
		t.Votes = pick(d, "all", "disjoint")
	}
	if t.Model == "beta" && d.chance(80) {
		t.Threshold = new(pick(d, 0, sim.Percent(50), sim.Percent(60), sim.Percent(75)))
		t.Forgetting = new(pick(d, 0, sim.Percent(20), sim.One))
		t.Tolerance = int64(d.between(1, 2)) // generated scenarios have few facts
	}
}

// pacing sometimes turns pacing off, or sets its rate. In half of the scenarios it restores the default
// timers of handshakes and trust, which pacing is meant to make sufficient.
func (w *swarm) pacing() {
	t := &w.s.Trust
	if w.on("trust.pacing", 20) {
		t.Pacing = new(false)
	} else if w.on("trust.pacing_rate", 20) {
		t.PacingRate = pick[schema.BitRate](w.drawsFor("trust.pacing_rate"), 64_000, 1_000_000, 100_000_000)
	}
	if w.on("default timers", 50) {
		w.s.Handshake = schema.Handshake{Auto: w.s.Handshake.Auto}
		t.VerifyTimeout = 0
		t.Window = 0
	}
}

// anchors generates the trust anchors, either the same for all nodes or different for some.
func (w *swarm) anchors() {
	if w.has("trust.anchors") {
		w.s.Trust.Anchors = w.someOfCircle(w.drawsFor("anchors"), 3)
	}
	if w.on("default anchors", 20) {
		w.s.NodeDefaults.Anchors = w.someOfCircle(w.drawsFor("default anchors"), 3)
	}
	if !w.on("node anchors", 25) {
		return
	}
	d := w.drawsFor("node anchors")
	if len(w.s.Nodes) == 0 { // list all nodes: with explicit links, a node without an entry doesn't exist
		for _, n := range w.mesh.Nodes {
			w.s.Nodes = append(w.s.Nodes, schema.Node{ID: n.ID})
		}
	}
	for i := range w.s.Nodes {
		n := &w.s.Nodes[i]
		if d.chance(40) {
			self := func(id string) bool { return id == n.ID }
			n.Anchors = slices.DeleteFunc(w.someOfCircle(d, 4), self) // often an empty list, which overrides the default
		}
	}
}
