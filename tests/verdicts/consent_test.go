package verdicts

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

// consentRequests has a request in each second, and a human who goes through all the rules.
const consentRequests = `duration = "12s"
topology = { kind = "line", nodes = 2 }
traffic = [{ from = "n0", to = "n1", type = "HCP_INTENT", arrivals = "periodic", start = "1s", interval = "1s", count = 10 }]
action = [
  { at = "3.5s", node = "n1", kind = "set_human", affect = "tense" },
  { at = "4.5s", node = "n1", kind = "set_human", pressure = 90 },
  { at = "6.5s", node = "n1", kind = "set_human", consent = "revoked" },
  { at = "9.5s", node = "n1", kind = "set_human", consent = "granted" },
]
`

func TestConsentDecisionsAreCounted(t *testing.T) {
	all := trace.ConsentSummary{Accepted: 5, Refused: 3, Deferred: 2, CheckIn: 1}
	for keys, want := range map[string]trace.ConsentSummary{
		"":                        all,
		"session.enabled = true":  all,
		`measure.warmup = "7.5s"`: {Accepted: 1, Refused: 2},
	} {
		assert.Equal(t, want, runTraffic(t, consentRequests+keys).Metrics.Consent, keys)
	}
}

func TestConsentVerdicts(t *testing.T) {
	for _, c := range []struct {
		keys, check string
		want        string
	}{
		{"", `eventually = "consent.refused == 1", by = "7.1s"`, expect.Passed},
		{"", `always = "consent.refused < 3"`, expect.Failed},
		{`measure.warmup = "7.5s"`, `at_end = "consent.deferred == 0"`, expect.Passed},
		{`link.loss = "100%"`, `at_end = "consent.accepted == 0"`, expect.Vacuous},
		{`link.loss = "100%"`, `at_end = "consent.refused == 0 and links.bytes < 1e9"`, expect.Vacuous},
	} {
		got := runTraffic(t, consentRequests+c.keys+"\nexpect = [{ "+c.check+" }]")
		assert.Equal(t, c.want, got.Expectations[0].Verdict, "%+v", c)
	}
}

const implicitGrant = "grants the consent that n1 has revoked"

func TestImplicitConsentIsRefused(t *testing.T) {
	const text = `topology = { kind = "line", nodes = 2 }
action = [
  { kind = "set_human", %s },
  { kind = "set_human", at = "2s", node = "n1", consent = "revoked" },
  { kind = "set_human", at = "4s", node = "n1", consent = "granted" },
]`
	for keys, isRefused := range map[string]bool{
		`at = "3s", node = "n1", pressure = 10`:       true,
		`at = "3s", node = "honest"`:                  true,
		`at = "3s", node = "n1", consent = "granted"`: false,
		`at = "3s", node = "n1", consent = "revoked"`: false,
		`at = "3s", node = "n0"`:                      false,
		`at = "1s", node = "n1"`:                      false,
		`at = "5s", node = "n1"`:                      false,
	} {
		s := scenariotest.MustParse(t, fmt.Sprintf(text, keys))
		assert.Equal(t, isRefused, strings.Contains(refusalOf(s), implicitGrant), keys)
	}
}

func TestImplicitConsentKeepsItsEffect(t *testing.T) {
	const allowed = "allow_warnings = ['scenario:action[3].consent:implicit_grant']\n"
	implicit := runTraffic(t, allowed+strings.Replace(consentRequests, `, consent = "granted"`, "", 1))
	assert.Equal(t, runTraffic(t, consentRequests).Digest, implicit.Digest)
}

func TestConsentInCopiesAndGoCode(t *testing.T) {
	original, err := load.Bytes([]byte("version = 5\n"+consentRequests), "x.toml")
	require.NoError(t, err)
	s, err := load.With(original, scenarios.WithSeed(2))
	require.NoError(t, err)
	assert.Empty(t, refusalOf(s), "the original's grant is explicit")
	assert.Empty(t, refusalOf(loadAs(t, "x.toml", string(original.TOML()))), "the canonical form keeps it")

	s.Actions[3].Kind = schema.SetHuman{Clarity: 100}
	assert.Contains(t, refusalOf(s), implicitGrant)
}

func TestKeptFilesMayOmitConsent(t *testing.T) {
	text := "version = 5\n" + strings.Replace(consentRequests, `, consent = "granted"`, "", 1)
	for name, isRefused := range map[string]bool{"x.toml": true, "x.kept.toml": false} {
		s, err := load.Bytes([]byte(text), name)
		require.NoError(t, err)
		assert.Equal(t, isRefused, strings.Contains(refusalOf(s), implicitGrant), name)
	}
}
