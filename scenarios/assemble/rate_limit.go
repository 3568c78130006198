package assemble

import (
	"cmp"
	"time"

	"meshsim/mesh"
	"meshsim/mesh/ratelimit"
)

// defaultBurst is the default of routing.rate_burst.
const defaultBurst = 20

// rateLimited wraps a built-in node in the scenario's rate limit, if there is one.
func (b *Builder) rateLimited(node mesh.Node) mesh.Node {
	r := &b.Scenario.Routing
	if r.RateLimit == 0 {
		return node
	}
	period, packets := r.RateLimit.Gap()
	interval := time.Duration((period-1)/packets + 1) // rounded up, so that the rate is never exceeded
	return ratelimit.Wrap(node, ratelimit.Limit{Interval: interval, Burst: cmp.Or(r.RateBurst, defaultBurst)})
}
