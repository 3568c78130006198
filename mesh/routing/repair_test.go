package routing

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
)

func TestAdvertsAreRepeatedUntilChecksumsAgree(t *testing.T) {
	for _, c := range []struct {
		name             string
		agrees, restarts uint64 // the tick from which the neighbour's hellos show it
		radio            *mesh.Radio
		want             []uint64
	}{
		{"nothing was lost", 0, 999, nil, nil},
		{"repaired", 5, 999, nil, []uint64{2, 4}},
		{"never repaired", 999, 999, nil, []uint64{2, 4, 6, 8, 12, 16, 24, 32, 48, 64, 96, 128, 160}},
		{"a restart ends the back-off", 22, 18, nil, []uint64{2, 4, 6, 8, 12, 16, 19, 21}},
		{"not by radio", 999, 999, &mesh.Radio{AirTime: func(int64) time.Duration { return 0 }}, nil},
	} {
		l := NewLinkState(rigConfig())
		g := newRig(t, l, func(cfg *mesh.Config) { cfg.Radio = c.radio })
		g.start(1)
		g.advert(3, 7, 4, 0, 8)
		g.makeAdjacent(2)
		var got []uint64
		for tick := uint64(1); tick <= 160; tick++ {
			hello := &helloPayload{names: l.Names, heard: []sim.NodeID{1}, seqno: 1 + tick, sum: checksum{used: true}}
			if tick >= c.agrees {
				hello.sum = l.sum
			}
			if tick >= c.restarts {
				hello.seqno += 1 << 32
			}
			payload.Finish(hello, nil)
			g.resetLog()
			g.receive(2, typeHello, hello)
			g.ticks(1)
			if slices.ContainsFunc(g.messages, func(m string) bool { return strings.Contains(m, `"origin":"n007"`) }) {
				got = append(got, tick)
			}
		}
		assert.Equal(t, c.want, got, c.name)
	}
}

func TestResendsWaitWhileTheNeighbourMakesProgress(t *testing.T) {
	c := rigConfig()
	l := NewLinkState(c)
	g := newRig(t, l)
	g.start(1)
	g.advert(3, 7, 4, 0, 8)
	g.makeAdjacent(2)
	var got []uint32
	for tick := uint32(1); tick <= 24; tick++ {
		hello := &helloPayload{names: l.Names, heard: []sim.NodeID{1}, seqno: uint64(1 + tick), sum: checksum{min(tick, 8), true}}
		payload.Finish(hello, nil)
		g.resetLog()
		if tick != 16 { // silence is no sign that the neighbour is stuck
			g.receive(2, typeHello, hello)
		}
		g.ticks(1)
		if slices.ContainsFunc(g.messages, func(m string) bool { return strings.Contains(m, `"origin":"n007"`) }) {
			got = append(got, tick)
		}
	}
	assert.Equal(t, []uint32{9, 12, 17, 24}, got)
}

func TestRequestsAndRetractionsAreRepeated(t *testing.T) {
	g := newRig(t, NewDistanceVector(rigConfig(), &mesh.StableStorage{}))
	g.start(1)
	g.makeAdjacent(2, 3)
	g.vector(2, vectorTo(7, 1, 10))
	g.request(3, 7, 2)
	g.resetLog()
	g.keepAdjacent(30, 2, 3) // routes never expire
	g.vector(2, vectorTo(7, 2, 10))
	g.keepAdjacent(5, 2, 3)
	assert.Equal(t, slices.Repeat([]string{`n002 {"destination":"n007","seqno":2}`}, 30), g.messagesOf(typeSeqnoRequest))

	g.start(2)
	g.makeAdjacent(3)
	g.keepAdjacent(2*rigRefresh, 3)
	const table = `n003 {"routes":[{"destination":"n001","metric_ns":0,"seqno":1},{"destination":"n007","seqno":0}]}`
	assert.Equal(t, []string{table, table}, g.messagesOf(typeDistanceVector))
}

// The second hello arrives just after the dead timer was set. With a short interval, that timer
// fires when the neighbour is suspected again.
func TestConfiguredDeadInterval(t *testing.T) {
	const ms = time.Millisecond
	for _, dead := range []time.Duration{200 * ms, 220 * ms, 330 * ms, 1000 * ms, 5050 * ms} {
		c := rigConfig()
		c.Dead = dead
		l := NewLinkState(c)
		g := newRig(t, l)
		g.start(1)
		g.hello(2, 1, 1)
		g.step(mesh.Input{Kind: mesh.Timer, Tag: tagTick})
		for len(g.dead) == 0 {
			g.ticks(1)
		}
		g.wait(10 * ms)
		g.hello(2, 2, 1)
		var silence time.Duration
		for ; l.links[0].adjacent && silence < 2*dead; silence += 10 * ms {
			if silence%rigHello == 90*ms {
				g.step(mesh.Input{Kind: mesh.Timer, Tag: tagTick})
			}
			g.wait(10 * ms)
		}
		assert.Equal(t, dead, silence)
	}
}
