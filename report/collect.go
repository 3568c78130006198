package report

import (
	"cmp"

	"meshsim/sim"
	"meshsim/trace"
	"meshsim/trace/observe"
)

// Limits of what is drawn: above them nobody can read it, and the page would not fit in
// 2 MB. Larger meshes get their tables.
const (
	mostDrawn  = 1500 // links in the picture, with their traffic over time
	mostMatrix = 150  // nodes in a matrix
)

// Collector is a sink that gathers what a page shows of a run.
type Collector struct {
	mesh Mesh
	axis axis

	messages *messages
	links    links
	nodes    nodes
	drops    drops
	trust    trust
	claims   claims
	sessions sessions
	queues   *queues
	outages  outages
	up       *upLinks // nil without a field
	channel  *channel // nil without radios
	stores   *stores  // nil until a node stores a message

	routes, honestRoutes, reachable, honestReachable *routeLane

	dropFilter observe.DropFilter
}

// NewCollector returns a sink for the run of a mesh.
func NewCollector(m Mesh) *Collector {
	c := &Collector{mesh: m, axis: newAxis(max(m.Span, m.Duration))}
	c.nodes = newNodes(c.axis, len(m.Names))
	c.messages = newMessages(c.axis, m, &c.nodes)
	c.links = newLinks(c.axis, m)
	c.drops = drops{axis: c.axis, by: map[dropKind]series{}}
	c.trust = newTrust(c.axis, m)
	c.claims = newClaims()
	c.sessions = newSessions(c.axis, len(m.Names))
	c.queues = newQueues(c.axis, m)
	c.outages = newOutages(c.axis, m.Down)
	c.routes, c.honestRoutes = newRouteLane(c.axis), newRouteLane(c.axis)
	c.reachable, c.honestReachable = newRouteLane(c.axis), newRouteLane(c.axis)
	if m.Field != nil {
		c.up = newUpLinks(c.axis, m.Field)
	}
	if m.Radio != nil {
		c.channel = newChannel(c.axis, m)
	}
	return c
}

// pair is two nodes, in this order.
type pair struct{ a, b sim.NodeID }

// either is the pair whichever comes first.
func either(a, b sim.NodeID) pair { return pair{min(a, b), max(a, b)} }

// endsOf is either for a link of a Mesh.
func endsOf(link [2]int) pair { return either(sim.NodeID(link[0]), sim.NodeID(link[1])) }

// ends is the sender and the receiver.
func (l RadioLink) ends() pair { return pair{sim.NodeID(l.From), sim.NodeID(l.To)} }

func comparePairs(x, y pair) int { return cmp.Or(cmp.Compare(x.a, y.a), cmp.Compare(x.b, y.b)) }

// ReadsAnnotations implements trace.AnnotatedSink.
func (c *Collector) ReadsAnnotations() {}

// Emit implements trace.Sink.
func (c *Collector) Emit(e *trace.Event) {
	switch e.Kind {
	case trace.EnvelopeTransmitted:
		c.links.transmitted(e)
	case trace.EnvelopeForwarded:
		c.nodes.forwarded(e)
	case trace.RadioMissed:
		c.links.missed(e)
	case trace.EnvelopeDropped, trace.EnvelopeSuppressed:
		c.links.dropped(e)
		if c.dropFilter.Counts(e) {
			c.nodes.dropped(e)
			c.drops.dropped(e)
		}
	case trace.TrustUpdated, trace.Introduced:
		c.trust.emit(e)
	case trace.ClaimReceived, trace.ClaimResolved:
		c.claims.emit(e)
	case trace.NodeUp:
		c.trust.emit(e)
		c.claims.emit(e)
		c.outages.emit(e)
	case trace.NodeDown:
		c.trust.emit(e)
		c.sessions.emit(e)
		c.outages.emit(e)
	case trace.LinkDown, trace.LinkUp:
		c.outages.emit(e)
		if c.up != nil {
			c.up.emit(e)
		}
	case trace.StorePut:
		if c.stores == nil {
			c.stores = newStores(c.axis, len(c.mesh.Names))
		}
	case trace.SessionOpen, trace.SessionClose, trace.SessionRetransmit, trace.SessionDrop, trace.SessionDeliver:
		c.sessions.emit(e)
	}
	if c.stores != nil {
		c.stores.emit(e)
	}
	if c.channel != nil {
		c.channel.emit(e)
	}
	c.queues.emit(e)
	c.messages.Emit(e)
}
