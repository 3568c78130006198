package meshtest_test

import (
	"errors"
	"flag"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

type promiseCheck func(rapid.TB, scenarios.Options, meshtest.Promise)

func setFlag(t *testing.T, name, value string) {
	before := flag.Lookup(name).Value.String()
	require.NoError(t, flag.Set(name, value))
	t.Cleanup(func() { assert.NoError(t, flag.Set(name, before)) })
}

// flooder is a whole node that takes the hop limit from a function.
type flooder struct {
	env   world.NodeEnv
	limit func(world.NodeEnv, *mesh.Envelope) int
	seen  map[trace.EnvelopeID]bool
}

func flooderWith(limit func(world.NodeEnv, *mesh.Envelope) int) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		return &flooder{env, limit, map[trace.EnvelopeID]bool{}}, nil
	}}
}

func limitPlus(offset int) scenarios.Options {
	return flooderWith(func(env world.NodeEnv, e *mesh.Envelope) int { return env.HopLimit(e) + offset })
}

func (n *flooder) Step(_ clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind != mesh.Submit && in.Kind != mesh.Arrive {
		return
	}
	e := in.Envelope
	switch {
	case n.seen[e.ID]:
		out.Drop(e, trace.Duplicate)
	case e.Destination == n.env.Self:
		out.Deliver(e)
	case len(e.Hops) >= n.limit(n.env, e):
		out.Drop(e, trace.HopLimit)
	default:
		out.Send(e, n.env.Neighbours)
	}
	n.seen[e.ID] = true
}

// mistakenRule is the built-in trust rule, except that it chooses one level in place of another.
type mistakenRule struct {
	trust.StateMachine
	right, wrong trust.Level
}

func (r mistakenRule) Judge(e trust.Evidence) trust.Level {
	if level := r.StateMachine.Judge(e); level != r.right {
		return level
	}
	return r.wrong
}

func ruleWith(wrong, inPlaceOf trust.Level) scenarios.Options {
	return scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return mistakenRule{right: inPlaceOf, wrong: wrong}, nil }}
}

func TestPromisesFindPlantedBugs(t *testing.T) {
	testsize.FullOnly(t)
	setFlag(t, "rapid.checks", "100")
	setFlag(t, "rapid.shrinktime", "0s")
	const (
		lostProbe = `(?s)fails: connected nodes reach each other 30s after the last fault.*faults that it needs: [^;]*\n.*from n\d+ to n\d+`
		tooFar    = `fails: invariant hop_limit: n\d+ forwards .* \(path n\d+ → .*\); its limit is \d`
	)
	slowTimeout := meshtest.Promise{Configure: func(s *scenarios.Scenario) { s.Routing.Dead = 24 * time.Hour }}
	defaultLimit := flooderWith(func(env world.NodeEnv, e *mesh.Envelope) int { return env.HopLimit(&mesh.Envelope{Origin: e.Origin}) })
	blocksEverybody := meshtest.Promise{Configure: func(s *scenarios.Scenario) {
		s.Actions = []schema.Action{{At: time.Second, Node: "n0", Kind: schema.Block{Peer: "n1"}}}
	}}
	for name, c := range map[string]struct {
		check   promiseCheck
		options scenarios.Options
		promise meshtest.Promise
		log     string // a regular expression
	}{
		"dead interval":   {meshtest.CheckRouting, scenarios.Options{}, slowTimeout, lostProbe},
		"merged routes":   {meshtest.CheckRouting, pathVectorWith("merge"), meshtest.Promise{}, lostProbe},
		"no expiry":       {meshtest.CheckRouting, pathVectorWith("noexpire"), meshtest.Promise{}, lostProbe},
		"sequence number": {meshtest.CheckRouting, pathVectorWith("seq"), meshtest.Promise{}, "crash of n.* with loss of state"},
		"map order":       {meshtest.CheckRouting, pathVectorWith("maporder"), meshtest.Promise{}, "two runs"},
		"longer path": {meshtest.CheckRouting, scenarios.Options{}, meshtest.Promise{Paths: meshtest.FewestHops},
			`fewest hops, but the probe from n\d+ to n\d+ took n\d+→.* instead of n`},
		"longer path of custom nodes": {meshtest.CheckRouting, limitPlus(0), meshtest.Promise{Paths: meshtest.FewestHops}, "fewest hops"},

		"ignored limit":         {meshtest.CheckHopLimit, limitPlus(255), meshtest.Promise{}, tooFar},
		"limit too high":        {meshtest.CheckHopLimit, limitPlus(+1), meshtest.Promise{}, tooFar},
		"ignored limit of flow": {meshtest.CheckHopLimit, defaultLimit, meshtest.Promise{}, tooFar},
		"limit too low":         {meshtest.CheckHopLimit, limitPlus(-1), meshtest.Promise{}, "fails: nodes within the hop limit reach each other"},

		"blocks everybody": {meshtest.CheckConvergence, scenarios.Options{}, blocksEverybody,
			`(?s)fails: honest nodes never block each other.*n\d rates n\d`},
	} {
		t.Run(name, func(t *testing.T) {
			r := try(t, func(r *recorder) { c.check(r, c.options, c.promise) })
			require.True(t, r.failed, r.log.String())
			assert.Regexp(t, c.log, r.log.String())
			assert.Contains(t, r.log.String(), "wrote testdata/recorded/")
			assert.NotContains(t, r.log.String(), "suspect the property")
		})
	}
}

