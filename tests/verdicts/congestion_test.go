package verdicts

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/explain"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const smallCrowd = `version = 5
duration = "2m"
topology = { kind = "line", nodes = 4 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "1s" }]
expect = [{ at_end = "trust.levels.trusted == 12" }]`

const (
	unpaced   = "trust.pacing=false "
	thinWires = "link.bandwidth=9600bit/s "
	slowRadio = "radio.preset=long_fast topology.kind=full "
	tinyStore = `routing.strategy=epidemic store.size=1 duration=10s fault=[{kind="isolate",nodes="n3",at="0s"}] `
	briefLiar = `radio.preset=short_fast topology.kind=full duration=5m expect[0].at_end=trust.detection_ratio==1 ` +
		`adversary=[{nodes="n0",behaviour="lie",at="201s",until="201.01s"}] `
	manyClaims = `traffic[0].kind=claims handshake.auto=none `
	claimBurst = thinWires + manyClaims + `traffic[0].from=n0 traffic[0].interval=1ms traffic[0].count=400 `
)

// crowdWith loads smallCrowd with overrides that spaces separate.
func crowdWith(t *testing.T, set string, more ...string) *schema.Scenario {
	t.Helper()
	s, err := load.Reader(nil, strings.NewReader(smallCrowd), "x.toml", scenarios.WithSet(append(strings.Fields(set), more...)...))
	require.NoError(t, err, set)
	return s
}

func TestLintsOfTrustKnowPacing(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ set, want string }{
		{thinWires, ""},
		{unpaced + slowRadio, "one handshake message for each pair"},
		{unpaced + slowRadio + "topology.nodes=2", "a proof and its answer"},
		{slowRadio, ""},
		{slowRadio + "trust.timestamp_window=9s", "air time of a proof"},
		{unpaced + tinyStore + "duration=1h", "as stale; set trust.pacing = true"},
		{tinyStore + "duration=1h", ""},
		{tinyStore + "duration=1h trust.timestamp_window=30s", "as stale ("},
	} {
		got := scenariotest.Warnings(crowdWith(t, c.set))
		assert.Contains(t, got, c.want, c.set)
		assert.Equal(t, c.want == "", got == "", "%s: %s", c.set, got)
	}
}

func TestLiesThatNeverGetTheirTurnAreVacuous(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := crowdWith(t, briefLiar)
	assert.Contains(t, fmt.Sprint(scenariotest.Run(t, s, scenarios.Options{}).Untested), "no lie of n0 got its turn")
	s.AllowWarnings = []string{"unsent_lies"}
	assert.Empty(t, scenariotest.Run(t, s, scenarios.Options{}).Untested)
}

func TestRunsWarnOfBusyChannels(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct{ set, want string }{
		{unpaced + slowRadio, "Its main load is trust and claims; set trust.pacing = true"},
		{unpaced + slowRadio + "expect[0].at_end=radio.busy.max>0.5", ""},
		{slowRadio + "duration=3h traffic[0].interval=1m", ""},
		{unpaced + thinWires, "Its main load is trust and claims; set trust.pacing = true"},
		{unpaced + "link.bandwidth=20kbit/s", "set trust.pacing = true, raise traffic[0].interval"},
		{unpaced + thinWires + "traffic[0].kind=claims", "set trust.pacing = true, raise traffic[0].interval"},
		{unpaced + thinWires + "link.queue=3", "was full"},
		{thinWires, ""},
		{thinWires + "session.enabled=true session.heartbeat=500ms", "raise session.heartbeat"},
		{claimBurst, "nodes gave up"},
	} {
		got := strings.Join(scenariotest.MeasuredWarnings(scenariotest.Run(t, crowdWith(t, c.set), scenarios.Options{})), "\n")
		assert.Contains(t, got, c.want, c.set)
		assert.Equal(t, c.want == "", got == "", "%s: %s", c.set, got)
	}
}

func TestWarningAndCauseNameTheSameFullLink(t *testing.T) {
	t.Parallel()
	for set, place := range map[string]string{
		"link={bandwidth='4800bit/s'}":                           "link n.->n.",
		"link={bandwidth='2400bit/s',queue=3}":                   "link n.->n.",
		"node_defaults.uplink={bandwidth='4800bit/s'}":           "the uplink of n.",
		"node_defaults.uplink={bandwidth='4800bit/s',queue=3}":   "the uplink of n.",
		"node_defaults.downlink={bandwidth='4800bit/s'}":         "the downlink of n.",
		"node_defaults.downlink={bandwidth='4800bit/s',queue=3}": "the downlink of n.",
	} {
		s := crowdWith(t, unpaced+"duration=40s "+set)
		result := scenariotest.Run(t, s, scenarios.Options{})
		full := regexp.MustCompile(place + " was full").FindString(strings.Join(scenariotest.MeasuredWarnings(result), "\n"))
		require.NotEmpty(t, full, set)
		report, err := explain.TraceFailure(s, result, scenarios.Options{}, nil)
		require.NoError(t, err)
		assert.Contains(t, strings.Join(report.Cause.Answer, "\n"), full, set)
	}
}

func TestOnlyAJamMakesALinkFullHoweverLongTheRun(t *testing.T) {
	t.Parallel()
	const earlyJam = thinWires + `trust.pacing=false duration=2h ` +
		`traffic=[{kind="facts",to="each",interval="1s",count=20},{from="n0",to="n3",size=2000,interval="5s",start="10m"}] `
	for set, want := range map[string]bool{
		earlyJam:                  true,
		earlyJam + "link.queue=3": true,
		"trust.pacing=false link.bandwidth=21kbit/s traffic[0].count=1 duration=10s": false,
	} {
		got := strings.Join(scenariotest.MeasuredWarnings(scenariotest.Run(t, crowdWith(t, set), scenarios.Options{})), "\n")
		assert.Equal(t, want, strings.Contains(got, "was full"), "%s: %s", set, got)
	}
}

func TestAShortRunShowsAJamButAPacedStartIsNone(t *testing.T) {
	t.Parallel()
	const ring = `topology={kind="ring",nodes=10} link.bandwidth=64kbit/s ` +
		`traffic=[{kind="facts",to="each",interval="5s"},{rate="1/s"}] `
	for set, want := range map[string]bool{
		"duration=5s trust.pacing=false":  true,
		"duration=10s trust.pacing=false": true,
		"duration=2s":                     false,
		"duration=10s":                    false,
	} {
		got := strings.Join(scenariotest.MeasuredWarnings(scenariotest.Run(t, crowdWith(t, ring+set), scenarios.Options{})), "\n")
		assert.Equal(t, want, strings.Contains(got, "was full"), "%s: %s", set, got)
	}
}

func TestCausesNameBottlenecksAndWaitingRequests(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for _, c := range []struct{ set, want, not string }{
		{unpaced + thinWires, `link n.->n. was full.*mainly .*--set trust.pacing=true`, "its turn"},
		{unpaced + slowRadio, `channel at n. was busy.*mainly HELLO.*--set trust.pacing=true`, "its turn"},
		{unpaced + tinyStore, `store of n. was full.*--set trust.pacing=true`, "its turn"},
		{slowRadio, "handshake for n. has been waiting for its turn", "--set"},
		{slowRadio + "duration=1h traffic[0].start=3540s", "statement for n. has been waiting", "no statement"},
		{slowRadio + manyClaims + "expect[0].at_end=claims.received>99", "claim for n. has been waiting", "only the facts"},
		{thinWires + `node=[{id="n0",clock_offset="2m"}]`, "52m5s old, but only 30s ahead", "exceeds"},
		{`duration=9s fault=[{kind="isolate",nodes="n3",at="0s"}]`, "did not arrive", "its turn|was full"},
		{claimBurst + "expect[0].at_end=claims.lost==0", "claim for n. was evicted", "has been waiting"},
		{briefLiar, "n0 queued lies, but sent none", "check the domain"},
	} {
		s := crowdWith(t, c.set)
		report, err := explain.TraceFailure(s, scenariotest.Run(t, s, scenarios.Options{}), scenarios.Options{}, nil)
		require.NoError(t, err)
		require.NotNil(t, report, c.set)
		lines := report.Cause.Answer
		assert.Regexp(t, c.want, strings.Join(lines[:min(3, len(lines))], "\n"), c.set)
		assert.NotRegexp(t, c.not, strings.Join(lines, "\n"), c.set)
	}
}

func TestExplainKnowsWaitingRequests(t *testing.T) {
	t.Parallel()
	p, err := explain.OfScenario(crowdWith(t, slowRadio+"traffic[0].kind=claims duration=6s"), scenarios.Options{})
	require.NoError(t, err)
	x, err := explain.ExplainClaim(p, "n0/n1/3")
	require.NoError(t, err)
	assert.Equal(t, []string{"n0's claim for n1 has been waiting for its turn since 5s (trust.pacing)"}, x.Answer)
	x, err = explain.ExplainTrust(p, "n1", "n3", explain.AtTheEnd)
	require.NoError(t, err)
	assert.Contains(t, x.Answer[1], "waiting for its turn")
}

func TestFixesForCongestionWorkAsPrinted(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for set, want := range map[string]string{
		unpaced + thinWires: "trust.pacing=true",
		unpaced + thinWires + "trust.timestamp_window=30s":                                                          "trust.pacing=true",
		"link={bandwidth='9600bit/s',latency='20s'} duration=1h traffic[0].interval=10m trust.timestamp_window=30s": "trust={}",
	} {
		s := crowdWith(t, set)
		repair := campaign.Repairer{Attempts: 20}.Repair(s, scenariotest.Run(t, s, scenarios.Options{}))
		require.NotNil(t, repair, set)
		assert.Equal(t, want, strings.Join(repair.Set, " "))
		assert.True(t, scenariotest.Run(t, crowdWith(t, set, repair.Set...), scenarios.Options{}).OK, set)
	}
}

func TestALinkStaysFullIfItsWarningIsSilenced(t *testing.T) {
	t.Parallel()
	s := crowdWith(t, thinWires+`trust.pacing=false expect=[{at_end="control.bytes>0"}]`)
	result := scenariotest.Run(t, s, scenarios.Options{})
	assert.NotContains(t, strings.Join(result.Warnings, "\n"), "was full")
	assert.True(t, result.HadFullLink)
}

func TestASlowedLinkIsFullButAHeldOneIsNot(t *testing.T) {
	t.Parallel()
	const light = `duration=5m link.bandwidth=64kbit/s topology={kind="line",nodes=6} ` +
		`traffic=[{from="n0",to="n1",size=200,rate="4/s"}] `
	for fault, want := range map[string]bool{
		`kind="hold"`: false,
		`kind="link_set",set={bandwidth="1200bit/s"}`: true,
	} {
		s := crowdWith(t, light+`fault=[{links="n0->n1",at="5s",until="50s",`+fault+`}]`)
		got := strings.Join(scenariotest.Run(t, s, scenarios.Options{}).Warnings, "\n")
		assert.Equal(t, want, strings.Contains(got, "was full"), "%s: %s", fault, got)
	}
}
