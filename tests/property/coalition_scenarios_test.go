package property_test

import (
	"fmt"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/fuzz/nemesis"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trust"
)

const (
	commonDomain   = "common" // all nodes know its facts
	rareDomain     = "rare"   // only the experts and the adversaries do
	factsPerDomain = 8        // beta convicts only for five different lies

	lastFault     = 40 * time.Second
	lastStatement = 60 * time.Second
	timeToSpread  = 300 * time.Second
)

// siege is a scenario in the making: connected honest nodes, with possible adversaries around them.
type siege struct {
	*schema.Scenario
	core    gen.Graph // of nodes that stay honest
	outside []string  // the other nodes; the first is a neighbour of n0
}

// drawSiege draws up to 50 nodes. Few meshes are large, because all pairs shake hands. Latencies are equal,
// so the route between two neighbours is their link.
func drawSiege(t *rapid.T) *siege {
	seed := sim.Seed(rapid.Uint32().Draw(t, "seed"))
	least, most := 4, 8
	if seed%25 == 24 {
		least, most = 30, 30
	}
	g := &siege{core: gen.Connected(most).Draw(t, "core")}
	for g.core.Nodes < least {
		g.core = withNode(g.core, g.core.Some(t, 1, 3, "neighbours"))
	}
	all := g.core
	for i := range max(3, g.core.Nodes*2/3) {
		neighbours := g.core.Some(t, 2, 3, "neighbours")
		if i == 0 {
			neighbours = append(neighbours, gen.ID(0))
		}
		g.outside = append(g.outside, gen.ID(all.Nodes))
		all = withNode(all, neighbours)
	}
	g.Scenario = (*schema.Scenario)(all.Scenario(t))
	for i := range g.Links {
		g.Links[i].Latency = new(schema.Constant(5 * time.Millisecond))
	}
	g.Seed = seed
	g.Link.Loss = sim.Share(rapid.Int64Range(0, 5).Draw(t, "loss in percent"), 100)
	g.Routing.Strategy = rapid.SampledFrom([]string{"link_state", "distance_vector"}).Draw(t, "strategy")
	g.Routing.Hello = 2 * time.Second
	g.Routing.Advertise = time.Minute
	g.Handshake.Auto = "all"
	g.Trust.Model = rapid.SampledFrom([]string{"state_machine", "beta"}).Draw(t, "model")
	g.Trust.Votes = rapid.SampledFrom([]string{"all", "disjoint"}).Draw(t, "votes")
	return g
}

func firstIDs(n int) (ids []string) {
	for i := range n {
		ids = append(ids, gen.ID(i))
	}
	return ids
}

func (g *siege) addFacts(experts []string) {
	for i := range factsPerDomain {
		g.Knowledge.Facts = append(g.Knowledge.Facts,
			schema.Fact{ID: fmt.Sprint(rareDomain, i), Domain: rareDomain, KnownBy: slices.Concat(experts, []string{schema.Adversaries})},
			schema.Fact{ID: fmt.Sprint(commonDomain, i), Domain: commonDomain, KnownBy: schema.NodeList{"*"}})
	}
}

// addGreetings makes each node state one fact to all others, which earns their trust.
func (g *siege) addGreetings() {
	g.Traffic = append(g.Traffic, schema.Traffic{
		Kind: schema.Facts{Domain: commonDomain}, To: schema.Target{How: schema.ToEach},
		Arrivals: "periodic", Start: 3 * time.Second, Interval: time.Second, Count: 1,
	})
}

// addTalk adds regular statements. Without senders, all nodes talk; without receivers, to random peers.
func (g *siege) addTalk(kind schema.TrafficKind, from, to []string, interval time.Duration) {
	talk := schema.Traffic{
		Kind: kind, From: schema.NodeSet{IDs: from},
		Arrivals: "periodic", Start: 5 * time.Second, Stop: lastStatement, Interval: interval,
	}
	if to != nil {
		talk.To = schema.Target{How: schema.ToNodes, IDs: to}
	}
	g.Traffic = append(g.Traffic, talk)
}

// attack returns the scenario with generated faults and a generated coalition. The scenario's own
// adversaries stay, and don't join it. Without behaviours, all are allowed.
func (g *siege) attack(t *rapid.T, behaviours ...string) *schema.Scenario {
	spare := firstIDs(g.core.Nodes)
	for _, a := range g.Adversaries {
		spare = append(spare, a.Nodes.IDs...)
	}
	candidates := g.core.Nodes + len(g.outside) - len(spare)
	g.Fuzz = &schema.Fuzz{HealBy: lastFault, Spare: spare, Adversaries: int64(candidates), Behaviours: behaviours}
	s, err := nemesis.Attack(g.Scenario)
	require.NoError(t, err)
	s.Adversaries = append(s.Adversaries, g.Adversaries...)
	s.Fuzz = &schema.Fuzz{HealBy: lastFault} // faults spare nobody
	faults, err := nemesis.NewGenerator(s)
	require.NoError(t, err)
	return faults.Schedule()
}

