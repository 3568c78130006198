package cli

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

func digestIn(t *testing.T, output string) string {
	t.Helper()
	digest := regexp.MustCompile(`digest \w+`).FindString(output)
	require.NotEmpty(t, digest, output)
	return digest
}

func TestSelectedNodesRunLikeListedOnes(t *testing.T) {
	enterJobs(t)
	for _, setting := range []string{
		`adversary[0].nodes=%s`,
		`adversary[0].nodes={all_but=%s}`,
		`knowledge.facts[0].known_by=%s`,
		`traffic[0].to=%s`,
		`trust.anchors=%s`,
		`fault=[{kind="crash",at="5s",until="9s",nodes=%s}]`,
		`fault=[{kind="partition",at="5s",until="9s",groups=[%s,"*"]}]`,
	} {
		run := func(nodes string) string {
			return digestIn(t, meshsim("run", "members.toml", "--no-file", "--no-rerun", "--set", fmt.Sprintf(setting, nodes)).stdout)
		}
		listed := run(`["b2","c1","c2"]`)
		assert.Equal(t, listed, run(`{where={org="CYRA"}}`), setting)
		assert.Equal(t, listed, run(`["c1",{where={Site="east"}},{where={Org="bolt",Site="south"}}]`), setting)
		assert.NotEqual(t, listed, run(`{where={Org="bolt"}}`), setting)
	}
	const block = `{kind="block",at="1s",node=%s,peer=%s}`
	actions := func(all ...string) string {
		return digestIn(t, meshsim("run", "members.toml", "--no-file", "--no-rerun", "--set", "action=["+strings.Join(all, ",")+"]").stdout)
	}
	east := `{where={Site="east"}}`
	assert.Equal(t, actions(fmt.Sprintf(block, `"c1"`, `"c2"`), fmt.Sprintf(block, `"c2"`, `"c1"`)), actions(fmt.Sprintf(block, east, east)))
}

func TestFailuresAndFuzzingSelectNodes(t *testing.T) {
	enterJobs(t)
	const east = `{where={Site="east"}}`
	assert.Contains(t, job(t, exitPassed, `run members.toml --set each_failure={at="10s",links=[],nodes=`+east+`}`), "2 nodes")
	job(t, exitPassed, `scenario validate members.toml --set each_failure={at="10s",may_cut_off=`+east+`} --set expect[0].at_end=routing.reachability==1`)
	job(t, exitPassed, `scenario validate members.toml --set fuzz.spare=`+east)
}

func TestOddCellsOfMembersAreNotLost(t *testing.T) {
	enterJobs(t)
	table := read(t, "members.csv")
	edit := func(old, new string) {
		require.NoError(t, os.WriteFile("members.csv", []byte(strings.ReplaceAll(table, old, new)), 0o666))
	}
	edit("a2,acme", "a2,")
	assert.Contains(t, meshsim("scenario", "validate", "members.toml").stderr, `has no "Org" for 1 node, which no value selects: a2`)
	edit("east", "NA")
	job(t, exitPassed, `scenario validate members.toml --deny-warnings --set fuzz.spare={where={Site="NA"}}`)
	edit("Site", "downlnk")
	assert.Contains(t, meshsim("scenario", "validate", "members.toml").stderr, "unknown node attribute: downlnk")
	edit("Site", "Role")
	assert.Contains(t, meshsim("scenario", "validate", "members.toml").stderr, `assume "Role=comment"`)
}

func TestNoMemberDropsOutOfASet(t *testing.T) {
	enterJobs(t)
	assert.Contains(t, job(t, exitBadInput, "run members.toml --set adversary[0].nodes.where.Org=dune"), `selects no node; "Org" has "Acme"`)
	table := read(t, "members.csv")
	require.NoError(t, os.WriteFile("members.csv", []byte(strings.Replace(table, "c2,cyra,east\n", "", 1)), 0o666))
	assert.Contains(t, job(t, exitBadInput, "run members.toml"), "has no row for 1 node: c2")
	require.NoError(t, os.WriteFile("members.csv", []byte(table+"a3,acme,north\n"), 0o666))
	assert.Contains(t, job(t, exitBadInput, "run members.toml"), `members.csv:8: node = "a3": has no position, and is no node of the map`)
	job(t, exitBadInput, "scenario import members.csv members-links.csv")
}

func TestSelectionsSurviveFilesAndShrinking(t *testing.T) {
	enterJobs(t)
	assert.Contains(t, job(t, exitPassed, "scenario resolve members.toml"), `nodes = { where = { Org = "acme" } }`)
	assert.Contains(t, job(t, exitPassed, "topology members.csv members-links.csv"), "members-links.csv: 6 nodes, 9 links")
	job(t, exitPassed, "scenario import members.csv members-links.csv")
	job(t, exitFailed, "run members.toml --no-rerun --set expect[0].at_end=trust.detection_ratio==0")
	require.NoError(t, os.Remove("members.csv"))
	assert.Contains(t, job(t, exitFailed, "run members-1.fail.toml --no-rerun"), "all block the liars")
	assert.Contains(t, meshsim("shrink", "members-1.fail.toml", "--attempts", "30").stdout, "wrote")
}

