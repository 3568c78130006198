package property_test

import (
	"pgregory.net/rapid"

	"meshsim/internal/testkit/testsize"
)

// The three properties that users copy test one version. All versions from 3 on give the same guarantees,
// so in the long tests they share each property's runs.
func init() {
	if !testsize.Full {
		return
	}
	versions := rapid.SampledFrom([]int64{5, 4, 3})
	routingVersion, hopLimitVersion, trustVersion = versions, versions, versions
}
