package world

import (
	"fmt"
	"slices"

	"meshsim/clock"
	"meshsim/internal/usercode"
	"meshsim/mesh"
	"meshsim/sim"
)

// Users' code doesn't announce its changes of routes. So a watch keeps what each node has answered, asks a node
// again after its step, and discards the routes whose answers differ.
//
// That is wrong if nodes share state. So an answer is also verified before anything that could excuse a change:
// a step of its node, a scripted event, or the end. Only a change that is undone by then can go unseen.

// maxKeptAnswers limits the memory of a watch to about 50 MB. Further routes are searched each time.
const maxKeptAnswers = 1 << 19

// customRoutes is what a watch knows of users' code.
type customRoutes struct {
	local   *usercode.LocalState // nil unless that is assumed
	asked   []sim.NodeID         // the nodes that have ever had answers
	answers int                  // of all nodes
	turn    int                  // index in asked of the latest spot check
	askedAt [3]uint64            // the steps, events and time of the latest askAgain
	current searchID
}

// searchID identifies one search for the route from a to b.
type searchID struct {
	a, b   sim.NodeID
	serial uint32
}

// answer is where a node would send a probe.
type answer struct {
	search                    searchID
	origin, destination, from sim.NodeID
	flooded                   bool
	hops, next                []sim.NodeID
}

// AssumeLocalState lets a new watch keep the routes of custom nodes and policies. It notes in state how that went.
// With nil, it assumes nothing.
func (r *RouteWatch) AssumeLocalState(state *usercode.LocalState) {
	r.local = state
	for id := range sim.NodeID(len(r.nodes)) {
		r.examineParts(id)
	}
}

// dropAssumption has all routes searched at every instant from now on.
func (r *RouteWatch) dropAssumption(id sim.NodeID, why string) {
	r.local.Dropped = r.w.names[id] + " " + why
	r.local, r.changed = nil, allNodes
}

// askRoute returns where a node would send the probe, and keeps the answer if it comes from users' code.
func (s *routeSearch) askRoute(id sim.NodeID, router Router, from sim.NodeID) []sim.NodeID {
	r, probe := s.watch, &s.probe
	if r == nil || r.local == nil || r.inputs.volatile {
		return s.w.askRoute(id, router, probe, from, s.hops[:0])
	}
	known := &r.nodes[id]
	if !known.parts.ownRoutes {
		return router.Route(probe, from, s.hops[:0])
	}
	a := answer{search: r.current, origin: probe.Origin, destination: probe.Destination, from: from, flooded: probe.Flooded, hops: probe.Hops}
	next := s.w.askRoute(id, router, probe, from, s.hops[:0])
	if r.answers == maxKeptAnswers || a.edited(probe) {
		r.inputs.volatile = true
		return next
	}
	if known.answers == nil {
		r.asked = append(r.asked, id)
	}
	both := slices.Concat(a.hops, next)
	a.hops, a.next = both[:len(a.hops)], both[len(a.hops):]
	known.answers = append(known.answers, a)
	r.answers++
	return next
}

// edited reports whether the node has written something into the probe, which later nodes would read.
func (a *answer) edited(e *mesh.Envelope) bool {
	sameWay := e.Origin == a.origin && e.Destination == a.destination && e.Flooded == a.flooded && slices.Equal(e.Hops, a.hops)
	blank := e.IsProbe() && e.Payload == nil && e.Flow.Name == "" && !e.Control && e.Size|e.N == 0 && e.SprayCopies|e.Copy|e.Hint == 0
	return !sameWay || !blank
}

// askAgain discards the routes that users' code has changed. It asks all nodes while that is cheap, so small runs
// are exact in any case. Later, the nodes that should not have changed take turns.
func (r *RouteWatch) askAgain() {
	moment := [3]uint64{r.w.Steps(), r.w.Events(), uint64(r.w.Now())}
	due := moment != r.askedAt && r.answers > 0
	if r.askedAt = moment; !due {
		return
	}
	r.turn = (r.turn + 1) % len(r.asked)
	all := r.w.Probes <= usercode.HeavyProbes
	r.local.ReliedOn = !all
	for i, id := range r.asked {
		if all || i == r.turn || r.mayHaveChanged(id) {
			r.askNode(id)
		}
	}
}

func (r *RouteWatch) mayHaveChanged(id sim.NodeID) bool {
	return r.nodes[id].stepped || r.w.nodes[id].routesByClock
}

// askNode repeats a node's probes, and forgets the answers that no route needs any more.
func (r *RouteWatch) askNode(id sim.NodeID) {
	known, s, excused := &r.nodes[id], r.w.search, r.mayHaveChanged(id)
	if r.local == nil || len(known.answers) == 0 {
		return
	}
	router, canAnswer := ask[Router](r.w, id)
	holds := func(a *answer) bool {
		s.probe = mesh.NewProbe(a.origin, a.destination)
		s.probe.Hops, s.probe.Flooded = a.hops, a.flooded
		s.hops = r.w.askRoute(id, router, &s.probe, a.from, s.hops[:0])
		return slices.Equal(s.hops, a.next) && !a.edited(&s.probe)
	}
	kept := known.answers[:0]
	for _, a := range known.answers {
		needed := r.isKept(a.search.a, a.search.b) && r.rows[a.search.b].from[a.search.a].serial == a.search.serial
		switch {
		case excused && !needed:
		case canAnswer && holds(&a):
			if needed {
				kept = append(kept, a)
			}
		case excused:
			r.discard(a.search.a, a.search.b, allNodes)
		default:
			r.local.Inexact = r.local.ReliedOn
			r.dropAssumption(id, fmt.Sprintf("changed its route to %s without a step (seen at %v)", r.w.names[a.destination], r.w.Now()))
			return
		}
	}
	r.answers -= len(known.answers) - len(kept)
	known.answers, known.stepped = kept, false
}

// verifyAnswers looks for a change without a step, and excuses any further one until the node is asked again.
func (r *RouteWatch) verifyAnswers(id sim.NodeID) {
	if !r.mayHaveChanged(id) {
		r.askNode(id)
	}
	r.nodes[id].stepped, r.askedAt = len(r.nodes[id].answers) > 0, [3]uint64{}
}

func (w *World) verifyAllAnswers() {
	for _, r := range w.watches {
		for _, id := range r.asked {
			r.verifyAnswers(id)
		}
	}
}

// readClock returns the true time, and notes if the answer to a probe depends on it.
func (w *World) readClock() clock.Time {
	if w.answering != nil {
		w.answering.routesByClock = true
	}
	return w.engine.Now()
}
