package outage

import (
	"time"

	"meshsim/sim"
)

// Subject is some traffic, or some routes, whose failover an expectation limits.
type Subject struct {
	Name  string // as the expression reads it; "" if it reads neither traffic nor routes
	Limit time.Duration

	// IsTimed means that a silent failure hit the subject and outlasted the limit, so that slow detection would have shown.
	IsTimed bool

	// These select the traffic. Empty ones select all.
	Flow    string
	Class   string
	Senders []sim.NodeID

	IsRoutes bool            // the subject is the state of routes, and needs no traffic
	Pairs    [][2]sim.NodeID // the ends of those routes; nil for all pairs
}
