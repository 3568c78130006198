package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/cmd/meshsim/cli/internal/campaignview"
	"meshsim/cmd/meshsim/cli/internal/console"
	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

// The liar n0 is out of reach of n3 and n4. Only n1 blocks it, and then relays no more of its lies.
const distantLiar = `version = 5
duration = "8s"
topology = { kind = "line", nodes = 5 }
routing.max_hops = 2
handshake.auto = "all"
trust.warnings = "none"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s" }]
adversary = [{ nodes = ["n0"], behaviour = "lie", at = "3s" }]
expect = [{ at_end = "trust.detection_ratio == 1" }]`

func TestManySeedsFitTheScreen(t *testing.T) {
	testsize.FullOnly(t)
	text := "version = 5\nduration = '2s'\ntopology = { kind = 'line', nodes = 4 }\ntraffic = [{ rate = '50/s' }]\n"
	for i := range 30 {
		text += fmt.Sprintf("[[expect]]\nname = 'step %d'\neventually = 'traffic.delivered > %[1]d'\n", i)
	}
	scenario(t, "s.toml", text+"[[expect]]\nname = 'lossless'\nat_end = 'traffic.lost == 0'")
	for command, want := range map[string]string{
		"run s.toml --runs 3":                          `passed +100 % \(29.24 to 100 %\)\n  traffic.delivered `,
		"run s.toml --runs 3 --set routing.max_hops=2": `3 runs failed on expectation "lossless".*\n.*idealised.*\n.*max_hops = 2 cost`,
		"fuzz s.toml --runs 1":                         `only the seed varies`,
	} {
		got := meshsim(strings.Fields(command)...)
		assert.Regexp(t, want, got.stdout, got.stderr)
		var screen strings.Builder
		p := console.Printer{W: &screen, Layout: console.Layout{Width: 80, Hang: 2, Phrases: console.Phrases("meshsim")}}
		p.Lines("", strings.TrimSpace(got.stderr+got.stdout))
		assert.LessOrEqual(t, strings.Count(screen.String(), "\n"), 24, screen.String())
	}
	assert.Contains(t, meshsim("run", "s.toml", "--runs", "2", "-v").stdout, "expect.step_29.took_ns")
	assert.Contains(t, meshsim("fuzz", "s.toml", "--runs", "1", "-v").stdout, "same_seed")
}

func TestPassingFuzzIsBrief(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", "version = 5\nduration = '2s'\ntopology = { kind = 'ring', nodes = 4 }\ntraffic = [{ rate = '50/s' }]\n"+
		"expect = [{ at_end = 'traffic.availability > 0' }]\nfuzz.judge = 'all'")
	const command = "fuzz s.toml --faults=crash,pause --runs 3"
	got := meshsim(strings.Fields(command)...)
	assert.Zero(t, got.status, got.stderr)
	assert.LessOrEqual(t, strings.Count(got.stdout, "\n"), 6, got.stdout)
	assert.Contains(t, got.stdout, "1 of 4 nodes never stayed down for 60ms or longer")
	assert.NotRegexp(t, "light_cone|written_out|forwarding", got.stdout)

	assert.Regexp(t, `1 of 4 nodes never .*\n +n\d\n`, meshsim(strings.Fields(command+" -v")...).stdout)
	assert.Regexp(t, `"never_down":{"min_ns":60000000,"nodes":\["n\d"\]`, meshsim(strings.Fields(command+" --json")...).stdout)
	assert.Regexp(t, "built-in code needs no such check.*same_seed", meshsim(strings.Fields(command+" -v")...).stdout)
	assert.NotContains(t, meshsim(strings.Fields(command+" -v"+allOracles)...).stdout, "built-in code")
}

