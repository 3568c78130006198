package observe

import (
	"math"
	"math/big"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// modelDelivery is an expected delivery in the reference model.
type modelDelivery struct {
	owner
	first       bool // of its message
	sent, ended clock.Time
	state       string // open, delivered or lost
}

// trafficModel judges deliveries one by one, by the rules of docs/spec/verdicts.md.
type trafficModel struct {
	all      []*modelDelivery
	unloaded [2]time.Duration // by entry
	now      clock.Time
}

// undecided reports whether an open delivery is, in a window of this length or in the whole run.
func (m *trafficModel) undecided(d *modelDelivery, length time.Duration, inWindow int) bool {
	var took, ages []time.Duration
	expected := 0
	for _, o := range m.all {
		if o.entry != d.entry {
			continue
		}
		expected++
		switch o.state {
		case "delivered":
			took = append(took, o.ended.Sub(o.sent))
		case "open":
			ages = append(ages, m.now.Sub(o.sent))
		}
	}
	age, grace := m.now.Sub(d.sent), m.unloaded[d.entry]
	if len(took) == 0 {
		return age <= grace
	}
	grace, slowest := max(grace, slices.Min(took)), slices.Max(took)
	if length > 0 {
		if calm := slices.Max(ages) <= length/2; calm || age > length/2 { // the test has an adversary, but no faults
			return age <= grace || age <= slowest && age <= length/2
		}
		expected = inWindow
	}
	older := slices.DeleteFunc(ages, func(a time.Duration) bool { return a <= grace || a > slowest })
	return age <= grace || age <= slowest && float64(len(older)) <= math.Ceil(float64(expected)/100)
}

func (m *trafficModel) summary(of func(owner) bool, length, limit time.Duration) (s trace.ClassSummary, inTime, known, notYetDue, stalled int64) {
	recent := func(t clock.Time) bool { return length == 0 || m.now.Sub(t) < length }
	counted := func(d *modelDelivery) bool {
		return recent(d.sent) || d.state == "lost" && d.ended.Sub(d.sent) >= length && recent(d.ended)
	}
	expected, entries := 0, map[int32]bool{}
	for _, d := range m.all {
		if !of(d.owner) {
			continue
		}
		entries[d.entry] = true
		if counted(d) {
			expected++
		}
	}
	var finished, unfinished []int64
	var overdue []*modelDelivery // in the window
	for _, d := range m.all {
		if !of(d.owner) {
			continue
		}
		open, lost, took := d.state == "open", d.state == "lost", d.ended.Sub(d.sent)
		undecided := open && m.undecided(d, length, expected/len(entries))
		counts := counted(d)
		switch {
		case d.state == "delivered" && recent(d.ended):
			finished = append(finished, int64(took))
		case open && !undecided:
			unfinished = append(unfinished, int64(m.now-d.sent))
		case lost && counts && length > 0:
			unfinished = append(unfinished, math.MaxInt64)
		}
		if !counts && open && limit >= length && m.now.Sub(d.sent) > limit {
			known++
		}
		if !counts {
			continue
		}
		if open && !undecided && length > 0 {
			overdue = append(overdue, d)
		}
		for _, c := range []struct {
			n  *int64
			is bool
		}{
			{&s.Sent, d.first && recent(d.sent)}, {&s.Expected, true}, {&s.Delivered, !open && !lost}, {&s.Lost, lost}, {&s.InFlight, open},
			{&s.Undecided, undecided}, {&inTime, !open && !lost && took <= limit}, {&known, !undecided || m.now.Sub(d.sent) > limit},
			{&notYetDue, open && !undecided && m.now.Sub(d.sent) <= limit},
		} {
			if c.is {
				*c.n++
			}
		}
	}
	s.DeliveryRatio, s.Loss = trace.Ratio(s.Delivered, s.Expected-s.Undecided), trace.Ratio(s.Lost, s.Delivered+s.Lost)
	s.Due, s.Availability = s.Expected, s.DeliveryRatio // no node is down
	s.LatencyNS = modelLatency(finished, unfinished)
	return s, inTime, known, notYetDue, m.stalled(overdue, of, limit)
}

// stalled counts the overdue deliveries of a window that have used over half of a limit, and that none has overtaken.
func (m *trafficModel) stalled(overdue []*modelDelivery, of func(owner) bool, limit time.Duration) (n int64) {
	for _, d := range overdue {
		overtakes := func(o *modelDelivery) bool {
			return of(o.owner) && o.entry == d.entry && o.state == "delivered" && o.sent > d.sent
		}
		if age := m.now.Sub(d.sent); 2*age > limit && age <= limit && !slices.ContainsFunc(m.all, overtakes) {
			n++
		}
	}
	return n
}

func modelLatency(finished, unfinished []int64) trace.LatencySummary {
	mean := func(values []int64) int64 {
		sum := new(big.Int)
		for _, v := range values {
			sum.Add(sum, big.NewInt(v))
		}
		return sum.Div(sum, big.NewInt(int64(max(len(values), 1)))).Int64()
	}
	s := trace.LatencySummary{Count: int64(len(finished)), Mean: mean(finished), Censored: int64(len(unfinished)), CensoredMean: mean(unfinished)}
	all := slices.Sorted(slices.Values(finished))
	for _, v := range all {
		s.Sum, s.Min, s.Max = s.Sum+v, all[0], v
	}
	for _, age := range slices.Sorted(slices.Values(unfinished)) {
		all = append(all, max(age, s.Max))
	}
	if n := len(all); n > 0 {
		at := func(percent int) int64 { return all[(n*percent+99)/100-1] }
		s.P50, s.P95, s.P99, s.Max = at(50), at(95), at(99), at(100)
	}
	return s
}

// Every part of the traffic, over the whole run and in windows, agrees with a count of the
// single deliveries, whatever happens to them and whenever the metrics are read.
func TestTrafficPartsAgainstModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := NewMetrics(NewLedger(4, 10), MetricsConfig{
			Nodes: 4, Dishonest: []sim.NodeID{3}, To: clock.Never,
			Classes: []FlowClass{{trace.Flow{Name: "b"}, "web"}}, Entries: []TrafficEntry{{Name: "a"}, {Name: "b"}},
		})
		limit := time.Duration(rapid.IntRange(0, 40).Draw(t, "limit"))
		type followed struct {
			Part
			has  func(owner) bool
			part *TrafficPart
		}
		var parts []followed
		for _, last := range []time.Duration{0, time.Duration(rapid.IntRange(1, 60).Draw(t, "length"))} {
			for _, p := range []followed{
				{Part: Part{Node: sim.NoNode}, has: func(owner) bool { return true }},
				{Part: Part{Node: sim.NoNode, Class: "web"}, has: func(o owner) bool { return o.entry == 1 }},
				{Part: Part{Node: sim.NoNode, Flow: "a"}, has: func(o owner) bool { return o.entry == 0 }},
				{Part: Part{Node: 2}, has: func(o owner) bool { return o.origin == 2 }},
				{Part: Part{Node: sim.NoNode, Class: "web", Honest: true}, has: func(o owner) bool { return o.entry == 1 && o.honest }},
			} {
				p.Last = last
				p.part = m.Follow(p.Part, limit)
				parts = append(parts, p)
			}
		}
		m.track() // the test bypasses the ledger, from which the lists are built
		var model trafficModel
		var open []*modelDelivery
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		for range draw("steps", 150) {
			model.now += clock.Time(draw("pause", 8))
			switch now, what := model.now, draw("what", 4); {
			case what <= 1 || len(open) == 0:
				of, n := m.ownerOf(int32(draw("entry", 1)), sim.NodeID(draw("origin", 3)), sim.NodeID(draw("receiver", 3))), 1+draw("more", 2)
				hop := time.Duration(draw("hop", 6))
				m.entries[of.entry].noteHop(2, hop)
				model.unloaded[of.entry] = max(model.unloaded[of.entry], 2*hop)
				m.submit(of, &trace.Event{T: now}, now, int64(n))
				m.open(of, now, int64(n))
				for i := range n {
					d := &modelDelivery{owner: of, first: i == 0, sent: now, state: "open"}
					model.all, open = append(model.all, d), append(open, d)
				}
			default:
				i := draw("which", len(open)-1)
				d := open[i]
				open, d.ended, d.state = slices.Delete(open, i, i+1), now, "delivered"
				m.open(d.owner, d.sent, -1)
				if what == 2 {
					d.state = "lost"
					m.lose(d.owner, d.sent, now, 1, trace.LossCause(trace.Loss))
				} else {
					m.arrive(d.owner, &trace.Event{T: now, Payload: trace.Payload{Latency: now.Sub(d.sent)}}, 0)
				}
			}
			if draw("look", 3) > 0 {
				continue
			}
			m.Advance(model.now)
			for _, p := range parts {
				want, inTime, known, notYetDue, stalled := model.summary(p.has, p.Last, limit)
				var got trace.ClassSummary
				require.Equal(t, model.now >= clock.Time(p.Last), p.part.Fill(&got, true))
				got.LostBy, got.LastDeliveryNS = trace.Losses{}, 0
				require.Equal(t, want, got, "%+v", p.Part)
				require.Equal(t, stalled, p.part.Stalled(limit), "%+v", p.Part)
				n, of := p.part.InTime(limit)
				require.Equal(t, [3]int64{inTime, known, notYetDue}, [3]int64{n, of, p.part.NotYetDue(limit)}, "%+v", p.Part)
			}
		}
	})
}
