package verdicts

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/tests/scenariotest"
)

func TestALongerRunIsAdvisedOnlyIfARouteRemains(t *testing.T) {
	t.Parallel()
	const (
		line = `version = 5
duration = "5s"
topology = { kind = "line", nodes = 3 }
handshake.auto = "neighbours"
traffic = [{ kind = "handshakes", from = "n0", to = "n2", arrivals = "periodic", interval = "1h", start = "4999ms" }]
expect = [{ at_end = "trust.converged" }]
`
		advice  = "so a longer duration may help"
		noRoute = "but no route between them remains"
	)
	for obstacle, want := range map[string]string{
		`fault = [{ kind = "crash", nodes = "n1", at = "1s", until = "1m" }]`: advice,
		`fault = [{ kind = "crash", nodes = "n1", at = "1s" }]`:               noRoute,
		`fault = [{ kind = "link_down", links = "n1-n2", at = "1s" }]`:        noRoute,
		`action = [{ kind = "block", node = "n0", peer = "n1", at = "1s" }]`:  noRoute,

		`fault = [{ kind = "link_set", links = "n1-n2", set = { loss = "100%" }, at = "1s" }]`: noRoute,
		`action = [{ kind = "block", node = "n0", peer = "n1", at = "1s" },
		           { kind = "override", node = "n0", peer = "n1", at = "6s" }]`: advice,
		`action = [{ kind = "block", node = "n0", peer = "n1", at = "1s" },
		           { kind = "override", node = "n2", peer = "n1", at = "6s" }]`: noRoute,
		`fault = [{ kind = "link_set", links = "n1-n2", set = { corrupt = "100%" }, at = "1s" },
		          { kind = "link_set", links = "n0-n1", set = { loss = "0%" }, at = "2s" }]`: noRoute,
		`fault = [{ kind = "link_set", links = "n1-n2", set = { loss = "100%" }, at = "1s" },
		          { kind = "link_set", links = "n1-n2", set = { loss = "0%" }, at = "2s" }]`: advice,
	} {
		s, err := load.Bytes([]byte(line+obstacle), "line.toml")
		require.NoError(t, err)
		r := scenariotest.Run(t, s, scenarios.Options{NoDigest: true})
		assert.Contains(t, r.Expectations[0].Note, want, obstacle)
	}
}

func TestConvergenceConsidersScheduledTraffic(t *testing.T) {
	t.Parallel()
	const (
		statement  = "has yet to verify a scheduled statement of"
		handshake  = "has yet to complete a handshake with"
		neighbours = "handshake.auto=neighbours"
	)
	for _, c := range []struct {
		file   string
		set    []string
		growth string // "" if trust has converged
		doubt  string
	}{
		{file: "quorum", growth: statement},
		{file: "quorum", set: []string{"duration=2h"}},
		{file: "quorum", set: []string{"traffic[0].stop=9m"}},
		{file: "quorum", set: []string{"trust.votes=disjoint"}, doubt: "disjoint votes"},
		{file: "quorum", set: []string{"topology.kind=full", "trust.anchors=['n0','n1']", "duration=20s",
			"adversary=[{nodes=['n0','n1'],behaviour='blackhole'}]"}, doubt: "the votes of adversaries"},
		{file: "unfinished", growth: statement},
		{file: "next-fact", growth: statement},
		{file: "next-fact", set: []string{"duration=80s"}},
		{file: "next-fact", set: []string{"traffic[0].count=1"}},
		{file: "next-fact", set: []string{"trust.model=beta", "trust.threshold=99%"}},
		{file: "next-fact", set: []string{"duration=80s", "trust.decay=1h"}, doubt: "trust.decay"},
		{file: "next-fact", set: []string{"duration=5m", "knowledge.facts[0].wrong_at=['n3']"}, doubt: "wrong_at"},
		{file: "next-fact", set: []string{neighbours, "traffic=[{kind='handshakes',interval='1h'}]"}, growth: handshake},
		{file: "next-fact", set: []string{neighbours, "traffic=[{kind='handshakes',to='each',arrivals='periodic',interval='1h',count=1,start='49.999s'}]"}, growth: handshake},
		{file: "next-fact", set: []string{"duration=80s", "fault=[{kind='crash',nodes='n3',at='70s',until='2m'}]"}, doubt: "later restarts"},
		{file: "retry", growth: statement},
		{file: "retry", set: []string{"duration=2m"}},
		{file: "author-down"},
		{file: "author-down", set: []string{"traffic[0].count=3"}, growth: statement},
		{file: "contacts", doubt: "later contacts"},
		{file: "contacts", set: []string{"topology.range=10km"}},
		{file: "needless-vote"},
	} {
		t.Run(c.file+" "+strings.Join(c.set, " "), func(t *testing.T) {
			s, err := load.File(os.DirFS("testdata/convergence"), c.file+".toml", scenarios.WithSet(c.set...))
			require.NoError(t, err)
			r := scenariotest.Run(t, s, scenarios.Options{NoDigest: true})
			assert.Equal(t, c.growth == "", run.VerdictOfChecks(r) == scenarios.Passed, r.Expectations[0].Note)
			if c.growth != "" {
				assert.Regexp(t, c.growth+" n., so a longer duration may help", r.Expectations[0].Note)
			}
			if warnings := strings.Join(r.Warnings, "\n"); c.doubt == "" {
				assert.NotContains(t, warnings, "can't foresee")
			} else {
				assert.Regexp(t, "can't foresee further changes from .*"+c.doubt, warnings)
			}
		})
	}
}
