package world

import (
	"slices"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/netmodel"
	"meshsim/sim"
)

// A fault can change a run without dropping or delaying anything: a node doesn't use a link that it
// knows to be down, or a packet survives because the loss was lowered. One run can't show whether
// that changed a delivery. So a fault's effect is uncertain as soon as the run is exposed to it,
// which means that it uses something that the fault has changed:
//
//   - A packet or frame uses a link whose loss, limits or timing were replaced, or
//     a change revises a transmission.
//   - A node heeds an input that a pause delays, or a skewed clock dates.
//   - A node misses its Start, a timer, or the news that a link is up; or it restarts, and heeds that.
//   - The oracle's routes are recomputed, or read by custom code.
//   - A marked node gets an input that it heeds, or uses its radio. A fault marks the nodes whose
//     state may differ because of it.

// expose notes that the run has used something that these outages changed.
func (w *World) expose(outages ...netmodel.FaultID) {
	for _, id := range outages {
		if id != netmodel.NoFault {
			w.faultOf(id).exposed = true
		}
	}
}

// exposeUnlessSwitching is expose for a use that the fault itself may have caused. It reports
// whether the run is exposed to the fault.
func (f *faultState) exposeUnlessSwitching() bool {
	f.exposed = f.exposed || !f.switching
	return f.exposed
}

// exposeChanges exposes the run to the faults that change the link of a packet. c may be nil.
func (w *World) exposeChanges(c *netmodel.FaultCauses) {
	if c != nil {
		w.expose(c.Unseen...)
	}
}

// heeds reports whether the node may react to an input. Only a bare router can rule that out.
func (p *nodeState) heeds(input mesh.InputKind) bool {
	switch input {
	case mesh.Start:
		return !p.passive()
	case mesh.NeighbourUp, mesh.NeighbourDown, mesh.LinkCost:
		r, builtIn := p.node.(*mesh.Router)
		return !builtIn || r.HeedsLinks()
	}
	return true
}

func (p *nodeState) passive() bool {
	r, builtIn := p.node.(*mesh.Router)
	return builtIn && r.Passive()
}

// mark notes that a node's state may differ because of an outage, if there is one. The node leaves
// the fast paths until it is next used.
func (w *World) mark(node sim.NodeID, id netmodel.FaultID) {
	if id == netmodel.NoFault || w.faultOf(id).exposed {
		return
	}
	p, f := &w.nodes[node], w.faultOf(id)
	if p.faults == nil {
		p.faults = &nodeFaults{}
	}
	if !slices.Contains(p.faults.marks, f) {
		p.faults.marks = append(p.faults.marks, f)
		p.updateFastPaths()
	}
}

// useNode exposes the run to the faults that have marked a node. A fault's own notices don't count:
// if the node reacts to one, its events or timers show that.
func (w *World) useNode(node sim.NodeID) {
	p := &w.nodes[node]
	if p.faults == nil || len(p.faults.marks) == 0 {
		return
	}
	p.faults.marks = slices.DeleteFunc(p.faults.marks, (*faultState).exposeUnlessSwitching)
	p.updateFastPaths()
}

// exposeHeldDown takes links that were to come up. It exposes the run to the faults that keep them
// down, if their senders would have heeded the news.
func (w *World) exposeHeldDown(links []netmodel.Ends) {
	for _, l := range links {
		if id := w.net.DownBy(l.From, l.To); id != netmodel.NoFault && w.nodes[l.From].heeds(mesh.NeighbourUp) {
			w.expose(id)
		}
	}
}

// exposeRadio is called when a radio is about to send a frame. A node that a fault cuts off from the
// frame doesn't sense it and isn't disturbed by it, even if the frame is not addressed to that node.
func (w *World) exposeRadio(t *transceiver, addresses func(sim.NodeID) bool) {
	if len(w.faults) == 0 {
		return
	}
	w.useNode(t.node)
	for _, l := range t.inRange {
		switch _, cut := l.Cut(); {
		case addresses(l.to):
			w.exposeChanges(l.Changes())
			w.expose(cut)
		case w.nodes[l.to].radio.queue.len > 0:
			w.expose(cut)
		default:
			w.mark(l.to, cut)
		}
	}
}

// isExposed reports whether the run has used something that a fault changed, or lacks a timer that was due in time.
func (w *World) isExposed(f *faultState) bool {
	return f.exposed || f.cancelled != nil && *f.cancelled <= w.config.Duration
}

// exposeTimers notes the earliest timer of these nodes that a crash cancels. A sequel may last long enough to miss it.
func (w *World) exposeTimers(nodes []sim.NodeID, crash netmodel.FaultID) {
	f := w.faultOf(crash)
	if w.isExposed(f) || !slices.ContainsFunc(nodes, func(id sim.NodeID) bool { return !w.nodes[id].passive() }) {
		return
	}
	w.engine.Each(func(at clock.Time, e *event) {
		isEarlier := f.cancelled == nil || at < *f.cancelled
		if isEarlier && e.kind == timer && e.source == w.nodes[e.node].incarnation && slices.Contains(nodes, e.node) {
			f.cancelled = new(at)
		}
	})
}

// watchedOracle is the oracle with the faults that it knows of. A fault that changed no route when it
// began may still affect a detour that is needed later.
type watchedOracle struct {
	*netmodel.Network
	faults []*faultState // one entry for each active outage
}

// watch notes that an outage of a fault begins or ends.
func (o *watchedOracle) watch(f *faultState, begins bool) {
	if begins {
		o.faults = append(o.faults, f)
	} else if i := slices.Index(o.faults, f); i >= 0 {
		o.faults = slices.Delete(o.faults, i, i+1)
	}
}

// use exposes the run to the faults, except to one that is switching: its changes of routes are events.
func (o *watchedOracle) use() {
	o.faults = slices.DeleteFunc(o.faults, (*faultState).exposeUnlessSwitching)
}

// NextHop implements mesh.Oracle.
func (o *watchedOracle) NextHop(from, to sim.NodeID) (sim.NodeID, bool) {
	o.use()
	return o.Network.NextHop(from, to)
}

// oracle returns the oracle for new nodes. Its use is watched unless events show all changes of routes.
func (w *World) oracle() mesh.Oracle {
	if w.config.RouteEvents && w.config.OwnRoutes == nil {
		return w.net
	}
	return &w.envs.oracle
}
