package storemodel

import (
	"math/bits"
	"slices"
	"sort"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
)

// This file has the planned times of packets, by which nodes pace them.

// direction is one direction of a link.
type direction struct {
	radio, limited bool
	latency        time.Duration
	header         int64
	up, own, down  schema.BitRate
	changes        []rateChange                                   // by faults, in order
	recorded       func(start clock.Time, bytes int64) clock.Time // nil unless a profile gives the rate
}

// rateChange is the bandwidth that faults give a link from an event on.
type rateChange struct {
	seq  uint64
	rate schema.BitRate
}

// readRateChanges follows the link_set faults. Of several, the one that began last wins.
func (s *setting) readRateChanges(changes []*faultmodel.Change) {
	active := map[*direction][]*faultmodel.Outage{}
	for _, c := range changes {
		for _, o := range c.Outages {
			if c.Event == nil || o.Effect != faultmodel.Set || bandwidthOf(o) == nil {
				continue
			}
			for _, ends := range o.Links {
				d := s.direction(ends.From, ends.To)
				if active[d] = slices.DeleteFunc(active[d], func(other *faultmodel.Outage) bool { return other == o }); c.Begins {
					active[d] = append(active[d], o)
				}
				change := rateChange{c.Event.Seq, d.own}
				if n := len(active[d]); n > 0 {
					change.rate = *bandwidthOf(active[d][n-1])
				}
				d.changes = append(d.changes, change)
			}
		}
	}
}

func bandwidthOf(o *faultmodel.Outage) *schema.BitRate {
	k, _ := o.Fault.Kind.(schema.LinkChange)
	return k.Set.Bandwidth
}

func (s *setting) direction(from, to sim.NodeID) *direction {
	ends := topology.Ends{From: from, To: to}
	if d := s.directions[ends]; d != nil {
		return d
	}
	d := new(direction)
	if l := s.Mesh.Link(from, to); l != nil && l.Radio {
		d.radio, d.limited = true, true
	} else if l != nil {
		latency, _ := s.Mesh.LatencyModel(l) // the run has validated it
		d.latency, d.header = latency.Mean(), l.Header
		d.up, d.own, d.down = s.Mesh.Nodes[from].Uplink.Bandwidth, l.Bandwidth, s.Mesh.Nodes[to].Downlink.Bandwidth
		if _, hasRate := latency.Records(); hasRate { // the model of links checks how profiles are read
			d.recorded = func(start clock.Time, bytes int64) clock.Time { return latency.Finish(0, start, bytes) }
		}
		d.limited = d.recorded != nil || d.up > 0 || d.own > 0 || d.down > 0
	}
	if s.directions == nil {
		s.directions = map[topology.Ends]*direction{}
	}
	s.directions[ends] = d
	return d
}

// finish returns when a packet has left the sender's radio or uplink, and when it has left the link.
func (s *setting) finish(d *direction, start clock.Time, bytes int64) (shared, done clock.Time) {
	if r := s.Mesh.Radio; d.radio {
		done = start.Add(time.Duration(r.Window[0])*r.Slot + r.Sensing + r.Turnaround + r.AirTime(bytes) + r.Spacing)
		if r.Retries > 0 {
			done = done.Add(r.Turnaround + r.FrameTime(r.Ack))
		}
		return done, done
	}
	bytes += d.header
	if done = serialized(start, bytes, d.own); d.recorded != nil {
		done = d.recorded(start, bytes)
	}
	shared = serialized(start, bytes, d.up)
	return shared, max(shared, done, serialized(start, bytes, d.down))
}

func serialized(start clock.Time, bytes int64, rate schema.BitRate) clock.Time {
	if rate == 0 {
		return start
	}
	high, low := bits.Mul64(uint64(bytes), 8*billion)
	if high >= uint64(rate) {
		return clock.Never
	}
	ns, rest := bits.Div64(high, low, uint64(rate))
	return start.Add(time.Duration(min(ns+min(rest, 1), uint64(clock.Never))))
}

// finishNow is like finish for a packet that starts now, at the rate that a fault has set if that is faster.
func (n *node) finishNow(d *direction, bytes int64) (shared, done clock.Time) {
	shared, done = n.finish(d, n.now, bytes)
	i := sort.Search(len(d.changes), func(i int) bool { return d.changes[i].seq >= n.logged.First })
	if i == 0 || d.radio || d.changes[i-1].rate == d.own || d.changes[i-1].rate < 0 {
		return shared, done
	}
	_, changed := n.finish(&direction{header: d.header, up: d.up, own: d.changes[i-1].rate, down: d.down}, n.now, bytes)
	return shared, min(done, changed)
}

// takes returns the time that a packet needs if it starts now.
func (n *node) takes(d *direction, bytes int64) time.Duration {
	_, done := n.finishNow(d, bytes)
	return done.Sub(n.now)
}

// line is the node's link to a neighbour.
type line struct {
	*direction
	free clock.Time
}

func (n *node) transmitter(l *line) *clock.Time {
	if l.radio {
		return &n.radioFree
	}
	return &n.uplinkFree
}

func (n *node) freeAt(l *line) clock.Time { return max(l.free, *n.transmitter(l)) }

func (n *node) occupy(l *line, bytes int64) {
	if l.limited {
		*n.transmitter(l), l.free = n.finishNow(l.direction, bytes)
	}
	if l.limited && !l.radio {
		n.uplinkUser = l.direction
	}
}

// cut frees a link that goes down, and the uplink if its packet is there.
func (n *node) cut(l *line) {
	if l.free = 0; n.uplinkUser == l.direction {
		n.uplinkFree = 0
	}
}

// longest is longer than any run.
const longest time.Duration = 1 << 60

// sendPackets predicts the packets that end a step, once, and the timer for those that must wait.
func (n *node) sendPackets() {
	if n.hasSent = true; n.router == nil {
		return
	}
	if at := n.router.send(); at != clock.Never && (n.resume == nil || at < n.resumeAt) {
		n.resume.cancel()
		n.resumeAt = at
		n.resume = n.setTimer(min(at.Sub(n.now), longest), rulePacing, func() { n.resume = nil })
	}
}
