package adaptive

import (
	"slices"
	"time"

	"meshsim/internal/protocol/msgtype"
	"meshsim/mesh"
	"meshsim/sim"
	"meshsim/trace"
)

// Config configures the routing of one node. All fields are required.
type Config struct {
	Identity   mesh.Identity // signs acknowledgements
	Names      []string      // node ids by number; not modified
	Neighbours []sim.NodeID  // in ascending order; not modified
	Timeout    time.Duration // how long the node waits for an acknowledgement
	Broadcasts mesh.Flood    // forwards broadcasts
	Random     sim.Stream    // of this node; decides which packets are flooded
	Ranking    sim.Ranking   // of this node; breaks ties between equal estimates
}

// Routing is both the forwarding policy and the routing protocol of a node. It learns only if
// the node is passed to Wrap.
type Routing struct {
	config  Config
	down    []bool // by neighbour index: the link is down
	flows   flowTable
	packets packetTable
	forging bool // the node is an active sinkhole
}

// New returns the routing of a node that knows nothing yet.
func New(c Config) *Routing {
	return &Routing{config: c, down: make([]bool, len(c.Neighbours))}
}

// Next implements mesh.ForwardingPolicy. It changes no state.
func (r *Routing) Next(v mesh.View, e *mesh.Envelope, from sim.NodeID, buf []sim.NodeID) []sim.NodeID {
	if e.Broadcast() {
		return r.config.Broadcasts.Next(v, e, from, buf)
	}
	first := len(buf)
	for i, n := range r.config.Neighbours {
		if !r.down[i] && v.Usable(e, n) {
			buf = append(buf, n)
		}
	}
	if best, p := r.choose(e, buf[first:]); !r.floods(e, p) {
		return append(buf[:first], best)
	}
	return buf
}

// Radiates implements mesh.RadiatingPolicy. A flooded unicast packet is not radiated, because only
// the neighbours that Next chose are awaited.
func (r *Routing) Radiates(_ mesh.View, e *mesh.Envelope, _ sim.NodeID) (mesh.Air, bool) {
	return mesh.Air{}, e.Broadcast() && r.config.Broadcasts.Fanout == 0
}

// choose returns the candidate with the highest estimate, and the probability that the packet is
// flooded instead.
func (r *Routing) choose(e *mesh.Envelope, candidates []sim.NodeID) (best sim.NodeID, flood sim.Ratio) {
	f := r.flows.find(flowOf(e))
	if f == nil || r.forging && len(e.Hops) > 0 {
		return sim.NoNode, sim.One
	}
	best, highest := sim.NoNode, sim.Ratio(0)
	for _, n := range candidates {
		value := f.estimates[r.index(n)].value()
		if best == sim.NoNode || value > highest || value == highest && r.config.Ranking.Less(n, best) {
			best, highest = n, value
		}
	}
	return best, floodProbability(highest)
}

// avoidsDownLinks reports whether a packet that goes to the chosen neighbours would also, or instead,
// take a link that is down.
func (r *Routing) avoidsDownLinks(e *mesh.Envelope, chosen []sim.NodeID) bool {
	for i, n := range r.config.Neighbours {
		if !r.down[i] || n == e.Origin || slices.Contains(e.Hops, n) {
			continue
		}
		if best, _ := r.choose(e, append([]sim.NodeID{n}, chosen...)); best == n || e.Flooded {
			return true
		}
	}
	return false
}

// floods decides with probability p to flood a packet. An envelope without an id is a probe, which
// stands for all packets of its flow, so it is flooded if any of them may be.
func (r *Routing) floods(e *mesh.Envelope, p sim.Ratio) bool {
	if e.ID == (trace.EnvelopeID{}) {
		return p > 0
	}
	return p.Hit(r.config.Random.Draw(e.Key, 0))
}

// reliable is the estimate from which a node never floods.
const reliable = sim.One / 4 * 3

// floodProbability returns (1 − best/reliable)³, or 0 if the best estimate is reliable.
func floodProbability(best sim.Ratio) sim.Ratio {
	p := sim.Share(int64(reliable-min(best, reliable)), int64(reliable))
	return p.Times(p).Times(p)
}

// ForgeRoutes implements mesh.RouteForger. A sinkhole floods the packets that it forwards, so that
// its accomplices forward them too and it can acknowledge them as early as possible.
func (r *Routing) ForgeRoutes(_ *mesh.Context, on bool, _ []sim.NodeID) { r.forging = on }

// Types implements mesh.Protocol.
func (r *Routing) Types() []string { return msgtype.Of(msgtype.Adaptive) }

// Tell implements mesh.Protocol.
func (r *Routing) Tell(_ *mesh.Context, in *mesh.Input) {
	switch in.Kind {
	case mesh.Start: // the timers are gone, and every link counts as up
		r.packets = packetTable{}
		clear(r.down)
	case mesh.Timer:
		r.expire(in.Tag)
	case mesh.NeighbourUp, mesh.NeighbourDown:
		if i := r.index(in.From); i >= 0 {
			r.down[i] = in.Kind == mesh.NeighbourDown
		}
	}
}

// index returns the index of a neighbour, or −1 if there is no link to that node.
func (r *Routing) index(n sim.NodeID) int {
	if i, ok := slices.BinarySearch(r.config.Neighbours, n); ok {
		return i
	}
	return -1
}
