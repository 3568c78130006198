package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/cmd/meshsim/cli/internal/campaignview"
	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

func TestCaveatsOfAGreenCampaign(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", "version = 5\nduration = '2s'\ntopology = { kind = 'ring', nodes = 8 }\ntraffic = [{ rate = '5/s' }]")
	const learns = "--faults --set routing.strategy=link_state"
	for _, c := range []struct{ flags, want, unwanted string }{
		{"--faults", "never stayed down for 60ms.*\n +add seeds", "never injected|never had|permanently|spare|dead_interval"},
		{"--faults -v", "never injected: .*hold", "permanently|spare"},
		{"--faults --json", `"not_injected":\[[^]]*"hold"`, "spare"},
		{"--faults=default,hold", `never injected: hold \(`, "never had"},
		{"--faults --set fuzz.kinds=['default','hold']", `never injected: hold \(`, "never had"},
		{"--faults=permanent_crash --set fuzz.max_down=1", `\d of 8 nodes never failed permanently`, "links"},
		{"--faults=permanent_cut", `\d of 8 links never failed permanently`, "8 nodes"},
		{"--faults --set fuzz.spare=['n0']", "(?s)of 6 links never.*left out by fuzz.spare: 1 node and 2 links", "n0<->n1"},
		{"--faults --set fuzz.spare=['n0'] -v", `fuzz.spare: 1 node and 2 links\n +n0\n +n0<->n1`, "names them"},
		{learns, `8 of 8 nodes.* the 10s that the routing may need to notice.*\n +few outages .* 1.2s; raise fuzz.heal_by`, "permanently"},
		{learns + " --set routing.hello_interval=50ms", `(?s)the 500ms that.*lower routing.dead_interval`, "permanently"},
		{learns + " --set routing.hello_interval=30ms", "(?s)the 300ms that.*add seeds", "few outages"},
	} {
		got := meshsim(strings.Fields("fuzz s.toml --seed 2 --runs 1 " + c.flags)...)
		assert.Equal(t, exitPassed, got.status, "%s: %v", c.flags, got)
		assert.Regexp(t, c.want, got.stdout, c.flags)
		assert.NotRegexp(t, c.unwanted, got.stdout, c.flags)
	}
}

func TestCaveatOfVacuousRuns(t *testing.T) {
	for _, c := range []struct {
		runs             tally.Tally
		verbose, printed bool
	}{
		{runs: tally.Tally{Passed: 15, Unexercised: 1}},
		{runs: tally.Tally{Passed: 15, Unexercised: 1}, verbose: true, printed: true},
		{runs: tally.Tally{Passed: 11, Unexercised: 5}, printed: true},
		{runs: tally.Tally{Passed: 15, Failed: 1, Unknown: 1}, printed: true},
		{runs: tally.Tally{Unexercised: 1}, printed: true},
	} {
		var text strings.Builder
		r := &campaign.Report{Failed: c.runs.Failed, Verdicts: c.runs, Faults: &campaign.FaultReport{Runs: c.runs.Runs()}}
		campaignview.ScopeOf(&campaign.Campaign{Scenario: (*scenarios.Scenario)(new(schema.Scenario))}, r, c.verbose).Print(&console.Printer{W: &text})
		assert.Equal(t, c.printed, strings.Contains(text.String(), "vacuous"), "%+v", c)
	}
}

func TestSeveralPermanentCrashesNameMaxDown(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "5s"
topology = { kind = "ring", nodes = 6 }
fuzz = { kinds = ["permanent_crash"], spare = ["n0", "n3"] }
traffic = [{ from = "n0", to = "n3", rate = "5/s" }]
expect = [{ at_end = "route('n0', 'n3').up" }]`)
	const command = "fuzz s.toml --faults --runs 4 --fail-fast --attempts 30"
	assert.Regexp(t, "crash 2 nodes for good.*fuzz.max_down = 1", meshsim(strings.Fields(command)...).stdout)
	assert.Equal(t, exitPassed, meshsim(strings.Fields(command+" --set fuzz.max_down=1")...).status)

	single := meshsim(strings.Fields(command + " --set topology.kind=line")...)
	assert.Equal(t, exitFailed, single.status)
	assert.NotContains(t, single.stdout, "max_down")
}
