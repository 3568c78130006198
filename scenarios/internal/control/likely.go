package control

import (
	"reflect"
	"slices"
	"strings"
)

// Likely tries the settings that the failed run points to, and returns the first that repairs the
// condition. A large scenario affords so few runs that Find may never reach them; a small one skips this.
func (c *Search) Likely(condition string) []Trial {
	if c.Original.Events*int64(c.Budget.Runs) <= c.Budget.Events {
		return nil
	}
	for _, repair := range c.suspects(condition) {
		if passed := c.Try(repair); passed != nil {
			return passed
		}
	}
	return nil
}

// suspects returns the repairs for missing handshakes and for the main causes of non-delivery.
func (c *Search) suspects(condition string) []Repair {
	var handshakes, hops, loss []Repair
	for _, k := range Settings(c.Scenario) {
		switch {
		case k.Key == "handshake.auto" && strings.Contains(condition, "trust."):
			values := k.Alternatives()
			if i := slices.IndexFunc(values, func(v reflect.Value) bool { return v.String() == "all" }); i >= 0 {
				handshakes = append(handshakes, assign(c.Scenario, k.Key, values[i]))
			}
		case k.Key == "routing.max_hops" && c.Original.OutOfHops > 0:
			if v, ok := k.Scaled(4); ok {
				hops = append(hops, assign(c.Scenario, k.Key, v))
			}
		}
	}
	for _, removal := range removals(c.Scenario) {
		if removal.Kind == Setting && removal.Name == "link.loss" && c.Original.LostOnLinks > 0 {
			loss = append(loss, Repair{removal})
		}
	}
	if c.Original.LostOnLinks > c.Original.OutOfHops {
		return slices.Concat(handshakes, loss, hops)
	}
	return slices.Concat(handshakes, hops, loss)
}
