package routing

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"meshsim/mesh"
	"meshsim/mesh/internal/payload"
	"meshsim/sim"
	"meshsim/trace"
)

// maxEntries bounds the destinations in one message, so that it stays below the MTU of
// usual links.
const maxEntries = 16

// advertiseChanges sends all adjacent neighbours what changed, and repeats requests.
func (d *DistanceVector) advertiseChanges(c *mesh.Context) {
	d.advertise(c, d.adjacentExcept(sim.NoNode), d.changed.ranked(c.Router().Ranking()), func(sim.NodeID) bool { return true })
	d.changed.clear()
	d.repeatRequests(c)
}

// advertiseAll sends neighbours every destination that has a route. It also retracts
// all that ever had one, since a neighbour may have missed the retraction or this node's restart.
func (d *DistanceVector) advertiseAll(c *mesh.Context, neighbours []sim.NodeID) {
	d.advertise(c, neighbours, c.Router().RankedNodes(len(d.routes)), func(to sim.NodeID) bool {
		hadRoute := d.stable.feasible[to] != distance{}
		return to == d.Self || d.routes[to].place >= 0 || hadRoute
	})
}

// advertise sends neighbours the selected destinations, in as many messages as needed.
func (d *DistanceVector) advertise(c *mesh.Context, neighbours, destinations []sim.NodeID, include func(sim.NodeID) bool) {
	if len(neighbours) == 0 {
		return
	}
	for rest := destinations; len(rest) > 0; {
		d.reserve()
		from := len(d.entries)
		for ; len(rest) > 0 && len(d.entries)-from < maxEntries; rest = rest[1:] {
			if to := rest[0]; include(to) {
				d.entries = append(d.entries, d.entry(to))
			}
		}
		if len(d.entries) == from {
			return
		}
		p := d.vectors.Take()
		*p = vectorPayload{names: d.Names, entries: d.entries[from:len(d.entries):len(d.entries)]}
		d.buf = payload.Finish(p, d.buf)
		if len(neighbours) == 1 { // a radio retries a unicast frame
			c.SendControl(typeDistanceVector, p, neighbours)
		} else {
			c.BroadcastControl(typeDistanceVector, p, neighbours)
		}
	}
}

// reserve makes room for the entries of one more message. Earlier entries are not
// moved, since payloads share them.
func (d *DistanceVector) reserve() {
	if cap(d.entries)-len(d.entries) < maxEntries {
		d.entries = make([]vectorEntry, 0, min(2*(cap(d.entries)+maxEntries), payload.SlabSize*maxEntries))
	}
}

// entry returns what this node advertises for a destination.
func (d *DistanceVector) entry(to sim.NodeID) vectorEntry {
	if to == d.Self {
		return vectorEntry{to, distance{seqno: d.stable.seqno}, true}
	}
	route := d.routes[to]
	if d.forging && route.place >= 0 {
		route.distance = d.forge(to)
	}
	return vectorEntry{to, route.distance, route.place >= 0}
}

// vectorEntry is the sender's distance to one destination.
type vectorEntry struct {
	destination sim.NodeID
	distance
	reachable bool
}

// vectorPayload is part of a node's distances. A destination without metric is
// unreachable:
// {"routes":[{"destination":"n2","metric_ns":20000000,"seqno":1},{"destination":"n3","seqno":0}]}.
type vectorPayload struct {
	payload.Seal
	names   []string
	entries []vectorEntry
}

// AppendJSON implements mesh.Payload.
func (p *vectorPayload) AppendJSON(b []byte) []byte {
	b = append(b, `{"routes":[`...)
	for i, e := range p.entries {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(b, `{"destination":`...)
		b = trace.AppendJSONString(b, p.names[e.destination])
		if e.reachable {
			b = append(b, `,"metric_ns":`...)
			b = strconv.AppendInt(b, int64(e.metric), 10)
		}
		b = append(b, `,"seqno":`...)
		b = strconv.AppendUint(b, e.seqno, 10)
		b = append(b, '}')
	}
	return append(b, `]}`...)
}

// requestPayload requests a route with at least the given sequence number:
// {"destination":"n2","seqno":2}.
type requestPayload struct {
	payload.Seal
	names       []string
	destination sim.NodeID
	seqno       uint64
}

// AppendJSON implements mesh.Payload.
func (p *requestPayload) AppendJSON(b []byte) []byte {
	b = append(b, `{"destination":`...)
	b = trace.AppendJSONString(b, p.names[p.destination])
	b = append(b, `,"seqno":`...)
	b = strconv.AppendUint(b, p.seqno, 10)
	return append(b, '}')
}

// LargestVectors is a lower bound for the size in bytes of the largest DISTANCE_VECTOR
// message, if nodes with these names reach each other and the two nearest ones are cost
// apart.
func LargestVectors(names []string, cost time.Duration) int64 {
	shortest := slices.Clone(names)
	slices.SortStableFunc(shortest, func(a, b string) int { return cmp.Compare(len(a), len(b)) })
	p := &vectorPayload{names: shortest}
	for i := range min(len(names), maxEntries) {
		p.entries = append(p.entries, vectorEntry{sim.NodeID(i), distance{1, max(cost, 1)}, true})
	}
	return int64(len(p.AppendJSON(nil)))
}
