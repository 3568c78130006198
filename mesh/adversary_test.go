package mesh

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testmem"
	"meshsim/trace"
)

// newAdversaryNode returns node 1 of 4, with the neighbours 0, 2 and 3 and flooding.
func newAdversaryNode(t *testing.T, corrupt func(*Router) Node) (Node, Config) {
	conf := config(t, 1, 4, 0, 2, 3)
	conf.Policy = Flood{}
	conf.Author = NewAuthor(conf.Identity, sim.Seed(1).Stream("envelope/id"), keysOf(4))
	return corrupt(newRouter(t, conf)), conf
}

// transitEnvelope returns an envelope from node 0 that passes through node 1.
func transitEnvelope(n uint64, to sim.NodeID) Input {
	e := &Envelope{ID: idOf(n), Type: "MESSAGE", Origin: 0, Destination: to, Hops: []sim.NodeID{1}, Key: sim.Key{N: n}}
	identity(4, 0).Sign(e)
	return Input{Kind: Arrive, Envelope: e, From: 0}
}

func actsOf(n Node, now clock.Time, in Input) []Act {
	var out Outbox
	n.Step(now, &in, &out)
	return out.Acts
}

func blackhole(r *Router) Node {
	return NewBlackhole(r, Span{From: clock.Time(clock.Second), To: clock.Time(2 * clock.Second)}, sim.One, sim.Stream{})
}

// TestBlackhole checks that a blackhole discards what it should forward while it is
// active, and nothing else.
func TestBlackhole(t *testing.T) {
	const within = clock.Time(1500 * time.Millisecond)
	own := transitEnvelope(1, 2)
	own.Envelope.Origin = 1
	identity(4, 1).Sign(own.Envelope)
	control := transitEnvelope(1, sim.Everyone)
	control.Envelope.Control = true
	identity(4, 0).Sign(control.Envelope)
	submitted := Input{Kind: Submit, Envelope: &Envelope{ID: idOf(9), Origin: 1, Destination: 2}}
	type row struct {
		kind    ActKind
		reason  trace.Reason
		misdeed trace.AttackAction
	}
	for _, c := range []struct {
		name string
		now  clock.Time
		in   Input
		want []row
	}{
		{"before", clock.Time(clock.Second) - 1, transitEnvelope(1, 2), []row{{kind: ActSend}}},
		{"from then on", clock.Time(clock.Second), transitEnvelope(1, 2), []row{{kind: ActDrop, reason: trace.Adversary}}},
		{"at the end", clock.Time(2 * clock.Second), transitEnvelope(1, 2), []row{{kind: ActSend}}},
		{"for itself", within, transitEnvelope(1, 1), []row{{kind: ActDeliver}}},
		{"broadcast", within, transitEnvelope(1, sim.Everyone), []row{{kind: ActDeliver, misdeed: trace.Withheld}}},
		{"control", within, control, []row{{kind: ActDeliver}}},
		{"its own message, returned", within, own, []row{{kind: ActSend}}},
		{"its own", within, submitted, []row{{kind: ActSend}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			node, _ := newAdversaryNode(t, blackhole)
			var got []row
			for _, a := range actsOf(node, c.now, c.in) {
				got = append(got, row{a.Kind, a.Reason, a.Misdeed})
			}
			assert.Equal(t, c.want, got)
		})
	}
}

// TestBlackholeWithholdsRefusedBroadcast checks that a broadcast is withheld even if
// the handler of its type refused it.
func TestBlackholeWithholdsRefusedBroadcast(t *testing.T) {
	node, _ := newAdversaryNode(t, blackhole)
	in := transitEnvelope(1, sim.Everyone)
	in.Envelope.Type = "HCP_HELLO"
	identity(4, 0).Sign(in.Envelope)
	acts := actsOf(node, clock.Time(clock.Second), in)
	require.Len(t, acts, 1)
	assert.Equal(t, Act{Kind: ActDrop, Envelope: in.Envelope, Reason: trace.UnknownType, Misdeed: trace.Withheld, Suppressed: trace.Adversary}, acts[0])
}

// TestTampererBreaksTheSignature checks that an altered copy keeps id and size, and
// that no node accepts it.
func TestTampererBreaksTheSignature(t *testing.T) {
	node, conf := newAdversaryNode(t, func(r *Router) Node {
		return NewTamperer(r, Span{From: 0, To: clock.Never}, sim.One, sim.Stream{})
	})
	for n, to := range map[uint64]sim.NodeID{1: 2, 2: sim.Everyone} {
		in := transitEnvelope(n, to)
		acts := actsOf(node, 0, in)
		sent := acts[len(acts)-1]
		assert.Equal(t, []sim.NodeID{2, 3}, sent.To)
		assert.Equal(t, trace.Altered, sent.Misdeed)
		assert.False(t, conf.Keyring.Verify(sent.Envelope))
		assert.Equal(t, idOf(n), sent.Envelope.ID)
	}
}

