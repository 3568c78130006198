package routing

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/tests/nodetest"
)

// TestAdjacency checks that a neighbour is adjacent while both sides hear each other.
func TestAdjacency(t *testing.T) {
	both := []sim.NodeID{2}
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []sim.NodeID
	}{
		{"nobody heard", func(*rig) {}, nil},
		{"heard, but it does not hear us", func(g *rig) { g.hello(2, 1) }, nil},
		{"heard, and it hears another", func(g *rig) { g.hello(2, 1, 3, 5) }, nil},
		{"both hear each other", func(g *rig) { g.hello(2, 1, 1) }, both},
		{"two of them", func(g *rig) { g.hello(5, 1, 1); g.hello(2, 1, 1, 3) }, []sim.NodeID{2, 5}},
		{"it hears us later", func(g *rig) { g.hello(2, 1); g.hello(2, 2, 1) }, both},
		{"it hears us no more", func(g *rig) { g.hello(2, 1, 1); g.hello(2, 2) }, nil},
		{"an overtaken hello takes nothing away", func(g *rig) { g.hello(2, 2, 1); g.hello(2, 1) }, both},
		{"an overtaken hello adds nothing", func(g *rig) { g.hello(2, 2); g.hello(2, 1, 1) }, nil},
		{"an earlier number does not count twice", func(g *rig) { g.hello(2, 1, 1); g.hello(2, 1) }, both},
		{"silent for three ticks", func(g *rig) { g.hello(2, 1, 1); g.ticks(3) }, both},
		{"silent for four", func(g *rig) { g.hello(2, 1, 1); g.ticks(4) }, nil},
		{"a hello in between", func(g *rig) { g.hello(2, 1, 1); g.ticks(3); g.hello(2, 2, 1); g.ticks(3) }, both},
		{"an overtaken hello does not count as heard", func(g *rig) { g.hello(2, 2, 1); g.ticks(3); g.hello(2, 1, 1); g.ticks(1) }, nil},
		{"after giving up, any number is new", func(g *rig) { g.hello(2, 9, 1); g.ticks(4); g.hello(2, 1, 1) }, both},
		{"link down", func(g *rig) { g.hello(2, 1, 1); g.link(mesh.NeighbourDown, 2) }, nil},
		{"another link down", func(g *rig) { g.hello(2, 1, 1); g.link(mesh.NeighbourDown, 3) }, both},
		{"heard over a link that is down in the other direction", func(g *rig) { g.link(mesh.NeighbourDown, 2); g.hello(2, 1, 1) }, nil},
		{"link up again, not heard yet", func(g *rig) { g.hello(2, 1, 1); g.link(mesh.NeighbourDown, 2); g.link(mesh.NeighbourUp, 2) }, nil},
		{"link up again and heard", func(g *rig) {
			g.hello(2, 1, 1)
			g.link(mesh.NeighbourDown, 2)
			g.link(mesh.NeighbourUp, 2)
			g.hello(2, 2, 1)
		}, both},
		{"a change of a link to no neighbour", func(g *rig) { g.hello(2, 1, 1); g.link(mesh.NeighbourDown, 4); g.link(mesh.NeighbourUp, 4) }, both},
		{"a link that leads one way", func(g *rig) { g.hello(4, 1, 1) }, nil},
		{"blocked before", func(g *rig) { g.gate = nodetest.Blocked{2}; g.hello(2, 1, 1) }, nil},
		{"blocked after", func(g *rig) { g.hello(2, 1, 1); g.gate = nodetest.Blocked{2}; g.ticks(1) }, nil},
		{"blocked, and not missed any more", func(g *rig) { g.hello(2, 1, 1); g.gate = nodetest.Blocked{2}; g.ticks(1); g.gate = nil; g.ticks(1) }, both},
		{"another blocked", func(g *rig) { g.hello(2, 1, 1); g.gate = nodetest.Blocked{3, 4}; g.ticks(1) }, both},
		{"back from a crash", func(g *rig) { g.hello(2, 1, 1); g.start(2) }, nil},
		{"back from a crash and heard again", func(g *rig) { g.hello(2, 1, 1); g.start(2); g.hello(2, 2, 1) }, both},
		{"back from a crash, that link down", func(g *rig) { g.start(2); g.link(mesh.NeighbourDown, 2); g.hello(2, 2, 1) }, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := NewLinkState(rigConfig())
			g := newRig(t, l)
			g.start(1)
			c.story(g)
			var got []sim.NodeID
			for _, link := range l.links {
				if link.adjacent {
					got = append(got, link.to)
				}
			}
			assert.Equal(t, c.want, got)
			assert.Equal(t, c.want, append([]sim.NodeID(nil), l.adjacentExcept(3)...), "the receivers")
		})
	}
}

