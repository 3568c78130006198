package export

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

func TestLamportSteps(t *testing.T) {
	r := sample(sampleNames)
	r.chosen = &chosen{until: clock.Never}
	e, err := newLamport(io.Discard, r)
	require.NoError(t, err)
	l := e.(*lamport)
	run := sampleRun()
	for i := range run {
		l.Emit(&run[i])
	}
	var steps []string
	for i := range l.steps {
		steps = append(steps, l.steps[i].t.String()+" "+l.line(&l.steps[i]))
	}
	assert.Equal(t, []string{
		"10ms a: sends MESSAGE t1/0 to c",
		"20ms b: forwards MESSAGE t1/0",
		"25ms c: receives MESSAGE t1/0 from a after 15ms",
		"30ms a: sends MESSAGE t1/1 to c, packet to b dropped: loss",
		"35ms c: session with a opened",
		"40ms a: submits MESSAGE t1/2 to the session with c (state)",
		"60ms c: receives MESSAGE t1/2 from the session with a (state 0), after 20ms",
		"1.1s a: sends HELLO 09000000 to all",
		"1.11s b: receives HELLO 09000000 from a after 10ms, forwards it",
		"1.111s c: node down",
		"1.112s b: sends a packet",
		"1.12s c: drops HELLO 09000000: node_down",
	}, steps)
	type ends struct {
		from, to int
		lost     bool
	}
	var arrows []ends
	for _, a := range l.arrows {
		arrows = append(arrows, ends{a.from, a.to, a.lost})
	}
	assert.Equal(t, []ends{{0, 1, false}, {1, 2, false}, {3, -1, true}, {7, 8, false}, {10, 11, false}}, arrows)
}

// A timer that a copy has set names that copy as its cause, but is not where it arrived.
func TestLamportArrowEndsWhereItsCopyArrives(t *testing.T) {
	r := sample(sampleNames)
	r.chosen = &chosen{until: clock.Never}
	e, err := newLamport(io.Discard, r)
	require.NoError(t, err)
	l := e.(*lamport)
	run := sampleRun()[:6]
	run = append(run, trace.Event{Kind: trace.EnvelopeSent, Seq: 7, Cause: 5, T: 45 * ms, Node: 2, Peer: 0, Payload: trace.Payload{ID: sampleID(8)}})
	for i := range run {
		l.Emit(&run[i])
	}
	require.Len(t, l.steps, 4)
	assert.Equal(t, 25*ms, l.steps[l.arrows[1].to].t)
}

func TestLamportSaysWhatItLeavesOut(t *testing.T) {
	var run []trace.Event
	for i := range mostSteps + 7 {
		run = append(run, trace.Event{Kind: trace.NodeDown, T: clock.Time(i), Seq: uint64(i + 1), Node: 0, Peer: sim.NoNode})
	}
	out, notes := exported(t, "lamport", sample(sampleNames), run)
	assert.Contains(t, out, "first 150 steps, 7 later events omitted")
	assert.Equal(t, mostSteps, strings.Count(out, ": node down<"))
	assert.Len(t, notes, 1)
	out, notes = exported(t, "lamport", sample(sampleNames), run[:mostSteps])
	assert.NotContains(t, out, "the first")
	assert.Empty(t, notes)
}
