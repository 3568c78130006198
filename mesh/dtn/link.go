package dtn

import (
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/sim"
)

// Link is what a node knows in advance of its link to a neighbour. Faults and other senders can make
// the real one slower. The zero value is a wire without limits.
type Link struct {
	Radio     bool
	RoundTrip time.Duration // the sum of both latencies; 0 for a radio
	Out, In   Pace          // to and from the neighbour
}

// Pace returns when a packet that starts at some time has left the radio or uplink that the sender's
// links share, and when it has left the link. A nil Pace takes no time.
type Pace func(start clock.Time, bytes int64) (shared, done clock.Time)

func (p Pace) takes(start clock.Time, bytes int64) time.Duration {
	if p == nil {
		return 0
	}
	_, done := p(start, bytes)
	return done.Sub(start)
}

// link is a Link in use.
type link struct {
	Link
	index  int        // in Config.Neighbours
	free   clock.Time // when its latest packet has left
	shared *transmitter
}

// transmitter is a node's radio or uplink.
type transmitter struct {
	free clock.Time
	user int // the index of the link that has the latest packet
}

// freeAt returns when the link can take the next packet.
func (l *link) freeAt() clock.Time { return max(l.free, l.shared.free) }

// occupy notes that the link takes a packet.
func (l *link) occupy(now clock.Time, bytes int64) {
	if l.Out != nil {
		l.shared.free, l.free = l.Out(now, bytes)
		l.shared.user = l.index
	}
}

// cut notes that the link is down. Its packet leaves the uplink, but a radio goes on sending it.
func (l *link) cut() {
	if l.free = 0; !l.Radio && l.shared.user == l.index {
		l.shared.free = 0
	}
}

// pacer lets a node hand each link one packet at a time. So packets wait in the store, where the
// strategy still chooses their order, and where neither a full queue nor the end of a contact drops
// them. Its times are true times, because they stand for the state of transmitters.
type pacer struct {
	now           clock.Time // of the current step
	uplink, radio transmitter
	sendAt        clock.Time // of the earliest timer for a busy link, or clock.Never
	sendTimers    uint64     // number of that timer
}

// sendTimer marks the tags of the timers for busy links.
const sendTimer = 1 << 54

func (k *Carrier) indexOf(peer sim.NodeID) int {
	i, _ := slices.BinarySearch(k.config.Neighbours, peer)
	return i
}

// openLink returns the idle link to a neighbour.
func (k *Carrier) openLink(peer sim.NodeID) link {
	l := link{index: k.indexOf(peer), shared: &k.uplink}
	if k.config.Link != nil {
		l.Link = k.config.Link(peer)
	}
	if l.Radio {
		l.shared = &k.radio
	}
	return l
}

// sendAll ends a step. It lets the strategy use the free links, and wakes the node when it can go on.
func (k *Carrier) sendAll(c *mesh.Context) {
	if at := k.strategy.send(c); at < k.sendAt {
		k.sendAt, k.sendTimers = at, k.sendTimers+1
		c.Wake(min(at.Sub(k.now), longest), sendTimer|k.sendTimers)
	}
}

// longest bounds all waits, so that sums of them don't overflow. Any run ends much sooner.
const longest time.Duration = 1 << 60

// doubled returns a wait after some doublings.
func doubled(wait time.Duration, times int) time.Duration {
	if wait > longest>>times {
		return longest
	}
	return wait << times
}
