package expect

import "meshsim/clock"

// RouteState is a value of routing.converged or routing.honest.converged. States are bits, so that they can form sets.
type RouteState uint8

// The states of the routes.
const (
	RoutesConverged RouteState = 1 << iota
	RoutesUnconverged
	RoutesUnknown // not measured, or undefined
)

// RouteStates are what the expectations know about the routes at one time.
type RouteStates struct {
	All, Honest RouteState
	Reachable   RouteState // Converged if routing.reachability is 1

	HonestReachable RouteState // likewise for routing.honest_reachability
}

// RouteListener is implemented by a sink that wants to know what the expectations found out about convergence.
type RouteListener interface {
	// RoutesAre receives the states, which last until the next call.
	RoutesAre(clock.Time, RouteStates)
}