// deceptionScenario has statements and claims about all facts, and a source that honest nodes cite correctly.
func deceptionScenario(t *rapid.T) *schema.Scenario {
	g := drawSiege(t)
	g.Duration = lastStatement
	g.addFacts(g.core.Some(t, 1, 3, "experts"))
	archive := schema.Source{URI: "archive", Tier: "high"}
	for _, f := range g.Knowledge.Facts {
		archive.Says = append(archive.Says, f.ID)
	}
	g.Knowledge.Sources = []schema.Source{archive}
	g.addGreetings()
	g.addTalk(schema.Facts{Domain: commonDomain}, nil, nil, 10*time.Second)
	g.addTalk(schema.Facts{Domain: rareDomain}, nil, nil, 10*time.Second)
	g.addTalk(schema.Claims{Domain: rareDomain}, nil, nil, 5*time.Second)
	g.addTalk(schema.Claims{Domain: rareDomain, Source: archive.URI}, nil, nil, 20*time.Second)
	if rapid.Bool().Draw(t, "any behaviour") {
		return g.attack(t)
	}
	return g.attack(t, "lie", "slander")
}

// witnessScenario has a liar that tells the truth in between, and talks only to n0. Either the experts
// form a chain of neighbours, or they are scattered and nobody drops packets.
func witnessScenario(t *rapid.T) *schema.Scenario {
	g := drawSiege(t)
	g.Duration = lastStatement + timeToSpread
	seconds := func(least, most int, label string) time.Duration {
		return time.Duration(rapid.IntRange(least, most).Draw(t, label)) * time.Second
	}
	domains := rapid.SampledFrom([]string{commonDomain, rareDomain})
	lie := schema.Lie{Domain: domains.Draw(t, "domain of the liar")}
	start := seconds(6, 30, "starts lying")
	lies := seconds(2, 9, "lies in a row")
	g.Adversaries = []schema.Adversary{{
		Nodes: schema.NodeSet{IDs: g.outside[:1]}, Behaviour: lie,
		Start: start, Stop: start + lies, Every: lies + seconds(1, 3, "truths in a row"),
	}}
	if rapid.Bool().Draw(t, "honest nodes state facts") {
		g.addGreetings()
	}
	g.addTalk(schema.Facts{Domain: lie.Domain}, g.outside[:1], firstIDs(1), time.Second)
	g.addTalk(schema.Facts{Domain: rareDomain}, g.outside[1:], firstIDs(1), 5*time.Second)
	g.addTalk(schema.Facts{Domain: commonDomain}, g.outside[1:], g.core.Some(t, 1, 2, "listeners"), 5*time.Second)

	if rapid.IntRange(0, 2).Draw(t, "scattered experts") == 2 {
		experts := append(g.core.Some(t, 1, 3, "experts"), gen.ID(0))
		slices.Sort(experts)
		g.addFacts(slices.Compact(experts))
		return g.attack(t, "lie", "equivocate", "slander", "replay", "introduce_liars", "sybil")
	}
	g.addFacts(firstIDs(rapid.IntRange(2, 4).Draw(t, "experts"))) // each node has a link to an earlier one
	return g.attack(t, "lie", "equivocate", "slander", "blackhole", "grayhole", "sinkhole", "tamper", "delay")
}

// accomplice is a model that convicts nobody, so its node never passes on a proof.
type accomplice struct{ trust.StateMachine }

func (a accomplice) Judge(e trust.Evidence) trust.Level {
	if e.Kind == trust.Conflict || e.Kind == trust.Malicious {
		return e.Level
	}
	return a.StateMachine.Judge(e)
}

// withheldProofs is a witnessScenario whose adversaries are accomplices. A built-in dropper drops only what it
// forwards, so it would otherwise check a proof and warn its own neighbours.
func withheldProofs(t *rapid.T) *schema.Scenario {
	s := witnessScenario(t)
	return assemble.WithNodes(s, scenarios.Options{NewTrust: func(env world.NodeEnv) (trust.Model, error) {
		if behavioursOf(s, env.Names[env.Self]) == nil {
			return nil, nil // the scenario's model
		}
		return accomplice{}, nil
	}})
}
