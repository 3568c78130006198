package property_test

import "pgregory.net/rapid"

// The three properties that users copy test version 4. Version 3 gives the same guarantees,
// so here the two share each property's runs.
func init() {
	both := rapid.SampledFrom([]int64{4, 3})
	routingVersion = both
	hopLimitVersion = both
	trustVersion = both
}
