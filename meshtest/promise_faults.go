package meshtest

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"pgregory.net/rapid"

	"meshsim/fuzz/nemesis"
	"meshsim/netmodel/graph"
	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/gen"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// aftermath is what the faults of an example leave.
type aftermath struct {
	mesh      *scenarios.Mesh
	graph     *graph.Graph  // of the links that still work; see remains
	begins    time.Duration // the time for faults
	recovered time.Duration // from then on, routing must work
}

// extreme takes one dimension of an example much further than random ones do.
type extreme struct {
	*nemesis.Extreme        // nil: no faults, since a permanent one could remove what is extreme
	limit            string // that a design may have on purpose
}

var (
	extremeFaults = []extreme{
		{&nemesis.LongOutage, "gives up on a silent peer"},
		{&nemesis.ManyRestarts, "limits restarts"},
		{&nemesis.ManyFlaps, "damps flaps"},
	}
	hub = extreme{limit: "limits the neighbours of a node"}
)

// wayOut says how to state the limit. kinds is the value of fuzz.kinds.
func (x *extreme) wayOut(kinds []string) string {
	if x.Extreme == nil {
		return "if your design " + x.limit + ", set Promise.Neighbours"
	}
	all, _ := schema.FuzzKinds(kinds) // the generator reports an error
	rest := slices.DeleteFunc(all, func(kind string) bool {
		isImplied := kind == "oneway_link" && !slices.Contains(kinds, kind) // naming it would add permanent one-way cuts
		return kind == x.Kind || isImplied
	})
	return fmt.Sprintf("if your design %s, leave %s out: in Configure, set s.Fuzz = &schema.Fuzz{Kinds: %#v}", x.limit, x.Kind, rest)
}

// withFaults completes a draft with generated faults, or with those of x unless that is nil. None begins before Recovery,
// so a restarted node has had a longer uptime than it gets to recover. Some last twice that long, so timeouts expire.
func (p Promise) withFaults(t *rapid.T, o scenarios.Options, d draft, x *extreme) example {
	begins, span := p.Recovery, 4*p.Recovery
	if m, err := topology.New(d.Scenario); err == nil && len(m.Nodes) <= smallMesh && gen.Uniform(t, 8, "uptime") == 7 {
		begins *= 10 // counters grow, and unused state expires
	}
	d.Fuzz = new(*cmp.Or(d.Fuzz, &schema.Fuzz{})) // Configure may share its table between examples
	if len(d.Fuzz.Kinds) == 0 {
		d.Fuzz.Kinds = []string{"default", "permanent_crash", "permanent_cut"}
	}
	var drawn example
	if x != nil {
		drawn.wayOut = x.wayOut(d.Fuzz.Kinds)
		span = nemesis.Repetitions * p.Recovery / 2
	}
	d.Measure.Warmup = begins
	d.Fuzz.HealBy = begins + span
	d.Duration = d.Fuzz.HealBy + p.Recovery

	faulty := generateFaults(t, withCode(d.Scenario, o), x)
	d.AllowWarnings = faulty.AllowWarnings
	drawn.rebuild = func(faults []schema.Fault) *schema.Scenario {
		s := d.Clone()
		s.Faults = faults
		s.Fuzz.HealBy = max(begins, s.Duration-s.QuietTime())
		a := aftermath{begins: begins, recovered: s.Fuzz.HealBy + p.Recovery}
		if len(faults) == 0 {
			a.recovered = begins
		}
		a.mesh, a.graph = remains(s, FewestHops)
		d.finish(s, a)
		return s
	}
	drawn.Scenario = drawn.rebuild(faulty.Faults)
	return drawn
}

// generateFaults returns a copy of the scenario with the faults of one schedule, or now and then with none.
func generateFaults(t *rapid.T, s *schema.Scenario, x *extreme) *schema.Scenario {
	s = s.Clone()
	s.Expects = nil // they may name faults that don't exist yet, and the generator adds none to an invalid scenario
	g, err := nemesis.NewGenerator(s)
	if err != nil {
		t.Fatalf("meshtest: can't generate faults: %v", err)
	}
	if x != nil && x.Extreme != nil {
		return cmp.Or(g.Extreme(*x.Extreme), s)
	}
	if x != nil || gen.Uniform(t, 16, "has faults") == 0 {
		return s
	}
	g.Routing.IsCustom = true // whatever the strategy is called, the promise is to route around a cut
	random := g.Schedule()
	schedule := nemesis.Schedules[gen.Uniform(t, len(nemesis.Schedules), "schedule")]
	return cmp.Or(schedule(g, nemesis.Hints{Random: random}), random) // a tree has no link to cut
}

// remains returns a scenario's mesh, and the graph of the links that work after its faults.
// The latency of each is its cost on the given kind of path.
func remains(s *schema.Scenario, paths Paths) (*scenarios.Mesh, *graph.Graph) {
	mesh, _ := topology.New(s) // the scenario has been loaded, or has had a generator
	model, _ := nemesis.NewModel(s)
	var links []graph.Link
	for _, l := range model.WorkingLinks() {
		cost := time.Duration(1)
		if paths == Fastest {
			cost = l.Latency.Least()
		}
		links = append(links, graph.Link{From: int(l.From), To: int(l.To), Latency: cost})
	}
	g, _ := graph.New(mesh.IDs(), links) // they are links of a valid mesh
	return mesh, g
}

// removeFaults removes the faults that the smallest failure doesn't need, and reports whether it has tried all.
// It tries many at once first, because a storm has hundreds.
func (c *check) removeFaults(stop func() bool) (isMinimal bool) {
	runs := attempts
	if c.example.wayOut != "" { // an extreme run is long, and may need hundreds of faults
		runs /= 10
	}
	count := func() int { return len(c.smallest.scenario.Faults) }
	for before := math.MaxInt; count() < before; { // one removal may allow another
		before = count()
		for from, to := range edit.Chunks(count) {
			if runs == 0 || stop() {
				return false
			}
			runs--
			fewer := slices.Delete(slices.Clone(c.smallest.scenario.Faults), from, to)
			if tried := c.runUntil(stop, c.addCode(c.example.rebuild(fewer)), c.options); tried.signature == c.smallest.signature {
				c.smallest = tried
			}
		}
	}
	return true
}

// describeFaults returns a line that lists the faults of a failing scenario.
func describeFaults(s *schema.Scenario, isMinimal bool) string {
	const mostListed = 8
	if len(s.Faults) == 0 {
		return "it needs no fault\n"
	}
	mesh, _ := topology.New(s) // it has had a generator
	var all []string
	for _, f := range s.Faults[:min(len(s.Faults), mostListed)] {
		all = append(all, nemesis.Describe(mesh, f))
	}
	if more := len(s.Faults) - mostListed; more > 0 {
		all = append(all, fmt.Sprintf("%d more", more))
	}
	title := "the faults that it needs: "
	if !isMinimal {
		title = "its faults, some of which it may not need: "
	}
	return title + strings.Join(all, "; ") + "\n"
}
