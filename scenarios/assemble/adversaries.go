package assemble

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace/observe"
)

// readAdversaries resolves which nodes misbehave, and how.
func (b *Builder) readAdversaries() {
	b.behaviour, b.sinkholes = make([][]*schema.Adversary, len(b.Mesh.Nodes)), nil
	b.deceptions = make([]mesh.Deceptions, len(b.Mesh.Nodes))
	for i := range b.Scenario.Adversaries {
		for _, id := range b.Adversaries(i) {
			b.behaviour[id] = append(b.behaviour[id], &b.Scenario.Adversaries[i])
		}
	}
	for id, entries := range b.behaviour {
		slices.SortFunc(entries, compareLayers)
		if slices.ContainsFunc(entries, func(a *schema.Adversary) bool { return a.Behaviour == schema.Sinkhole{} }) {
			b.sinkholes = append(b.sinkholes, sim.NodeID(id))
		}
	}
}

// Dishonest returns all adversaries, in order. It ignores invalid names.
func Dishonest(s *schema.Scenario, m *topology.Mesh) (all []sim.NodeID) {
	for i := range s.Adversaries {
		all = append(all, m.AdversaryNodes(s.Seed, i, s.Adversaries[i].Nodes)...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Adversaries returns the nodes of an entry [[adversary]], with the further ids of sybils.
func (b *Builder) Adversaries(i int) []sim.NodeID {
	return b.Mesh.AdversaryNodes(b.Scenario.Seed, i, b.Scenario.Adversaries[i].Nodes)
}

// liars returns all adversaries in order, and whether peers that met them can expose them.
func (b *Builder) liars() (all []observe.Liar) {
	for id, entries := range b.behaviour {
		if entries == nil {
			continue
		}
		node := sim.NodeID(id)
		a := b.lyingEntry(node)
		if a == nil {
			a = slices.MinFunc(entries, func(x, y *schema.Adversary) int { return cmp.Compare(x.Begins(), y.Begins()) })
		}
		all = append(all, observe.Liar{Node: node, Start: max(clock.Time(a.Begins()), b.Mesh.Nodes[id].Joins), Exposable: ExposedBy(a.Behaviour) != "", During: b.lyingSpan(a, node)})
	}
	return all
}

// AdversarySchedule describes an entry [[adversary]]: what its nodes do, and when, from From
// to before To, which may be clock.Never. The times are by the clocks of its nodes, unless
// the entry gives them in true time.
type AdversarySchedule struct {
	Behaviour string
	Nodes     []sim.NodeID // ascending, the further ids of sybils included
	From, To  clock.Time
	Every     time.Duration // period with which it recurs; 0 if it doesn't
}

// Misconducts returns the schedules of all adversaries, in the order of the scenario.
func Misconducts(s *schema.Scenario, m *topology.Mesh) []AdversarySchedule {
	b := &Builder{Scenario: s, Mesh: m}
	all := make([]AdversarySchedule, len(s.Adversaries))
	for i := range s.Adversaries {
		a := &s.Adversaries[i]
		when := activeSpan(a)
		all[i] = AdversarySchedule{schema.KindName(a.Behaviour), b.Adversaries(i), when.From, when.To, when.Every}
	}
	return all
}

// adversary wraps the router of a node in the behaviours of its [[adversary]] entries, if any.
func (b *Builder) adversary(r *mesh.Router, env world.NodeEnv) (mesh.Node, error) {
	entries := b.behaviour[env.Self]
	if len(entries) > 0 {
		mesh.CountDeceptions(r, &b.deceptions[env.Self])
	}
	var behaviours []mesh.Node
	for i, a := range entries {
		for _, other := range entries[:i] {
			if why := Contradiction(a, other); why != "" { // validation saw only the random nodes of one seed
				return nil, fmt.Errorf("with seed %d, %s is in two [[adversary]] entries, but %s", b.Scenario.Seed, b.Mesh.Nodes[env.Self].ID, why)
			}
		}
		if len(entries) > 1 { // with one stream, a tamperer would pick the packets that a grayhole has dropped
			env.Adversary = b.Scenario.Seed.Stream("adversary/" + b.Mesh.Nodes[env.Self].Key + "/" + schema.KindName(a.Behaviour))
		}
		behaviours = append(behaviours, b.misbehave(r, a, env))
	}
	if len(behaviours) == 1 {
		return behaviours[0], nil
	}
	return mesh.Combine(r, behaviours...), nil
}

// misbehave wraps a router in the behaviour of one entry.
func (b *Builder) misbehave(r *mesh.Router, a *schema.Adversary, env world.NodeEnv) mesh.Node {
	when := b.activeSpanOf(a, env.Self)
	switch k := a.Behaviour.(type) {
	case schema.Blackhole:
		return mesh.NewBlackhole(r, when, sim.One, env.Adversary)
	case schema.Grayhole:
		return mesh.NewBlackhole(r, when, k.Share, env.Adversary)
	case schema.Sinkhole:
		return mesh.NewSinkhole(r, when, b.sinkholes)
	case schema.Tamper:
		return mesh.NewTamperer(r, when, k.Share, env.Adversary)
	case schema.Delay:
		return mesh.NewDelayer(r, when, k.By)
	case schema.Flood:
		period, messages := k.Rate.Gap()
		return mesh.NewFlooderPer(r, when, messages, period)
	case schema.Replay:
		return mesh.NewReplayer(r, when)
	case schema.Lie:
		return b.colluding(mesh.NewLiar(r, when, b.marked(b.Scenario.Knowledge.About(k.Domain))), when, k)
	case schema.Equivocate:
		return mesh.NewEquivocator(r, when, env.Adversary)
	case schema.Slander:
		return mesh.NewFalseRecommender(r, when, mesh.Warn, b.slandered(k, env.Self))
	case schema.IntroduceLiars:
		return mesh.NewFalseRecommender(r, when, mesh.Introduce, Dishonest(b.Scenario, b.Mesh))
	case schema.SybilAttack:
		return b.sybil(r, when)
	}
	panic(fmt.Sprintf("assemble: no node behaves as %T", a.Behaviour))
}

// slandered returns the nodes that a slanderer warns about. Each draws its own.
func (b *Builder) slandered(k schema.Slander, by sim.NodeID) []sim.NodeID {
	return b.resolveList(k.Targets, "adversary/"+b.Mesh.Nodes[by].Key+"/targets")
}

// ExposedBy returns the kind of evidence by which honest nodes can block a node with this
// behaviour, or "" if there is none. Package mesh gives the reason with each behaviour.
func ExposedBy(kind schema.AdversaryKind) string {
	switch kind.(type) {
	case schema.Lie:
		return "conflict"
	case schema.Equivocate:
		return "malicious"
	}
	return ""
}

// activeSpan returns when an adversary misbehaves, as the scenario gives it.
func activeSpan(a *schema.Adversary) mesh.Span {
	when := mesh.Span{From: clock.Time(a.Begins()), To: clock.Never, Every: a.Every}
	if a.Ends() != 0 {
		when.To = clock.Time(a.Ends())
	}
	return when
}

// activeSpanOf returns when a node misbehaves, by its own clock.
func (b *Builder) activeSpanOf(a *schema.Adversary, node sim.NodeID) mesh.Span {
	when := activeSpan(a)
	if !a.ActsInTrueTime() {
		return when
	}
	own := b.clocks[node]
	when.Every = own.At(when.From.Add(when.Every)).Sub(own.At(when.From)) // with drift, it is rounded to 1 ns
	if when.From = own.At(when.From); when.To != clock.Never {
		when.To = own.At(when.To)
	}
	return when
}

// spanOnClock is a span by a node's clock.
type spanOnClock struct {
	span mesh.Span
	own  clock.Clock
}

// Contains reports whether a true time is in the span.
func (s spanOnClock) Contains(t clock.Time) bool { return s.span.Contains(s.own.At(t)) }

// lyingSpan returns the true times at which an adversary is active. It returns nil if the adversary
// never stops, or if a fault may set the node's clock.
func (b *Builder) lyingSpan(a *schema.Adversary, node sim.NodeID) interface{ Contains(clock.Time) bool } {
	skews := func(f schema.Fault) bool {
		k, ok := f.Kind.(schema.ClockSkew)
		return ok && slices.Contains(b.resolveList(k.Nodes, ""), node)
	}
	if a.Ends() == 0 || slices.ContainsFunc(b.Scenario.Faults, skews) {
		return nil
	}
	return spanOnClock{b.activeSpanOf(a, node), b.clocks[node]}
}

// marked returns for each fact whether it is in the list.
func (b *Builder) marked(facts []int) []bool {
	marks := make([]bool, len(b.facts.All))
	for _, f := range facts {
		marks[f] = true
	}
	return marks
}

// unverifiableFacts returns the facts that no honest node knows.
func (b *Builder) unverifiableFacts() (facts []int) {
	for i := range b.facts.All {
		checked := false
		for id, belief := range b.facts.All[i].Known {
			checked = checked || belief != mesh.Ignorant && b.behaviour[id] == nil
		}
		if !checked {
			facts = append(facts, i)
		}
	}
	return facts
}

// ForwardsBadly reports whether the behaviour harms nothing but the packets that it should forward.
func ForwardsBadly(k schema.AdversaryKind) bool {
	switch k.(type) {
	case schema.Blackhole, schema.Grayhole, schema.Sinkhole, schema.Tamper, schema.Delay:
		return true
	}
	return false
}

// SelfForwarding returns a test for the hosts that get only their neighbours' packets, and so route by themselves.
func SelfForwarding(s *schema.Scenario) func(id string) bool {
	hostOf := HostIndex(s)
	return func(id string) bool {
		program, _ := hostOf(id)
		return program != "" && s.Routing.Strategy == "direct"
	}
}

// Harms returns the sink that sums up the effects of adversaries.
func (b *Builder) Harms() *observe.AttackImpacts {
	entries := make([]observe.HarmConfig, len(b.Scenario.Adversaries))
	for i := range entries {
		entries[i].Nodes, entries[i].Harm = b.Adversaries(i), harmOf(b.Scenario.Adversaries[i].Behaviour)
		if _, floods := b.Scenario.Adversaries[i].Behaviour.(schema.Flood); floods {
			entries[i].Junk = mesh.TypeFlood
		}
	}
	return observe.NewAttackImpacts(entries)
}
