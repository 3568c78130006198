package build

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh/dtn"
	"meshsim/netmodel"
	"meshsim/scenarios/topology"
	"meshsim/sim"
)

// direction is what stores know of one direction of a link.
type direction struct {
	radio   bool
	latency time.Duration // 0 for a radio
	pace    dtn.Pace
}

// storeLink returns what a store knows of its link to a neighbour.
func (b *Builder) storeLink(from, to sim.NodeID) dtn.Link {
	out, in := b.direction(from, to), b.direction(to, from)
	return dtn.Link{Radio: out.radio, RoundTrip: out.latency + in.latency, Out: out.pace, In: in.pace}
}

// direction returns the zero value if there is no link.
func (b *Builder) direction(from, to sim.NodeID) direction {
	ends := topology.Ends{From: from, To: to}
	d, known := b.directions[ends]
	if known {
		return d
	}
	if l := b.Mesh.Link(from, to); l != nil && l.Radio {
		d = direction{radio: true, pace: b.radioPace}
	} else if l != nil {
		latency, _ := b.Mesh.LatencyModel(l) // the links are built already
		d = direction{latency: latency.Mean(), pace: b.wirePace(l, latency)}
	}
	if b.directions == nil {
		b.directions = map[topology.Ends]direction{}
	}
	b.directions[ends] = d
	return d
}

// radioPace allows for the longest first back-off and for an acknowledgement, but not for a busy channel.
func (b *Builder) radioPace(start clock.Time, bytes int64) (shared, done clock.Time) {
	r := b.Mesh.Radio
	takes := time.Duration(r.Window[0])*r.Slot + r.Sensing + r.Turnaround + r.AirTime(bytes) + r.Spacing
	if r.Retries > 0 {
		takes += r.Turnaround + r.FrameTime(r.Ack)
	}
	return start.Add(takes), start.Add(takes)
}

// wirePace follows the slowest of the uplink, the link and the downlink. It is nil if none has a limit.
func (b *Builder) wirePace(l *topology.MeshLink, latency netmodel.Latency) dtn.Pace {
	up, down := int64(b.Mesh.Nodes[l.From].Uplink.Bandwidth), int64(b.Mesh.Nodes[l.To].Downlink.Bandwidth)
	if _, recorded := latency.Records(); !recorded && l.Bandwidth == 0 && up == 0 && down == 0 {
		return nil
	}
	return func(start clock.Time, bytes int64) (shared, done clock.Time) {
		var access netmodel.Latency // has no profile
		bytes += l.Header
		shared = access.Finish(up, start, bytes)
		return shared, max(shared, latency.Finish(int64(l.Bandwidth), start, bytes), access.Finish(down, start, bytes))
	}
}
