package validate_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios/load"
)

// Shrinking tries such scenarios.
func TestLinkOfAnEmptyMeshIsAnError(t *testing.T) {
	_, err := load.Bytes([]byte(`version = 5
duration = "1s"
topology.kind = "links"
expect = [{ at_end = "link('a', 'b').bytes == 0" }]`), "empty.toml")
	assert.Error(t, err)
}
