package mesh

import (
	"slices"

	"meshsim/clock"
)

// behaviour is a node that embeds adversary.
type behaviour interface {
	Node
	base() *adversary
}

func (a *adversary) base() *adversary { return a }

// combined is a node with several behaviours. Each wraps the one before it.
type combined struct {
	*Router
	behaviours []behaviour
}

// Combine returns a node with all the given behaviours, which must be results of this
// package's adversary constructors for the router r. Each behaviour sees what the earlier
// ones did, and leaves alone a packet that they dropped, altered or delayed.
func Combine(r *Router, behaviours ...Node) Node {
	c := &combined{Router: r}
	var outermost Node = r
	for _, node := range behaviours {
		if node == Node(r) { // a liar, which changed the router itself
			continue
		}
		b := node.(behaviour)
		b.base().inner, b.base().tag = outermost, adversaryTag+uint64(len(c.behaviours))*(timerIndex+1)
		c.behaviours, outermost = append(c.behaviours, b), b
	}
	if len(c.behaviours) < 2 {
		return outermost
	}
	return c
}

// Step implements Node.
func (c *combined) Step(now clock.Time, in *Input, out *Outbox) {
	c.behaviours[len(c.behaviours)-1].Step(now, in, out)
}

// DropsAll is Blackhole.DropsAll for any of the behaviours.
func (c *combined) DropsAll(now clock.Time) bool {
	return slices.ContainsFunc(c.behaviours, func(b behaviour) bool {
		hole, ok := b.(interface{ DropsAll(clock.Time) bool })
		return ok && hole.DropsAll(now)
	})
}

// DropsFloods is Blackhole.DropsFloods for any of the behaviours.
func (c *combined) DropsFloods(now clock.Time) bool {
	return slices.ContainsFunc(c.behaviours, func(b behaviour) bool {
		hole, ok := b.(interface{ DropsFloods(clock.Time) bool })
		return ok && hole.DropsFloods(now)
	})
}

// AltersAll is Tamperer.AltersAll for any of the behaviours.
func (c *combined) AltersAll(now clock.Time) bool {
	return slices.ContainsFunc(c.behaviours, func(b behaviour) bool {
		tamperer, ok := b.(*Tamperer)
		return ok && tamperer.AltersAll(now)
	})
}

// NextSwitch is the earliest Blackhole.NextSwitch or Tamperer.NextSwitch of the behaviours.
func (c *combined) NextSwitch(now clock.Time) clock.Time {
	next := clock.Never
	for _, b := range c.behaviours {
		if a, ok := b.(interface{ NextSwitch(clock.Time) clock.Time }); ok {
			next = min(next, a.NextSwitch(now))
		}
	}
	return next
}
