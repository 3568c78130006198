package validate

import (
	"math"

	"meshsim/internal/protocol/fragment"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// warnSlowSegments warns about a segment that holds up the heartbeats behind it until the session
// times out. That is harmless only if the session still accepts the segment afterwards.
func (v *Survey) warnSlowSegments(r *schema.Report) {
	s := v.Scenario
	resumes := s.Session.OnReconnect != "clear"
	hasFixedRates := v.hasBandwidth() && len(v.Mesh.Contacts) == 0
	isHandled := resumes || isIntended(s, "sessions.reconnects")
	if !s.Session.Enabled || !hasFixedRates || isHandled {
		return
	}
	slowest := v.slowestTransfer()
	if slowest.seconds <= effective.Session(s).HeartbeatTimeout.Seconds() {
		return
	}
	r.Lint("below_transmission_time", "session.heartbeat_timeout", effective.Session(s).HeartbeatTimeout,
		"is shorter than the %s needed to transmit a segment of traffic %s from %s to %s, "+
			"so the session times out and the message arrives late or never; raise it to %q and heartbeat to %q %s",
		roundUp(slowest.seconds), schema.Quote(s.Traffic[slowest.entry].Name), v.Mesh.Nodes[slowest.from].ID, v.Mesh.Nodes[slowest.to].ID,
		roundUp(2*slowest.seconds), roundUp(slowest.seconds/2), intendedHint("sessions.reconnects"))
}

// transfer is the transmission of one segment along its path.
type transfer struct {
	entry    int
	from, to sim.NodeID
	seconds  float64
}

// slowestTransfer returns the slowest transfer of a message or reply to one of the sampled nodes.
func (v *Survey) slowestTransfer() (slowest transfer) {
	flows, limit := v.sessionFlows(), segmentLimit(v.Builder)
	for _, to := range v.sample {
		v.findPaths(to)
		for _, d := range flows[to] {
			for _, from := range d.From {
				if hops := int(v.hops[from]); hops <= 0 || hops > v.MaxHops(from, d.Entry) {
					continue
				}
				if seconds := v.transmitTime(from, to, packetData(d, limit)+usualSegmentBytes); seconds > slowest.seconds {
					slowest = transfer{d.Entry, from, to, seconds}
				}
			}
		}
	}
	return slowest
}

// usualSegmentBytes is what a segment adds to its data while its numbers are small.
const usualSegmentBytes = 400

// sessionFlows returns the largest unicast messages and replies, by destination.
func (v *Survey) sessionFlows() [][]*assemble.Demand {
	flows := make([][]*assemble.Demand, len(v.Mesh.Nodes))
	add := func(d assemble.Demand) {
		for _, to := range d.To {
			flows[to] = append(flows[to], &d)
		}
	}
	for _, d := range v.demands {
		if d.Entry < 0 || !v.Scenario.Traffic[d.Entry].Counts() {
			continue
		}
		d.Size = largestSize(v.Builder, &d)
		add(d)
		if q, asks := v.Scenario.Traffic[d.Entry].Kind.(schema.Requests); asks {
			add(assemble.Demand{Entry: d.Entry, From: d.To, To: d.From, Size: float64(q.ReplySize)})
		}
	}
	return flows
}

// transmitTime returns the seconds for which a packet occupies the transmitters on its path to the
// current destination. It returns 0 if the survey knows no single path.
func (v *Survey) transmitTime(from, to sim.NodeID, bytes float64) (seconds float64) {
	for at := from; at != to && v.next[at] != sim.NoNode; at = v.next[at] {
		l := &v.Mesh.Links[v.linkIndex(at, v.next[at])]
		uplink, downlink := v.Mesh.Nodes[at].Uplink.Bandwidth, v.Mesh.Nodes[l.To].Downlink.Bandwidth
		for _, rate := range [...]float64{float64(uplink), float64(l.Bandwidth), float64(downlink)} {
			if rate > 0 && !l.Radio {
				seconds += 8 * (bytes + float64(l.Header)) / rate
			}
		}
	}
	return seconds
}

// largestSize returns the size of a demand's largest messages, or their mean if they have no bound.
func largestSize(b *assemble.Builder, d *assemble.Demand) float64 {
	if b.Scenario.Traffic[d.Entry].File == "" {
		if size := b.LargestMessage(d.Entry); size < math.MaxInt64 {
			return float64(size)
		}
	}
	return d.Size
}

// segmentLimit returns the size of the largest segment, or 0 if nothing is fragmented.
func segmentLimit(b *assemble.Builder) int64 {
	if !b.Scenario.Session.Enabled {
		return 0
	}
	return assemble.SessionMTU(b.Scenario, b.Mesh)
}

// packetData returns the most bytes of a demand's message that one packet carries.
func packetData(d *assemble.Demand, segmentLimit int64) float64 {
	if d.To == nil || segmentLimit == 0 {
		return d.Size
	}
	return float64(fragment.Size("", int64(d.Size), segmentLimit))
}
