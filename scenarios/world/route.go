package world

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"meshsim/mesh"
	"meshsim/mesh/session"
	"meshsim/netmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// Route is the path that an envelope would take now.
type Route struct {
	Up   bool         // the envelope could arrive
	Path []sim.NodeID // from the origin to where the envelope would stop; for a flood, the first path that arrives
	Next sim.NodeID   // if not Up: the node to which the last one in Path would send it in vain; NoNode: it sends nothing
	Fate netmodel.Outcome

	// Unknown is set, and Up is not, if the nodes can't tell whether any envelope would arrive.
	// Path then ends where the doubt arises.
	Unknown bool

	obstacle obstacle
}

// obstacle describes why a route is not up. It is a format whose arguments are the last node
// of the path, the next one, the origin and the destination.
type obstacle string

const (
	originDown        obstacle = "%[3]s is down"
	originPaused      obstacle = "%[3]s is paused"
	destinationDown   obstacle = "%[4]s is down"
	destinationPaused obstacle = "%[4]s is paused"
	nextDown          obstacle = "%[2]s is down"
	nextPaused        obstacle = "%[2]s is paused"
	senderBlocked     obstacle = "%[2]s blocks %[1]s"
	originBlocked     obstacle = "%[2]s blocks %[3]s"
	nextHopBlocked    obstacle = "%[1]s blocks its next hop towards %[4]s"
	keyRefused        obstacle = "%[2]s refuses the key that %[3]s signs with"
	dropsAll          obstacle = "%[1]s is an adversary that drops everything it should forward"
	altersAll         obstacle = "%[1]s is an adversary that alters everything it forwards, so the signature fails"
	noNextHop         obstacle = "%[1]s has no usable next hop"
	linkStalled       obstacle = "the link %[1]s → %[2]s has a rate of 0"
	disconnected      obstacle = "the session between %[3]s and %[4]s is disconnected"
	noReturnRoute     obstacle = "%[3]s can't open a session with %[4]s, because there is no return path"
	muteNode          obstacle = "%[1]s is mute, so it never relays"
	dutyCycleSpent    obstacle = "%[1]s has spent its duty cycle"
	noReturnLink      obstacle = "there is no link %[2]s → %[1]s"
	senderKeyRefused  obstacle = "%[2]s refuses the key that %[1]s signs with"
	declined          obstacle = "%[2]s declines it, because its predictability for %[4]s is not above that of %[1]s"
	lastCopy          obstacle = "%[1]s holds a single copy, which it gives only to %[4]s"
	storeFull         obstacle = "the store of %[1]s is full"
	storeExpires      obstacle = "its lifetime is over when it reaches %[1]s, by that node's clock"
)

// These obstacles are doubts: they may or may not stop every envelope.
const (
	opaqueNode         obstacle = "%[1]s is a custom node that doesn't say where it forwards"
	unknownReturnRoute obstacle = "%[3]s needs a return path to open a session with %[4]s"
	tablesPending      obstacle = "%[1]s and %[2]s are still learning their predictabilities"
	raceForCopies      obstacle = "%[2]s competes with other nodes for the copies"
	overtaken          obstacle = "a faster copy that can't reach %[4]s comes first, unless a relay drops it"
	yieldsToRouter     obstacle = "%[1]s cancels its relay whenever it hears a router relay first"
)

// reversed returns the obstacle for the opposite direction of its hop.
func (o obstacle) reversed() obstacle { return obstacle(swapEnds.Replace(string(o))) }

var swapEnds = strings.NewReplacer("%[1]s", "%[2]s", "%[2]s", "%[1]s")

var linkObstacles = [...]obstacle{
	netmodel.Lost:        "the link %[1]s → %[2]s loses every packet",
	netmodel.BurstLost:   "the link %[1]s → %[2]s loses every packet in an endless burst",
	netmodel.Corrupted:   "the link %[1]s → %[2]s corrupts every packet",
	netmodel.TooLarge:    "the mtu of the link %[1]s → %[2]s is below the size of every message that %[3]s has sent",
	netmodel.LinkDown:    "the link %[1]s → %[2]s is down",
	netmodel.Partitioned: "a partition cuts %[1]s → %[2]s",
	netmodel.Kept:        "%[1]s → %[2]s is held",
}

