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

// Skipping the entries that have not aged changes neither a number nor the time of the next evaluation.
func TestAgedEntriesAgainstAllEntries(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		draw := func(name string, most int) int { return rapid.IntRange(0, most).Draw(t, name) }
		m := metricsOfEntries([]TrafficEntry{
			{Name: "a"}, {Name: "b", Deadline: 9}, {Name: "c", Request: "Q", Answer: "A"}, {Name: "d", Request: "Q", Answer: "A", Deadline: 14},
		})
		whole, window := m.Follow(AllTraffic, 11), m.Follow(Part{Node: sim.NoNode, Last: 30}, 7)
		read := func() []any {
			var ofRun, ofWindow trace.ClassSummary
			whole.fillCounts(&ofRun)
			whole.fillTimes(&ofRun)
			window.fillWindow(&ofWindow)
			queued, _ := whole.BrieflyOverdue()
			return []any{ofRun, ofWindow, queued, window.window.nextLate, m.hasOverdueWork(), m.NextTrafficChange()}
		}
		var open []openMessage
		for n := range draw("steps", 100) {
			m.Advance(m.now + clock.Time(draw("pause", 4)))
			of := owner{entry: int32(draw("entry", 3))}
			switch en := &m.entries[of.entry]; draw("what", 5) {
			case 0, 1:
				m.submit(of, &trace.Event{T: m.now, Payload: trace.Payload{Type: "Q", N: int64(n)}}, m.now, 1)
				m.open(of, m.now, 1)
				open = append(open, openMessage{of: of, sent: m.now, n: int64(n)})
				if draw("waits for a session", 2) == 2 {
					en.lastOpening = m.now
				}
			case 2:
				en.noteHop(2, time.Duration(draw("hop", 12)))
				m.opening.noteHop(1, time.Duration(draw("opening", 6)))
			default:
				if len(open) > 0 {
					i := draw("which", len(open)-1)
					x := open[i]
					open = slices.Delete(open, i, i+1)
					m.open(x.of, x.sent, -1)
					kind := []string{"Q", "A"}[draw("answers", 1)]
					m.arrive(x.of, &trace.Event{T: m.now, Payload: trace.Payload{Type: kind, N: x.n, Latency: m.now.Sub(x.sent)}}, 0)
				}
			}
			m.catchUp()
			got := read()
			for i := range m.entries {
				m.expireRequests(int32(i), m.now)
				m.nextAged(0, 0) // leaves no entry marked as edited
				m.totals.ages.set(i, 0)
			}
			require.Equal(t, read(), got)
			m.catchUp() // restores the ages
		}
	})
}

func TestReadingVisitsOnlyAgedEntries(t *testing.T) {
	entries := make([]TrafficEntry, 1000)
	for i := range entries {
		entries[i] = TrafficEntry{Name: strconv.Itoa(i), Deadline: time.Second}
	}
	m := metricsOfEntries(entries)
	for i := range int32(len(entries)) {
		m.Advance(clock.Time(i))
		m.submit(owner{entry: i}, &trace.Event{T: m.now}, m.now, 1)
		m.open(owner{entry: i}, m.now, 1)
		m.entries[i].noteHop(1, 997)
		m.catchUp()
	}
	require.Equal(t, []int32{0, 1}, slices.Collect(m.aged))
}
