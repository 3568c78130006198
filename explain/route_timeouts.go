package explain

import (
	"maps"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// timeoutFinder finds the routes that nodes removed because a hop had lost its hellos. Routing events don't tell.
type timeoutFinder struct {
	deadInterval  time.Duration // 0 if the scenario is unknown
	helloInterval time.Duration

	lastHello map[nodePair]clock.Time // by node and neighbour
	downtime  map[sim.NodeID]downtime // the latest
	lastNext  map[nodePair]sim.NodeID // by node and destination; it outlasts the route
	hasRoute  map[nodePair]bool       // by node and destination
	removed   map[nodePair]silentHop  // by node and destination, until the node has a route again
	atDrop    map[uint64]silentHop    // by number of the event
}

type downtime struct{ from, until clock.Time }

// silentHop is a link on which no hello has arrived for the dead interval.
type silentHop struct {
	listener, sender sim.NodeID
	since, removedAt clock.Time // the times of its last hello, and of the route's removal
	senderCrashed    bool       // the sender was down for most of the silence
}

func newTimeoutFinder() timeoutFinder {
	return timeoutFinder{
		lastHello: map[nodePair]clock.Time{}, lastNext: map[nodePair]sim.NodeID{},
		hasRoute: map[nodePair]bool{}, downtime: map[sim.NodeID]downtime{},
		removed: map[nodePair]silentHop{}, atDrop: map[uint64]silentHop{},
	}
}

func (f *timeoutFinder) observe(e *trace.Event) {
	route := nodePair{e.Node, e.Destination}
	switch e.Kind {
	case trace.EnvelopeDelivered:
		if e.Control && e.Type == "ROUTE_HELLO" {
			f.lastHello[nodePair{e.Node, e.Origin}] = e.T
		}
	case trace.NodeDown: // after a restart, the node has to discover its neighbours and routes anyway
		f.downtime[e.Node] = downtime{e.T, clock.Never}
		maps.DeleteFunc(f.lastHello, func(link nodePair, _ clock.Time) bool { return link[0] == e.Node })
		maps.DeleteFunc(f.removed, func(route nodePair, _ silentHop) bool { return route[0] == e.Node })
		maps.DeleteFunc(f.hasRoute, func(route nodePair, _ bool) bool { return route[0] == e.Node })
	case trace.NodeUp:
		if down, wasDown := f.downtime[e.Node]; wasDown {
			f.downtime[e.Node] = downtime{down.from, e.T}
		}
	case trace.LinkDown: // the break is then the cause, and not the silence
		delete(f.lastHello, nodePair{e.Node, e.Peer})
	case trace.RouteChanged:
		if e.Ideal {
			return
		}
		delete(f.removed, route)
		f.hasRoute[route] = e.Next != sim.NoNode
		if f.hasRoute[route] {
			f.lastNext[route] = e.Next
		} else if hop, found := f.firstSilentHop(e.Node, e.Destination, e.T); found {
			f.removed[route] = hop
		}
	case trace.EnvelopeDropped:
		if e.Reason != trace.NoRoute || len(f.atDrop) >= maxRecorded {
			return
		}
		if hop, timedOut := f.causeOf(route, e.T); timedOut {
			f.atDrop[e.Seq] = hop
		}
	}
}

// causeOf returns the hop whose silence explains a missing route. If hellos arrive again and the route
// stays away for long, something else keeps it away.
func (f *timeoutFinder) causeOf(route nodePair, now clock.Time) (silentHop, bool) {
	hop, timedOut := f.removed[route]
	isStillSilent := f.lastHello[nodePair{hop.listener, hop.sender}] == hop.since
	return hop, timedOut && (isStillSilent || now.Sub(hop.removedAt) < f.deadInterval)
}

// staleHop returns the first hop of a route that a node still uses, if the hop is silent but has not timed out yet.
func (f *timeoutFinder) staleHop(route nodePair, now clock.Time) (silentHop, bool) {
	if !f.hasRoute[route] {
		return silentHop{}, false
	}
	node := route[0]
	next := f.lastNext[route]
	for _, link := range []nodePair{{node, next}, {next, node}} {
		since, wasHeard := f.lastHello[link]
		silence := now.Sub(since)
		isDown := f.downtime[link[1]].until == clock.Never
		isSilent := isDown || silence > 2*f.helloInterval // jitter alone can't delay a hello that long
		if wasHeard && isSilent && silence < f.deadInterval {
			return silentHop{listener: link[0], sender: link[1], since: since}, true
		}
	}
	return silentHop{}, false
}

// wasMostlyDown reports whether a node was down for more than half of a period. Loss and a crash may share one silence.
func (f *timeoutFinder) wasMostlyDown(node sim.NodeID, from, until clock.Time) bool {
	down := f.downtime[node]
	overlap := min(down.until, until).Sub(max(down.from, from))
	return overlap > until.Sub(from)/2
}

// firstSilentHop follows the latest route from a node. Silence in either direction makes a hop unusable.
func (f *timeoutFinder) firstSilentHop(from, destination sim.NodeID, now clock.Time) (silentHop, bool) {
	timeout := f.deadInterval - f.deadInterval/100 // a node's clock may run fast
	visited := map[sim.NodeID]bool{}
	for timeout > 0 && !visited[from] {
		visited[from] = true
		next, found := f.lastNext[nodePair{from, destination}]
		if !found {
			break
		}
		for _, link := range []nodePair{{from, next}, {next, from}} {
			if since, wasHeard := f.lastHello[link]; wasHeard && now.Sub(since) >= timeout {
				senderCrashed := f.wasMostlyDown(link[1], since, since.Add(f.deadInterval))
				return silentHop{link[0], link[1], since, now, senderCrashed}, true
			}
		}
		from = next
	}
	return silentHop{}, false
}
