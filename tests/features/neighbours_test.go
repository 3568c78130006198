package features_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
	"meshsim/trace"
)

const gossipingWalkers = `version = 5
duration = "30s"
topology = { kind = "field", nodes = 20, area = "300m", range = "90m" }
mobility = [{ kind = "random_waypoint", speed = "3m/s", pause = "0s" }]
routing.strategy = "gossip"
traffic = [{ rate = "0.3/s", size = 40, start = "2s", stop = "25s" }]
`

func TestGossipSpendsItsFanoutOnCurrentContacts(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	var sent, delivered float64
	for seed := 1; seed <= 10; seed++ {
		short, _ := scenariotest.Events(t, gossipingWalkers, fmt.Sprint("seed=", seed))
		long, _ := scenariotest.Events(t, gossipingWalkers, fmt.Sprint("seed=", seed), "duration=10m")
		assert.Equal(t, short.Metrics.Traffic, long.Metrics.Traffic)
		sent += float64(long.Metrics.Traffic.Sent)
		delivered += float64(long.Metrics.Traffic.Delivered)
	}
	assert.Greater(t, delivered/sent, 0.75)
}

func TestUnusedIDsOfAWhitewasherAreNoNeighbours(t *testing.T) {
	t.Parallel()
	r, _ := scenariotest.Events(t, gossipingWalkers, "duration=1m", "mobility=[]", `topology={kind="grid",rows=4,columns=4}`,
		`adversary=[{nodes=["n5","n10"],behaviour="lie",at="10s",rejoin_after="1s",rejoins=6}]`,
		`traffic[0].from="n0..n3"`, `traffic[0].to="n15"`, `knowledge.facts=[{id="a",known_by="*"}]`)
	assert.EqualValues(t, r.Metrics.Traffic.Sent, r.Metrics.Traffic.Delivered)
}

// linkLog is a protocol that logs what its node learns of links. At its start, it greets the peers of all its links.
type linkLog struct {
	env world.NodeEnv
	log *[]string
}

func (linkLog) Types() []string { return []string{"HI"} }

func (linkLog) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason { return trace.NoReason }

func (l linkLog) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Start {
		c.SendControl("HI", mesh.NewBytes(nil), l.env.Neighbours)
	}
	word := map[mesh.InputKind]string{mesh.NeighbourUp: "up", mesh.NeighbourDown: "down"}[in.Kind]
	if word != "" && l.env.Self == 0 {
		*l.log = append(*l.log, fmt.Sprint(time.Duration(l.env.Now()), " ", word, " ", l.env.InContact(in.From)))
	}
}

func TestWhatANodeLearnsOfItsContacts(t *testing.T) {
	t.Parallel()
	const (
		plan   = "source,target,start,end\na,b,5s,10s\na,b,12s,15s\na,b,40s,60s\n"
		pair   = "version = 5\nduration = '50s'\ntopology = { kind = 'contacts', path = 'p.csv' }\nrouting.strategy = 'link_state'\n"
		silent = "routing.silent_breaks = true\n"
	)
	for name, c := range map[string]struct {
		settings string
		want     []string
	}{
		"at once":  {"", []string{"10s down false", "12s up true", "15s down false", "40s up true"}},
		"silently": {silent, []string{"25s down false", "40s up true"}},
		"a restart reveals nothing": {
			silent + "fault = [{ kind = 'crash', nodes = 'a', lose = 'nothing', at = '16s', until = '17s' }]",
			[]string{"25s down false", "40s up true"},
		},
		"a fault begins during a break": {
			silent + "fault = [{ kind = 'link_down', links = ['a-b'], at = '11s', until = '13s' }]",
			[]string{"12s down true", "13s up true", "25s down false", "40s up true"},
		},
		"a fault is still reported": {
			silent + "fault = [{ kind = 'link_down', links = ['a-b'], at = '8s', until = '11s' }]",
			[]string{"8s down true", "12s up true", "25s down false", "40s up true"},
		},
	} {
		var log []string
		early := scenariotest.SinkFunc(func(e *trace.Event) { assert.False(t, e.Type == "HI" && e.T == 0, "sent to a future contact") })
		s, err := load.File(scenariotest.Files("p.toml", pair+c.settings, "p.csv", plan), "p.toml")
		require.NoError(t, err)
		scenariotest.Run(t, s, scenarios.Options{
			Sinks:        []trace.Sink{early},
			NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) { return []mesh.Protocol{linkLog{env, &log}}, nil },
		})
		assert.Equal(t, append([]string{"0s down false", "5s up true"}, c.want...), log, name)
	}
}

func TestSilentBreaksNeedHellos(t *testing.T) {
	t.Parallel()
	_, err := load.Bytes([]byte(gossipingWalkers+"routing.silent_breaks = true"), "s.toml")
	assert.ErrorContains(t, err, "needs link_state or distance_vector")
}

func TestALinkBetweenFixedNodesMustExist(t *testing.T) {
	t.Parallel()
	_, err := load.Bytes([]byte(gossipingWalkers+`node = [{ id = "n0", x = "0m", y = "0m" }, { id = "n1", x = "200m", y = "0m" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "1s" }]`), "s.toml", scenarios.WithSet(`mobility[0].nodes="n2..n19"`))
	assert.ErrorContains(t, err, "is not a link")
}

func TestHellosAreSizedByCurrentContacts(t *testing.T) {
	t.Parallel()
	s, err := load.Bytes([]byte(gossipingWalkers+"link.mtu = 250"), "s.toml", scenarios.WithSet("duration=30m"),
		scenarios.WithSet("routing.strategy=link_state"), scenarios.WithSet("topology.nodes=50"), scenarios.WithSet("topology.range=50m"))
	require.NoError(t, err)
	assert.NotContains(t, scenariotest.Warnings(s), "too large")
}