func TestSitesFailTogether(t *testing.T) {
	enterJobs(t)
	const sites = `run members.toml --no-rerun --set each_failure={at="10s",links=[],nodes=[],groups=["Site"]}`
	job(t, exitPassed, sites) // two sites each hold one of the liars

	got := job(t, exitFailed, sites+` --html --set expect[0].at_end=node('c1').up`)
	assert.Contains(t, got, "group Site=east fails")
	assert.NotContains(t, got, "c1+c2")
	assert.Contains(t, read(t, "members-failures.html"), "alone or with its group")
}

func TestAStoppedAdversaryIsNotJudged(t *testing.T) {
	enterJobs(t)
	const run = `run members.toml --no-file --no-rerun --set each_failure={at="10s",links=[],nodes=[],groups=%s}`
	job(t, exitPassed, fmt.Sprintf(run, `[["a1","a2"],["c1"]]`))
	job(t, exitPassed, fmt.Sprintf(run, `[["a1-b2","a1-c2","a2-b1","a2-c1"],["c1"]]`))
	assert.Contains(t, job(t, exitVacuous, fmt.Sprintf(run, `[["a1","a2"]]`)), "stops every adversary")
	job(t, exitFailed, fmt.Sprintf(run, `[["a1"]]`)+" --set trust.model=beta") // nobody blocks a2
	job(t, exitFailed, `run members.toml --no-file --no-rerun --set fault=[{name="failure",kind="crash",nodes="a1",at="10s"}]`)

	const repaired = `run members.toml --no-file --no-rerun --set each_failure={at="10s",until="45s",links=[],nodes=["a1","c1"]}`
	job(t, exitPassed, repaired+` --set adversary[0].until=40s --set expect[0].at_end=trust.exposed_ratio==1`)

	job(t, exitPassed, repaired+` --set duration=80s --set expect=[{eventually="trust.exposed_ratio==1",by="40s"}]`+
		` --set adversary[0].nodes=a1`)

	both := fmt.Sprintf(run, `[["a1","a2"],["c1"]]`)
	job(t, exitPassed, both+" --set adversary[0].at=9999ms") // they may lie before the failure, but don't
	for _, check := range []string{"trust.blocked_attackers>0", "trust.distrust_ns.max<'20s'"} {
		job(t, exitPassed, both+" --set expect[0].at_end="+check)
	}
	job(t, exitFailed, both+" --set expect[0].at_end=trust.blocked_attackers>0||trust.false_blocked>0")
	const dropsFirst = `adversary=[{nodes=["a1","a2"],behaviour="lie",at="25s"},{nodes="a1",behaviour="blackhole",at="1s"}]`
	job(t, exitFailed, fmt.Sprintf(run, `[["a1"]]`)+" --set "+dropsFirst)
}

func TestAnAdversaryStaysStoppedInDerivedFiles(t *testing.T) {
	enterJobs(t)
	const failure = ` --set each_failure={at="10s",links=[],nodes="a1"}`
	require.NoError(t, os.WriteFile("resolved.toml", []byte(job(t, exitPassed, "scenario resolve members.toml"+failure)), 0o666))
	job(t, exitPassed, "run resolved.toml")
	job(t, exitFailed, "run members.toml --no-rerun --set trust.model=beta"+failure)
	assert.Contains(t, job(t, exitFailed, "run members-1.fail.toml"), "it passes with")
}

func TestAFalseClaimOfAnHonestNodeFailsWithoutAdversaries(t *testing.T) {
	enterJobs(t)
	const mistaken = `duration = "20s"
topology = { kind = "full", nodes = 4 }
handshake.auto = "all"
trust.anchors = ["n0"]
knowledge.facts = [{ id = "news", known_by = "n0", wrong_at = "n0" }]
action = [{ kind = "claim", at = "5s", node = "n0", peer = "n1", fact = "news" }]
adversary = [{ nodes = "n3", behaviour = "lie", at = "10s" }]
each_failure = { at = "2s", links = [], nodes = "n3" }
expect = [{ at_end = "claims.false_received == 0" }]
`
	require.NoError(t, os.WriteFile("mistaken.toml", []byte(mistaken), 0o666))
	job(t, exitFailed, "run mistaken.toml --no-rerun")
}

