package outagemeter

import (
	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/verdict/outage"
)

// SeverityOf returns the severity of a fault, given all of its spans in a run that lasts until end.
// isIdeal means that the nodes get their routes from the whole topology.
func SeverityOf(spans []world.Outage, end clock.Time, graph *forwarding.Graph, isIdeal bool) outage.Severity {
	severity := outage.Negligible
	for _, span := range spans {
		impact := world.ImpactOf(span.Effect, graph)
		h := impact.Harm
		isFailure := h.Cuts() && len(spans) == 1 && span.Until >= end
		switch {
		case isFailure && h.IsSilent(isIdeal):
			return outage.SilentFailure
		case isFailure:
			return outage.Failure
		case impact.MayCut():
			return outage.TemporaryCut
		case h == world.Impairs:
			severity = outage.Impairment
		case mayCostPackets(span.Effect):
			severity = max(severity, outage.Mild)
		}
	}
	return severity
}

// TargetsOf returns the nodes and links that some spans of a fault change. It may repeat them.
func TargetsOf(spans []world.Outage, graph *forwarding.Graph) (nodes []sim.NodeID, links [][2]sim.NodeID) {
	for _, span := range spans {
		e := world.ImpactOf(span.Effect, graph)
		nodes = append(nodes, e.Nodes...)
		for _, l := range e.Links {
			links = append(links, [2]sim.NodeID{l.From, l.To})
		}
	}
	return nodes, links
}

// mayCostPackets reports whether a harmless effect can still make nodes miss or reject packets.
func mayCostPackets(e world.Effect) bool {
	switch e := e.(type) {
	case world.Skew:
		return e.Drift != 0
	case world.LinkEffect:
		f, isSet := e.Fault.(netmodel.LinkSetFault)
		return !isSet || f.Set.Loss != nil || f.Set.Corrupt != nil
	}
	return true
}
