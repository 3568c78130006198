package nemesis

import (
	"slices"
	"time"

	"meshsim/sim"
	"meshsim/trace"
	coreoutage "meshsim/verdict/outage"
)

// Routes is a sink that finds the routes which a run uses from the time at which CutRoute would cut one.
type Routes struct {
	since   time.Duration
	packets map[routeHop]int64
	next    map[[2]sim.NodeID]sim.NodeID // by node and destination, at the time of the cut
}

type routeHop struct {
	flow   trace.Flow
	origin sim.NodeID
	link   part
	use    linkUse
}

// linkUse says how packets have used a link.
type linkUse uint8

const (
	byDelivery  linkUse = iota // it lay on the path of a unicast message that arrived
	byUnicast                  // it carried a copy of such a message
	byBroadcast                // it carried a copy of a broadcast
	byProtocol                 // it carried a control packet
)

// NewRoutes returns the sink for a run of the generator's scenario without generated faults.
func (g *Generator) NewRoutes() *Routes {
	return &Routes{since: g.RouteCutTime(), packets: map[routeHop]int64{}, next: map[[2]sim.NodeID]sim.NodeID{}}
}

// Reads implements trace.Selective.
func (r *Routes) Reads(k trace.Kind) bool {
	return k == trace.RouteChanged || k == trace.EnvelopeTransmitted || k == trace.EnvelopeDelivered
}

// Emit implements trace.Sink.
func (r *Routes) Emit(e *trace.Event) {
	if time.Duration(e.T) < r.since {
		if e.Kind == trace.RouteChanged && !e.Ideal {
			r.next[[2]sim.NodeID{e.Node, e.Destination}] = e.Next
		}
		return
	}
	count := func(from, to sim.NodeID, use linkUse) {
		r.packets[routeHop{e.Flow, e.Origin, linkPart(from, to), use}]++
	}
	switch {
	case e.Kind == trace.EnvelopeDelivered && e.Destination == e.Node && !e.Control:
		for i := 1; i < len(e.Path); i++ {
			count(e.Path[i-1], e.Path[i], byDelivery)
		}
	case e.Kind != trace.EnvelopeTransmitted || e.Peer < 0:
	case e.Control:
		count(e.Node, e.Peer, byProtocol)
	case e.Destination < 0:
		count(e.Node, e.Peer, byBroadcast)
	default:
		count(e.Node, e.Peer, byUnicast)
	}
}

func (r *Routes) load(selects func(routeHop) bool) Load {
	load := Load{}
	for hop, packets := range r.packets {
		if selects(hop) {
			load[hop.link] += packets
		}
	}
	return load
}

// between counts the routes of some pairs on each link. It omits the routes that the nodes haven't reported in full.
func (r *Routes) between(pairs [][2]sim.NodeID) Load {
	load := Load{}
	for _, pair := range pairs {
		path := r.path(pair[0], pair[1])
		for i := 1; i < len(path); i++ {
			load[linkPart(path[i-1], path[i])]++
		}
	}
	return load
}

func (r *Routes) path(from, to sim.NodeID) []sim.NodeID {
	path := []sim.NodeID{from}
	for from != to {
		next, isKnown := r.next[[2]sim.NodeID{from, to}]
		if !isKnown || slices.Contains(path, next) {
			return nil
		}
		path = append(path, next)
		from = next
	}
	return path
}

// linksOf returns the sets of links on which a cut may hit a subject. The most certain set comes first, and none is empty.
func (g *Generator) linksOf(subject coreoutage.Subject, routes *Routes) []Load {
	isEmpty := func(l Load) bool { return len(l) == 0 }
	if onRoutes := routes.between(subject.Pairs); len(onRoutes) > 0 {
		return []Load{onRoutes}
	}
	everyLink, firstHops := Load{}, Load{}
	for _, p := range g.pairs {
		everyLink[linkPart(p.From, p.To)] = 1
		if slices.ContainsFunc(subject.Pairs, func(ends [2]sim.NodeID) bool { return ends[0] == p.From || ends[0] == p.To }) {
			firstHops[linkPart(p.From, p.To)] = 1
		}
	}
	if subject.Pairs != nil {
		return without([]Load{firstHops, everyLink}, isEmpty)
	}
	selects := g.trafficSelector(subject)
	used := func(use linkUse) Load {
		return routes.load(func(hop routeHop) bool { return hop.use == use && selects(hop) })
	}
	choices := without([]Load{used(byDelivery), used(byUnicast)}, isEmpty)
	if len(choices) == 0 { // a flood survives a cut without noticing it, so broadcasts count only by themselves
		choices = without([]Load{used(byBroadcast)}, isEmpty)
	}
	if len(choices) == 0 || subject.IsRoutes { // custom nodes may carry the messages in any packets
		anyPacket := routes.load(func(routeHop) bool { return true })
		choices = append(choices, without([]Load{anyPacket, everyLink}, isEmpty)...)
	}
	return choices
}

// trafficSelector returns the test for the packets of a subject. It takes all rows of flow files for those of one entry,
// which at worst wastes a cut.
func (g *Generator) trafficSelector(subject coreoutage.Subject) func(routeHop) bool {
	entries := map[string]bool{}
	hasRows := false
	for _, t := range g.scenario.WithDefaults().Traffic {
		if subject.Flow != "" && subject.Flow != t.Name {
			continue
		}
		entries[t.Name] = t.Counts() && (subject.Class == "" || subject.Class == t.Class)
		hasRows = hasRows || t.File != "" // a row may have a class of its own
	}
	entries[""] = subject.Flow == "" && subject.Class == "" // the messages of programs
	return func(hop routeHop) bool {
		if subject.Senders != nil && !slices.Contains(subject.Senders, hop.origin) {
			return false
		}
		if hop.flow.IsRow {
			return hasRows
		}
		return entries[hop.flow.Name]
	}
}
