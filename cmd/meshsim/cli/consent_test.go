package cli

import (
	"testing"

	"meshsim/internal/testkit/testsize"

	"github.com/stretchr/testify/assert"
)

func TestConsentDecisionsAreShown(t *testing.T) {
	testsize.FullOnly(t)
	t.Chdir(t.TempDir())
	const summary = `consent +2 accepted, 1 refused, 1 deferred, 1 check-in\n`
	passed := meshsim("run", "consent", "--trace", "t.mtrace")
	assert.Regexp(t, summary, passed.stdout)
	assert.NotContains(t, passed.stdout+passed.stderr, "is omitted")
	assert.Contains(t, meshsim("export", "t.mtrace", "--table", "events", "--to", "csv").stdout, "consent_decided")

	failed := meshsim("run", "consent", "--set", `expect=[{at_end="consent.refused == 0"}]`)
	assert.Regexp(t, summary, failed.stdout)
	assert.Contains(t, meshsim("explain", "consent-8.fail.toml").stdout, "HCP_HELLO from agent: refused (consent is revoked)")
	replayed := meshsim("run", "consent-8.fail.toml")
	assert.NotContains(t, replayed.stdout+replayed.stderr, "is omitted", "the original's grant is explicit")
}
