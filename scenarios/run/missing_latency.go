package run

import (
	"slices"
	"strings"

	"meshsim/scenarios/topology"
	"meshsim/verdict/expect"
)

// latencyMetrics are the values that add up the latencies of links, or compare that sum with a deadline.
// Times of recovery are not among them, since the timers of the protocols decide those.
var latencyMetrics = []string{
	"envelope.latency", "traffic.latency_ns", "traffic.in_time", "traffic.late", "traffic.last_delivery_ns",
	"traffic.requests.round_trip_ns", "traffic.requests.timed_out",
	"claims.decision_ns", "claims.send_to_decision_ns", "memory.sync_latency_ns",
}

func readsLatency(path string) bool {
	isWithin := func(metric string) bool { return strings.HasPrefix(path, metric) }
	return slices.ContainsFunc(latencyMetrics, isWithin) && !strings.HasSuffix(path, ".count")
}

// missingLatency makes latencies unknown once a packet has used a link whose latency nobody has given.
func (r *execution) missingLatency() expect.Omission {
	links := r.Mesh.MissingLatencies()
	wasUsed := func(l topology.Ends) bool { return r.world.LinkStats(l.From, l.To).Copies > 0 }
	reason := ""
	return expect.Omission{Name: "no_latency", Affects: readsLatency, VoidsFailures: true, Reason: func() string {
		if reason != "" {
			return reason
		}
		if i := slices.IndexFunc(links, wasUsed); i >= 0 {
			link := r.Mesh.LinkName(r.Mesh.Link(links[i].From, links[i].To))
			reason = "packets crossed " + link + ", whose latency is missing; add it to the topology file, or set link.latency"
		}
		return reason
	}}
}
