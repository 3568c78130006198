package rules

import (
	"math"
	"slices"
	"time"

	"meshsim/scenarios/campaign/internal/oracle/record"
	"meshsim/scenarios/topology"
	"meshsim/sim"
	"meshsim/trace"
)

// forgedCost is the cost that sinkholes advertise.
const forgedCost = time.Nanosecond

// forgeries checks that sinkholes advertise false routes while they are active, and only then. See
// docs/protocols.md, "Adversaries".
func forgeries(r *replay) *finding {
	plans := r.Scenario.Misconducts(r.Mesh)
	planOf, m := map[sim.NodeID]int{}, &forgeriesModel{}
	for i, plan := range plans {
		for _, node := range plan.Nodes {
			if plan.Behaviour == "sinkhole" {
				planOf[node], m.sinkholes = i, append(m.sinkholes, node)
			}
		}
	}
	if len(m.sinkholes) == 0 {
		return nil
	}
	m.forwardingModel = newForwardingModel(r)
	return r.followAll(record.Kinds(trace.FaultBegin)|record.RoutingMessages, func(e *trace.Event) *finding {
		if m.changesLatency(e) {
			m.means = nil
		}
		i, sinkhole := planOf[e.Node]
		if !sinkhole || e.Kind != trace.EnvelopeSent || e.Flow != (trace.Flow{}) || !r.Steady(e.Node) {
			return nil
		}
		switch e.Type {
		case "LINK_STATE":
			return m.checkAdvert(e, plans[i].Active(e.T))
		case "DISTANCE_VECTOR":
			return m.checkVectors(e, plans[i].Active(e.T))
		}
		return nil
	})
}

type forgeriesModel struct {
	*forwardingModel
	sinkholes []sim.NodeID
}

func (m *forgeriesModel) checkAdvert(e *trace.Event, active bool) *finding {
	said := textOf[advertText](m.replay, e)
	if said == nil || said.Origin != m.Name(e.Node) {
		return nil
	}
	for _, l := range said.Links {
		to, _ := m.Mesh.Lookup(l.To)
		exists := slices.Contains(m.links[e.Node], to)
		mean, known := m.means[topology.Ends{From: e.Node, To: to}]
		switch {
		case !exists && !(active && slices.Contains(m.sinkholes, to)):
			return object(e, "the sinkhole %s invents a link to %s; active: %v", said.Origin, l.To, active)
		case active && l.Cost != forgedCost, !active && known && l.Cost != mean:
			return object(e, "the sinkhole %s advertises cost %v to %s; active: %v", said.Origin, l.Cost, l.To, active)
		}
	}
	for _, other := range m.sinkholes {
		if active && other != e.Node && !slices.ContainsFunc(said.Links, func(l advertLink) bool { return l.To == m.Name(other) }) {
			return object(e, "the sinkhole %s advertises no link to the sinkhole %s", said.Origin, m.Name(other))
		}
	}
	return nil
}

func (m *forgeriesModel) checkVectors(e *trace.Event, active bool) *finding {
	said := textOf[vectorsText](m.replay, e)
	if said == nil {
		return nil
	}
	cheapest := time.Duration(math.MaxInt64) // a true route costs at least as much as its first link
	for _, to := range m.links[e.Node] {
		cheapest = min(cheapest, m.means[topology.Ends{From: e.Node, To: to}])
	}
	for _, v := range said.Routes {
		if v.Offered && v.Destination != m.Name(e.Node) && (active && v.Metric != forgedCost || !active && v.Metric < cheapest) {
			return object(e, "the sinkhole %s advertises metric %v to %s; active: %v", m.Name(e.Node), v.Metric, v.Destination, active)
		}
	}
	return nil
}
