// Package probe is the part of the probes that all Go code shares.
package probe

import (
	"fmt"
	"time"
)

// Period is the time between two ticks.
const Period = 100 * time.Millisecond

const tolerance = 6 * time.Millisecond // just above the links' latency

// Observer reports the signs of faults. testdata/observer.py has the same rules.
// At each tick, a node sends a numbered and dated message to its neighbours.
type Observer struct {
	Report func(name string, value float64)

	number   int
	lastTick time.Duration
	newest   map[string]int // by sender
	missed   map[string]int // ticks since the sender's latest message
}

// Start must be called whenever the node starts. Times count from the epoch.
func (o *Observer) Start(now time.Duration) {
	o.lastTick, o.newest, o.missed = now, map[string]int{}, map[string]int{}
	for _, name := range []string{"restart", "time", "gap", "late", "repeat", "silence", "disk"} {
		o.Report(name, 0)
	}
	o.note("restart", now > Period)
}

func (o *Observer) note(name string, seen bool) {
	if seen {
		o.Report(name, 1)
	}
}

// Tick returns the message to send.
func (o *Observer) Tick(now time.Duration) []byte {
	o.note("time", (now-o.lastTick-Period).Abs() > tolerance)
	o.lastTick = now
	for sender := range o.missed {
		o.missed[sender]++
		o.note("silence", o.missed[sender] > 10)
	}
	o.number++
	return fmt.Appendln(nil, o.number, int64(now))
}

// Receive checks a neighbour's message.
func (o *Observer) Receive(now time.Duration, sender string, message []byte) {
	var number int
	var sent int64
	fmt.Sscan(string(message), &number, &sent)
	newest, known := o.newest[sender]
	o.note("repeat", number == newest)
	o.note("gap", known && number > newest+1)
	o.note("late", now-time.Duration(sent) > tolerance)
	o.newest[sender], o.missed[sender] = max(newest, number), 0
}
