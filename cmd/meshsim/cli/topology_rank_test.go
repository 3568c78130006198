package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/cmd/meshsim/cli/internal/graphview"
	"meshsim/tests/testsize"
)

func topologyJSON(t *testing.T, args ...string) (v graphview.View) {
	t.Helper()
	got := meshsim(append([]string{"topology", "--json"}, args...)...)
	require.NoError(t, json.Unmarshal([]byte(got.stdout), &v), got.stderr)
	return v
}

// In this network, a-b is a node, and a-b-c could be either of two links.
const hyphens = "source,target,latency\na,b,1ms\na,b-c,1ms\na-b,c,1ms\nb,c,1ms\n"

func TestRankedFailuresCanBeCut(t *testing.T) {
	for name, text := range map[string]string{"barbell.csv": barbell, "hyphens.csv": hyphens} {
		scenario(t, name, text)
		v := topologyJSON(t, name, "--rank")
		require.Len(t, v.Failures, v.Nodes+v.Links)
		assert.Nil(t, v.Routes)
		for _, f := range v.Failures {
			cut := topologyJSON(t, name, "--cut", f.Name).Cut
			assert.Equal(t, cut.PairsCut, f.PairsCut, f.Name)
			assert.Equal(t, f.Kind == "node", len(cut.LostNodes) == 1, f.Name)
			assert.InDelta(t, cut.MeanLatencyNS-cut.MeanLatencyNSBefore, f.AddedLatencyNS, 1, f.Name)
		}
	}
}

func TestSuggestedLinksCanBeAdded(t *testing.T) {
	scenario(t, "barbell.csv", barbell)
	v := topologyJSON(t, "barbell.csv", "--suggest", "5")
	require.Len(t, v.Suggestions, 1)
	assert.True(t, v.NoLinkHelps)
	assert.Equal(t, int64(119), v.Suggestions[0].TotalBefore)
	v = topologyJSON(t, "barbell.csv", "--add", strings.Join(v.Suggestions[0].Between, "-"), "--rank", "--suggest", "1")
	assert.Zero(t, v.Failures[0].PairsCut)
	assert.NotNil(t, v.Suggestions)
	assert.Empty(t, v.Suggestions)
}

func TestWeakPointsOnEarth(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "1s"
topology = { kind = "line", nodes = 3 }
link.geo = true
node = [{ id = "n0", lat = 0, lon = 0 }, { id = "n1", lat = 5, lon = 0 }, { id = "n2", lat = 0, lon = 1 }]
`)
	assert.Contains(t, meshsim("topology", "s.toml", "--suggest", "1").stdout, "1. n0–n2, 111.19 km: 0 pairs (was 10)\n")
	assert.Contains(t, meshsim("topology", "s.toml", "--add", "n2-n0").stdout, "n2–n0, latency 556µs\n")
}

func TestWeakPointFlags(t *testing.T) {
	scenario(t, "barbell.csv", barbell)
	for flags, want := range map[string]string{
		"--rank -q":                        "worst failure: link c-m, 24 pairs cut\n",
		"--rank":                           "… and 5 more; -v lists them all\n",
		"--rank --cut m -q":                "worst failure: link x-y, 2 pairs cut\n",
		"--suggest 1 --cut m":              "use --add to join the components\n",
		"--add a-z --cut m -q":             "without m: 1 component, 0 pairs cut\n",
		"--add a->z --cut m -q":            "without m: 1 component, 9 pairs cut\n",
		"--add x-z":                        "z→x, latency",
		"--add a–z --add b<->y -q":         "10 links (1 one way)",
		"--add a-z --format svg":           "barbell.csv + a–z",
		"--add a-z --from a --to z -q":     "1 hop\n",
		"--add a-z --set link.latency=2ms": "a–z, latency 2ms\n",
	} {
		got := meshsim(strings.Fields("topology barbell.csv " + flags)...)
		assert.Contains(t, got.stdout, want, "%s: %s", flags, got.stderr)
	}
	for flags, want := range map[string]string{
		"--add a-b":            "is already a link",
		"--add a-a":            "links a node to itself",
		"--add a-q":            `names the unknown node "q"`,
		"--add a":              "does not name two nodes",
		"--suggest 0":          "allowed: 1 … 100",
		"--rank --format dot":  "can't be combined with --rank",
		"--add a-z --by-trust": "can't be combined with --add",
	} {
		got := meshsim(strings.Fields("topology barbell.csv " + flags)...)
		assert.Equal(t, outcome{2, "", got.stderr}, got, flags)
		assert.Contains(t, got.stderr, want, flags)
	}
}

func TestSweepRanksEachCrash(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "2s"
topology = { kind = "line", nodes = 4 }
traffic = [{ from = "n1", to = "n3", rate = "20/s" }]
fault = [{ kind = "crash", nodes = "n0", at = "1s" }]
`)
	const flags = " --seeds 1..2 --vary-each fault[0].nodes --sort traffic.lost"
	for _, part := range []string{"0", "1"} {
		assert.Contains(t, meshsim(strings.Fields("sweep s.toml --shard "+part+"/2 --out p"+part+flags)...).stdout, "--out DIR --sort traffic.lost\n")
	}
	for _, line := range []string{"sweep s.toml --out whole" + flags, "sweep merge p0 p1 --out merged --sort traffic.lost"} {
		var d sweepDocument
		require.NoError(t, json.Unmarshal([]byte(meshsim(strings.Fields(line+" --json")...).stdout), &d))
		require.Len(t, d.Points, 4)
		assert.Equal(t, "n2", d.Points[0].Set["fault[0].nodes"], line)
		assert.Equal(t, "traffic.lost", d.Points[0].Metrics[0].Metric, line)
	}
	assert.Contains(t, meshsim(strings.Fields("sweep s.toml -q --out from --seeds 1..1 --vary-each traffic[0].from")...).stdout, "skipped 1 invalid point\n")
}

func TestAWeakLinkIsNoBackup(t *testing.T) {
	scenario(t, "net.csv", "source,target,loss\nx,y,1%\ny,z,20%\nx,z,95%\n")
	text := meshsim("topology", "net.csv", "--rank", "--suggest", "1").stdout
	assert.Regexp(t, `node y +2 `, text)
	for _, want := range []string{"y–z loses 20 %", "over 90 % loss: x–z", "y (single point", "1. x–z: 0 pairs"} {
		assert.Contains(t, text, want)
	}
	assert.Contains(t, meshsim("topology", "net.csv", "--cut", "y", "--cut", "x-z").stdout, "2 disconnected")
	assert.Contains(t, meshsim("topology", "net.csv", "--rank", "-q").stdout, " 0 pairs cut")

	v := topologyJSON(t, "net.csv", "--rank")
	assert.Empty(t, v.ArticulationPoints)
	assert.Zero(t, v.Failures[0].PairsCut)
	assert.Equal(t, 4, v.WithoutWeak.Failures[0].PairsCut)
	assert.Nil(t, topologyJSON(t, "net.csv", "--add", "x-z").WithoutWeak)
}

func TestNeededAndTolerableLinksStay(t *testing.T) {
	for _, links := range []string{"y,z,95%,both", "y,z,95%,forward", "y,z,0%,both\nx,z,90%,both"} {
		scenario(t, "net.csv", "source,target,loss,direction\nx,y,0%,both\n"+links)
		assert.Nil(t, topologyJSON(t, "net.csv").WithoutWeak, links)
	}
}