func TestAFactorScalesBandwidth(t *testing.T) {
	enterJobs(t)
	const run = "run members.toml --set links=[{where={},bandwidth=%q}]"
	assert.Equal(t, digestIn(t, job(t, exitPassed, fmt.Sprintf(run, "1Mbit/s"))), digestIn(t, job(t, exitPassed, fmt.Sprintf(run, "0.1x"))))
	require.NoError(t, os.WriteFile("members-links.csv", []byte("from,to\na1,a2\na2,b1\nb1,b2\nb2,c1\nc1,c2\nc2,a1\n"), 0o666))
	require.NoError(t, os.WriteFile("members.toml", []byte(read(t, "members.toml")+`links = [{ where = {}, bandwidth = "0.1x" }]`), 0o666))
	assert.Contains(t, job(t, exitVacuous, "run members.toml"), "a limited bandwidth to multiply")
}

// The settings are those of the guide's tables.
func TestGuideSettingsGivePassingScenarios(t *testing.T) {
	guide := read(t, repository+"docs/networks/import-a-topology.md")
	protocols := regexp.MustCompile("`(routing=\\{[^`]*dead_interval=\"(\\d+)s[^`]*)`").FindAllStringSubmatch(guide, -1)
	require.Len(t, protocols, 4)
	enterJobs(t)
	write := func(setting string, command ...string) {
		t.Helper()
		require.NoError(t, os.RemoveAll("new.toml"))
		got := meshsim(append(command, "--set", setting)...)
		require.Equal(t, exitPassed, got.status, "%s: %s", setting, got.stderr)
		job(t, exitPassed, "run new.toml --no-file")
	}
	importing := strings.Fields("scenario import members-links.csv --out new.toml")
	for _, row := range protocols[:testsize.Pick(2, len(protocols))] {
		write(row[1], importing...)
		write(row[1], strings.Fields("scenario new new.toml --network members-links.csv")...)
		write(row[1], strings.Fields("scenario new new.toml --network members-links.csv --example failover")...)
		assert.Contains(t, read(t, "new.toml"), `routing.dead_interval = "`+row[2]+`s"`)
		var seconds int
		_, _ = fmt.Sscan(row[2], &seconds)
		job(t, exitFailed, fmt.Sprintf("run new.toml --no-file --no-rerun --set routing.dead_interval=%ds", 3*seconds))
	}
	for _, preset := range []string{"wifi", "long_fast", "ieee802154"} {
		write("radio.preset="+preset, importing...)
	}
	write("link.latency=279ms", append(importing, "--assume", "latency_ms=comment")...)

	assert.Contains(t, job(t, exitBadInput, "scenario import members-links.csv --set link.latency=279ms"), "--assume HEADER=comment")
	assert.Contains(t, job(t, exitBadInput, "scenario new x.toml --network members-links.csv --set duration=1s"), "chooses this itself")
}

func TestAnUnreadKeyNamesItsLines(t *testing.T) {
	enterJobs(t)
	const imported = `duration = "9s"
topology.kind = "links"
radio.preset = "wifi"
node = [{ id = "a" }, { id = "b" }, { id = "c" }]
traffic = [{ interval = "1s" }]
[[links]]
between = ["a", "b"]
latency = "2ms"
[[links]]
between = ["b", "c"]
latency = "3ms"
`
	require.NoError(t, os.WriteFile("old.toml", []byte(imported), 0o666))
	assert.Contains(t, job(t, exitVacuous, "run old.toml"), "remove the key (line 8, 11)")
}

func TestTopologyAtATimeSaysThatItIgnoresFaults(t *testing.T) {
	enterJobs(t)
	assert.Contains(t, job(t, exitBadInput, "topology abilene-partition --at 12s"), "--cut")
	got := job(t, exitPassed, `topology members.toml --by-trust --at 12s --set fault=[{kind="crash",nodes="c1",at="1s"}]`)
	assert.Contains(t, got, "at 12s (links ignore faults)")
}

func TestSweepsShowOnlyWhatCanBeRead(t *testing.T) {
	enterJobs(t)
	const sweep = "sweep members.toml --runs 1 --set duration=8s --set adversary=[] --set expect[0].at_end=trust.false_blocked==0"
	const compared = sweep + " --out few --compare trust.strikes=1,2"
	assert.NotContains(t, meshsim(strings.Fields(compared)...).stdout, "change from")
	assert.Contains(t, meshsim(strings.Fields(compared+" -v")...).stdout, "change from")
	assert.Contains(t, read(t, "few/report.html"), ">1 of 1<")

	var names []string
	for i := range 61 {
		names = append(names, fmt.Sprintf("x%dy", i))
	}
	meshsim(strings.Fields(sweep + " --out many --vary knowledge.facts[0].id=" + strings.Join(names, ","))...)
	assert.NotContains(t, read(t, "many/report.html"), "<svg")
}
