package verdicts

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/validate"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

func crowdWarnings(t *testing.T, set string) string {
	t.Helper()
	return strings.Join(scenariotest.MeasuredWarnings(scenariotest.Run(t, crowdWith(t, set), scenarios.Options{})), "\n")
}

func TestWarningSuggestsHalfOfTheThinLink(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	const (
		line = `topology.nodes=6 traffic[0].count=1 `
		thin = line + `links=[{between=["n2","n3"],bandwidth="4800bit/s"}] `
	)
	for _, set := range []string{
		thin,
		thin + "trust.pacing_rate=1Mbit/s",
		thin + `duration=2h traffic=[{kind="facts",to="each",interval="1s",count=1},{from="n0",to="n1",size=9000,interval="5s"}]`,
		line + `node=[{id="n2",uplink="4800bit/s"}]`,
		line + `node=[{id="n2",downlink="4800bit/s"}]`,
	} {
		assert.Contains(t, crowdWarnings(t, set), `set trust.pacing_rate = "2400bit/s"`, set)
	}
}

func TestFixSuggestsHalfOfTheThinLink(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := scenariotest.Load(t, "../features/testdata/pacing/sites.toml")
	assert.Empty(t, scenariotest.MeasuredWarnings(scenariotest.Run(t, s, scenarios.Options{})))
	s.Trust.PacingRate = 0
	repair := campaign.Repairer{Attempts: 4}.Repair(s, scenariotest.Run(t, s, scenarios.Options{}))
	require.NotNil(t, repair)
	require.NotNil(t, repair.Fix)
	assert.Equal(t, []string{"trust.pacing_rate=10500bit/s"}, repair.Fix.Set)
}

func TestALongRunKeepsTheRemedyForABurstOfData(t *testing.T) {
	t.Parallel()
	got := crowdWarnings(t, thinWires+`duration=1h handshake.auto=none routing.strategy=link_state `+
		`traffic=[{from="n0",to="n2",rate="100/s",start="10s",count=150}]`)
	assert.Contains(t, got, "lower traffic[0].rate")
	assert.NotRegexp(t, "routing|pacing", got)
}

func TestAnUnusedPacingRateIsReported(t *testing.T) {
	t.Parallel()
	const given = "trust.pacing_rate=10kbit/s "
	isUnread := func(set string) bool { return validate.IsUnread(crowdWith(t, given+set), "trust.pacing_rate") }
	assert.False(t, isUnread(""))
	assert.False(t, isUnread(manyClaims))
	for _, set := range []string{"trust.pacing=false", "handshake.auto=none traffic=[] knowledge={}", slowRadio} {
		assert.True(t, isUnread(set), set)
	}
}
