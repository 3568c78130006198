package repo_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/scenarios"
	"meshsim/scenarios/run"
)

// Package managers tell releases apart only by their versions.
func TestTheVersionFollowsTheEngine(t *testing.T) {
	assert.Regexp(t, fmt.Sprintf(`^0\.%d\.\d+$`, scenarios.Engine), run.Version)
	assert.Equal(t, []string{run.Version}, commands(t, "examples/sweep-job.yaml", `image: meshsim:(\S+)`))
	assert.Equal(t, []string{run.Version}, commands(t, "CHANGELOG.md", `\n## (\S+)`))
}
