package rtt

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/tests/testmem"
)

// idealLink connects two sessions that receive each other's segments at once.
type idealLink struct {
	now      clock.Time
	sessions [2]*testSession
	outs     [2]Outbox[string, int]
	inbox    Outbox[string, int]
	read     int
}

func newIdealLink() *idealLink {
	w := &idealLink{}
	for i := range w.sessions {
		name := Name[string]{From: string(rune('A' + i)), To: string(rune('B' - i)), FromIncarnation: 1}
		w.sessions[i] = New(Default(), name, Chance{Stream: sim.Seed(1).Stream(name.From)}, &w.outs[i])
	}
	w.send(0)
	return w
}

// send sends a message, and delivers segments until none is left.
func (w *idealLink) send(m int) {
	w.now = w.now.Add(time.Microsecond)
	w.sessions[0].Offer(w.now, Channel(m%3), 200, m)
	for i := 0; len(w.outs[0].Segments)+len(w.outs[1].Segments) > 0; i = 1 - i {
		w.read += len(w.outs[i].Delivered)
		w.inbox, w.outs[i] = w.outs[i], w.inbox
		w.outs[i].Reset()
		for k := range w.inbox.Segments {
			w.sessions[1-i].Take(w.now, &w.inbox.Segments[k])
		}
		w.inbox.Reset()
	}
}

func TestSessionsDoNotAllocate(t *testing.T) {
	w := newIdealLink()
	for m := range 1000 {
		w.send(m)
	}
	assert.Zero(t, testmem.AllocsPerRun(1000, func() { w.send(1) }))
	assert.Greater(t, w.read, 1900)
}

func BenchmarkBulk(b *testing.B) {
	w := newIdealLink()
	b.ReportAllocs()
	m := 0
	for b.Loop() {
		w.send(m)
		m++
	}
	b.ReportMetric(float64(w.read)/b.Elapsed().Seconds(), "messages/s")
}
