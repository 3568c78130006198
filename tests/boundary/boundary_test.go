//go:build full

// Package boundary checks that ordinary code gets right results at every extension point.
// Its import path is like that of a user's folder in a clone.
package boundary

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/fuzz/oracle"
	"meshsim/mesh"
	"meshsim/meshtest"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

const (
	grid = `topology = { kind = "grid", rows = 2, columns = 3 }
`
	traffic = `traffic = [{ from = ["n0", "n2"], to = ["n5"], rate = "2/s", stop = "5s" }]
`
	wires    = grid + traffic
	probed   = wires + `expect = [{ always = "routing.reachability == routing.reachability" }]`
	uneven   = wires + `links = [{ between = ["n0", "n1"], latency = "77ms" }]`
	sessions = wires + `session.enabled = true`
	requests = grid + `traffic = [{ kind = "requests", from = "n0", to = ["n5"], rate = "2/s" }]`
	radios   = traffic + `topology = { kind = "field", nodes = 6, area = "4km", range = "3km" }
radio.preset = "short_fast"`
	votes = `topology = { kind = "full", nodes = 5 }
handshake.auto = "all"
knowledge.facts = [{ id = "a", known_by = "*" }, { id = "b", known_by = ["n0", "n1", "n2", "n3"] }]
traffic = [{ kind = "facts", from = ["n0", "n1", "n2", "n3"], to = ["n4"], rate = "1/s", start = "2s" }]
`
	proofs = votes + `adversary = [{ nodes = "n0", behaviour = "lie" }]`
)

func load(t *testing.T, text string) *scenarios.Scenario {
	s, err := scenarios.LoadBytes([]byte("duration = \"12s\"\n"+text), "boundary.toml")
	require.NoError(t, err)
	return s
}

func runChecked(t *testing.T, s *scenarios.Scenario, o scenarios.Options) *scenarios.Result {
	o.OnNote = func(_, _ string) {}
	r, err := run.Checked((*schema.Scenario)(s), o)
	require.NoError(t, err)
	return r
}

func TestCarelessCodeRunsLikeCarefulCodeOrIsTold(t *testing.T) {
	for _, c := range []struct {
		name, scenario string
		points         []string
		says           string // why a run of careless code is vacuous; "" if it must run like careful code
	}{
		{name: "constructors", scenario: wires, points: []string{"NewPolicy", "NewProtocols", "NewNode", "NewTrust", "NewChecks"}},
		{name: "wires", scenario: wires, points: []string{"Next", "Neighbours", "result of Next", "Hear", "Take", "Tell", "Step", "Sink", "Check", "OnSent"}},
		{name: "radios", scenario: radios, points: []string{"NewPolicy", "Radiates", "Cancels", "Hear", "Take", "Step", "Acts", "Sink"}},
		{name: "probes", scenario: wires + `expect = [{ at_end = "routing.converged" }]`, points: []string{"Next", "result of Next", "Route"}},
		{name: "sessions", scenario: sessions, points: []string{"OnOffered", "Next", "Step", "Acts"}},
		{name: "requests", scenario: requests, points: []string{"Reply"}},
		{name: "votes", scenario: votes, points: []string{"Judge", "Count"}},
		{"wires", wires, []string{"payload"}, "changed after it was sent"},
		{"radios", radios, []string{"payload"}, "changed after it was sent"},
		{"wires", wires, []string{"payload's order"}, "changed after it was sent"},
		{"wires", uneven, []string{"Costs"}, "NodeEnv.Costs"},
		// PerRun changes the default of local_state, and with it the number of probes.
		{"wires", probed + "\nrouting.local_state = true", []string{"probe"}, "IsProbe"},
	} {
		for _, point := range c.points {
			t.Run(c.name+"/"+point, func(t *testing.T) {
				s := load(t, c.scenario)
				careful, careless := &user{point: point, careful: true}, &user{point: point}
				want, got := runChecked(t, s, careful.options()), runChecked(t, s, careless.options())
				require.NotEmpty(t, careful.kept, "the scenario must reach the extension point")
				require.True(t, want.OK, "%v %v", want.Invariants, want.Expectations)
				perRun := runChecked(t, s, (&user{point: point}).throughPerRun())
				assert.Equal(t, got.Digest, perRun.Digest)
				assert.Equal(t, got.Invariants, perRun.Invariants)
				assert.Equal(t, got.Warnings, perRun.Warnings)
				if c.says != "" {
					assert.NotContains(t, fmt.Sprint(want.Warnings), c.says)
					assert.Contains(t, fmt.Sprint(got.Warnings, got.Invariants), c.says)
					assert.Equal(t, scenarios.Vacuous, got.Verdict)
					return
				}
				assert.True(t, got.OK)
				assert.Equal(t, want.Digest, got.Digest)
				assert.Equal(t, careful.memory(t), careless.memory(t), "what the code kept has changed")
			})
		}
	}
}

func TestSameSeedOracleFindsDisturbingProbes(t *testing.T) {
	s := assemble.WithNodes((*schema.Scenario)(load(t, probed)), (&user{point: "probe"}).options())
	_, found, _ := oracle.Examine(s, oracle.Oracles()[:1], oracle.Options{})
	assert.Contains(t, string(found.Signature), "same_seed", found.Detail)
}

