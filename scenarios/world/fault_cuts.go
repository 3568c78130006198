package world

import (
	"slices"

	"meshsim/clock"
	"meshsim/internal/protocol/forwarding"
	"meshsim/netmodel"
	"meshsim/sim"
)

// Cuts says, by link, when faults let no packet cross it.
type Cuts map[netmodel.Ends][]linkOutage

// linkOutage is an outage that cuts a link, or may undo a cut by setting its loss or bandwidth.
type linkOutage struct {
	fault     string
	at, until clock.Time
	cuts      bool
	sets      settings
}

// CutsOf returns the cuts of some faults.
func CutsOf(faults []Fault, graph *forwarding.Graph) Cuts {
	cuts := Cuts{}
	for _, f := range faults {
		for _, o := range f.Outages {
			impact := ImpactOf(o.Effect, graph)
			outage := linkOutage{f.Name, o.At, o.Until, impact.Stops(o.Until), impact.sets}
			if !outage.cuts && outage.sets == 0 {
				continue
			}
			for _, link := range impact.AllLinks(graph) {
				cuts[link] = append(cuts[link], outage)
			}
		}
	}
	return cuts
}

// Covers reports whether a link is certain to deliver no packet that it gets between two times, both inclusive.
func (c Cuts) Covers(from, to sim.NodeID, start, end clock.Time) bool {
	all := c[netmodel.Ends{From: from, To: to}]
	return slices.ContainsFunc(all, func(o linkOutage) bool { return o.at <= start && end < o.until && o.cutsAmong(all, start, end) })
}

// Severs reports whether the fault with a name cuts a link until it ends.
func (c Cuts) Severs(fault string, from, to sim.NodeID) bool {
	all := c[netmodel.Ends{From: from, To: to}]
	return slices.ContainsFunc(all, func(o linkOutage) bool { return o.fault == fault && o.cutsAmong(all, o.at, o.until-1) })
}

// cutsAmong reports whether an outage cuts its link, and no later one may undo that between two times.
func (o linkOutage) cutsAmong(all []linkOutage, start, end clock.Time) bool {
	repairs := func(later linkOutage) bool {
		replacesValue := o.sets&later.sets != 0 && !later.cuts
		return replacesValue && later.at >= o.at && later.at <= end && start < later.until
	}
	return o.cuts && !slices.ContainsFunc(all, repairs)
}
