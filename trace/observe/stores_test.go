package observe

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

func (m envelopeEvents) stored(node sim.NodeID, copies int32) trace.Event {
	return trace.Event{Kind: trace.StorePut, Node: node, Peer: sim.NoNode, Payload: trace.Payload{ID: trace.EnvelopeID{15: m.id}, Copies: copies}}
}

// refusedFrom returns the event that a node drops a packet that has just arrived.
func (m envelopeEvents) refusedFrom(r trace.Reason, path ...sim.NodeID) trace.Event {
	e := m.refused(r, 0, path...)
	e.Peer = path[len(path)-2]
	return e
}

// created returns the events of a new message that enters its origin's store.
func (m envelopeEvents) created(copies int32) []trace.Event {
	return []trace.Event{m.sent(0), m.stored(m.from, copies)}
}

// given returns the events of a holder sending a copy over the last link of a path.
func (m envelopeEvents) given(path ...sim.NodeID) []trace.Event {
	return []trace.Event{m.injected(1, path[:len(path)-1]...), m.transmitted(0, path...)}
}

// followStores passes events to a checker; event i happens at 10·(i + 1). Node delta is an adversary.
func followStores(c StoreConfig, size StoreSize, warmUp clock.Time, story []trace.Event) (trace.Invariant, trace.StoreSummary) {
	c.Sizes = slices.Repeat([]StoreSize{size}, len(fourNames))
	o := observe(8, MetricsConfig{Stores: &c, From: warmUp, To: clock.Never, Dishonest: []sim.NodeID{delta}})
	m := o.Metrics
	s := NewStores(m, fourNames)
	for i, e := range story {
		e.Seq, e.T = uint64(i+1), clock.Time(10*(i+1))
		if e.Kind == trace.EnvelopeSent || e.Kind == trace.EnvelopeDelivered { // for the traffic metrics
			o.Observers.Emit(&e)
		}
		s.Emit(&e)
	}
	return s.Result(), *m.Summary().Store
}

