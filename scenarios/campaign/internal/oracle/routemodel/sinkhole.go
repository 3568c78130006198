package routemodel

import (
	"time"

	"meshsim/clock"
	"meshsim/sim"
)

// This file extends the model of routes to sinkholes. See docs/protocols.md, "Adversaries".

// forgedCost is the cost that sinkholes advertise.
const forgedCost = time.Nanosecond

// sinkholeAttack is the time in which a sinkhole is active.
type sinkholeAttack struct {
	from, to clock.Time
	every    time.Duration
}

func sinkholeAttacks(r *replay) map[sim.NodeID]sinkholeAttack {
	attacks := map[sim.NodeID]sinkholeAttack{}
	for _, plan := range r.Scenario.Misconducts(r.Mesh) {
		for _, node := range plan.Nodes {
			if plan.Behaviour == "sinkhole" {
				attacks[node] = sinkholeAttack{plan.From, plan.To, plan.Every}
			}
		}
	}
	return attacks
}

// at reports whether the attack is active at a time, and until when that stays so.
func (a sinkholeAttack) at(now clock.Time) (active bool, until clock.Time) {
	if a.every > 0 && now >= a.to {
		shift := (now.Sub(a.to)/a.every + 1) * a.every
		a.from, a.to = a.from.Add(shift), a.to.Add(shift)
	}
	switch {
	case now < a.from:
		return false, a.from
	case now < a.to:
		return true, a.to
	}
	return false, clock.Never
}

// switchAttack makes a sinkhole advertise at once if its attack has begun or ended.
func (l *learner) switchAttack() {
	active, until := l.attacks[l.self].at(l.now)
	if l.set(attackTimer, until); active != l.forging {
		l.forging = active
		l.protocol.advertiseAll("A4", "its attack has begun or ended")
	}
}

// forgedLinks returns the links that a sinkhole advertises in place of its true ones.
func (l *learner) forgedLinks(links []routingEntry) (forged []routingEntry) {
	for to := range sim.NodeID(len(l.byRank)) {
		if _, accomplice := l.attacks[to]; accomplice && to != l.self || listsNode(links, to) {
			forged = append(forged, routingEntry{node: to, cost: forgedCost})
		}
	}
	return forged
}

// forgedRoute returns a sinkhole's entry for a destination, with the newest sequence number on offer.
func forgedRoute(to sim.NodeID, offers []vectorOffer) routingEntry {
	forged := routingEntry{node: to, cost: forgedCost}
	for _, offer := range offers {
		forged.seqno = max(forged.seqno, offer.seqno)
	}
	return forged
}
