package netmodel

import (
	"fmt"
	"testing"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// referenceTransmitter remembers every copy, and computes everything anew for each.
type referenceTransmitter struct {
	spec LineSpec
	took []referenceCopy
}

type referenceCopy struct{ start, end, wire int64 }

func (l *referenceTransmitter) take(now, wire int64) (start, end int64, ok bool) {
	if l.spec.Bandwidth == 0 {
		return now, now, true
	}
	start = now
	var copies, bytes int64
	for _, s := range l.took {
		start = max(start, s.end)
		if s.start > now {
			copies, bytes = copies+1, bytes+s.wire
		}
	}
	q := l.spec.Queue
	if start > now && (q.unit == packets && copies+1 > q.limit || q.unit == wireBytes && bytes+wire > q.limit) {
		return 0, 0, false
	}
	end = start + (wire*8_000_000_000+l.spec.Bandwidth-1)/l.spec.Bandwidth
	l.took = append(l.took, referenceCopy{start, end, wire})
	return start, end, true
}

// referenceLink judges a copy from the seed, its key, and everything that the link ever
// took. It follows the documentation of Carry word by word.
type referenceLink struct {
	spec     LinkSpec
	path     string
	uplink   *referenceTransmitter
	line     referenceTransmitter
	taken    int
	arrivals []int64 // of copies that arrive
	drops    int64
}

func (w *referenceLink) draw(what string, k sim.Key, copy uint32) uint64 {
	return sim.Seed(42).Stream(w.path+"/"+what).Draw(k, copy)
}

// bursts reports whether the n-th copy taken is lost in a burst, by replaying the chain
// from the start.
func (w *referenceLink) bursts(n int) (lost bool) {
	g, bad := w.spec.BurstLoss, false
	for i := range n + 1 {
		words := sim.Seed(42).Stream(w.path+"/burst_loss").Block(sim.Key{N: uint64(i)}, 0, 0)
		if bad {
			bad = !g.R.Hit(words[0])
		} else {
			bad = g.P.Hit(words[0])
		}
		lost = bad && g.Bad.Hit(words[1]) || !bad && g.Good.Hit(words[1])
	}
	return lost
}

func (w *referenceLink) carry(now, size int64, k sim.Key) Verdict {
	v := Verdict{Fault: NoFault}
	if w.spec.MTU > 0 && size > w.spec.MTU {
		v.Fate = TooLarge
		w.drops++
		return v
	}
	wire := size + w.spec.Header
	start, end, ok := w.uplink.take(now, wire)
	if ok {
		var first int64
		if first, end, ok = w.line.take(end, wire); w.uplink.spec.Bandwidth == 0 {
			start = first
		}
	}
	if !ok {
		v.Fate = QueueFull
		w.drops++
		return v
	}
	burst := w.bursts(w.taken)
	w.taken++
	v.Start, v.Header = clock.Time(start), w.spec.Header
	v.Fate, v.Arrive = w.propagate(end, k, 0, burst)
	if w.spec.Duplicate.Hit(w.draw("duplicate", k, 0)) {
		v.Duplicated = true
		v.DuplicateFate, v.DuplicateArrive = w.propagate(end, k, 1, false)
	}
	return v
}

func (w *referenceLink) propagate(end int64, k sim.Key, copy uint32, burst bool) (fate Outcome, arrive clock.Time) {
	latency := int64(w.spec.Latency.Sample(w.draw("latency", k, copy)))
	if w.spec.Reorder.Hit(w.draw("reorder", k, copy)) {
		latency = 0
	}
	at := end + latency
	if w.spec.FIFO {
		for _, before := range w.arrivals {
			at = max(at, before)
		}
	}
	switch {
	case w.spec.Loss.Hit(w.draw("loss", k, copy)):
		fate = Lost
	case burst:
		fate = BurstLost
	case w.spec.Corrupt.Hit(w.draw("corrupt", k, copy)):
		fate = Corrupted
	}
	if fate == Lost || fate == BurstLost {
		w.drops++
	} else {
		w.arrivals = append(w.arrivals, at)
	}
	return fate, clock.Time(at)
}

// shares draws a probability that is often 0 or 1.
var shares = rapid.OneOf(rapid.SampledFrom([]sim.Ratio{0, 0, sim.One, sim.One / 2}), rapid.Map(rapid.Uint32Range(0, uint32(sim.One)), func(r uint32) sim.Ratio { return sim.Ratio(r) }))

var queues = rapid.Custom(func(t *rapid.T) Queue {
	limit := rapid.Int64Range(0, 4).Draw(t, "limit")
	return rapid.SampledFrom([]Queue{{}, Packets(limit), Bytes(limit * 8)}).Draw(t, "queue")
})

// lineSpecs draws transmitters that are unlimited, or take 1 or 2 ns for a byte.
var lineSpecs = rapid.Custom(func(t *rapid.T) LineSpec {
	rate := rapid.SampledFrom([]int64{0, 8_000_000_000, 4_000_000_000}).Draw(t, "bandwidth")
	return LineSpec{rate, queues.Draw(t, "queue")}
})

func drawLink(t *rapid.T, to sim.NodeID) LinkSpec {
	low := rapid.Int64Range(0, 30).Draw(t, "latency")
	latency, err := Uniform(time.Duration(low), time.Duration(low+rapid.Int64Range(0, 40).Draw(t, "spread")))
	require.NoError(t, err)
	line := lineSpecs.Draw(t, "line")
	return LinkSpec{
		From: 0, To: to, Latency: latency, Loss: shares.Draw(t, "loss"), Corrupt: shares.Draw(t, "corrupt"),
		BurstLoss: GilbertElliott{shares.Draw(t, "p"), shares.Draw(t, "r"), shares.Draw(t, "good"), shares.Draw(t, "bad")},
		Duplicate: shares.Draw(t, "duplicate"), Reorder: shares.Draw(t, "reorder"), FIFO: rapid.Bool().Draw(t, "fifo"),
		Bandwidth: line.Bandwidth, Queue: line.Queue,
		MTU: rapid.SampledFrom([]int64{0, 8}).Draw(t, "mtu"), Header: rapid.Int64Range(0, 3).Draw(t, "header"),
	}
}

// TestLinksAgainstReferenceModel: a node with an uplink and several random links is
// compared with the reference model.
func TestLinksAgainstReferenceModel(t *testing.T) {
	fates := map[Outcome]int{}
	rapid.Check(t, func(t *rapid.T) {
		links := rapid.IntRange(1, 3).Draw(t, "links")
		uplink := &referenceTransmitter{spec: lineSpecs.Draw(t, "uplink")}
		var specs []LinkSpec
		var references []*referenceLink
		for i := range links {
			s := drawLink(t, sim.NodeID(i+1))
			specs = append(specs, s)
			references = append(references, &referenceLink{
				spec: s, path: fmt.Sprintf("link/n00000->n%05d", i+1), uplink: uplink, line: referenceTransmitter{spec: LineSpec{s.Bandwidth, s.Queue}},
			})
		}
		n := network(t, links+1, specs...)
		require.NoError(t, n.Share(0, uplink.spec, LineSpec{}))
		now := int64(0)
		for i := range rapid.IntRange(1, 40).Draw(t, "copies") {
			now += rapid.Int64Range(0, 8).Draw(t, "gap")
			size := rapid.Int64Range(0, 9).Draw(t, "size")
			k := rapid.IntRange(0, links-1).Draw(t, "link")
			key := sim.Key{Source: 3, N: uint64(i)}
			var v Verdict
			n.Carry(clock.Time(now), 0, sim.NodeID(k+1), size, key, &v)
			require.Equal(t, references[k].carry(now, size, key), v, "copy %d", i)
			fates[v.Fate]++
		}
		for i, w := range references {
			s := n.Stats(0, sim.NodeID(i+1))
			require.EqualValues(t, []int64{int64(w.taken), w.drops}, []int64{s.Transmissions, s.Drops})
		}
	})
	if testsize.FewDraws() {
		return
	}
	for _, f := range []Outcome{Arrives, Lost, BurstLost, Corrupted, TooLarge, QueueFull} {
		assert.Positive(t, fates[f], "no copy had the outcome %v, so it was not tested", f)
	}
}

// TestDownlinkAgainstReferenceModel: senders 1 … have links to node 0, and share its
// downlink.
func TestDownlinkAgainstReferenceModel(t *testing.T) {
	refused := 0
	rapid.Check(t, func(t *rapid.T) {
		senders := rapid.IntRange(1, 3).Draw(t, "senders")
		var specs []LinkSpec
		for i := range senders {
			specs = append(specs, LinkSpec{From: sim.NodeID(i + 1), To: 0, Header: int64(i)})
		}
		n := network(t, senders+1, specs...)
		spec := LineSpec{8_000_000_000, queues.Draw(t, "queue")}
		reference := &referenceTransmitter{spec: spec}
		require.NoError(t, n.Share(0, LineSpec{}, spec))
		require.True(t, n.HasDownlink(0))
		require.False(t, n.HasDownlink(1))
		now, drops, busy := int64(0), make([]int64, senders), int64(0)
		for range rapid.IntRange(1, 40).Draw(t, "copies") {
			now += rapid.Int64Range(0, 8).Draw(t, "gap")
			size, from := rapid.Int64Range(0, 9).Draw(t, "size"), rapid.IntRange(0, senders-1).Draw(t, "from")
			fate, end := n.Receive(clock.Time(now), sim.NodeID(from+1), 0, size)
			_, want, ok := reference.take(now, size+int64(from))
			if !ok {
				require.Equal(t, QueueFull, fate)
				drops[from]++
				refused++
				continue
			}
			busy += size + int64(from)
			require.Equal(t, []any{Arrives, clock.Time(want)}, []any{fate, end})
		}
		for i := range senders {
			require.Equal(t, drops[i], n.Stats(sim.NodeID(i+1), 0).Drops)
		}
		_, down := n.AccessStats(0)
		require.Equal(t, busy, down.BusyNS)
	})
	assert.Positive(t, refused)
}