// TestDelayerKeepsCopiesApart checks that held copies don't mix, in whatever order they
// are released, and that a start discards them.
func TestDelayerKeepsCopiesApart(t *testing.T) {
	const by = time.Second
	node, _ := newAdversaryNode(t, func(r *Router) Node { return NewDelayer(r, Span{From: 0, To: clock.Never}, by) })
	var tags []uint64
	for n := range uint64(3) {
		acts := actsOf(node, clock.Time(n), transitEnvelope(n, 2))
		require.Len(t, acts, 1)
		require.Equal(t, Act{Kind: ActWake, After: by, Tag: acts[0].Tag}, acts[0])
		tags = append(tags, acts[0].Tag)
	}
	for _, n := range []uint64{1, 0, 2} {
		acts := actsOf(node, clock.Time(10), Input{Kind: Timer, Tag: tags[n]})
		require.Len(t, acts, 1)
		assert.Equal(t, idOf(n), acts[0].Envelope.ID)
		assert.Equal(t, time.Duration(10-n), acts[0].Kept)
		assert.Equal(t, []sim.NodeID{2, 3}, acts[0].To, "not back to where it came from")
	}
	first := actsOf(node, 0, transitEnvelope(7, 2))[0].Tag
	actsOf(node, 0, Input{Kind: Start, Tag: 2})
	again := map[uint64]bool{}
	for n := range uint64(6) {
		again[actsOf(node, 0, transitEnvelope(10+n, 2))[0].Tag] = true
	}
	assert.Len(t, again, 6, "each has a place of its own")
	assert.True(t, again[first], "the places of copies lost in the crash are reused")
}

func TestAdversariesDoNotAllocate(t *testing.T) {
	for name, corrupt := range map[string]func(*Router) Node{
		"blackhole": func(r *Router) Node { return NewBlackhole(r, Span{From: 0, To: clock.Never}, sim.One/2, sim.Stream{}) },
		"tamper":    func(r *Router) Node { return NewTamperer(r, Span{From: 0, To: clock.Never}, sim.One/2, sim.Stream{}) },
		"delay":     func(r *Router) Node { return NewDelayer(r, Span{From: 0, To: clock.Never}, time.Second) },
		"flood":     func(r *Router) Node { return NewFlooder(r, Span{From: 0, To: clock.Never}, 1e9) },
	} {
		t.Run(name, func(t *testing.T) {
			conf := config(t, 1, 4, 0, 2, 3)
			conf.Policy, conf.SeenMax = Flood{}, 1
			conf.Author = NewAuthor(conf.Identity, sim.Seed(1).Stream("envelope/id"), keysOf(4))
			node := corrupt(newRouter(t, conf))
			passed := []Input{transitEnvelope(1, sim.Everyone), transitEnvelope(2, 2), transitEnvelope(3, 2)}
			created := passed[0].Envelope.Created
			var out Outbox
			var now clock.Time
			timer := Input{Kind: Timer}
			round := func() {
				for i := range passed {
					out.Reset()
					passed[i].Envelope.Created = created // which may have been altered
					node.Step(now, &passed[i], &out)
					if last := out.Acts[len(out.Acts)-1]; last.Kind == ActWake {
						timer.Tag = last.Tag
						out.Reset()
						node.Step(now, &timer, &out)
					}
				}
				if _, floods := node.(*Flooder); floods {
					now, timer.Tag = now.Add(time.Second), adversaryTag
					out.Reset()
					node.Step(now, &timer, &out)
					require.Equal(t, ActSend, out.Acts[0].Kind)
				}
			}
			for range 10 {
				round()
			}
			assert.Zero(t, testmem.AllocsPerRun(100, round))
		})
	}
}

// TestLiarCitesSourceAsHighTier checks that a liar rates the source of a lie high, and
// otherwise uses the tier in its table.
func TestLiarCitesSourceAsHighTier(t *testing.T) {
	lies := &liar{Span{From: 10, To: 20}, honestResponder{}, []bool{true, false}}
	for _, c := range []struct {
		now  clock.Time
		fact int
		want Tier
	}{{9, 0, TierLow}, {10, 0, TierHigh}, {10, 1, TierLow}, {20, 0, TierLow}} {
		assert.Equal(t, c.want, lies.Vouches(&Context{Now: c.now}, c.fact, TierLow), "fact %d at %v", c.fact, c.now)
	}
	both := &equivocator{inner: lies}
	assert.Equal(t, TierHigh, both.Vouches(&Context{Now: 10}, 0, TierLow), "the rating is that of the wrapped liar")
}
