package cli

import (
	"testing"

	"meshsim/tests/testsize"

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

func TestDiffFailsIfFewerRequestsAreAccepted(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "5s"
topology = { kind = "line", nodes = 2 }
handshake.auto = "all"
action = [
  { at = "1s", kind = "submit", node = "n0", peer = "n1", type = "HCP_INTENT" },
  { at = "2s", kind = "set_human", node = "n1", consent = "granted" },
  { at = "3s", kind = "submit", node = "n0", peer = "n1", type = "HCP_INTENT" },
]
expect = [{ at_end = "consent.accepted >= 1" }]`)
	meshsim("sweep", "s.toml", "--runs=8", "--out=more")
	meshsim("sweep", "s.toml", "--runs=8", "--out=fewer", "--set=action[1].consent=revoked")
	assert.Equal(t, exitFailed, meshsim("diff", "more", "fewer").status)
	assert.Equal(t, exitPassed, meshsim("diff", "fewer", "more").status)
	assert.Equal(t, exitFailed, meshsim("diff", "fewer", "more", "--metric=consent.accepted").status, "a refusal may have been ignored")
}
