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

func TestRecipesPinARevision(t *testing.T) {
	for _, file := range []string{
		"README.md", "docs/code/write-go-nodes.md", "docs/testing/run-in-ci.md", "examples/sweep-workflow.yml",
	} {
		assert.Equal(t, []string{"COMMIT"}, commands(t, file, `OWNER/meshsim(?:\.git)?@(\w+)`), file)
		assert.NotContains(t, readText(t, file), "@main", file)
	}
	assert.Regexp(t, fmt.Sprintf(`\n## 0\.%d\.\d+ \([0-9a-f]{40}\)\n`, scenarios.Engine-1), readText(t, "CHANGELOG.md"))
}
