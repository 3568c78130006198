package meshtest

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"pgregory.net/rapid"

	"meshsim/scenarios"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// Promise says what your nodes guarantee, for [CheckRouting], [CheckHopLimit] and [CheckConvergence].
// Take it from your design, not from your code. One test may make all three calls with the same promise.
//
// Each call runs -rapid.checks meshes of up to 6 nodes, as many of up to 12, and then a few larger ones, of which
// the last have exactly Nodes. The faults are those of "meshsim fuzz --faults", including permanent crashes and cuts.
// Five examples are extreme: a long outage, many restarts, a flapping link, a hub and long routes.
// One example in four runs twice, to check determinism. Failures are saved and kept as for [Check].
type Promise struct {
	Nodes    int           // the largest mesh, at least 3; 0: 50
	Recovery time.Duration // from the start or the last fault until routing works; 0: 30s
	Paths    Paths         // that messages take from then on
	Truths   int           // so many new truths make a peer trusted, if it never lied; 0: 5
	Lies     int           // so many new lies block a peer, if it never told a truth; 0: 10

	Neighbours        int  // the most that a node supports, at least 3; 0: no limit
	LimitedBroadcasts bool // a broadcast need not reach every node within its hop limit

	// Rule, if any of its fields is set, also holds the model of Options.NewTrust to the laws of [CheckTrust], and to your own promise.
	Rule TrustRule

	// Configure, unless it is nil, changes the settings of each scenario, such as timers, params, fuzz.kinds or the
	// strategy, which is link_state. The checks then set the duration, warm-up and hop limit, and add faults and traffic.
	Configure func(*scenarios.Scenario)
}

// Paths says which paths a protocol chooses.
type Paths int

// The kinds of paths.
const (
	AnyPath    Paths = iota // any that works
	FewestHops              // one with the fewest links
	Fastest                 // one with the least latency
)

// withDefaults ends the test if the promise is invalid.
func (p Promise) withDefaults(t rapid.TB) Promise {
	t.Helper()
	p.Nodes = cmp.Or(p.Nodes, 50)
	p.Recovery = cmp.Or(p.Recovery, 30*time.Second)
	p.Truths = cmp.Or(p.Truths, 5)
	p.Lies = cmp.Or(p.Lies, 10)
	p.Neighbours = cmp.Or(p.Neighbours, p.Nodes)
	hasValidCounts := min(p.Nodes, p.Neighbours) >= 3 && min(p.Truths, p.Lies) > 0
	hasValidPaths := AnyPath <= p.Paths && p.Paths <= Fastest
	if !hasValidCounts || !hasValidPaths || p.Recovery < time.Millisecond {
		t.Fatalf("meshtest: invalid promise %+v; allowed: at least 3 Nodes and Neighbours, a Recovery of at least 1ms, "+
			"no negative Truths or Lies, and the Paths AnyPath, FewestHops and Fastest", p)
	}
	return p
}

// draft is an example without its generated faults.
type draft struct {
	*schema.Scenario

	// finish adds the traffic and expectations to a copy that has its faults.
	finish func(s *schema.Scenario, a aftermath)
}

// Most bugs show in small meshes, which are cheap and shrink well.
const (
	smallMesh  = 6
	mediumMesh = 12

	largeOneIn   = 10 // see round.oneIn
	largestOneIn = 34
	longOneIn    = 100
	once         = math.MaxInt32
)

// clause describes the examples for one part of a promise.
type clause struct {
	extraNodes int  // that are added to the graph
	needsPairs bool // an example tests nothing unless two nodes remain connected, and give it an expectation

	first  []*round // before the meshes
	caveat string   // what a pass doesn't show, or ""
}