func TestStoreInvariant(t *testing.T) {
	a, b := envelopeEvents{1, alfa, charlie, "f"}, envelopeEvents{2, alfa, charlie, "f"}
	type events = []trace.Event
	all := slices.Concat[events]
	roomy, one := StoreSize{math.MaxInt64, math.MaxInt64}, StoreSize{1, math.MaxInt64}
	spray := StoreConfig{Copies: 5}
	delivery := all(a.given(alfa, charlie), events{a.delivered(0, alfa, charlie)})
	atBravo := all(a.created(1), a.given(alfa, bravo), events{a.stored(bravo, 1)})
	other := envelopeEvents{3, bravo, charlie, "f"}
	var others events
	for i := range byte(8) {
		others = append(others, envelopeEvents{10 + i, alfa, charlie, "f"}.delivered(0, alfa, charlie))
	}
	for name, c := range map[string]struct {
		config StoreConfig
		size   StoreSize
		story  events
		want   string
	}{
		"too many messages": {StoreConfig{}, one, all(a.created(1), b.created(1)), "alfa stores 2 messages; the limit is 1"},
		"room was made":     {StoreConfig{}, one, all(a.created(1), events{b.sent(0), a.refused(trace.BufferFull, 0, alfa), b.stored(alfa, 1)}), ""},
		"a refused packet makes no room": {StoreConfig{}, one,
			all(atBravo, a.given(alfa, bravo), events{a.refusedFrom(trace.Expired, alfa, bravo)}, other.created(1)), "bravo stores 2 messages"},
		"a dropped stored copy does": {StoreConfig{}, one, all(atBravo, events{a.refused(trace.Expired, 0, alfa, bravo)}, other.created(1)), ""},
		"a holder keeps its copy":    {StoreConfig{}, one, all(a.created(1), delivery, b.created(1)), "alfa stores 2 messages"},
		"unless the message moves":   {StoreConfig{}, one, all(a.created(1), events{a.stored(alfa, 0)}, delivery, b.created(1)), ""},
		"too many bytes":             {StoreConfig{}, StoreSize{9, 199}, all(a.created(1), b.created(1)), "alfa stores 200 bytes; the limit is 199"},
		"exactly full":               {StoreConfig{}, StoreSize{2, 200}, all(a.created(1), b.created(1)), ""},

		"expired":         {StoreConfig{Lifetime: 19}, roomy, all(a.created(1), delivery), "at the age of 20ns; the lifetime is 19ns"},
		"just in time":    {StoreConfig{Lifetime: 20}, roomy, all(a.created(1), delivery), ""},
		"by an adversary": {StoreConfig{Lifetime: 20}, roomy, all(a.created(1), a.given(alfa, delta), a.given(alfa, delta, bravo)), ""},

		"delivered twice":             {StoreConfig{}, roomy, all(a.created(1), delivery, delivery), "charlie receives envelope"},
		"again after 7 others":        {StoreConfig{}, roomy, all(a.created(1), delivery, others[:7], delivery), "charlie receives envelope"},
		"again after seen_max others": {StoreConfig{}, roomy, all(a.created(1), delivery, others, delivery), ""},
		"again after a last copy":     {StoreConfig{}, roomy, all(a.created(1), delivery, others[:7], events{b.stored(charlie, 0)}, delivery), ""},
		"again after a restart":       {StoreConfig{}, roomy, all(a.created(1), delivery, events{restart(charlie, trace.LoseNothing)}, delivery), "charlie receives envelope"},
		"again after a state loss":    {StoreConfig{}, roomy, all(a.created(1), delivery, events{restart(charlie, trace.LoseState)}, delivery), ""},

		"too many copies at the origin": {spray, roomy, a.created(6), "brings its copies to 6; the limit is 5"},
		"both halves rounded up":        {spray, roomy, all(a.created(5), events{a.stored(alfa, 3)}, a.given(alfa, bravo), events{a.stored(bravo, 3)}), "brings its copies to 6"},
		"halved":                        {spray, roomy, all(a.created(5), events{a.stored(alfa, 3)}, a.given(alfa, bravo), events{a.stored(bravo, 2)}), ""},
		"the last copy is given away":   {StoreConfig{Copies: 1}, roomy, atBravo, "brings its copies to 2"},
		"replayed copies":               {spray, roomy, all(a.created(5), a.given(alfa, delta), a.given(alfa, delta, bravo), events{a.stored(bravo, 5)}), ""},
	} {
		got, _ := followStores(c.config, c.size, 0, c.story)
		assert.Positive(t, got.Evaluations, name)
		assert.Equal(t, c.want == "", got.Violations == 0, "%s: %s", name, got.Detail)
		assert.Contains(t, got.Detail, c.want, name)
	}
}

func TestStoreMetrics(t *testing.T) {
	a, b := envelopeEvents{1, alfa, charlie, "f"}, envelopeEvents{2, alfa, charlie, "f"}
	story := slices.Concat(a.created(1), b.created(1),
		a.given(alfa, bravo), []trace.Event{a.stored(bravo, 1), b.refused(trace.Expired, 0, alfa)}, // until 80
		a.given(alfa, charlie), []trace.Event{a.lost(0, alfa, charlie)},
		a.given(alfa, bravo, charlie), []trace.Event{a.delivered(0, alfa, bravo, charlie)})
	size := StoreSize{9, 999}
	_, got := followStores(StoreConfig{}, size, 0, story)
	assert.Equal(t, trace.StoreSummary{Transfers: 2, TransfersPerMessage: 1, OverheadRatio: 1, Held: 2, Peak: 2, PeakBytes: 200}, got)
	_, got = followStores(StoreConfig{}, size, 90, story)
	assert.Equal(t, trace.StoreSummary{Held: 2, Peak: 1, PeakBytes: 100}, got, "messages of the warm-up don't count")
	assert.Nil(t, observe(8, MetricsConfig{}).Metrics.Summary().Store)
}
