package world

import (
	"meshsim/netmodel"
	"meshsim/sim"
)

// invalidateScripted discards the routes that a scripted event may change. Nodes that learn their routes
// react to an outage only in later steps, so until then it changes only the routes that pass it.
func (w *World) invalidateScripted(e *event) {
	for _, r := range w.watches {
		if r.strategy.Learns && !r.custom && w.air == nil {
			r.changed |= w.nodesAtOutage(e)
		} else {
			r.changed = allNodes
		}
	}
}

// nodesAtOutage returns the nodes at which a fault begins or ends. For any other event it returns all.
func (w *World) nodesAtOutage(e *event) (nodes nodeMask) {
	if e.kind != sourceAct {
		return allNodes
	}
	faults, isFault := w.config.Sources[e.source].(Faults)
	if !isFault {
		return allNodes
	}
	change := w.schedules[e.source].faultEvents[e.tag]
	outages := faults[change.fault].Outages
	if change.outage >= 0 {
		outages = outages[change.outage : change.outage+1]
	}
	for _, o := range outages {
		nodes |= maskOfAll(o.Effect.nodes())
		if links, ok := o.Effect.(LinkEffect); ok {
			nodes |= links.ends()
		}
	}
	return nodes
}

// ends returns at least one end of each link that the effect changes.
func (o LinkEffect) ends() nodeMask {
	switch f := o.Fault.(type) {
	case netmodel.LinkDownFault:
		return maskOfEnds(f.Links)
	case netmodel.LinkSetFault:
		return maskOfEnds(f.Links)
	case netmodel.ClogFault:
		return maskOfEnds(f.Links)
	case netmodel.HoldFault:
		return maskOfEnds(f.Links)
	case netmodel.Partition:
		return maskOfSmallerGroups(f.Groups)
	}
	return allNodes
}

func maskOfEnds(links []netmodel.Ends) (nodes nodeMask) {
	for _, l := range links {
		nodes |= maskOf(l.From) | maskOf(l.To)
	}
	return nodes
}

// maskOfSmallerGroups leaves out the largest group of a partition. Each link that it cuts has an end in another group.
func maskOfSmallerGroups(groups [][]sim.NodeID) (nodes nodeMask) {
	largest := 0
	for i, group := range groups {
		if len(group) > len(groups[largest]) {
			largest = i
		}
	}
	for i, group := range groups {
		if i != largest {
			nodes |= maskOfAll(group)
		}
	}
	return nodes
}
