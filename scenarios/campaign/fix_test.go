package campaign_test

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
	"meshsim/verdict/failure"
)

const oneLie = `handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "2s", start = "1s", count = 3 }]
adversary = [{ nodes = "n2", behaviour = "lie", at = "3s", until = "4s" }]
expect = [{ always = "trust.oscillations == 0" }]
`

func TestAFixSurvivesTheTriggerAndShrinking(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	for want, text := range map[string]string{
		"trust.strikes=1": `topology = { kind = "ring", nodes = 3 }` + "\n" + oneLie,
		"trust.tolerance=1": `topology = { kind = "ring", nodes = 3 }
handshake.auto = "all"
trust.model = "beta"
knowledge.facts = [{ id = "f", known_by = "*" }, { id = "g", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "1s", start = "1s", count = 2 }]
adversary = [{ nodes = "n2", behaviour = "lie" }]
expect = [{ at_end = "trust.missed_liars == 0" }]`,
		"routing.max_hops=11": `topology = { kind = "ring", nodes = 12 }
traffic = [{ from = "n0", to = "n1", rate = "2/s" }]
fault = [{ kind = "link_down", links = ["n0-n1"], at = "2s" }]
expect = [{ at_end = "traffic.lost_by.hop_limit == 0" }]`,
		"measure.warmup=2s": `topology = { kind = "line", nodes = 3 }
link.latency = "300ms"
routing.strategy = "distance_vector"
traffic = [{ rate = "5/s" }]
expect = [{ at_end = "traffic.lost == 0" }]`,
		"routing.strategy=link_state": `topology = { kind = "ring", nodes = 5 }
handshake.auto = "all"
trust.strikes = 1
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [
  { kind = "facts", from = "n1", to = "each", arrivals = "periodic", interval = "1s", start = "3s", count = 1 },
  { from = "n0", to = "n2", rate = "5/s", start = "6s" },
]
adversary = [{ nodes = "n1", behaviour = "lie" }]
expect = [{ at_end = "traffic.lost == 0" }]`,
		"link.loss=0% routing.max_hops=32": `topology = { kind = "line", nodes = 11 }
link.loss = "10%"
traffic = [{ from = "n0", to = "n10", rate = "2/s" }]
expect = [{ at_end = "traffic.lost == 0" }]`,
	} {
		t.Run(want, func(t *testing.T) {
			s := mustLoad(t, "version = 5\nduration = '8s'\n"+text)
			got := campaign.Repairer{}.Repair(s, runWith(t, s))
			require.NotNil(t, got)
			fix := cmp.Or(got.Fix, got).Set
			require.Equal(t, strings.Fields(want), fix)
			assert.True(t, runWith(t, s, fix...).OK)

			small, err := campaign.Shrinker{}.Shrink(s)
			require.NoError(t, err)
			assert.Equal(t, scenarios.Failed, runWith(t, small.Scenario).Verdict)
			assert.True(t, runWith(t, small.Scenario, fix...).OK)
		})
	}
}

func TestBlameSeparatesTheCausesOfOtherExpectations(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got := blame(t, busyLine+`fault = [
  { name = "early", kind = "link_down", links = ["n0-n1"], at = "2s", until = "3s" },
  { name = "late", kind = "link_down", links = ["n2-n3"], at = "6s", until = "7s" },
]
expect = [{ name = "east", always = "route('n2', 'n3').up" }, { name = "west", always = "route('n0', 'n1').up" }]
`, campaign.Blamer{})
	east := failure.Identity{Kind: failure.Expectation, Name: "east", Expr: "route('n2', 'n3').up"}
	assert.Equal(t, []campaign.Cause{{Kind: "fault", Name: "early", Otherwise: "expectation east", OtherwiseID: east}}, got.Needed)
	assert.Equal(t, `it passes without fault "early"; other expectations pass without fault "late"`, got.Repair.String())
}

func TestBlameOfALargeMeshFindsTheFixAndTheTime(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	got := blame(t, "version = 5\nduration = '6s'\ntopology = { kind = 'torus', rows = 5, columns = 6 }\n"+oneLie, campaign.Blamer{})
	assert.Equal(t, []string{"trust.strikes=1"}, cmp.Or(got.Repair.Fix, got.Repair).Set)
	assert.Equal(t, 3001*time.Millisecond, got.InevitableFrom)
}

func TestALargeRunNeedsBothFaultsRemoved(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, `version = 5
duration = "20s"
topology = { kind = "line", nodes = 3 }
traffic = [{ rate = "250/s" }]
fault = [
  { name = "early", kind = "link_down", links = ["n0-n1"], at = "0.5s", until = "0.6s" },
  { name = "late", kind = "link_down", links = ["n0-n1"], at = "19s" },
]
expect = [{ always = "route('n0', 'n1').up" }]
`)
	failed := runWith(t, s)
	require.Greater(t, int(failed.Events), 50_000)
	assert.Equal(t, []string{"fault=[]"}, campaign.Repairer{}.Repair(s, failed).Set)
}

func TestDisablingHandshakesRepairsNoFailureOfTrust(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := mustLoad(t, `version = 5
duration = "1s"
topology = { kind = "line", nodes = 3 }
handshake.auto = "all"
action = [{ kind = "block", node = "n0", peer = "n1", at = "0.5s" }]
expect = [{ at_end = "trust.transitions < 2" }]
`)
	require.True(t, runWith(t, s, "handshake.auto=none").OK)
	assert.NotContains(t, campaign.Repairer{}.Repair(s, runWith(t, s)).String(), "handshake.auto")
}
