package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// flakySender drops a percentage of its own messages at random. A restart changes which ones, and may add to them.
type flakySender struct {
	mesh.Node
	draws          sim.Stream
	chance, damage uint64
	started        clock.Time
}

func (n *flakySender) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Start && now > 0 {
		n.started, n.chance = now, n.chance+n.damage
	}
	if in.Kind == mesh.Submit && n.draws.Draw(sim.Key{N: uint64(now - n.started)}, 0)%100 < n.chance {
		out.Drop(in.Envelope, trace.NoRoute)
		return
	}
	n.Node.Step(now, in, out)
}

func TestRecoversTellsDamageFromChance(t *testing.T) {
	t.Parallel()
	o, _ := Named(Oracles(), "oracle recovers")
	examine := func(s *schema.Scenario, thorough bool) Failure {
		c, found, _ := Examine(s, []Oracle{o}, Options{OutcomeOnly: true, Thorough: thorough})
		if thorough && found.Signature != "" {
			r, err := run.Run(Compared(c), scenarios.Options{})
			require.NoError(t, err)
			assert.Equal(t, scenarios.Failed, r.Verdict, "the saved run must fail without the oracle")
		}
		Release(c)
		return found
	}
	for name, test := range map[string]struct {
		traffic        string
		chance, damage uint64
	}{
		"chance, periodic traffic": {`arrivals = "periodic", interval = "100ms"`, 7, 0},
		"damage and chance":        {`rate = "10/s"`, 5, 60},
		"damage, sparse traffic":   {`rate = "1/s"`, 0, 70},
	} {
		base, err := load.Bytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "crash", nodes = "n0", lose = "nothing", at = "10ms", until = "11ms" }]
traffic = [{ from = "n0", to = "n1", `+test.traffic+` }]`), "flaky.toml")
		require.NoError(t, err)
		base = assemble.WithNodes(base, scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			inner, err := env.BuiltIn()
			return &flakySender{Node: inner, draws: env.Draws, chance: test.chance, damage: test.damage}, err
		}})
		suspects := 0
		for seed := range sim.Seed(8) {
			s := base.WithSeed(seed)
			oneSample := examine(s, true)
			if oneSample.Signature == "" {
				continue
			}
			suspects++
			require.Equal(t, SignatureFor(o), oneSample.Signature, oneSample.Detail)
			s.Record = &schema.Record{} // of a run that didn't fail this oracle
			assert.Equal(t, test.damage > 0, examine(s, false).Signature != "", "%s, seed %d", name, seed)
			s.Record.Failure = string(oneSample.Signature)
			assert.NotEmpty(t, examine(s, false).Signature, "a failure file must keep failing")
		}
		assert.Positive(t, suspects, name)
	}
}

// lossySender drops a fixed number of its own messages, and more if it has restarted.
type lossySender struct {
	mesh.Node
	drops, damage int
}

func (n *lossySender) Step(now clock.Time, in *mesh.Input, out *mesh.Outbox) {
	if in.Kind == mesh.Start && now > 0 {
		n.drops += n.damage
	}
	if in.Kind == mesh.Submit && n.drops > 0 {
		n.drops--
		out.Drop(in.Envelope, trace.NoRoute)
		return
	}
	n.Node.Step(now, in, out)
}

func TestLossesWithoutFaultsOutweighThoseWithFaults(t *testing.T) {
	t.Parallel()
	base, err := load.Bytes([]byte(`version = 5
duration = "1s"
topology = { kind = "line", nodes = 2 }
fault = [{ kind = "crash", nodes = "n0", lose = "nothing", at = "10ms", until = "11ms" }]
traffic = [{ from = "n0", to = "n1", start = "100ms", stop = "900ms", arrivals = "periodic", interval = "100ms" }]`), "lossy.toml")
	require.NoError(t, err)
	for name, test := range map[string]struct {
		withFaults, withoutFaults int // the losses in every repeat
		blamesFaults              bool
	}{
		"only with faults":    {1, 0, true},
		"equal losses":        {1, 1, false},
		"three times as many": {3, 1, false},
		"four times as many":  {4, 1, true},
	} {
		s := assemble.WithNodes(base, scenarios.Options{NewNode: func(env world.NodeEnv) (mesh.Node, error) {
			inner, err := env.BuiltIn()
			return &lossySender{Node: inner, drops: test.withoutFaults, damage: test.withFaults - test.withoutFaults}, err
		}})
		c, found, _ := Examine(s, nil, Options{OutcomeOnly: true})
		require.Empty(t, found.Signature, name)
		lost := c.losses(s)
		require.EqualValues(t, test.withFaults, lost, name)
		assert.Equal(t, test.blamesFaults, c.exceedsChance(s, 0, lost), name)
		Release(c)
	}
}
