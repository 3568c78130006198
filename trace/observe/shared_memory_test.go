package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// receivedRecord returns the event that a node got a record from a peer, or from its
// own application.
func receivedRecord(node sim.NodeID, id string, peer sim.NodeID) trace.Event {
	return trace.Event{Kind: trace.MemoryUpdated, Node: node, Peer: peer, Payload: trace.Payload{Record: id}}
}

func publishedRecord(node sim.NodeID, id string) trace.Event {
	return receivedRecord(node, id, sim.NoNode)
}

func TestMetricsOfSharedMemory(t *testing.T) {
	back := func(node sim.NodeID, lose trace.StateLoss) trace.Event {
		return trace.Event{Kind: trace.NodeUp, Node: node, Payload: trace.Payload{Lose: lose}}
	}
	for _, tt := range []struct {
		rule  string
		story []trace.Event // event i is at 10·(i + 1)
		want  trace.MemorySummary
	}{
		{"nothing", []trace.Event{up(alfa)}, trace.MemorySummary{}},
		{"its author has it, another one not", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r")}, trace.MemorySummary{Records: 1, Completeness: 0.5}},
		{"both have it", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), receivedRecord(bravo, "r", alfa)}, trace.MemorySummary{Records: 1, Completeness: 1}},
		{"a node that is down does not count", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), down(bravo)}, trace.MemorySummary{Records: 1, Completeness: 1}},
		{"nor what it holds", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), down(alfa)}, trace.MemorySummary{Records: 1}},
		{"returns with all records", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), down(alfa), back(alfa, trace.LoseNothing), receivedRecord(bravo, "r", alfa)},
			trace.MemorySummary{Records: 1, Completeness: 1}},
		{"returns without records", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), receivedRecord(bravo, "r", alfa), down(bravo), back(bravo, trace.LoseState)},
			trace.MemorySummary{Records: 1, Completeness: 0.5, Behind: 1}},
		{"and catches up", []trace.Event{up(alfa), publishedRecord(alfa, "r"), publishedRecord(alfa, "s"), up(bravo), receivedRecord(bravo, "s", alfa), receivedRecord(bravo, "r", alfa)},
			trace.MemorySummary{Records: 2, Completeness: 1, SyncLatencyNS: trace.LatencySummary{Count: 1, Sum: 20, Min: 20, Mean: 20, P50: 20, P95: 20, P99: 20, Max: 20}}},
		{"later records are no part of that", []trace.Event{up(alfa), publishedRecord(alfa, "r"), up(bravo), publishedRecord(alfa, "s"), receivedRecord(bravo, "s", alfa)},
			trace.MemorySummary{Records: 2, Completeness: 0.75, Behind: 1, SyncLatencyNS: trace.LatencySummary{P50: 20, P95: 20, P99: 20, Max: 20, Censored: 1, CensoredMean: 20}}},
		{"a young record is not missed", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), up(delta), down(delta)}, trace.MemorySummary{Records: 1, Completeness: 0.5}},
		{"an overdue one is", []trace.Event{up(alfa), up(bravo), publishedRecord(alfa, "r"), up(delta), down(delta), up(delta)}, trace.MemorySummary{Records: 1, Completeness: 0.5, Behind: 1}},
		{"dishonest nodes and their records don't count", []trace.Event{up(alfa), up(delta), publishedRecord(delta, "r"), publishedRecord(alfa, "s")}, trace.MemorySummary{Records: 2, Completeness: 1}},
		{"a record that is received again counts once", []trace.Event{
			up(alfa), up(bravo), publishedRecord(alfa, "r"), publishedRecord(alfa, "s"), receivedRecord(bravo, "s", alfa), receivedRecord(bravo, "s", alfa),
		}, trace.MemorySummary{Records: 2, Completeness: 0.75, Behind: 1}},
		{"a crash does not reset the time to catch up", []trace.Event{up(alfa), publishedRecord(alfa, "r"), up(bravo), down(bravo), back(bravo, trace.LoseState), receivedRecord(bravo, "r", alfa)},
			trace.MemorySummary{Records: 1, Completeness: 1, SyncLatencyNS: trace.LatencySummary{Count: 1, Sum: 30, Min: 30, Mean: 30, P50: 30, P95: 30, P99: 30, Max: 30}}},
		{"a node that is down is not behind", []trace.Event{up(alfa), publishedRecord(alfa, "r"), up(bravo), down(bravo)}, trace.MemorySummary{Records: 1, Completeness: 1}},
		{"returns with some records", []trace.Event{
			up(alfa), up(bravo), publishedRecord(alfa, "r"), publishedRecord(alfa, "s"), receivedRecord(bravo, "r", alfa), down(bravo), back(bravo, trace.LoseNothing), receivedRecord(bravo, "s", alfa),
		}, trace.MemorySummary{Records: 2, Completeness: 1, SyncLatencyNS: trace.LatencySummary{Count: 1, Sum: 10, Min: 10, Mean: 10, P50: 10, P95: 10, P99: 10, Max: 10}}},
		{"a program made it", []trace.Event{up(alfa), up(bravo), receivedRecord(alfa, "r", charlie), receivedRecord(bravo, "r", alfa)}, trace.MemorySummary{Records: 1, Completeness: 1}},
		{"no more than the limit", []trace.Event{
			up(alfa), publishedRecord(alfa, "r"), publishedRecord(alfa, "s"), publishedRecord(alfa, "t"), publishedRecord(alfa, "u"), publishedRecord(alfa, "v"),
		}, trace.MemorySummary{Records: 5, Completeness: 0.8}},
	} {
		o := observe(10, MetricsConfig{To: clock.Never, Records: 4, Grace: 25, Dishonest: []sim.NodeID{delta}})
		o.emit(tt.story...)
		assert.Equal(t, tt.want, o.Metrics.Summary().Memory, tt.rule)
	}
}
