package cli

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"meshsim/tests/testsize"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// assumptionsIn returns the arguments for each --assume in a text.
func assumptionsIn(text string) (args []string) {
	for _, match := range regexp.MustCompile(`--assume ('[^']+'|[\w=]+)`).FindAllStringSubmatch(text, -1) {
		args = append(args, "--assume", strings.Trim(match[1], "'"))
	}
	return args
}

func TestOperatorsTables(t *testing.T) {
	testsize.FullOnly(t)
	advice := regexp.MustCompile(".*--assume 'Last hop.*").FindString(read(t, repository+"docs/networks/import-a-topology.md"))
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(repository+"cmd/meshsim/cli/testdata/tables")))
	t.Chdir(dir)
	write(t, "oper.csv", "source,target,oper\na,b,active\nb,c,planned\nc,a,down\n")
	write(t, "odd.csv", strings.Replace(read(t, "wide.csv"), "tx_name,rx_name", "near,far", 1))
	write(t, "titled.csv", "Links,north valley,,,\n"+read(t, "ports.csv"))
	write(t, "peers.csv", "Device,Port,Peer Device,Peer Port\nmill,eth0,farm,eth1\n")
	write(t, "narrow.csv", "From Device,To Device\nmill,farm\n")
	write(t, "quoted.json", strings.ReplaceAll(read(t, "olsr-broken.json"), "4096.0", `"4096.0"`))
	refusal := meshsim("topology", "odd.csv")
	require.NotZero(t, refusal.status)
	for _, c := range []struct {
		file  string
		args  []string
		links int // entries of [[links]]
		want  string
	}{
		{"ports.csv", nil, 4, `\["school", "farm"\]\nlatency = "4ms"`},
		{"titled.csv", nil, 4, `\["school", "farm"\]\nlatency = "4ms"`},
		{"peers.csv", nil, 1, `between = \["mill", "farm"\]`},
		{"narrow.csv", nil, 1, `between = \["mill", "farm"\]`},
		{"quoted.json", nil, 1, "nothing arrives"},
		{"wide.csv", nil, 2, `\["church", "school"\]`},
		{"odd.csv", assumptionsIn(refusal.stderr), 2, `\["church", "school"\]`},
		{"speed.csv", nil, 2, "attribute: Link Speed"},
		{"speed.csv", assumptionsIn(meshsim("topology", "speed.csv").stderr), 2, `"64kbit/s"`},
		{"oper.csv", []string{"--assume", "oper=status"}, 0, `status "planned" is neither up nor down`},
		{"olsr-broken.json", nil, 1, "nothing arrives"},
		{"olsr2-twice.json", nil, 2, "192.0.2.0"},
		{"olsr-topology.txt", assumptionsIn(advice), 3, `from = "10.0.0.1"\nto = "10.0.0.2"\nloss = "60%"`},
	} {
		got := meshsim(append([]string{"scenario", "import", c.file}, c.args...)...)
		assert.Regexp(t, c.want, got.stdout+got.stderr, c.file)
		assert.Equal(t, c.links, strings.Count(got.stdout, "[[links]]"), c.file)
	}
}

func TestBroadEntryListsItsMistakes(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "1s"
allow_warnings = ["file:l.csv"]
topology = { kind = "file", path = "l.csv" }`)
	write(t, "l.csv", "source,target,latency,owner,los\na,b,1ms,1,60%\n")
	for _, command := range []string{"run", "scenario validate", "fuzz --runs 1", "sweep --runs 1"} {
		got := meshsim(strings.Fields(command + " s.toml --deny-warnings")...)
		assert.Zero(t, got.status, got.stderr)
		assert.Contains(t, got.stderr, `"file:l.csv:los:unknown"`, command)
	}
}

func TestNoFalseWarningAboutTiesOrGrants(t *testing.T) {
	scenario(t, "s.toml", `version = 5
duration = "3s"
topology = { kind = "full", nodes = 3 }
links = [{ between = ["n0", "n2"], latency = "2ms" }]
link.latency = "1ms"
routing = { strategy = "link_state", max_hops = 1 }
traffic = [{ to = "each", interval = "1s" }]
action = [
  { at = "1s", node = "n1", kind = "set_human", consent = "revoked" },
  { at = "2s", node = "n1", kind = "set_human", consent = "granted" },
]`)
	write(t, "resolved.toml", meshsim("scenario", "resolve", "s.toml").stdout)
	for _, seed := range strings.Fields("1 2 3 4 5") {
		got := meshsim("scenario", "validate", "resolved.toml", "--deny-warnings", "--seed", seed)
		assert.Zero(t, got.status, got.stdout+got.stderr)
	}
	assert.Contains(t, meshsim("run", "s.toml", "--set", "links[0].latency=3ms").stderr, "routing.max_hops:too_low")
}

func TestRangesInLinks(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", `version = 5
duration = "1s"
topology = { kind = "links", nodes = 6 }
links = [{ between = ["n0..n2", "n0..n2"] }, { between = ["n3..n4", "n3..n5"] }, { between = ["n0..n2", "n3..n5"], latency = "45ms" }]
traffic = [{ from = "n4", to = "n1", rate = "20/s" }]
expect = [{ at_end = "traffic.latency_ns.max == '45ms' and traffic.hops.max == 1" }]`)
	assert.Zero(t, meshsim("fuzz", "s.toml", "--runs", "1").status)
	assert.Contains(t, meshsim("topology", "s.toml").stdout, "15 links")
	for set, want := range map[string]string{
		`links[0].between=["n0..n6","n1"]`:                                                "names n6, which is not a node",
		`links[0].between=["n2..n0","n1"]`:                                                "ends before it begins",
		`links[0].between=["n0..n3","n1"]`:                                                "already defined by links[0]",
		`topology={kind="links"} links=[{between=["n0..n2","n1"]},{between=["n1","n4"]}]`: "names a single node",
		`topology.nodes=3000 links=[{between=["n0..n2999","n0..n2999"]}]`:                 "too many links",
		`links[0].between=["n0..n0","n0"]`:                                                "to itself",
		`links[0].between=["n9223372036854775807..n9223372036854775807","n0"]`:            "not a node",
		`traffic[0].from="n*"`:                                                            "no wildcards",
		`expect[0].at_end=all(honest,n=>true)`:                                            "# is the current node",
		`expect[0].at_end=trust('n0','n1')==blocked`:                                      "write 'blocked'",
	} {
		got := meshsim(append([]string{"scenario", "validate", "s.toml"}, settingFlags(set)...)...)
		assert.Contains(t, got.stdout+got.stderr, want, set)
	}
}

func TestSweepNamesTheMistakesOfEveryPoint(t *testing.T) {
	scenario(t, "s.toml", "version = 5\nduration = '1s'\ntopology = { kind = 'file', path = 'l.csv' }")
	require.NoError(t, os.Mkdir("d", 0o777))
	write(t, "l.csv", "source,target,latency,owner,kit\na,b,1ms,1,2\n")
	write(t, "d/l.csv", "source,target,latency,owner,los\na,b,1ms,club,60%\n")
	const sweep = "sweep s.toml --vary topology.path=l.csv,d/l.csv --runs 1 --json"
	got := meshsim(strings.Fields(sweep + " --deny-warnings")...)
	assert.Contains(t, got.stderr, `"file:l.csv:kit:unknown", "file:l.csv:los:unknown"`)
	assert.NotContains(t, meshsim(strings.Fields(sweep)...).stdout, `"line":`, "places may differ between shards")
}
