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
}

// Listener receives the states, which last until the next call.
// A sink embeds it, which adds no method to the sink's public API.
type Listener func(clock.Time, RouteStates)

func (l Listener) listener() Listener { return l }

// ListenerOf returns the Listener that a sink embeds, or nil.
func ListenerOf(sink any) Listener {
	if s, ok := sink.(interface{ listener() Listener }); ok {
		return s.listener()
	}
	return nil
}
