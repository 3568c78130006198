package assemble

import (
	"time"

	"meshsim/clock"
	"meshsim/mesh/dtn"
	"meshsim/netmodel"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// direction is what stores know of one direction of a link.
type direction struct {
	radio   bool
	latency time.Duration // 0 for a radio
	pace    dtn.Pace
	wire    *topology.MeshLink // nil for a radio
}

// storeLink returns what a store knows of its link to a neighbour.
func (b *Builder) storeLink(env *world.NodeEnv, peer sim.NodeID) dtn.Link {
	out, in := b.direction(env.Self, peer), b.direction(peer, env.Self)
	return dtn.Link{
		Radio: out.radio, RoundTrip: out.latency + in.latency,
		Out: b.followRaises(out, env.Bandwidth), In: b.followRaises(in, env.Bandwidth),
	}
}

// followRaises returns the planned pace, except while a fault makes the link faster. A slower link needs
// no such care: its queue takes the packets.
func (b *Builder) followRaises(d direction, bandwidth func(from, to sim.NodeID) int64) dtn.Pace {
	if d.pace == nil || d.radio || len(b.Faults) == 0 {
		return d.pace
	}
	return func(start clock.Time, bytes int64) (shared, done clock.Time) {
		shared, done = d.pace(start, bytes)
		if now := bandwidth(d.wire.From, d.wire.To); now != int64(d.wire.Bandwidth) && now != netmodel.Stalled {
			_, changed := b.cross(d.wire, netmodel.Latency{}, now, start, bytes)
			done = min(done, changed)
		}
		return shared, done
	}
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
		d = direction{latency: latency.Mean(), pace: b.wirePace(l, latency), wire: l}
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

// wirePace returns nil if neither the link, the uplink nor the downlink has a limit.
func (b *Builder) wirePace(l *topology.MeshLink, latency netmodel.Latency) dtn.Pace {
	up, down := b.Mesh.Nodes[l.From].Uplink.Bandwidth, b.Mesh.Nodes[l.To].Downlink.Bandwidth
	_, recorded := latency.Records()
	b.ratesVary = b.ratesVary || recorded
	if !recorded && l.Bandwidth == 0 && up == 0 && down == 0 {
		return nil
	}
	return func(start clock.Time, bytes int64) (shared, done clock.Time) {
		return b.cross(l, latency, int64(l.Bandwidth), start, bytes)
	}
}

// cross is a Pace that follows the slowest of the uplink, the link and the downlink.
func (b *Builder) cross(l *topology.MeshLink, latency netmodel.Latency, rate int64, start clock.Time, bytes int64) (_, _ clock.Time) {
	var access netmodel.Latency // has no profile
	up, down := int64(b.Mesh.Nodes[l.From].Uplink.Bandwidth), int64(b.Mesh.Nodes[l.To].Downlink.Bandwidth)
	bytes += l.Header
	shared := access.Finish(up, start, bytes)
	return shared, max(shared, latency.Finish(rate, start, bytes), access.Finish(down, start, bytes))
}
