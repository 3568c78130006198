package campaign_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
)

// workingRepair returns the repair of a failure, and checks that its --set flags make the run pass.
func workingRepair(t *testing.T, s *schema.Scenario) *campaign.Repair {
	t.Helper()
	repair := campaign.Repairer{Attempts: 20}.Repair(s, runWith(t, s))
	require.NotNil(t, repair)
	repaired, err := load.With(s, scenarios.WithSet(repair.Set...))
	require.NoError(t, err)
	assert.Equal(t, scenarios.Passed, runWith(t, repaired).Verdict, repair.Set)
	return repair
}

func TestRepairsNameTheBadLinks(t *testing.T) {
	testsize.FullOnly(t)
	const common = `version = 5
duration = "4s"
traffic = [{ from = "n0", to = "n5", rate = "10/s" }]
expect = [{ at_end = "traffic.delivery_ratio > '85%' && traffic.latency_ns.p50 < '50ms'" }]
`
	const allLoss = "without random loss on any link"
	for _, c := range []struct{ source, key, usual, middle, want string }{
		{"entries", "bandwidth", "20Mbit/s", "10kbit/s", "without the low bandwidth of link n2 – n3"},
		{"entries", "latency", "2ms", "600ms", "without the high latency of link n2 – n3"},
		{"entries", "loss", "0.1%", "60%", "without the high loss of link n2 – n3"},
		{"entries", "loss", "20%", "25%", allLoss},
		{"file", "loss", "20%", "25%", allLoss},
		{"file", "loss", "0.1%", "60%", "without the high loss of link n2 – n3"},
		{"file", "latency", "2ms", "600ms", "without the high latency of link n2 – n3"},
		{"file", "bandwidth", "20Mbit/s", "10kbit/s", "without the low bandwidth of link n2 – n3"},
		{"entries", "latency", "5ms", "60ms", "without the high latency of link n2 – n3"},
	} {
		t.Run(c.source+" "+c.key+" "+c.middle, func(t *testing.T) {
			text, table := "topology.kind = 'links'\n", "source,target,"+c.key+"\n"
			for i, value := range []string{c.usual, c.usual, c.middle, c.usual, c.usual} {
				text += fmt.Sprintf("[[links]]\nbetween = ['n%d', 'n%d']\n%s = %q\n", i, i+1, c.key, value)
				table += fmt.Sprintf("n%d,n%d,%s\n", i, i+1, value)
			}
			table += "n5,unused," + c.middle + "\n" // it is as bad, but no cause
			dir := t.TempDir()
			if c.source == "file" {
				text = "topology = { kind = 'file', path = 'net.csv' }\nlink.latency = '1ms'"
				require.NoError(t, os.WriteFile(filepath.Join(dir, "net.csv"), []byte(table), 0o600))
			}
			path := filepath.Join(dir, "s.toml")
			require.NoError(t, os.WriteFile(path, []byte(common+text), 0o600))
			s, err := load.File(os.DirFS(dir), "s.toml")
			require.NoError(t, err)
			repair := campaign.Repairer{}.Repair(s, runWith(t, s))
			assert.Equal(t, "it passes "+c.want, repair.String())
			if c.want == allLoss {
				assert.Len(t, workingRepair(t, s).Set, 1)
			} else {
				assert.Empty(t, campaign.RepairFlags(repair), "the usual value is not the right one")
				assert.NotZero(t, repair.Causes[0].Line)
			}
			assert.Equal(t, "link", repair.Causes[0].Kind, "no setting holds the loss of a network file")
		})
	}
}

func TestAnUnnoticedDeadPeerNeedsAShorterTimeout(t *testing.T) {
	testsize.FullOnly(t)
	const deadPeer = `version = 5
duration = "6s"
topology = { kind = "line", nodes = 2 }
session.enabled = true
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "1s" }]
fault = [{ kind = "isolate", nodes = "n1", at = "3s" }]
expect = [{ stays = "!session('n0', 'n1').up", from = "5s" }]
`
	assert.Equal(t, []string{"session.heartbeat_timeout=1.2s"}, workingRepair(t, mustLoad(t, deadPeer)).Set)
	assert.Contains(t, workingRepair(t, mustLoad(t, deadPeer+"session.heartbeat = '5s'")).Set, "session.heartbeat=300ms")
}

func TestRepairsNameABadLinkAmongManyExceptions(t *testing.T) {
	testsize.FullOnly(t)
	s := mustLoad(t, `version = 5
duration = "4s"
topology = { kind = "line", nodes = 12 }
routing.max_hops = 12
traffic = [{ from = "n0", to = "n5", rate = "10/s" }]
expect = [{ at_end = "traffic.delivery_ratio > '85%'" }]
links = [
  { between = ["n0", "n1"], loss = "60%" },
  { between = ["n7", "n8"], loss = "95%" }, { between = ["n8", "n9"], loss = "95%" }, { between = ["n9", "n10"], loss = "95%" },
]`)
	assert.Equal(t, "it passes without the high loss of link n0 – n1", campaign.Repairer{}.Repair(s, runWith(t, s)).String())
}

func TestSeveralLossyLinksAreOneSuspect(t *testing.T) {
	testsize.FullOnly(t)
	s := mustLoad(t, `version = 5
duration = "4s"
topology = { kind = "line", nodes = 7 }
routing.metric = "etx"
traffic = [{ from = "n0", to = "n6", rate = "10/s" }]
expect = [{ at_end = "traffic.delivery_ratio > '85%'" }]
links = [
  { between = ["n0", "n1"], loss = "60%" }, { between = ["n5", "n6"], loss = "70%" },
  { between = ["n1", "n3"], loss = "95%" }, { between = ["n1", "n4"], loss = "95%" },
  { between = ["n2", "n4"], loss = "95%" }, { between = ["n2", "n5"], loss = "95%" },
]`)
	assert.Equal(t, "it passes without random loss on any link", workingRepair(t, s).String())

	small, err := campaign.Shrinker{Attempts: 60}.Shrink(s)
	require.NoError(t, err)
	require.NotEmpty(t, small.Repair.Causes)
	assert.Equal(t, "all links", small.Repair.Causes[0].Name)
}
