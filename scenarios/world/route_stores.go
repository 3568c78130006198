package world

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// storeNode is a node that stores, carries and forwards messages; see mesh/dtn/route.go.
type storeNode interface {
	StoreRefusal(now, created clock.Time) trace.Reason
	RouteUntil() clock.Time
	Offers() bool
	SprayCopies() int32
	Predictability(now clock.Time, destination sim.NodeID) (sim.Ratio, bool)
	SendsTable(to sim.NodeID) bool
}

var storeObstacles = map[trace.Reason]obstacle{trace.BufferFull: storeFull, trace.Expired: storeExpires}

// storeAt returns a node's store, or nil. Most meshes have none, so it asks only if the origin has one.
func (s *routeSearch) storeAt(id sim.NodeID) (store storeNode) {
	if s.originStore != nil {
		store, _ = ask[storeNode](s.w, id)
	}
	return store
}

// firstCopies returns visit.copies at the origin.
func (s *routeSearch) firstCopies() int32 {
	if s.originStore == nil {
		return 0
	}
	return s.originStore.SprayCopies()
}

// storeObstacle returns what keeps the probe from entering a store, or from ever leaving it.
func (s *routeSearch) storeObstacle(store storeNode, v *visit) obstacle {
	now := s.w.engine.Now()
	created, arrival := s.w.nodes[s.probe.Origin].now(now), s.w.nodes[v.node].now(now.Add(v.earliest))
	if why := storeObstacles[store.StoreRefusal(arrival, created)]; why != "" {
		return why
	}
	if v.copies == 1 && !s.linked(v.node, s.probe.Destination) {
		return lastCopy
	}
	return ""
}

func (s *routeSearch) linked(from, to sim.NodeID) bool {
	_, found := slices.BinarySearch(s.w.net.Neighbours(from), to)
	return found
}

// request returns what keeps a node from requesting the copy c that its holder offers. It adds the
// time of that exchange to c, and any doubt.
func (s *routeSearch) request(holder storeNode, c *visit) obstacle {
	from, to := c.before.node, c.node
	offer, want, why := s.exchange(from, to)
	if why != "" {
		return why
	}
	c.earliest += offer + want
	now, destination := s.w.engine.Now(), s.probe.Destination
	_, predicts := holder.Predictability(s.w.nodes[from].now(now), destination)
	receiver := s.storeAt(to)
	if !predicts || receiver == nil || to == destination {
		return ""
	}
	if s.awaitsTable(from) || s.awaitsTable(to) {
		c.doubt = tablesPending
		return ""
	}
	predictabilities := func(at clock.Time) (own, theirs sim.Ratio) {
		own, _ = holder.Predictability(s.w.nodes[from].now(at), destination)
		theirs, _ = receiver.Predictability(s.w.nodes[to].now(at.Add(offer)), destination)
		return own, theirs
	}
	s.watch.readPredictabilities(to, predictabilities)
	if own, theirs := predictabilities(now); theirs <= own {
		return declined
	}
	return ""
}

// exchange returns the least delays of an offer and of its answer, or what stops one of them.
func (s *routeSearch) exchange(from, to sim.NodeID) (offer, want time.Duration, why obstacle) {
	const noRequest = "%[2]s can't request it, because "
	if !s.linked(to, from) {
		return 0, 0, noRequest + noReturnLink
	}
	there, why := s.hop(from, to, controlPacket)
	back, whyNotBack := s.hop(to, from, controlPacket)
	if why == "" && whyNotBack != "" {
		why = noRequest + whyNotBack.reversed()
	}
	return there.Earliest, back.Earliest, why
}

// awaitsTable reports whether a neighbour's table is on its way to a node, whose predictabilities
// may then rise although nothing else changes.
func (s *routeSearch) awaitsTable(id sim.NodeID) bool {
	return slices.ContainsFunc(s.w.net.Neighbours(id), func(peer sim.NodeID) bool {
		s.watch.readStore(peer)
		if sender := s.storeAt(peer); sender == nil || !sender.SendsTable(id) {
			return false
		}
		_, _, why := s.exchange(id, peer)
		return why == ""
	})
}

// spray divides a holder's copies among s.copies. Each neighbour gets half of those that remain
// when its request arrives, so the nearest should get the most. A hopeful search lets each be first.
func (s *routeSearch) spray(holder *visit) {
	slices.SortStableFunc(s.copies, func(a, b visit) int { return cmp.Compare(a.earliest, b.earliest) })
	left, most := holder.copies, holder.copies/2
	for i := range s.copies {
		c := &s.copies[i]
		if c.node == s.probe.Destination {
			c.copies = 1
			continue
		}
		c.copies = left / 2
		if left -= c.copies; c.copies < most {
			if s.doubted = true; s.hopeful {
				c.copies, c.doubt = most, raceForCopies
			}
		}
	}
	s.copies = slices.DeleteFunc(s.copies, func(c visit) bool { return c.copies == 0 })
}
