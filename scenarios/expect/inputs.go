package expect

import (
	"slices"

	"meshsim/trace"
)

// inputs declares all that can change the value of a name. A name with nil inputs is read again
// at every instant.
type inputs struct {
	events []trace.Kind
	routes bool // whatever changes a route, which the world tracks
}

var (
	anything *inputs
	onRoutes = &inputs{routes: true}
)

func on(events ...trace.Kind) *inputs { return &inputs{events: events} }

// changeTracker is implemented by a World that emits the events which inputs name, and tracks its routes.
type changeTracker interface {
	// RouteVersion rises whenever an earlier answer about routes may have become wrong.
	RouteVersion() uint64
}

// collectInputs unites the inputs of the condition's names, and has the set count their events.
func (c *condition) collectInputs(s *Set) {
	for _, n := range c.names {
		if n.inputs != nil {
			c.inputs.events = append(c.inputs.events, n.inputs.events...)
			c.inputs.routes = c.inputs.routes || n.inputs.routes
		}
	}
	slices.Sort(c.inputs.events)
	c.inputs.events = slices.Compact(c.inputs.events)
	s.counted = append(s.counted, c.inputs.events...)
	c.declared = !slices.ContainsFunc(c.names, func(n *name) bool { return !n.constant && n.inputs == nil })
}

// inputsChanged reports whether a declared input may have changed since the previous call.
func (c *condition) inputsChanged(s *Set) bool {
	switch {
	case c.inputs.events == nil && !c.inputs.routes:
		return false
	case s.tracker == nil, s.metrics.ended:
		return true
	case s.event != nil && c.inputs.events != nil: // within an instant, a change may precede its event
		return true
	}
	var version uint64
	if c.inputs.routes {
		version = s.tracker.RouteVersion()
	}
	for _, k := range c.inputs.events {
		version += s.counts[k]
	}
	changed := version != c.version
	c.version = version
	return changed
}