// TestDeadInterval checks that a neighbour is given up exactly four intervals after its
// last hello, wherever the ticks fall, and that a clock that jumps shifts that little.
func TestDeadInterval(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name              string
		first, next, jump time.Duration // until the first tick; between ticks; of the clock
		want              time.Duration
	}{
		{"early ticks", 0, 90 * ms, 0, 400 * ms},
		{"late ticks", 110 * ms, 110 * ms, 0, 400 * ms},
		{"between ticks", 37 * ms, 100 * ms, 0, 400 * ms},
		{"the clock is set back", 50 * ms, 100 * ms, -time.Hour, 470 * ms},
		{"the clock is set forward", 50 * ms, 100 * ms, time.Hour, 320 * ms},
	} {
		t.Run(c.name, func(t *testing.T) {
			l, d := NewLinkState(rigConfig()), NewDistanceVector(rigConfig(), &mesh.StableStorage{})
			for p, table := range map[mesh.Protocol]*neighbourTable{l: &l.neighbourTable, d: &d.neighbourTable} {
				g := newRig(t, p)
				g.wait(2 * time.Hour)
				g.start(1)
				g.hello(3, 1, 1)
				g.at = g.at.Add(c.jump)
				var silence time.Duration
				for tick := c.first; table.links[1].adjacent && silence < time.Second; silence += ms {
					if silence == tick {
						g.step(mesh.Input{Kind: mesh.Timer, Tag: tagTick})
						tick += c.next
					}
					g.wait(ms)
				}
				assert.Equal(t, c.want, silence, "%T", p)
			}
		})
	}
}

func TestDefaultDeadIntervalIsTenHellos(t *testing.T) {
	c := rigConfig()
	c.Dead = 0
	l := NewLinkState(c)
	g := newRig(t, l)
	g.start(1)
	g.hello(3, 1, 1)
	g.ticks(9)
	assert.True(t, l.links[1].adjacent)
	g.ticks(1)
	assert.False(t, l.links[1].adjacent)
}

// TestHellos checks when a node sends hellos, to whom, and what they contain.
func TestHellos(t *testing.T) {
	for _, c := range []struct {
		name  string
		story func(*rig)
		want  []string
	}{
		{"at its start", func(g *rig) { g.start(1) }, []string{`n002 n003 n005 {"heard":[],"seqno":4294967297,"sum":"00000000"}`}},
		{"at each tick", func(g *rig) { g.ticks(2) }, []string{`n002 n003 n005 {"heard":[],"seqno":1}`, `n002 n003 n005 {"heard":[],"seqno":2}`}},
		{"at once to a new neighbour, listing those that are heard", func(g *rig) { g.hello(3, 1); g.hello(2, 1, 1) },
			[]string{`n003 {"heard":["n003"],"seqno":1}`, `n002 {"heard":["n002","n003"],"seqno":2}`}},
		{"only once", func(g *rig) { g.hello(3, 1); g.resetLog(); g.hello(3, 2, 1) }, nil},
		{"again after it was given up", func(g *rig) { g.hello(3, 1); g.ticks(4); g.resetLog(); g.hello(3, 2) }, []string{`n003 {"heard":["n003"],"seqno":6}`}},
		{"not over a link that is down", func(g *rig) { g.link(mesh.NeighbourDown, 3); g.hello(3, 1); g.ticks(1) }, []string{`n002 n005 {"heard":["n003"],"seqno":2}`}},
		{"at once when a link comes up", func(g *rig) { g.link(mesh.NeighbourDown, 3); g.link(mesh.NeighbourUp, 3) }, []string{`n003 {"heard":[],"seqno":1,"sum":"00000000"}`}},
		{"nobody after a change of a link to no neighbour", func(g *rig) { g.link(mesh.NeighbourUp, 4); g.hello(4, 1) }, nil},
		{"no blocked neighbour", func(g *rig) { g.gate = nodetest.Blocked{3}; g.hello(3, 1); g.ticks(1) }, []string{`n002 n005 {"heard":[],"seqno":1}`}},
		{"no blocked neighbour when a link comes up", func(g *rig) { g.gate = nodetest.Blocked{3}; g.link(mesh.NeighbourUp, 3) }, nil},
		{"nobody at all", func(g *rig) { g.gate = nodetest.Blocked{2, 3, 5}; g.ticks(1) }, nil},
		{"after a crash, a number above all earlier ones", func(g *rig) { g.start(1); g.resetLog(); g.start(2) }, []string{`n002 n003 n005 {"heard":[],"seqno":8589934593,"sum":"00000000"}`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newRig(t, NewLinkState(rigConfig()))
			c.story(g)
			assert.Equal(t, c.want, g.messagesOf(typeHello))
		})
	}
}

// TestTicksAreJittered checks that ticks are a hello interval ± 10 % apart, uniformly
// distributed.
func TestTicksAreJittered(t *testing.T) {
	g := newRig(t, NewDistanceVector(rigConfig(), &mesh.StableStorage{}))
	g.ticks(1000)
	require.Len(t, g.wakes, 1000)
	least, most, sum := time.Hour, time.Duration(0), time.Duration(0)
	for _, w := range g.wakes {
		require.EqualValues(t, tagTick, w.Tag)
		least, most, sum = min(least, w.After), max(most, w.After), sum+w.After
	}
	assert.InDelta(t, 90*time.Millisecond, least, 2e5)
	assert.InDelta(t, 110*time.Millisecond, most, 2e5)
	assert.GreaterOrEqual(t, least, 90*time.Millisecond)
	assert.LessOrEqual(t, most, 110*time.Millisecond)
	const deviation = 20e6 / 3.46 / 31.6 // of the mean of 1000 even draws from 20 ms
	assert.InDelta(t, 100*time.Millisecond, sum/1000, 4*deviation)
}

func TestRoutingConfigIsChecked(t *testing.T) {
	for _, spoil := range []func(*Config){
		func(c *Config) { c.Hello = 0 },
		func(c *Config) { c.Advertise = c.Hello - 1 },
	} {
		c := rigConfig()
		spoil(&c)
		assert.Panics(t, func() { NewLinkState(c) })
		assert.Panics(t, func() { NewDistanceVector(c, &mesh.StableStorage{}) })
	}
}
