package oracle

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/sim"
	"meshsim/trace"
)

// reindex makes the index again, after a test has doctored the events. Envelopes keep their
// numbers, and so their payloads.
func (r *record) reindex() {
	r.index.briefs, r.index.byTopic, r.index.present = nil, nil, 0
	for i := range r.Events {
		r.addToIndex(&r.Events[i])
	}
}

func TestEveryKindIsATopic(t *testing.T) {
	t.Parallel()
	for _, k := range trace.Kinds() {
		assert.NotZero(t, kinds(k)&everyKind, k)
	}
}

// A rule names all topics that it needs: about a run in which a few events are wrong, it says
// the same if it gets every event.
func TestRulesMissNoEvent(t *testing.T) {
	t.Parallel()
	objections := 0
	for seed := range sim.Seed(12) {
		r := closeUpRecord(t, seed)
		for try := range uint64(10) {
			draws := seed.Stream("doctor").Block(sim.Key{N: try}, 0, 0)
			e := &r.Events[sim.Below(draws[0], uint64(len(r.Events)))]
			if e.Kind == trace.EnvelopeDelivered || e.Kind == trace.EnvelopeSent {
				e.Kind = trace.EnvelopeDropped
			} else if !e.Kind.OfEnvelope() {
				e.Kind = trace.HandshakeDeferred // which no rule reads
			}
			for _, rule := range rules {
				if rule.name == "encoding" || rule.name == "misdeeds" { // their topics say what they apply to
					continue
				}
				r.reindex()
				said := rule.broken(r)
				widen(&r.index)
				require.Equal(t, rule.broken(r), said, "%s, seed %d", rule.name, seed)
				if said != nil {
					objections++
				}
			}
		}
	}
	assert.Greater(t, objections, 50)
}

// widen makes every event one about all topics.
func widen(x *eventIndex) {
	x.present = ^topics(0)
	for block := range x.byTopic {
		all := x.byTopic[block].union(everyKind)
		for topic := range x.byTopic[block] {
			x.byTopic[block][topic] = all
		}
	}
}

func TestNumberingIsLikeAMap(t *testing.T) {
	t.Parallel()
	var numbers numbering
	rapid.Check(t, func(t *rapid.T) {
		numbers.reset(rapid.IntRange(0, 20).Draw(t, "room"))
		model := map[uint64]int32{}
		for _, key := range rapid.SliceOf(rapid.OneOf(rapid.Uint64Max(20), rapid.Uint64())).Draw(t, "keys") {
			_, known := model[key]
			if !known {
				model[key] = int32(len(model))
			}
			_, found := numbers.find(key)
			n, isNew := numbers.number(key)
			require.Equal(t, []any{model[key], known, known}, []any{n, found, !isNew})
		}
	})
}
