package storemodel

import (
	"math/bits"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// This file has the planned times of packets, by which nodes pace them.

// direction is one direction of a link.
type direction struct {
	radio, limited bool
	latency        time.Duration
	header         int64
	up, own, down  schema.BitRate
	recorded       func(start clock.Time, bytes int64) clock.Time // nil unless a profile gives the rate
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

// takes returns the time that a packet needs if it starts now.
func (n *node) takes(d *direction, bytes int64) time.Duration {
	_, done := n.finish(d, n.now, bytes)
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
		*n.transmitter(l), l.free = n.finish(l.direction, n.now, bytes)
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
