package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func TestTrustMapShowsDistrustStopAtAPartition(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "30s"
topology = { kind = "full", nodes = 5 }
handshake.auto = "all"
knowledge.facts = [{ id = "sky", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", interval = "1s", start = "1s" }]
adversary = [{ nodes = "n1", behaviour = "lie", at = "6s" }]
fault = [
  { kind = "partition", groups = [["n0..n1"], ["*"]], at = "5s", until = "15s" },
  { kind = "crash", nodes = "n4", at = "28s" },
]`)
	for flags, wants := range map[string][]string{
		"--at 14s":           {">n1, peer, adversary<", ">n0, blocked<", ">n2, trusted<", ">3 trust n1<", ">1 blocks n1<"},
		"--at 14s --peer n2": {">n2, peer<", ">n0, trusted<", ">0 block n2<"},
		"--peer n4":          {">n4 (down)<"},
		"":                   {">n2, blocked<", ">n4, down<", ">3 block n1<"},
	} {
		got := meshsim(strings.Fields("topology s.toml --by-trust --format svg " + flags)...)
		for _, want := range wants {
			assert.Contains(t, got.stdout, want, "%s: %s", flags, got.stderr)
		}
		assert.Equal(t, strings.Contains(flags, "14s"), strings.Contains(got.stdout, "link cut by a fault"), flags)
		if flags == "" {
			assert.Regexp(t, `>n4, down</title><path [^>]*fill="#`, got.stdout, "an outline is too faint")
		}
	}
}

func TestCutoffsFollowDirectionsAndWeights(t *testing.T) {
	scenario(t, "net.csv", "source,target,direction\ngw,a,both\na,b,both\na,c,both\nb,c,both\nd,gw,forward\ngw,e,forward\n")
	require.NoError(t, os.WriteFile("w.csv", []byte("All:Homes;Site;bad\n1;a;-1\n2,5;b\n;c\n1.200;d\n7;e\n9;gw\n"), 0o600))
	c := topologyJSON(t, "net.csv", "--rank", "--to", "gw", "--weight", "w.csv:all:homes").Cutoffs
	var got []any
	for _, f := range c.Failures {
		got = append(got, f.Name, f.Nodes, f.Weight)
	}
	assert.Equal(t, []any{"d", 1, 1200.0, "d-gw", 1, 1200.0, "a", 3, 3.5, "a-gw", 3, 3.5, "b", 1, 2.5, "c", 1, 0.0}, got)
	assert.Equal(t, []string{"e"}, c.Unreachable)

	for flags, want := range map[string]string{
		"-q":                  "node a, nodes cut off from gw: 3",
		"-q --cut b":          "node a, nodes cut off from gw: 2",
		"--format svg":        ">a: 3<",
		"--from a":            "disconnected   slower",
		"--cut gw":            "can't remove the --to node",
		"--weight homes":      `a column "homes" in net.csv`,
		"--weight w.csv:bad":  `w.csv:2: bad = "-1": is not a number`,
		"--weight x --from a": "--weight needs",
		"--weight w.csv:":     "needs a column name",
		"--peer a":            "--peer needs",
	} {
		got := meshsim(strings.Fields("topology net.csv --rank --to gw " + flags)...)
		assert.Contains(t, got.stdout+got.stderr, want, flags)
	}
}

func TestCutoffMapEscapesTheColumnName(t *testing.T) {
	scenario(t, "net.csv", "source,target\ngw,a\na,b\n")
	require.NoError(t, os.WriteFile("w.csv", []byte("id,<b>homes\ngw,1\na,2\nb,3\n"), 0o600))
	got := meshsim("topology", "net.csv", "--rank", "--to", "gw", "--weight", "w.csv:<b>homes", "--format", "svg")
	assert.Contains(t, got.stdout, "&lt;b&gt;homes", got.stderr)
	assert.NotContains(t, got.stdout, "<b>")
}

func TestWeightHeadersWithPunctuation(t *testing.T) {
	scenario(t, "net.csv", "source,target\ngw,a\na,b\n")
	rank := func(header string) outcome {
		write(t, "sites.csv", "id,x,y,"+header+"\ngw,0,0,1\na,500,0,20\nb,900,0,300\n")
		return meshsim("topology", "net.csv", "sites.csv", "--rank", "--to", "gw", "--weight", header)
	}
	plain := rank("homes")
	for _, header := range []string{"age>=65", "building=house", "building:flats"} {
		got := rank(header)
		assert.Equal(t, exitPassed, got.status, header)
		assert.Contains(t, got.stdout, "320", header)
		assert.Equal(t, plain.stderr, got.stderr, header)
	}
}

func TestCutoffsFromSeveralGateways(t *testing.T) {
	scenario(t, "net.csv", "source,target\ng,a\na,h\nh,b\n")
	c := topologyJSON(t, "net.csv", "--rank", "--to", "g", "--to", "h", "--to", "h").Cutoffs
	got := map[string]int{}
	for _, f := range c.Failures {
		got[f.Name] = f.Nodes
	}
	assert.Equal(t, map[string]int{"h": 2, "g": 1, "a": 1, "b": 1, "b-h": 1}, got)
	assert.Equal(t, []string{"g", "h"}, c.Targets)
}

func TestRankGivesTheHopsOfTheCheapestRoutes(t *testing.T) {
	// The diameter is 2, but the route from a to d avoids the slow links.
	scenario(t, "ring.csv", "from,to,latency_ms\na,b,1\nb,c,1\nc,d,1\nd,e,9\ne,a,9\n")
	got := meshsim("topology", "ring.csv", "--rank").stdout
	assert.Contains(t, got, "routes need 3 hops, and up to 4 after a single failure")
	assert.Regexp(t, `(?m)^  link b–c .* 4$`, got)
	assert.Regexp(t, `(?m)^  node b .* 3$`, got)
	assert.Contains(t, meshsim("topology", "ring.csv", "--rank", "--json").stdout, `"needed_hops":4`)
}

func TestAnOutageAtTheHopLimitNamesTheLimitThatItNeeds(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "20s"
topology = { kind = "ring", nodes = 7 }
links = [{ between = ["n0", "n6"], latency = "1s" }]
routing = { strategy = "shortest_path", max_hops = 20 }
traffic = [{ from = "n0", to = "n6", arrivals = "periodic", interval = "100ms" }]
expect = [{ at_end = "traffic.outage_ns <= '5s'" }]`)
	got := meshsim("run", "s.toml", "--set", "routing.max_hops=3").stdout
	assert.Contains(t, got, "longer than the hop limit, although this path worked all that time: n0 → n6")
	assert.Contains(t, got, "it passes with routing.max_hops = 6")
}