func TestChecksThatWereCutShortStayNamed(t *testing.T) {
	var text strings.Builder
	campaignview.ScopeOf(new(campaign.Campaign), &campaign.Report{Omissions: []campaign.Omission{
		{Reason: "custom_code", Oracles: []string{"a", "b"}, Runs: 3},
		{Reason: "too_long", Oracles: []string{"d"}, Runs: 2},
		{Reason: "too_long", Oracles: []string{"e"}, Runs: 1},
		{Reason: "trust_model", Oracles: []string{"a", "f"}, Runs: 3},
	}}, false).Print(&console.Printer{W: &text})
	assert.Equal(t, `  not tested  oracles skipped in 2 runs (too long to record): d; in 1 run: e
              skipped 3 oracles that can't check custom code or other trust models (see -v)
`, text.String())
}

func TestLiarsPartitionPassesWithoutCaveats(t *testing.T) {
	testsize.FullOnly(t)
	got := meshsim("run", "liars-partition", "--strict", "--no-file")
	assert.Zero(t, got.status)
	assert.NotContains(t, got.stdout, "false at the end")
	for set, fails := range map[string]string{
		"traffic[0].start=9s":  "every honest peer trusts both liars",
		"traffic[1].start=26s": "during the partition",
		"fault[0].until=12s":   "during the partition",
	} {
		assert.Contains(t, meshsim("run", "liars-partition", "-q", "--no-file", "--set", set).stdout, "failed      "+fails, set)
	}
}

func TestExplainIsShortOnlyForPeople(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", distantLiar)
	const blockers = "cases counted by trust.blocked_attackers"
	explain := func(args ...string) string {
		return meshsim(append([]string{"explain", "s.toml", "--set", "topology.nodes=4"}, args...)...).stdout
	}
	assert.Contains(t, explain(), "found: trust.detection_ratio = 33.33 %\n")
	assert.NotContains(t, explain(), blockers)
	assert.Contains(t, explain("-v"), blockers)
	assert.Contains(t, explain("--set", "expect[0].at_end=trust.detection_ratio == 0"), blockers)
	assert.Contains(t, explain("--json"), blockers)
}

func TestExplainShowsOnlyAFewPairs(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", distantLiar)
	const title = "cases counted by trust.trusted_liars"
	assert.NotContains(t, meshsim("explain", "s.toml").stdout, title, "nobody trusts the liar")

	unnoticed := strings.Fields("explain s.toml --set topology.kind=star --set topology.nodes=8 --set adversary[0].at=7.5s")
	_, cases, _ := strings.Cut(meshsim(unnoticed...).stdout, title)
	assert.Equal(t, 3, strings.Count(cases, "rates n0 as trusted"))
	assert.Contains(t, cases, "-v lists more")
	_, cases, _ = strings.Cut(meshsim(append(unnoticed, "-v")...).stdout, title)
	assert.Equal(t, 7, strings.Count(cases, "rates n0 as trusted"))
}

func TestCountsOfPairsSayWhyTheyDiffer(t *testing.T) {
	scenario(t, "s.toml", distantLiar)
	got := meshsim("run", "s.toml", "--no-rerun", "-v").stdout
	assert.Contains(t, got, "blocked in 1 of 2 (honest node, liar) pairs that met")
	assert.Contains(t, got, "4 (honest node, adversary) pairs, including 2 without a current handshake: 1 blocked")

	const n2Forgets = `fault=[{kind="crash", nodes="n2", at="6s", until="7s", lose="state"}]`
	got = meshsim("run", "s.toml", "--no-rerun", "-v", "--set", n2Forgets).stdout
	assert.Contains(t, got, "blocked in 1 of 2 (honest node, liar) pairs that met")
	assert.Contains(t, got, "including 3 without a current handshake")
}

func TestACauseCountsManyFaults(t *testing.T) {
	r := &campaign.Repair{Causes: []campaign.Cause{{Kind: "setting", Name: "link.loss"}}}
	for i := range 30 {
		r.Causes = append(r.Causes, campaign.Cause{Kind: "fault", Name: fmt.Sprint("f", i)})
	}
	assert.Equal(t, `it passes without 30 faults ("f0", "f1", "f2", …) and with the default link.loss`, r.String())
}