func TestRulesThatFailAsAWholeAreFound(t *testing.T) {
	setFlag(t, "rapid.checks", "100")
	setFlag(t, "rapid.shrinktime", "0s")
	for log, o := range map[string]scenarios.Options{
		"5 new truths earn":        ruleWith(trust.Probing, trust.Trusted),
		"10 new lies block a peer": ruleWith(trust.Probing, trust.Blocked),
		"the peer is blocked, with Truths 0|honest nodes never block each other": ruleWith(trust.Blocked, trust.Probing),
	} {
		assert.Regexp(t, log, try(t, func(r *recorder) { meshtest.CheckConvergence(r, o, meshtest.Promise{}) }).log.String())
	}
}

func TestRoutingIsCheckedOnLongRoutes(t *testing.T) {
	testsize.FullOnly(t)
	setFlag(t, "rapid.checks", "1")
	setFlag(t, "rapid.seed", "1") // with some seeds, the only long example has no route that is long enough
	setFlag(t, "rapid.shrinktime", "0s")
	fifteenHops := flooderWith(func(world.NodeEnv, *mesh.Envelope) int { return 15 })
	r := try(t, func(r *recorder) { meshtest.CheckRouting(r, fifteenHops, meshtest.Promise{}) })
	assert.Contains(t, r.log.String(), "fails: connected nodes reach each other")
}

func TestCorrectCodeKeepsItsPromise(t *testing.T) {
	testsize.FullOnly(t)
	promise := meshtest.Promise{Nodes: 12, Paths: meshtest.Fastest}
	for _, o := range []scenarios.Options{pathVectorWith(""), limitPlus(0)} {
		meshtest.CheckRouting(t, o, promise)
		meshtest.CheckHopLimit(t, o, promise)
	}
}

func TestPromisesReachTheirLargestMesh(t *testing.T) {
	setFlag(t, "rapid.checks", "1")
	for _, check := range []promiseCheck{meshtest.CheckRouting, meshtest.CheckHopLimit, meshtest.CheckConvergence} {
		var most int64
		check(t, scenarios.Options{}, withoutExtremes(meshtest.Promise{Nodes: 7, Configure: func(s *scenarios.Scenario) {
			most = max(most, nodesOf(s))
		}}))
		assert.EqualValues(t, 7, most)
	}
}

func TestInvalidPromisesFail(t *testing.T) {
	for _, p := range []meshtest.Promise{{Nodes: 2}, {Recovery: 30}, {Paths: 3}, {Lies: -1}, {Neighbours: 2}} {
		r := try(t, func(r *recorder) { meshtest.CheckRouting(r, scenarios.Options{}, p) })
		assert.Contains(t, r.log.String(), "invalid promise")
	}
}

func TestSearchAfterAFailureIsSkipped(t *testing.T) {
	r := try(t, func(r *recorder) {
		r.Fail()
		meshtest.CheckRouting(r, scenarios.Options{}, meshtest.Promise{})
	})
	assert.Contains(t, r.log.String(), "the test has already failed")
}

func TestAnotherFailureOfBuiltInNodesBlamesNoProperty(t *testing.T) {
	setFlag(t, "rapid.shrinktime", "0s")
	r := try(t, func(r *recorder) {
		draw := func(*rapid.T) *scenarios.Scenario {
			s, err := scenarios.LoadBytes([]byte(twoHops), "s.toml")
			require.NoError(t, err)
			return s
		}
		meshtest.CheckProperty(r, scenarios.Options{NewPolicy: lazy}, draw, ofLength(func(int64) error { return errors.New("no") }))
	})
	assert.Contains(t, r.log.String(), "fails: traffic.delivered == 2")
	assert.NotContains(t, r.log.String(), "built-in nodes")
}

func TestAMeshWithoutRoutesIsUnexercised(t *testing.T) {
	const line = `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
traffic = [{ rate = "5/s" }]
expect = [{ at_end = "routing.converged" }]
`
	var all []*scenarios.Scenario
	for _, fault := range []string{"", `fault = [{ kind = "crash", nodes = "n1", at = "1s" }]`} {
		s, err := scenarios.LoadBytes([]byte(line+fault), "s.toml")
		require.NoError(t, err)
		all = append(all, s)
	}
	r := try(t, func(r *recorder) {
		meshtest.Check(r, scenarios.Options{}, func(t *rapid.T) *scenarios.Scenario { return all[rapid.IntRange(0, 1).Draw(t, "which")] }, nil)
	})
	assert.False(t, r.failed, r.log.String())
	assert.Contains(t, r.log.String(), "no two running nodes are connected")
}

// The rest of the scenario may be invalid until it has its faults and its code.
func TestFaultsNeedOnlyATopologyAndADuration(t *testing.T) {
	s := &scenarios.Scenario{Duration: 9 * time.Second, Expects: []schema.Expect{
		{AtEnd: "program('n0').leader == 1"},
		{Within: "node('n0').up", After: "f1", Limit: time.Second},
	}}
	var kinds []string
	for example := range 200 {
		s.Topology.Kind = schema.Line{Nodes: int64(2 + example%3)}
		draws := 0
		f := rapid.Custom(func(t *rapid.T) schema.Fault {
			draws++
			return meshtest.Faults(s).Draw(t, "fault")
		}).Example(example)
		require.Equal(t, 1, draws, "no example is skipped")
		require.True(t, 0 < f.At && f.At <= 3*time.Second && f.At < f.Until && f.Until <= 6*time.Second, "%+v", f)
		require.Empty(t, f.Name)
		kinds = append(kinds, schema.KindName(f.Kind))
	}
	slices.Sort(kinds)
	assert.Equal(t, []string{"clog", "crash", "hold", "link_down", "link_set", "partition", "pause"}, slices.Compact(kinds))
}