// forwardingObstacles are the reasons of mesh.Router.WhyNoRoute.
var forwardingObstacles = map[trace.Reason]obstacle{
	trace.HopLimit:    "it reaches the hop limit at %[1]s",
	trace.Blocked:     "%[1]s blocks %[4]s",
	trace.UnknownPeer: "%[1]s does not know the peer %[4]s",
}

// routeAdvisor is the built-in node, also inside an adversary or a custom node.
type routeAdvisor interface {
	Blocked(sim.NodeID) bool
	AcceptsKey(mesh.Identity) bool
	WhyNoRoute(*mesh.Envelope) trace.Reason
	SessionState(peer sim.NodeID) string
}

// adaptiveNode is a node under adaptive routing.
type adaptiveNode interface {
	mesh.Wrapper
	FloodProbability(e *mesh.Envelope, next []sim.NodeID) sim.Ratio
}

// RouteUp reports whether a message that a submits now could reach b, if nothing changed. It
// is false if every such message would be lost or wait for a fault to end, and true if that
// depends on chance, on queues or on the message's size. It is also false if Route is Unknown.
func (w *World) RouteUp(a, b sim.NodeID) bool { return w.Route(a, b).Up }

// Route returns the path that RouteUp examines, under the hop limit of node a. It does not affect the run.
func (w *World) Route(a, b sim.NodeID) Route {
	r := w.envelopeRoute(a, b)
	if r.Up && w.config.Sessions && a != b {
		r.obstacle, r.Unknown = w.sessionObstacle(a, b)
		r.Up = r.obstacle == ""
	}
	return r
}

// smallestMessage returns the size that an mtu must allow if any message of a node is to pass, judging
// by those that it has submitted. It is 0 before the first.
func (w *World) smallestMessage(origin sim.NodeID) int64 {
	switch size := w.smallest[origin]; {
	case size == math.MaxInt64:
		return 0
	case w.config.Sessions: // they split larger messages
		return min(size, session.MinMTU)
	default:
		return size
	}
}

// WhyNotUp explains why a route to node b is not up.
func (w *World) WhyNotUp(r Route, b sim.NodeID) string {
	return cmp.Or(w.describeLoop(r, b), w.describeObstacle(r, b))
}

func (w *World) describeObstacle(r Route, b sim.NodeID) string {
	last, next := r.Path[len(r.Path)-1], ""
	if r.Next != sim.NoNode {
		next = w.names[r.Next]
	}
	return fmt.Sprintf(string(r.obstacle), w.names[last], next, w.names[r.Path[0]], w.names[b])
}

// sessionObstacle returns what keeps a's session from sending to b, if anything, and whether that
// is in doubt.
func (w *World) sessionObstacle(a, b sim.NodeID) (why obstacle, unknown bool) {
	state := func(at, peer sim.NodeID) string {
		if node, ok := ask[routeAdvisor](w, at); ok {
			current := node.SessionState(peer)
			w.search.watch.readSession(at, peer, current)
			return current
		}
		return ""
	}
	switch own, peer := state(a, b), state(b, a); {
	case own == "", own == "open" && peer == "open":
	case own == "suspended", peer == "suspended":
		return disconnected, false
	default:
		if back := w.envelopeRoute(b, a); back.Unknown {
			return unknownReturnRoute, true
		} else if !back.Up {
			return noReturnRoute, false
		}
	}
	return "", false
}

// envelopeRoute follows the decisions of the nodes from a to b.
func (w *World) envelopeRoute(a, b sim.NodeID) Route {
	var why obstacle
	switch from, to := &w.nodes[a], &w.nodes[b]; {
	case !from.up:
		why = originDown
	case !to.up:
		why = destinationDown
	case !from.ready:
		why = originPaused
	case !to.ready:
		why = destinationPaused
	default:
		if w.search == nil {
			w.search = newRouteSearch(w)
		}
		return w.search.run(a, b)
	}
	return Route{Path: []sim.NodeID{a}, Next: sim.NoNode, obstacle: why}
}
