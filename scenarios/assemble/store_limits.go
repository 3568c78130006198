package assemble

import (
	"math"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/trace/observe"
)

// storeLimits returns the limits that the invariant "store" checks, or nil if there are no stores.
func (b *Builder) storeLimits() *observe.StoreConfig {
	s := b.Scenario
	if !s.Routing.Stores() {
		return nil
	}
	settings := s.StoreSettings()
	c := new(observe.StoreConfig)
	if s.Routing.Strategy == "spray_and_wait" {
		c.Copies = settings.Copies
	}
	// Nodes measure the age of a message by their own clocks, but events have true times.
	if !b.clocksDrift() && !slices.ContainsFunc(b.clocks, func(c clock.Clock) bool { return c.At(0) != b.clocks[0].At(0) }) {
		c.Lifetime = time.Duration(settings.Lifetime)
	}
	own := map[string]*schema.QueueSize{}
	for i := range s.Nodes {
		own[s.Nodes[i].ID] = s.Nodes[i].Store
	}
	for _, id := range b.Mesh.IDs() {
		size, limit := settings.Size, observe.StoreSize{Messages: math.MaxInt64, Bytes: math.MaxInt64}
		if own[id] != nil {
			size = *own[id]
		}
		switch size.Unit {
		case schema.QueueCopies:
			limit.Messages = size.Max
		case schema.QueueBytes:
			limit.Bytes = size.Max
		}
		c.Sizes = append(c.Sizes, limit)
	}
	return c
}
