package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// timelineOf describes the packets of a timeline in a line each: tracks by their names.
func timelineOf(t *testing.T, out string) (all []string) {
	names := map[uint64]string{}
	types := map[uint64]string{typeBegin: "begin", typeEnd: "end", typeInstant: "mark", typeCounter: "count"}
	for _, p := range fields(t, out)[tracePacket] {
		packet := fields(t, p.(string))
		if d := packet[packetDescriptor]; d != nil {
			track := fields(t, d[0].(string))
			name := track[descriptorName][0].(string)
			if parent := track[descriptorParent]; parent != nil {
				name = names[parent[0].(uint64)] + "/" + name
			}
			names[track[descriptorUUID][0].(uint64)] = name
			continue
		}
		e := fields(t, packet[packetEvent][0].(string))
		line := fmt.Sprint(packet[packetTimestamp][0].(uint64)/uint64(ms), " ", names[e[eventTrack][0].(uint64)], " ", types[e[eventType][0].(uint64)])
		for _, name := range e[eventName] {
			line += " " + name.(string)
		}
		for _, v := range e[eventCounter] {
			line += fmt.Sprint(" ", v)
		}
		all = append(all, line)
	}
	return all
}

// arrowsOf returns the arrows that Perfetto draws, as "seq→seq". It sorts events by time,
// and joins each to the previous one with the same flow id.
func arrowsOf(t *testing.T, out string) (arrows []string) {
	var sorted []map[int][]any
	for _, p := range fields(t, out)[tracePacket] {
		if packet := fields(t, p.(string)); packet[packetEvent] != nil {
			sorted = append(sorted, packet)
		}
	}
	slices.SortStableFunc(sorted, func(a, b map[int][]any) int {
		return cmp.Compare(a[packetTimestamp][0].(uint64), b[packetTimestamp][0].(uint64))
	})
	previous := map[any]string{}
	for _, packet := range sorted {
		e := fields(t, packet[packetEvent][0].(string))
		for _, id := range e[eventFlow] {
			seq := fields(t, e[eventAnnotation][1].(string))[annotationText][0].(string)
			if from, ok := previous[id]; ok {
				arrows = append(arrows, from+"→"+seq)
			}
			previous[id] = seq
		}
	}
	return arrows
}

func TestPerfettoArrowsJoinCauseAndEffect(t *testing.T) {
	run := sampleRun()
	out, _ := exported(t, "perfetto", sample(sampleNames), run)
	assert.Equal(t, strings.Fields("2→3 3→4 4→5 5→6 7→8 8→9 13→14 14→15 14→16 16→18 18→19"), arrowsOf(t, out))

	run[7].Start += ms // 8 is sent after its loss, 9, was recorded
	r := sample(sampleNames)
	r.Cut.Kinds = []trace.Kind{trace.EnvelopeTransmitted, trace.EnvelopeDropped}
	out, _ = exported(t, "perfetto", r, run)
	assert.Equal(t, []string{"18→19"}, arrowsOf(t, out))
}

func TestPerfettoStartsWithEarlierFaultsAndCounters(t *testing.T) {
	fault := func(k trace.Kind, t clock.Time, name string) trace.Event {
		return trace.Event{Kind: k, T: t, Node: sim.NoNode, Peer: sim.NoNode, Payload: trace.Payload{Name: name}}
	}
	run := []trace.Event{
		fault(trace.FaultBegin, 1*ms, "over"), fault(trace.FaultBegin, 2*ms, "split"), fault(trace.FaultEnd, 3*ms, "over"),
		{Kind: trace.SessionOpen, T: 4 * ms, Node: 2, Peer: 0},
		fault(trace.FaultEnd, 15*ms, "split"),
	}
	want := []string{"10 mesh/fault split begin split", "10 c/open sessions count 1", "15 mesh/fault split end"}
	for until, want := range map[time.Duration][]string{0: want, 12 * time.Millisecond: want[:2]} {
		r := sample(sampleNames)
		r.Cut = Cut{From: 10 * time.Millisecond, Until: until}
		out, _ := exported(t, "perfetto", r, run)
		assert.Equal(t, want, timelineOf(t, out))
	}
}

func TestPerfetto(t *testing.T) {
	out, notes := exported(t, "perfetto", sample(sampleNames), sampleRun())
	require.Empty(t, notes)
	assert.Equal(t, []string{
		"0 a mark node_up",
		"10 a mark envelope_sent",
		"10 a/copies in queues count 1",
		"11 a/on links begin MESSAGE to b",
		"20 a/on links end",
		"20 b mark envelope_forwarded",
		"20 b/on links begin MESSAGE to c",
		"25 b/on links end",
		"25 c mark envelope_delivered",
		"30 a mark envelope_sent",
		"11 a/copies in queues count 0",
		"30 a/on links begin MESSAGE to b",
		"40 a/on links end",
		"30 a mark envelope_dropped",
		"35 c/open sessions count 1",
		"35 c mark session_open",
		"40 a mark session_offer",
		"60 c mark session_deliver",
		"1100 a mark envelope_sent",
		"1100 a/on links begin HELLO to b",
		"1110 a/on links end",
		"1110 b mark envelope_delivered",
		"1110 b mark envelope_forwarded",
		"1111 c/open sessions count 0",
		"1111 c mark node_down",
		"1112 b/on links begin HELLO to c",
		"1120 b/on links end",
		"1120 c mark envelope_dropped",
	}, timelineOf(t, out))
}
