package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/campaign"
	"meshsim/tests/testsize"
)

func namesOf(r *campaign.Repair) (names []string) {
	for _, c := range r.Causes {
		names = append(names, c.Name)
	}
	return names
}

func TestTheFixNamesTheMistake(t *testing.T) {
	testsize.FullOnly(t)
	for file, want := range map[string]string{
		"county":    "routing.dead_interval",  // the default is too slow
		"co-op":     "trust.timestamp_window", // resetting the anchors with it hides that, and another metric passes by luck
		"slow-grid": "routing.dead_interval",  // an older version's default
		"power":     "routing.max_hops",       // a route is too long, but no packet takes it
	} {
		t.Run(file, func(t *testing.T) {
			path := filepath.Join("testdata", "fixes", file+".toml")
			repair := diagnosisOfRun(t, path).Repair
			fix := cmp.Or(repair.Fix, repair)
			assert.Equal(t, []string{want}, namesOf(fix))
			assert.False(t, fix.OnlyCause)
			assert.True(t, passesWithOverrides(fix.Set, path), fix.Set)
		})
	}
}

func TestAnOverloadHasNoFix(t *testing.T) {
	testsize.FullOnly(t)
	repair := diagnosisOfRun(t, filepath.Join("testdata", "fixes", "overload.toml")).Repair
	assert.Equal(t, []string{"link.bandwidth"}, namesOf(repair), "the queue is innocent")
	assert.True(t, repair.OnlyCause)
	assert.Nil(t, repair.Fix)
}

func TestABadLinkIsNamedBeforeASettingThatCopesWithIt(t *testing.T) {
	testsize.FullOnly(t)
	repair := diagnosisOfRun(t, filepath.Join("testdata", "fixes", "slow-link.toml")).Repair
	assert.Equal(t, []string{"ap1 – ap2"}, namesOf(repair))
	assert.NotNil(t, repair.Fix)
}

// ringWithChords returns a map on which every node and link has a backup.
func ringWithChords(nodes int) string {
	rows := []string{"from,to,latency_ms"}
	for i := range nodes {
		rows = append(rows, fmt.Sprintf("m%d,m%d,%d", i, (i+1)%nodes, 2+i*7%5))
		if i%4 == 1 && i < nodes/2 {
			rows = append(rows, fmt.Sprintf("m%d,m%d,7", i, i+nodes/2))
		}
	}
	return strings.Join(rows, "\n")
}

// repairsIn returns the repairs at any depth of a command's JSON.
func repairsIn(t *testing.T, args ...string) (all []*campaign.Repair) {
	t.Helper()
	o := meshsim(append(args, "--json")...)
	var document any
	require.NoError(t, json.Unmarshal([]byte(o.stdout), &document), o.stderr)
	var visit func(value any)
	visit = func(value any) {
		table, _ := value.(map[string]any)
		if table["repair"] != nil {
			text, err := json.Marshal(table["repair"])
			require.NoError(t, err)
			all = append(all, new(campaign.Repair))
			require.NoError(t, json.Unmarshal(text, all[len(all)-1]))
		}
		for _, inner := range table {
			visit(inner)
		}
	}
	visit(document)
	return all
}

func TestEveryCommandFixesASlowFailover(t *testing.T) {
	testsize.FullOnly(t)
	const common = `version = 5
duration = "24s"
topology = { kind = "file", path = "map.csv" }
routing = { strategy = "link_state", max_hops = 32 }
allow_warnings = ["undelivered"]
traffic = [{ from = "m3", to = "each", arrivals = "periodic", interval = "500ms", start = "8s" }]
expect = [{ at_end = "traffic.outage_ns <= '6s'" }]
`
	for _, nodes := range []int{14, 20, 45} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			if nodes != 20 {
				testsize.ExtraExample(t)
			}
			scenario(t, "map.csv", ringWithChords(nodes))
			write(t, "cut.toml", common+`fault = [{ kind = "partition", groups = [["m3"], ["m4"]], at = "12s" }]`)
			write(t, "each.toml", common+`each_failure = { at = "12s", links = ["m3-m4", "m2-m3"] }`)
			for _, args := range [][]string{
				{"run", "cut.toml"},
				{"run", "each.toml", "--junit", "junit.xml"},
				{"blame", "cut.toml"},
				{"shrink", "cut.toml", "--attempts", "40"},
			} {
				repairs := repairsIn(t, args...)
				require.Len(t, repairs, 1, args)
				assert.Equal(t, []string{"routing.dead_interval"}, namesOf(cmp.Or(repairs[0].Fix, repairs[0])), args)
			}
		})
	}
}

func TestAFlowsOwnHopLimitIsTheFixOfALargeRun(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "map.csv", ringWithChords(45))
	write(t, "net.toml", `version = 5
duration = "20s"
topology = { kind = "file", path = "map.csv" }
routing = { strategy = "link_state", max_hops = 32 }
traffic = [{ rate = "1/s", start = "8s" }, { from = "m0", to = "m11", rate = "1/s", start = "8s", max_hops = 3 }]
expect = [{ at_end = "traffic.lost == 0" }]`)
	for _, command := range []string{"run", "blame"} {
		repair := repairsIn(t, command, "net.toml")[0]
		assert.Equal(t, []string{"traffic[1].max_hops"}, namesOf(repair), command)
		assert.False(t, repair.OnlyCause)
		assert.True(t, passesWithOverrides(repair.Set, "net.toml"), repair.Set)
	}
}

func TestAFixGoesBeyondADefaultThatFailsToo(t *testing.T) {
	testsize.FullOnly(t)
	const common = `version = 5
duration = "34s"
topology = { kind = "ring", nodes = 14 }
allow_warnings = ["undelivered"]
fault = [{ kind = "crash", nodes = "n2", at = "8s", until = "28s" }]
expect = [{ at_end = "traffic.outage_ns <= '9s'" }]
routing.strategy = "link_state"
routing.hello_interval = "2s"
[[traffic]]
from = "n0"
to = "n4"
arrivals = "periodic"
interval = "200ms"
start = "5s"
`
	for _, c := range []struct{ routing, flow, want string }{
		{"routing.max_hops = 24\nrouting.dead_interval = '40s'", "", "routing.dead_interval"},
		{"routing.max_hops = 7\nrouting.dead_interval = '6s'", "max_hops = 6", "traffic[0].max_hops routing.max_hops"},
	} {
		scenario(t, "net.toml", c.routing+"\n"+common+c.flow)
		repair := diagnosisOfRun(t, "net.toml").Repair
		fix := cmp.Or(repair.Fix, repair)
		assert.Equal(t, strings.Fields(c.want), namesOf(fix))
		assert.True(t, passesWithOverrides(fix.Set, "net.toml"), fix.Set)
	}
}
