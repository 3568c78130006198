package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const twoNodesWithAFact = `version = 5
duration = "20s"
topology = { kind = "line", nodes = 2 }
knowledge.facts = [{ id = "charter", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", interval = "1s" }]
`

func TestErrorsOnPairsShowTheAcceptedForm(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "1s"
topology = { kind = "field", nodes = 2, area = "1km", range = "50m" }
mobility = [{ kind = "random_waypoint" }]`)
	for set, want := range map[string]string{
		"topology.area=800m x 800m":     `["2km", "500m"]`,
		"mobility[0].speed=5m/s..15m/s": `["0.5m/s", "1.5m/s"]`,
		"mobility[0].speed=5-15 m/s":    `["0.5m/s", "1.5m/s"]`,
		"mobility[0].pause=1s to 5s":    `["0s", "2m"]`,
	} {
		assert.Contains(t, meshsim("scenario", "validate", "s.toml", "--set", set).stderr, want)
	}
}

func TestSweepAcceptsTheMetricsThatWarningsName(t *testing.T) {
	testsize.FullOnly(t)
	named := regexp.MustCompile(`(?:expectation on|the metric|compare) ([\w.]*\w)`)
	for _, more := range []string{
		"",
		"handshake.auto = 'all'\ntrust.verify = 'quorum'",
		"handshake.auto = 'all'\ntrust.decay = '1h'\nexpect = [{ at_end = 'trust.converged' }]",
		"link.bandwidth = '1kbit/s'\nrouting = { strategy = 'link_state', hello_interval = '100ms' }",
	} {
		scenario(t, "s.toml", twoNodesWithAFact+more)
		warned := meshsim("run", "s.toml")
		matches := named.FindAllStringSubmatch(warned.stdout+warned.stderr, -1)
		require.NotEmpty(t, matches, "%s: %v", more, warned)
		for _, match := range matches {
			got := meshsim("sweep", "s.toml", "--runs", "1", "--out", "swept", "--metric", match[1])
			require.NotEqual(t, exitBadInput, got.status, got.stderr)
		}
		assert.Contains(t, read(t, "swept/report.html"), ">Warning in 1 run")
	}
}

func TestCountOfEvaluationsNeedsVerbose(t *testing.T) {
	scenario(t, "s.toml", twoNodesWithAFact+`expect = [{ always = "links.transmissions < 5" }]`)
	assert.NotContains(t, meshsim("run", "s.toml", "--no-rerun").stdout, "evaluations")
	assert.Regexp(t, `after \d+ evaluations`, meshsim("run", "s.toml", "--no-rerun", "-v").stdout)
}

func TestOnlyScriptsGetABareTrustLevel(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", twoNodesWithAFact+`expect = [{ at_end = "trust('n0', 'n1') == 'trusted'" }]`)
	const bare = `(?m)^ *unknown$`
	for _, args := range [][]string{{"explain"}, {"explain", "--trust", "n0,n1"}, {"run", "-v"}} {
		got := meshsim(append(args, "s.toml")...).stdout
		assert.NotRegexp(t, bare, got, args)
		assert.Contains(t, got, "n0 rates n1 as unknown", args)
	}
	assert.Regexp(t, bare, meshsim("explain", "s.toml", "--trust", "n0", "n1", "-q").stdout)
}

func TestFuzzSuggestsACommandThatItsFixAppliesTo(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n2", rate = "9/s" }]
expect = [{ at_end = "traffic.lost == 0" }]`)
	found := meshsim("fuzz", "s.toml", "--runs", "1").stdout
	match := regexp.MustCompile(`(?s)--set (\S+).*to reproduce: \S+ run (\S+)`).FindStringSubmatch(found)
	require.NotNil(t, match, found)
	fix, file := match[1], match[2]
	assert.Equal(t, exitFailed, meshsim("run", file).status)
	assert.Equal(t, exitPassed, meshsim("run", file, "--set", fix).status)
	assert.Contains(t, meshsim("keep", file).stdout, "its own copy of the network")
}

func TestARepairSaysIfTheRunStillFails(t *testing.T) {
	testsize.FullOnly(t)
	for other, fails := range map[string]bool{"traffic.sent > 0": false, "len(nodes) == 9": true} {
		scenario(t, "s.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
routing.max_hops = 1
traffic = [{ from = "n0", to = "n2", rate = "9/s" }]
expect = [{ at_end = "traffic.lost == 0" }, { at_end = "`+other+`" }]`)
		got := meshsim("run", "s.toml").stdout
		require.Contains(t, got, "--set routing.max_hops=2")
		assert.Equal(t, fails, strings.Contains(got, `side effect the run then fails on expectation "len(nodes) == 9"`), got)
	}
}

func TestExplainOmitsTheHistoryOfANodeThatStayedUp(t *testing.T) {
	scenario(t, "s.toml", twoNodesWithAFact+`fault = [{ kind = "crash", nodes = "n1", at = "5s" }]
expect = [{ at_end = "node('n0').up == node('n1').up" }]`)
	got := meshsim("explain", "s.toml").stdout
	assert.Contains(t, got, "events at n1")
	assert.NotContains(t, got, "events at n0")
	assert.Contains(t, meshsim("explain", "s.toml", "-v").stdout, "events at n0")
}
