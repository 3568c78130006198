package main

import (
	"time"

	"meshsim/sim"
)

const (
	helloInterval    = time.Second
	allowedHelloLoss = 2
)

// tick sends a hello, and invalidates the routes that are unused or have a silent next hop
// (RFC 3561, 6.1 and 6.9).
func (n *node) tick() {
	n.send(hello{}, n.neighbours()...)
	for dest, r := range n.validRoutes {
		switch {
		case n.now.Sub(n.lastHeard[r.next]) > allowedHelloLoss*helloInterval:
			n.linkBroke(r.next)
		case n.now.Sub(r.activeUntil) > relayGrace:
			n.invalidate(dest, r.seq+1)
		}
	}
	n.out.Wake(helloInterval, helloTimer)
}

// linkBroke withdraws all routes through a neighbour (RFC 3561, 6.11, case i).
func (n *node) linkBroke(neighbour sim.NodeID) {
	var lost routeError
	for dest, r := range n.validRoutes {
		if r.next != neighbour {
			continue
		}
		seq := r.seq + 1
		if n.mistake == noIncrement {
			seq = r.seq
		}
		lost = append(lost, unreachable{Dest: dest, Seq: seq})
	}
	n.withdraw(lost)
}

// handleError withdraws the listed routes that lead through the sender (RFC 3561, 6.11, case iii).
func (n *node) handleError(m routeError, from sim.NodeID) {
	var lost routeError
	for _, u := range m {
		r := &n.routes[u.Dest]
		if !r.valid || r.next != from {
			continue
		}
		seq := max(u.Seq, r.seq+1) // a newer route may have overtaken the error
		if n.mistake == rerrCopies {
			seq = u.Seq
		}
		lost = append(lost, unreachable{Dest: u.Dest, Seq: seq})
	}
	n.withdraw(lost)
}

// withdraw invalidates routes, and tells the neighbours.
func (n *node) withdraw(lost routeError) {
	for _, u := range lost {
		n.invalidate(u.Dest, u.Seq)
	}
	if len(lost) > 0 {
		n.send(lost, n.neighbours()...)
	}
}
