package selfcheck

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/fuzz/oracle"
	"meshsim/fuzz/oracle/record"
	"meshsim/fuzz/swarm"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

// announcing returns a correct run in which n0 restarts at 2.6s.
func announcing(t *testing.T) *tape {
	p := &tape{t: t, scenario: must(load.Bytes([]byte(`version = 5
duration = "4s"
topology = { kind = "full", nodes = 2 }
handshake = { auto = "all" }
registry = { announce_interval = "1s" }
fault = [{ kind = "crash", nodes = ["n0"], at = "2.5s", until = "2.6s", lose = "nothing" }]`), "announcing.toml"))}
	p.run()
	return p
}

// violate makes the tape's result show a violated invariant.
func (p *tape) violate(name, detail string) {
	p.result.Invariants = []trace.Invariant{{Name: name, Verdict: scenarios.Failed, Detail: detail}}
}

// The record lacks its mesh, so that a model panics.
func TestStuckRunShowsAPanicOfAModel(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	p.result.Stuck = "a loop"
	play := func(_ *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
		r := o.Sinks[0].(*record.Run)
		p.playInto(r)
		r.Mesh = nil
		return p.result, nil
	}
	_, f, _ := oracle.Examine(p.scenario, []oracle.Oracle{named(t, "forwarding")}, oracle.Options{First: play})
	assert.Equal(t, oracle.Signature("stuck"), f.Signature)
	assert.Regexp(t, `^a loop\nthe oracle forwarding panicked in \S+, called by \S+: .*nil pointer dereference$`, f.Detail)
}

func TestViolatedInvariantNamesTheFaultyStepOfALink(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(load.Bytes([]byte(talking), "talking.toml"))}
	p.run()
	change("envelope_transmitted", func(e *trace.Event) { e.Arrive += 1e9 })(p)
	p.violate("conservation", "a copy is missing")
	custom := oracle.Oracle{Name: "custom", Check: func(*oracle.Case) string { return "a custom finding" }}
	_, f := p.examine(custom, named(t, "wires"))
	assert.Regexp(t, `a copy is missing; in that run, .*\nrule: \[N`, f.Detail)
}

// A timer that is set for half of the remaining time gets the run stuck just before its deadline.
func TestStuckRunNamesAStepThatIsNearlyDue(t *testing.T) {
	t.Parallel()
	p := &tape{t: t, scenario: must(load.Bytes([]byte(talking), "talking.toml"))}
	p.run()
	due := *p.find("envelope_sent type=RTT_HEARTBEAT")
	p.events = p.events[:due.Seq-1]
	p.result.SimNS, p.result.Stuck = int64(due.T)-1, "a timer"
	_, f := p.examine(named(t, "queues"))
	assert.Regexp(t, `^a timer; in that run, n\d does not send RTT_HEARTBEAT.*\nrule: `, f.Detail)
}

// The record has overflowed, so the oracles check the beginning of a second run.
func TestViolatedInvariantIsDiagnosed(t *testing.T) {
	t.Parallel()
	p := announcing(t)
	p.violate("x", "broken")
	other := func(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
		return run.Run(must(load.With(s, scenarios.WithSet("registry.announce_interval=700ms"))), o)
	}
	overflow := func(_ *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
		o.Sinks[0].(*record.Run).Full = true
		return p.result, nil
	}
	_, f, _ := oracle.Examine(p.scenario, Oracles(), oracle.Options{First: overflow, Simulate: other})
	assert.Regexp(t, `broken; in that run, n\d must announce itself again`, f.Detail)
}

// spinner is a protocol whose timer fires for ever, from some time after each start.
type spinner time.Duration

func (spinner) Types() []string                                             { return nil }
func (spinner) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason { return trace.NoReason }

func (s spinner) Tell(c *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start:
		c.Wake(time.Duration(s), 0)
	case mesh.Timer:
		c.Wake(0, 0)
	}
}

func TestRunThatEndsEarlyViolatesNoRule(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	flooded := must(load.Bytes([]byte(`version = 5
duration = "2s"
ties = "random"
topology = { kind = "full", nodes = 8 }
adversary = [{ behaviour = "flood", nodes = ["n1", "n2", "n3", "n4", "n5", "n6"], rate = "1/s" }]`), "flooded.toml"))
	all := []*schema.Scenario{flooded} // its floods are due in the instant that never ends
	for seed := range testsize.Pick[sim.Seed](4, 20) {
		all = append(all, swarm.DraftCloseUp(seed+1, 0).FilledIn())
	}
	for i, s := range all {
		spin := func(s *schema.Scenario, o scenarios.Options) (*scenarios.Result, error) {
			o.NewProtocols = func(world.NodeEnv) ([]mesh.Protocol, error) {
				return []mesh.Protocol{spinner(s.Duration / 2)}, nil
			}
			return run.Run(s, o)
		}
		c, f, _ := oracle.Examine(s, Oracles(), oracle.Options{OutcomeOnly: true, Simulate: spin})
		assert.Equal(t, oracle.FatalFailures(c.Result)[0], f, "scenario %d", i)
		oracle.Release(c)
	}
}
