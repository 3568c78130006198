package selfcheck

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/fuzz/oracle"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/trust"
)

// buggyNode is a built-in node, except for the inputs that its bug handles.
type buggyNode struct {
	mesh.Node
	bug       nodeBug
	self      sim.NodeID
	restarted bool
	kept      *mesh.Envelope
}

type nodeBug func(n *buggyNode, in *mesh.Input, out *mesh.Outbox) (handled bool)

func (n *buggyNode) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	n.restarted = n.restarted || in.Kind == mesh.Start && now > 0
	if !n.bug(n, in, out) {
		n.Node.Step(now, in, out)
	}
}

func withBug(bug nodeBug) scenarios.Options {
	return scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
		inner, err := env.BuiltIn()
		return &buggyNode{Node: inner, bug: bug, self: env.Self}, err
	}}
}

func isTraffic(in *mesh.Input) bool { return in.Kind == mesh.Arrive && in.Envelope.Flow.Name != "" }

// dropsIf returns nodes that drop the traffic that reaches them under a condition.
func dropsIf(why trace.Reason, condition func(*buggyNode) bool) scenarios.Options {
	return withBug(func(n *buggyNode, in *mesh.Input, out *mesh.Outbox) bool {
		drops := isTraffic(in) && condition(n)
		if drops {
			out.Drop(in.Envelope, why)
		}
		return drops
	})
}

// alters returns nodes that change the traffic that reaches them.
func alters(change func(*buggyNode, *mesh.Envelope)) scenarios.Options {
	return withBug(func(n *buggyNode, in *mesh.Input, _ *mesh.Outbox) bool {
		if isTraffic(in) {
			change(n, in.Envelope)
		}
		return false
	})
}

// deliversLate keeps a packet for a later step, which a custom node may do.
func deliversLate(n *buggyNode, in *mesh.Input, out *mesh.Outbox) bool {
	switch {
	case in.Kind == mesh.OwnTimer:
		out.Deliver(n.kept)
		n.kept = nil
	case isTraffic(in) && in.Envelope.Destination == n.self && n.kept == nil:
		n.kept = mesh.NewEnvelope()
		n.kept.Become(in.Envelope)
		out.WakeOwn(time.Millisecond, 0)
	default:
		return false
	}
	return true
}

// echoes answers each message with a new one.
func echoes(n *buggyNode, in *mesh.Input, out *mesh.Outbox) bool {
	if in.Kind != mesh.Arrive || in.Envelope.Type != "MESSAGE" || in.Envelope.Destination != n.self {
		return false
	}
	answer := &mesh.Envelope{ID: in.Envelope.ID, Type: "MESSAGE", Origin: n.self, Destination: in.From, Size: 10}
	binary.BigEndian.PutUint32(answer.ID[:], binary.BigEndian.Uint32(answer.ID[:])+1)
	out.Deliver(in.Envelope)
	out.Send(answer, []sim.NodeID{in.From})
	return true
}

type trustRule struct {
	trust.StateMachine
	judge func() trust.Level
}

func (r trustRule) Judge(trust.Evidence) trust.Level { return r.judge() }

func judges(judge func() trust.Level) scenarios.Options {
	return scenarios.Options{NewTrust: func(world.NodeEnv) (trust.Model, error) { return trustRule{judge: judge}, nil }}
}

// plantedCode is custom code, and the oracles that it must fail.
type plantedCode struct {
	code  scenarios.Options
	fails []string
}

func plantedCodes() map[string]plantedCode {
	calls := 0 // shared by all nodes and runs
	isDue := func() bool {
		calls++
		return calls%7 == 0 && calls%11 < 6
	}
	blocksSome := func() trust.Level {
		if isDue() {
			return trust.Blocked
		}
		return trust.Probing
	}
	nondeterminism := []string{"same_seed", "written_out", "light_cone"}
	all := map[string]plantedCode{
		"a node with global state":       {dropsIf(trace.NoRoute, func(*buggyNode) bool { return isDue() }), nondeterminism},
		"a trust rule with global state": {judges(blocksSome), nondeterminism},
		"deaf after a restart":           {dropsIf(trace.NoRoute, func(n *buggyNode) bool { return n.restarted }), []string{"recovers"}},
		"endless answers":                {withBug(echoes), []string{"rests"}},
		"late delivery":                  {code: withBug(deliversLate)},
		"a silent loss":                  {code: withBug(func(_ *buggyNode, in *mesh.Input, _ *mesh.Outbox) bool { return isTraffic(in) })},
		"another size":                   {code: alters(func(_ *buggyNode, e *mesh.Envelope) { e.Size += 100 })},
		"another destination":            {code: alters(func(n *buggyNode, e *mesh.Envelope) { e.Destination = n.self })},
		"trusts everybody":               {code: judges(func() trust.Level { return trust.Trusted })},
		"trusts nobody":                  {code: judges(func() trust.Level { return trust.Probing })},
		"blocks everybody":               {code: judges(func() trust.Level { return trust.Blocked })},
	}
	for _, why := range trace.Reasons() {
		if why == trace.Corrupt { // a node may have a checksum of its own, so that is no bug
			continue
		}
		planted := plantedCode{code: dropsIf(why, func(*buggyNode) bool { return true })}
		if why == trace.Duplicate || why == trace.NodeIsDown {
			planted.fails = []string{"refusals"}
		}
		all["drops as "+why.String()] = planted
	}
	return all
}

// Custom code can fail each oracle that users get, and needs no self-check to find its bug.
func TestUsersGetTheOraclesThatTheirCodeCanFail(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	base := must(load.Bytes([]byte(`duration = "2s"
topology = { kind = "ring", nodes = 5 }
link = { latency = "10ms", bandwidth = "1Mbit/s" }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ from = "n0", to = "n2", rate = "10/s" }, { kind = "facts", to = "each", arrivals = "periodic", interval = "1s" }]
fault = [{ kind = "crash", nodes = "n1", lose = "nothing", at = "500ms", until = "600ms" }]`), "ring.toml"))
	failed := map[string]bool{}
	for name, planted := range plantedCodes() {
		s := assemble.WithNodes(base, planted.code)
		ofUsers := failedOracles(t, s, oracle.Oracles())
		if planted.fails == nil {
			assert.Empty(t, failedOracles(t, s, Oracles()), name)
		}
		assert.Subset(t, ofUsers, planted.fails, name)
		for _, o := range ofUsers {
			failed[o] = true
		}
	}
	for _, o := range oracle.Oracles() {
		assert.True(t, failed[o.Name], "no planted bug fails %s", o.Name)
	}
}

// failedOracles runs each oracle that knows the scenario's nodes by itself, and returns those that find a violation.
func failedOracles(t *testing.T, s *schema.Scenario, oracles []oracle.Oracle) (names []string) {
	foreign := oracle.OwnNodes
	if oracle.HasOwnProtocols(s) {
		foreign = oracle.BuiltInNodes
	}
	for _, o := range oracles {
		if o.Judges == foreign {
			continue
		}
		c, found, _ := oracle.Examine(s, []oracle.Oracle{o}, oracle.Options{Thorough: true})
		oracle.Release(c)
		if found.Signature != "" {
			require.Equal(t, oracle.SignatureFor(o), found.Signature, found.Detail)
			names = append(names, o.Name)
		}
	}
	return names
}
