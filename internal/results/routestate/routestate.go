package routestate

import "meshsim/clock"

// State is a value of routing.converged or routing.honest.converged. States are bits, so that they can form sets.
type State uint8

// The states of the routes.
const (
	Converged State = 1 << iota
	Unconverged
	Unknown // not measured, or undefined
)

// States are what the expectations know about the routes at one time.
type States struct {
	All, Honest State
	Reachable   State // Converged if routing.reachability is 1
}

// Listener receives the states, which last until the next call.
// A sink embeds it, which adds no method to the sink's public API.
type Listener func(clock.Time, States)

func (l Listener) listener() Listener { return l }

// ListenerOf returns the Listener that a sink embeds, or nil.
func ListenerOf(sink any) Listener {
	if s, ok := sink.(interface{ listener() Listener }); ok {
		return s.listener()
	}
	return nil
}
