package property_test

import "pgregory.net/rapid"

// The three properties that users copy test one version. All versions from 3 on give the same guarantees,
// so here those that differ share each property's runs.
func init() {
	both := rapid.SampledFrom([]int64{4, 3})
	routingVersion = both
	hopLimitVersion = both
	trustVersion = rapid.SampledFrom([]int64{5, 4, 3})
}
