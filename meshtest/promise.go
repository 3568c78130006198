package meshtest

import (
	"cmp"
	"errors"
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
// the last have exactly Nodes, and one has long routes. The faults are those of "meshsim fuzz --faults", including permanent crashes and
// cuts. One example in four runs twice, to check determinism. Failures are saved and kept as for [Check].
type Promise struct {
	Nodes    int           // the largest mesh, at least 3; 0: 50
	Recovery time.Duration // from the start or the last fault until routing works; 0: 30s
	Paths    Paths         // that messages take from then on
	Truths   int           // so many new truths make a peer trusted, if it never lied; 0: 5
	Lies     int           // so many new lies block a peer, if it never told a truth; 0: 10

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

func (p Promise) withDefaults() Promise {
	p.Nodes = cmp.Or(p.Nodes, 50)
	p.Recovery = cmp.Or(p.Recovery, 30*time.Second)
	p.Truths = cmp.Or(p.Truths, 5)
	p.Lies = cmp.Or(p.Lies, 10)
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
)

// clause describes the examples for one part of a promise.
type clause struct {
	extraNodes int  // that are added to the graph
	needsPairs bool // an example tests nothing unless two nodes remain connected, and give it an expectation
}

// check tests a part of the promise on the examples that draw makes from graphs.
func (p Promise) check(t rapid.TB, o scenarios.Options, part clause, draw func(*rapid.T, gen.Graph) draft) {
	t.Helper()
	if p.Nodes < 3 || p.Recovery < time.Millisecond || p.Truths < 0 || p.Lies < 0 || p.Paths < AnyPath || p.Paths > Fastest {
		t.Fatalf("meshtest: invalid promise %+v; allowed: at least 3 Nodes, a Recovery of at least 1ms, "+
			"no negative Truths or Lies, and the Paths AnyPath, FewestHops and Fastest", p)
	}
	on := func(graphs *rapid.Generator[gen.Graph], oneIn int) round {
		return round{oneIn: oneIn, draw: func(t *rapid.T) (*schema.Scenario, rebuilder) {
			return p.withFaults(t, o, draw(t, graphs.Draw(t, "graph")))
		}}
	}
	most := p.Nodes - part.extraNodes
	rounds := []round{on(gen.Connected(min(most, smallMesh)), 1)}
	if most > smallMesh {
		rounds = append(rounds, on(gen.Connected(min(most, mediumMesh)), 1))
	}
	if most > mediumMesh+1 {
		rounds = append(rounds, on(gen.ConnectedBetween(mediumMesh+1, most-1), largeOneIn))
	}
	rounds = append(rounds, on(gen.ConnectedBetween(most, most), largestOneIn))
	if most > mediumMesh { // counters of hops and costs overflow only on long routes
		rounds = append(rounds, on(gen.Long(most), longOneIn))
	}

	o.NoDigest = false // determinism is checked by digest
	c := &check{ofPromise: true, needsPairs: part.needsPairs, property: p.property(o)}
	c.search(t, o, rounds...)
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
		return []trace.Sink{paths}, func(first *scenarios.Result) error {
			if paths.err != nil || s.Seed%4 != 0 || first.Interrupted {
				return paths.err
			}
			second, err := s.Run(again)
			if err == nil && !second.Interrupted && second.Digest != first.Digest {
				return errRunsDiffer
			}
			return err
		}
	}
}
