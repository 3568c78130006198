package observe

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

func TestMinTreeAgainstList(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var tree minTree
		list := slices.Repeat([]clock.Time{clock.Never}, 40)
		times := rapid.SampledFrom([]clock.Time{0, 1, 2, 3, 4, clock.Never})
		for range 60 {
			i := rapid.IntRange(0, len(list)-1).Draw(t, "index")
			list[i] = times.Draw(t, "time")
			tree.set(i, list[i])
			from, limit := rapid.IntRange(0, len(list)).Draw(t, "from"), times.Draw(t, "limit")
			want := slices.IndexFunc(list[from:], func(at clock.Time) bool { return at < limit })
			if want >= 0 {
				want += from
			}
			require.Equal(t, want, tree.next(from, limit))
		}
	})
}

func TestMergedHistogramEqualsOneOfAllValues(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var merged, want Histogram
		for range 3 {
			var part Histogram
			for _, v := range rapid.SliceOf(rapid.Int64Range(0, 1<<14)).Draw(t, "values") {
				part.Add(v)
				want.Add(v)
			}
			merged.merge(&part)
		}
		require.Equal(t, want.Summary(), merged.Summary())
	})
}

func metricsOfEntries(entries []TrafficEntry) *Metrics {
	m := NewMetrics(NewLedger(2, 10), MetricsConfig{Nodes: 2, To: clock.Never, Entries: entries})
	m.track() // the tests bypass the ledger, from which the lists are built
	return m
}

// Skipping the reviews that are not due changes neither a number nor the time of the next evaluation.
func TestDueReviewsAgainstReviewsOfAll(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		m := metricsOfEntries([]TrafficEntry{
			{Name: "a"}, {Name: "b", Deadline: 9}, {Name: "c", Request: "Q", Answer: "A"}, {Name: "d", Request: "Q", Answer: "A", Deadline: 14},
		})
		whole, window := m.Follow(AllTraffic, 11), m.Follow(Part{Node: sim.NoNode, Last: 30}, 7)
		parts := []*TrafficPart{whole, window, m.Follow(Part{Node: 0}), m.Follow(Part{Node: 0, Last: 50})}
		read := func() (all []any) {
			for _, p := range parts {
				var s trace.ClassSummary
				p.Fill(&s, true)
				queued, _ := p.BrieflyOverdue()
				all = append(all, s, queued, p.Stalled(7), p.NotYetDue(7))
			}
			return append(all, window.window.nextLate, m.NextTrafficChange())
		}
		var open []openMessage
		for n := range 100 + draw("steps", 100) {
			m.Advance(m.now + clock.Time(draw("pause", 4)))
			of := owner{entry: int32(draw("entry", 3)), origin: sim.NodeID(draw("origin", 1))}
			switch en := &m.entries[of.entry]; draw("what", 6) {
			case 0, 1:
				m.submit(of, &trace.Event{T: m.now, Payload: trace.Payload{Type: "Q", N: int64(n)}}, m.now, 1)
				m.open(of, m.now, 1)
				open = append(open, openMessage{of: of, sent: m.now, n: int64(n)})
				if draw("waits for a session", 2) == 2 {
					en.lastOpening = m.now
				}
			case 2:
				if en.noteHop(2, time.Duration(draw("hop", 3))) {
					m.markEdited(of.entry)
				}
			case 3:
				m.opening.noteHop(1, time.Duration(draw("opening", 6)))
				m.disturbances.activeFaults = draw("faults", 1)
				if draw("a link fails", 3) == 3 {
					m.disturbances.latest = m.now
				}
			default:
				if len(open) > 0 {
					i := draw("which", len(open)-1)
					x := open[i]
					open = slices.Delete(open, i, i+1)
					m.open(x.of, x.sent, -1)
					kind := []string{"Q", "A"}[draw("answers", 1)]
					m.arrive(x.of, &trace.Event{T: m.now, Node: x.of.origin, Payload: trace.Payload{Type: kind, N: x.n, Latency: m.now.Sub(x.sent)}}, 0)
				}
			}
			got := read()
			for i := range int32(len(m.entries)) {
				m.markEdited(i)
			}
			require.Equal(t, read(), got)
		}
	})
}

func TestOverdueWorkNeedsNoFurtherReviews(t *testing.T) {
	entries := make([]TrafficEntry, 1000)
	for i := range entries {
		entries[i] = TrafficEntry{Name: strconv.Itoa(i), Deadline: time.Second}
	}
	m := metricsOfEntries(entries)
	window := m.Follow(Part{Node: sim.NoNode, Last: time.Hour})
	for i := range int32(len(entries)) {
		m.Advance(clock.Time(i))
		m.entries[i].noteHop(1, 997)
		m.submit(owner{entry: i}, &trace.Event{T: m.now}, m.now, 1)
		m.open(owner{entry: i}, m.now, 1)
		window.catchUp()
	}
	m.Advance(m.now + 2)
	for _, p := range []*TrafficPart{m.totals.entries, window} {
		require.EqualValues(t, 2, p.total().moving.overdue)
		require.Equal(t, []int32{2, 3}, slices.Collect(p.reviews.due.before(m.now+1)))
	}
}

func TestAReadingOfTheFutureLeavesNoOverdueWork(t *testing.T) {
	m := metricsOfEntries([]TrafficEntry{{Name: "a"}})
	m.entries[0].noteHop(1, 10)
	m.submit(owner{}, &trace.Event{}, 0, 1)
	m.open(owner{}, 0, 1)
	undecidedAt := func(now clock.Time) int64 {
		var s trace.ClassSummary
		m.Advance(now)
		m.Follow(AllTraffic).Fill(&s, false)
		return s.Undecided
	}
	require.Equal(t, []int64{0, 1}, []int64{undecidedAt(clock.Never / 2), undecidedAt(5)})
}