// check tests a part of the promise on the examples that draw makes from graphs.
func (p Promise) check(t rapid.TB, o scenarios.Options, part clause, draw func(*rapid.T, gen.Graph) draft) {
	t.Helper()
	c := &check{ofPromise: true, needsPairs: part.needsPairs, nodes: p.Nodes, caveat: part.caveat}
	o.NoDigest = false // determinism is checked by digest
	c.property = p.property(withStop(o, c.isLate))

	rounds := part.first
	add := func(graphs *rapid.Generator[gen.Graph], oneIn int, x *extreme) {
		rounds = append(rounds, c.newRound(t, oneIn, func(t *rapid.T) example {
			return p.withFaults(t, o, draw(t, p.capped(graphs.Draw(t, "graph"), part.extraNodes)), x)
		}))
	}
	most := p.Nodes - part.extraNodes
	add(gen.Connected(min(most, smallMesh)), 1, nil)
	if most > smallMesh {
		add(gen.Connected(min(most, mediumMesh)), 1, nil)
	}
	for _, x := range extremeFaults {
		add(rapid.Just(gen.Star(min(most, 3))), once, &x) // no link has a backup
	}
	add(rapid.Just(gen.Star(most)), once, &hub)
	if most > mediumMesh+1 {
		add(gen.ConnectedBetween(mediumMesh+1, most-1), largeOneIn, nil)
	}
	add(gen.ConnectedBetween(most, most), largestOneIn, nil)
	if most > mediumMesh { // counters of hops and costs overflow only on long routes
		add(gen.Long(most), longOneIn, nil)
	}
	c.search(t, o, rounds...)
}

// capped returns a copy of the graph in which each node has room for so many further neighbours.
// A link of the spanning tree moves from a full node to the first that has room, and any other is dropped.
func (p Promise) capped(g gen.Graph, room int) gen.Graph {
	degrees := make([]int, g.Nodes)
	hasRoom := func(degree int) bool { return degree+room < p.Neighbours }
	capped := gen.Graph{Nodes: g.Nodes}
	for i, pair := range g.Pairs {
		if i < g.Nodes-1 && !hasRoom(degrees[pair[0]]) {
			pair[0] = slices.IndexFunc(degrees, hasRoom)
		}
		if hasRoom(max(degrees[pair[0]], degrees[pair[1]])) && !slices.Contains(capped.Pairs, pair) {
			capped.Pairs = append(capped.Pairs, pair)
			degrees[pair[0]]++
			degrees[pair[1]]++
		}
	}
	return capped
}

// scenario returns a mesh without faults or traffic.
func (p Promise) scenario(t *rapid.T, name string, g gen.Graph) *schema.Scenario {
	s := g.Scenario(t)
	s.Name = name
	s.Seed = sim.Seed(gen.Uniform(t, 1024, "seed"))
	s.Routing.Strategy = "link_state"
	if p.Configure != nil {
		p.Configure(s)
	}
	// A failure file must say these too, or its kept test would be vacuous after the fix.
	s.AllowWarnings = slices.Concat(s.AllowWarnings, []string{
		"idle", "undelivered", "scenario:measure:early_traffic", "scenario:routing.max_hops", "scenario:fuzz.heal_by:within_warmup",
	})
	return (*schema.Scenario)(s)
}

var errRunsDiffer = errors.New("two runs with the same seed differ")

// property checks what expectations can't. It is the same for all three checks, since each runs all kept tests in the folder.
func (p Promise) property(o scenarios.Options) Property {
	again := withoutPrintedNotes(o.With(scenarios.Code{})) // the scenario has the code
	again.Sinks, again.Trace = nil, nil
	return func(s *scenarios.Scenario) ([]trace.Sink, func(*scenarios.Result) error) {
		paths := &pathJudge{scenario: (*schema.Scenario)(s), paths: p.Paths}
		broadcasts := &broadcastJudge{scenario: (*schema.Scenario)(s), arrived: map[[2]int]bool{}}
		return []trace.Sink{paths, broadcasts}, func(first *scenarios.Result) error {
			if paths.err != nil || first.Interrupted {
				return paths.err
			}
			if err := broadcasts.verdict(); err != nil || s.Seed%4 != 0 {
				return err
			}
			second, err := s.Run(again)
			if err == nil && !second.Interrupted && second.Digest != first.Digest {
				return errRunsDiffer
			}
			return err
		}
	}
}
