package dtn

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

func TestHistoryForgetsTheOldestAdditions(t *testing.T) {
	a, b, c := trace.EnvelopeID{1}, trace.EnvelopeID{2}, trace.EnvelopeID{3}
	h := newHistory(3)
	for _, id := range []trace.EnvelopeID{a, b, a, c} {
		h.add(id)
	}
	assert.True(t, h.has(a), "its second addition counts")
	assert.True(t, h.addedAfter(1, b))
	assert.False(t, h.addedAfter(2, b))
	h.add(c)
	assert.False(t, h.has(b))
	h.forgetUpTo(5)
	assert.Empty(t, h.latest)
}

func TestPredictabilities(t *testing.T) {
	const self, b, c = 0, 1, 2
	percent := func(n sim.Ratio) sim.Ratio { return n * (sim.One / 100) }
	p := NewProphet(Config{Self: self}, Prophet{
		First: percent(50), Encounter: percent(70), Threshold: percent(10), Delta: percent(1), Beta: percent(90), Gamma: percent(50),
		Unit: time.Minute, Typical: 2 * time.Minute,
	}).strategy.(*exchange).prophet
	at := func(minutes clock.Time) clock.Time { return minutes * clock.Time(time.Minute) }
	meet := func(now clock.Time) float64 {
		p.age(now)
		p.meet(now, b)
		return fraction(p.of(now, b))
	}
	assert.InDelta(t, 0.5, meet(0), 1e-8, "first")
	p.learn(b, []prediction{{destination: self, value: 0.9}, {destination: c, value: 0.4}})
	p.learn(b, []prediction{{destination: c, value: 0.1}})
	assert.InDelta(t, 0.5*0.4*0.9/2, fraction(p.of(at(1), c)), 1e-8, "the greatest transitive value, aged")
	assert.Zero(t, p.of(0, self))
	assert.InDelta(t, 0.25+(0.99-0.25)*0.7/2, meet(at(1)), 1e-8, "after half the typical time")
	assert.InDelta(t, 0.5, meet(at(4)), 1e-8, "below the threshold")
	assert.InDelta(t, 0.125+(0.99-0.125)*0.7, meet(at(6)), 1e-8, "after the typical time")
}

func TestLearningMergesTables(t *testing.T) {
	p := NewProphet(Config{}, Prophet{Beta: sim.One}).strategy.(*exchange).prophet
	p.table = []prediction{{destination: 2, value: 0.5}, {destination: 3, value: 0.125}, {destination: 5, value: 0.75}}
	p.learn(2, []prediction{
		{destination: 0, value: 1}, {destination: 1, value: 0.5}, {destination: 3, value: 0.5},
		{destination: 4, value: 0.25}, {destination: 5, value: 0.5}, {destination: 6, value: 1},
	})
	assert.Equal(t, []prediction{
		{destination: 1, value: 0.25}, {destination: 2, value: 0.5}, {destination: 3, value: 0.25},
		{destination: 4, value: 0.125}, {destination: 5, value: 0.75}, {destination: 6, value: 0.5},
	}, p.table)
}

func TestPayloadsAreCanonicalJSON(t *testing.T) {
	x := newExchange(Config{Names: []string{"a", `b"`}})
	items := []*item{newItem(&mesh.Envelope{Destination: 1, Size: 5}, 1), newItem(&mesh.Envelope{Destination: sim.Everyone}, 1)}
	for _, it := range items {
		x.summarize(it)
	}
	for _, p := range []*payload{
		{typ: typeOffer, seqno: 1, first: true, restarted: true, epoch: epoch{2, 3}},
		{typ: typeOffer, seqno: 2, offered: items},
		{typ: typeOffer, seqno: 3, offered: items, predicted: []sim.Ratio{0, sim.One}},
		{typ: typeTable, seqno: 4, first: true, table: []prediction{{destination: 1, value: 0.5}}, names: x.config.Names},
		{typ: typeWant, seqno: 5},
		{typ: typeWant, seqno: 6, held: []byte("010"), ids: make([]trace.EnvelopeID, 2)},
		{typ: typeGone},
	} {
		text := p.seal(nil)
		var object map[string]json.RawMessage
		require.NoError(t, json.Unmarshal(text, &object), "%s", text)
		canonical, err := mesh.ParsePayload(text)
		require.NoError(t, err)
		assert.Equal(t, string(canonical), string(text))
		assert.EqualValues(t, len(text), p.Size())
	}
}

func TestBitSet(t *testing.T) {
	var s bitSet
	for _, i := range []int{0, 63, 64, 200} {
		assert.False(t, s.has(i), i)
		s.add(i)
		assert.True(t, s.has(i), i)
	}
	s.remove(64)
	assert.Equal(t, []bool{true, false, false, true}, []bool{s.has(0), s.has(64), s.has(136), s.has(200)})
}
