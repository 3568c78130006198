package meshtest

import (
	"fmt"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// broadcastProbes names the traffic entry whose broadcasts must reach every node within their hop limit.
const broadcastProbes = "broadcast_probes"

// addBroadcastProbes has every node broadcast once. The mesh must have no cycle, or a copy with too few hops left
// could arrive first.
func (p Promise) addBroadcastProbes(s *schema.Scenario, a aftermath) {
	isLossy := func(l topology.MeshLink) bool { return l.Loss > 0 } // even a protocol that retries seldom does so for broadcasts
	if !p.LimitedBroadcasts && !slices.ContainsFunc(a.mesh.Links, isLossy) {
		s.Traffic = append(s.Traffic, schema.Traffic{
			Name: broadcastProbes, Kind: schema.Messages{}, To: schema.Target{How: schema.ToAll},
			Arrivals: "periodic", Phase: "random", Start: a.recovered, Interval: p.probeDeadline() / 4, Count: 1,
		})
		s.AllowWarnings = append(s.AllowWarnings, "hop_limit") // it stops the probes on purpose
	}
}

// broadcastJudge is a sink that checks how far those probes get.
type broadcastJudge struct {
	scenario *schema.Scenario
	arrived  map[[2]int]bool // by origin and receiver
}

func (*broadcastJudge) Reads(k trace.Kind) bool {
	return k == trace.EnvelopeDelivered || k == trace.SessionDeliver
}

func (j *broadcastJudge) Emit(e *trace.Event) {
	if !j.Reads(e.Kind) || e.Flow.Name != broadcastProbes {
		return
	}
	origin := e.Origin
	if e.Kind == trace.SessionDeliver {
		origin = e.Peer
	}
	j.arrived[[2]int{int(origin), int(e.Node)}] = true
}

// verdict names a node that a probe should have reached. A protocol that relays no broadcast promises nothing about them.
func (j *broadcastJudge) verdict() (missed error) {
	if len(j.arrived) == 0 {
		return nil
	}
	_, g := remains(j.scenario, FewestHops)
	limit := int(hopLimitOf(j.scenario, broadcastProbes))
	isRelayed := false
	for from := range g.Nodes() {
		for to := range g.Nodes() {
			_, hops, isConnected := g.Distance(from, to)
			isDue := isConnected && 0 < hops && hops <= limit
			switch {
			case j.arrived[[2]int{from, to}]:
				isRelayed = isRelayed || hops > 1
			case isDue && missed == nil:
				missed = fmt.Errorf("the broadcast from %s with a hop limit of %d did not reach %s, at a distance of %d; "+
					"if that is by design, set Promise.LimitedBroadcasts", g.Name(from), limit, g.Name(to), hops)
			}
		}
	}
	if !isRelayed {
		return nil
	}
	return missed
}