// onDemand drops old messages, and tells a neighbour about each one that it forwards.
type onDemand struct {
	policy
	env     world.NodeEnv
	context *mesh.Context
	counts  counts
}

func (*onDemand) Types() []string                       { return []string{"X"} }
func (p *onDemand) Tell(c *mesh.Context, _ *mesh.Input) { p.context = c }

func (p *onDemand) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	p.counts["received"]++
	return trace.NoReason
}

func (p *onDemand) Hear(_ *mesh.Context, e *mesh.Envelope, _ sim.NodeID, _ bool) {
	if !e.Broadcast() && e.Destination != p.env.Self {
		p.counts["overheard"]++
	}
}

func (p *onDemand) Next(_ mesh.View, e *mesh.Envelope, _ sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if p.env.Now().Sub(e.Created) > time.Second {
		return buf
	}
	next, _ := p.env.Oracle.NextHop(p.env.Self, e.Destination)
	buf = append(buf, next)
	if !e.IsProbe() {
		p.counts["sent"]++
		p.counts["lag"] += int(p.env.Now().Sub(p.context.Now))
		p.context.SendControl("X", mesh.NewBytes(nil), p.env.Neighbours[:1])
	}
	return buf
}

func TestPolicyMaySendFromNextAndDropOldMessages(t *testing.T) {
	n := counts{}
	s := load(t, wires+`expect = [{ at_end = "routing.converged" }, { at_end = "traffic.delivery_ratio == 1" }]`)
	r := runChecked(t, s, scenarios.Options{NewPolicy: func(env world.NodeEnv) (mesh.ForwardingPolicy, error) {
		return &onDemand{env: env, counts: n}, nil
	}})
	assert.True(t, r.OK, r.Expectations)
	assert.Positive(t, n["sent"])
	assert.Equal(t, n["sent"], n["received"])
	assert.Zero(t, n["lag"], "Context.Now is out of date")
	assert.Zero(t, n["overheard"], "on wires, Hear gets no transit packets")
}

type violated string

func (violated) Emit(*trace.Event) {}

func (v violated) Result() trace.Invariant {
	return trace.Invariant{Name: "mine", Violations: 3, Verdict: string(v)}
}

func TestCheckWithViolationsFails(t *testing.T) {
	for _, verdict := range []violated{"", "FAIL", "passed", "vacuous"} {
		o := scenarios.Options{NewChecks: func([]string) []trace.CheckingSink { return []trace.CheckingSink{verdict} }}
		assert.Equal(t, scenarios.Failed, runChecked(t, load(t, wires), o).Verdict, verdict)
	}
}

// errorLog is a test that collects its errors instead of failing.
type errorLog struct {
	*testing.T
	text string
}

func (l *errorLog) Errorf(format string, args ...any) { l.text += fmt.Sprintf(format, args...) }

func TestMeshtestFindsDisturbingProbes(t *testing.T) {
	s, o := load(t, probed), scenarios.Options{NewPolicy: (&user{point: "probe"}).options().NewPolicy}
	twice, search := &errorLog{T: t}, &errorLog{T: t}
	meshtest.SameTwice(twice, s, o)
	assert.Contains(t, twice.text, "IsProbe")
	meshtest.Check(search, o, func(*rapid.T) *scenarios.Scenario { return s }, nil)
	assert.Contains(t, search.text, "IsProbe")
}

// FailNow lets the test go on after rapid has found a failure.
func (l *errorLog) FailNow() {}

func (l *errorLog) Failed() bool { return l.text != "" }

func TestMeshtestChecksProbesOfFailingRun(t *testing.T) {
	t.Chdir(t.TempDir())
	s := load(t, wires+`expect = [{ always = "routing.reachability == routing.reachability" }, { at_end = "traffic.sent == 0" }]`)
	search, o := &errorLog{T: t}, scenarios.Options{NewPolicy: (&user{point: "probe"}).options().NewPolicy}
	meshtest.CheckProperty(search, o, func(*rapid.T) *scenarios.Scenario { return s }, nil)
	assert.Contains(t, search.text, "IsProbe")
}

func TestRunCallsPerRunOnce(t *testing.T) {
	calls := 0
	_, err := load(t, proofs).Run(scenarios.Options{PerRun: func([]string) scenarios.Code { calls++; return scenarios.Code{} }})
	require.NoError(t, err)
	assert.Equal(t, 1, calls)
}

func TestInterruptedCheckOfProbesIsNoPass(t *testing.T) {
	runs := 0
	r := runChecked(t, load(t, probed), scenarios.Options{
		PerRun: func([]string) scenarios.Code { runs++; return (&user{point: "probe"}).code() },
		Stop:   func() bool { return runs > 1 },
	})
	assert.True(t, r.Interrupted)
	assert.False(t, r.OK)
}

func TestValidationAndRecordsNeverCallPerRun(t *testing.T) {
	s := assemble.WithNodes((*schema.Scenario)(load(t, proofs)), scenarios.Options{PerRun: func([]string) scenarios.Code {
		t.Error("this would reset the state of the latest run")
		return scenarios.Code{}
	}})
	_, err := run.Validate(s)
	require.NoError(t, err)
	_, err = run.TraceHeader(s)
	require.NoError(t, err)
	assert.Equal(t, "PerRun", run.RecordOf(s, "failed", nil, nil).Code)
}
