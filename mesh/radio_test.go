package mesh

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/trace"
)

var heard = Signal{Radio: true, RSSI: -120_000, SNR: -6_000}

// radioConfig is node 1 of 10 with a radio. It reaches 2 and 3 by radio, and 5 by wire.
func radioConfig(t *testing.T, p ForwardingPolicy) Config {
	c := config(t, 1, 10, 2, 3, 5)
	c.Policy = p
	c.Radio = &Radio{AirTime: func(int64) time.Duration { return time.Second }, Wired: []sim.NodeID{5}, Random: sim.Seed(1).Stream("jitter")}
	return c
}

// frame returns the arrival of the n-th envelope of node 9, which node 2 has relayed.
func frame(n uint64, to sim.NodeID) Input {
	e := &Envelope{ID: idOf(n), Key: sim.Key{N: n}, Type: "MESSAGE", Origin: 9, Destination: to, Hops: []sim.NodeID{2, 1}}
	identity(10, 9).Sign(e)
	return Input{Kind: Arrive, Envelope: e, From: 2, Signal: heard}
}

func lastAct(node Node, in Input) Act {
	var out Outbox
	node.Step(0, &in, &out)
	return out.Acts[len(out.Acts)-1]
}

// canceller radiates everything with the SNR as its window, and cancels at each duplicate.
type canceller struct{ Flood }

func (canceller) Radiates(v View, _ *Envelope, _ sim.NodeID) (Air, bool) {
	return Air{Window: int(-v.Signal().SNR)}, true
}
func (canceller) Cancels(View, *Envelope, sim.NodeID) bool { return true }

func TestWhichPoliciesRadiate(t *testing.T) {
	for name, c := range map[string]struct {
		policy ForwardingPolicy
		to     sim.NodeID
		air    *Air
	}{
		"flood":                    {Flood{}, 7, &Air{}},
		"gossip":                   {Flood{Fanout: 1}, sim.Everyone, nil},
		"single path":              {Direct(), 3, nil},
		"broadcast, single path":   {Direct(), sim.Everyone, &Air{}},
		"policy that embeds Flood": {struct{ Flood }{}, 7, nil},
		"radiating policy":         {canceller{}, 7, &Air{Window: 6000}},
	} {
		send := lastAct(newRouter(t, radioConfig(t, c.policy)), frame(1, c.to))
		assert.Equal(t, ActSend, send.Kind, name)
		assert.Equal(t, c.air, send.Air, name)
	}

	c := radioConfig(t, Flood{})
	c.MaxHops = 2
	assert.Equal(t, []act{dropped(trace.HopLimit)}, step(newRouter(t, c), frame(1, 7)))
}

func TestOnlyAGenuineDuplicateCancels(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(in *Input, gate *blocked)
		cancels bool
	}{
		"genuine":          {func(*Input, *blocked) {}, true},
		"altered":          {func(in *Input, _ *blocked) { in.Envelope.Created++ }, false},
		"blocked relay":    {func(_ *Input, gate *blocked) { *gate = blocked{2} }, false},
		"blocked origin":   {func(_ *Input, gate *blocked) { *gate = blocked{9} }, false},
		"over a wire":      {func(in *Input, _ *blocked) { in.From, in.Signal = 5, Signal{} }, false},
		"another envelope": {func(in *Input, _ *blocked) { *in = frame(2, 7) }, false},
	} {
		cfg, gate := radioConfig(t, canceller{}), new(blocked)
		cfg.Gate = gate
		r := newRouter(t, cfg)
		require.Equal(t, ActSend, lastAct(r, frame(1, 7)).Kind)
		again := frame(1, 7)
		c.change(&again, gate)
		last := lastAct(r, again)
		assert.Equal(t, c.cancels, last.Kind == ActCancel && last.Envelope.ID == idOf(1), name)
	}
}

func TestJitterIsUniformAndOnlyDelaysRelays(t *testing.T) {
	c := radioConfig(t, Flood{})
	c.Radio.Jitter = 2.5e9
	r := newRouter(t, c)
	var fifths [5]int
	for n := range uint64(500) {
		fifths[lastAct(r, frame(n, 7)).Air.Delay/(500*time.Millisecond)]++
	}
	for _, n := range fifths {
		assert.InDelta(t, 100, n, 30)
	}
	own := Input{Kind: Submit, From: sim.NoNode, Envelope: &Envelope{ID: idOf(500), Origin: 1, Destination: 7}}
	assert.Equal(t, &Air{}, lastAct(r, own).Air)
}

func TestDelayerRelaysByTheOriginalSignal(t *testing.T) {
	a := NewDelayer(newRouter(t, radioConfig(t, canceller{})), Span{To: 1}, time.Second)
	wake := lastAct(a, frame(1, 7))
	assert.Equal(t, &Air{Window: 6000}, lastAct(a, Input{Kind: Timer, Tag: wake.Tag}).Air)
}

func TestInvalidAirPanics(t *testing.T) {
	for _, air := range []Air{{Offset: -1}, {Window: maxAirSlots + 1}, {Repeats: -1}, {Repeats: 256}, {Delay: -1}, {RepeatAfter: maxAirWait + 1}} {
		assert.Panics(t, func() { new(Outbox).Radiate(new(Envelope), air) }, "%+v", air)
	}
}
