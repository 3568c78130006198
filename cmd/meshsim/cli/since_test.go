package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

const (
	greenRing = `version = 5
duration = "6s"
topology = { kind = "file", path = "ring.csv" }
include = ["limits.inc"]
link.queue = 50
fault = [{ name = "power", kind = "crash", nodes = "bay", at = "1s" }]
traffic = [{ name = "probe", from = "alp", to = "cove", arrivals = "periodic", interval = "100ms", start = "2s" }]
expect = [{ at_end = "traffic.flows.probe.in_time('50ms') == 1" }]
`
	greenLinks  = "from,to,latency_ms\nalp,bay,2\nbay,cove,2\ncove,dale,3\ndale,elm,2\nelm,alp,4\n"
	greenLimits = "routing.max_hops = 5\n"
)

// editedRing writes a passing scenario to old/, and a copy with some replacements to the current folder.
func editedRing(t *testing.T, replacements ...string) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("old", 0o777))
	for name, text := range map[string]string{"ring.toml": greenRing, "ring.csv": greenLinks, "limits.inc": greenLimits} {
		write(t, "old/"+name, text)
		write(t, name, strings.NewReplacer(replacements...).Replace(text))
	}
}

func TestSinceNamesTheBreakingChange(t *testing.T) {
	testsize.FullOnly(t)
	harmless := []string{"queue = 50", "queue = 60", "alp,bay,2", "alp,bay,1", `at = "1s"`, `at = "1.5s"`}
	for _, test := range []struct{ old, now, answer string }{
		{"max_hops = 5", "max_hops = 2", "limits.inc:1: routing.max_hops is now 2, and was 5"},
		{"dale,elm,2", "dale,elm,200", `ring.csv:5: the latency of link dale – elm is now "200ms", and was "2ms"`},
		{"elm,alp,4\n", "", "ring.csv: link alp – elm is now absent, and was two-way"},
		{`nodes = "bay"`, `nodes = ["bay", "elm"]`, `ring.toml:6: fault[0].nodes is now ["bay", "elm"], and was`},
		{"'50ms'", "'5ms'", "ring.toml:8: expect[0].at_end is now"},
	} {
		editedRing(t, append([]string{test.old, test.now}, harmless...)...)
		for _, command := range [][]string{
			{"run", "--no-file", "ring.toml", "--since", "old/ring.toml"},
			{"run", "--no-file", ".", "--since", "old"},
			{"run", "--no-file", "ring.toml", "--runs", "2", "--since", "old"},
			{"blame", "ring.toml", "--since", "old/ring.toml"},
		} {
			o := meshsim(command...)
			assert.Contains(t, o.stdout, test.answer, "%v: %s", command, o.stderr)
			assert.Equal(t, 1, strings.Count(o.stdout, " is now "), o.stdout)
		}
	}
}

func TestSinceGoesOnWithoutAUsableCopy(t *testing.T) {
	testsize.FullOnly(t)
	editedRing(t, "max_hops = 5", "max_hops = 2")
	write(t, "old/limits.inc", "routing.max_hops = 1\n")
	write(t, "old/bad.toml", "duration = true")
	for old, reason := range map[string]string{
		"old/ring.toml": "it does not pass with seed 1 either",
		"ring.toml":     "it has no differences",
		"old/bad.toml":  "old/bad.toml",
		"gone":          "gone does not exist",
	} {
		d := diagnosisOfRun(t, "ring.toml", "--since", old)
		assert.Contains(t, d.SinceUnused, reason)
		assert.False(t, d.Repair.Since)
		assert.Contains(t, meshsim("run", "--no-file", "ring.toml", "--since", old).stdout, "routing.max_hops", "the usual search follows")
	}
}

func TestSinceBlamesAnOverride(t *testing.T) {
	testsize.FullOnly(t)
	editedRing(t)
	d := diagnosisOfRun(t, "ring.toml", "--since", "old", "--seed", "9", "--set", "routing.max_hops=2")
	require.Len(t, d.Repair.Causes, 1)
	assert.Equal(t, []string{"routing.max_hops=5"}, d.Repair.Set)
}

func TestSuspiciousLinkIsNamedWithoutAValue(t *testing.T) {
	testsize.FullOnly(t)
	editedRing(t, "dale,elm,2", "dale,elm,200")
	d := diagnosisOfRun(t, "ring.toml")
	require.Len(t, d.Repair.Causes, 1)
	cause := d.Repair.Causes[0]
	assert.Equal(t, "dale – elm", cause.Name)
	assert.Equal(t, 5, cause.Line)
	assert.True(t, cause.Suspect)
	assert.Empty(t, cause.PassesWith)
	assert.Empty(t, d.Repair.Set)

	screen := meshsim("run", "--no-file", "ring.toml").stdout
	require.NotEmpty(t, d.Cause)
	assert.Contains(t, screen, d.Cause[0])
	for _, row := range d.Advice {
		assert.Contains(t, screen, row.Text)
	}
}

func TestSinceIsNotMisledByOtherEdits(t *testing.T) {
	testsize.FullOnly(t)
	causesOf := func() (names []string) {
		d := diagnosisOfRun(t, "ring.toml", "--since", "old")
		assert.False(t, d.Repair.MayBeChance)
		for _, c := range d.Repair.Causes {
			names = append(names, c.Name)
		}
		return names
	}
	editedRing(t, "probe", "ping", "max_hops = 5", "max_hops = 2")
	assert.Equal(t, []string{"routing.max_hops"}, causesOf(), "a renamed flow")

	editedRing(t, "bay", "bight", "cove", "creek", "max_hops = 5", "max_hops = 2")
	assert.Equal(t, []string{"routing.max_hops"}, causesOf(), "renamed nodes")

	editedRing(t, "'50ms'", "'5ms'")
	assert.Equal(t, []string{"expect[0].at_end"}, causesOf(), "a stricter limit")

	editedRing(t, `name = "power", `, "", "fault = [", `fault = [{ kind = "crash", nodes = "elm", at = "1.2s" }, `)
	write(t, "old/ring.toml", strings.Replace(greenRing, `name = "power", `, "", 1))
	assert.Equal(t, []string{"fault[0]"}, causesOf(), "an inserted fault")

	editedRing(t, "alp,bay,2", "alp,bay,1")
	withSites := strings.Replace(greenRing, `"ring.csv"`, `"ring.csv", sites = "sites.csv"`, 1)
	for folder, hops := range map[string]string{"old/": "5", "": "1"} {
		write(t, folder+"ring.toml", withSites)
		write(t, folder+"sites.csv", "name,x,y,max_hops\nalp,0,0,"+hops+"\nbay,1,0,5\ncove,2,0,5\ndale,3,0,5\nelm,4,0,5\n")
	}
	assert.Equal(t, []string{"sites.csv"}, causesOf(), "a link that has improved")
}

func TestSinceStartsNoProgramOfAReceivedFile(t *testing.T) {
	testsize.FullOnly(t)
	editedRing(t, "max_hops = 5", "max_hops = 2")
	require.Equal(t, exitFailed, meshsim("run", "ring.toml", "--no-rerun").status)
	record := read(t, "scenario-1.fail.toml")
	write(t, "received.fail.toml", strings.Replace(record, "\n[", "\nnode_defaults.exec = ['touch', 'started']\n"+
		"node = [{id='alp',exec=[]}, {id='bay',exec=[]}, {id='cove',exec=[]}, {id='dale',exec=[]}, {id='elm',exec=[]}]\n[", 1))
	write(t, "received.fail.toml", strings.Replace(read(t, "received.fail.toml"), "max_hops = 2", "max_hops = 5", 1))
	d := diagnosisOfRun(t, "ring.toml", "--since", "received.fail.toml")
	assert.True(t, d.Repair.Since, d.SinceUnused)
	assert.NoFileExists(t, "started")
}

func TestSinceUndoesSeveralEntriesOfOneList(t *testing.T) {
	testsize.FullOnly(t)
	const common = `version = 5
duration = "3s"
topology = { kind = "line", nodes = 4 }
expect = [{ at_end = "traffic.lost == 0" }]
`
	const flow = `{ name = "old", from = "n0", to = "n3", rate = "5/s"`
	scenario(t, "old.toml", common+"traffic = ["+flow+" }]")
	for _, changes := range []string{
		"traffic = [" + flow + ` }]
fault = [{ kind = "link_down", links = "n0-n1", at = "1s" }, { kind = "link_down", links = "n2-n3", at = "2s" }]`,
		`traffic = [{ name = "new", from = "n3", to = "n0", interval = "300ms", size = 9, max_hops = 2 }, ` + flow + ", max_hops = 1 }]",
	} {
		write(t, "new.toml", common+changes)
		repair := diagnosisOfRun(t, "new.toml", "--since", "old.toml").Repair
		assert.Len(t, repair.Causes, 2, changes)
		assert.True(t, passesWithOverrides(repair.Set, "new.toml"), repair.Set)
	}
}

func TestSinceNamesTheDirectionThatItTested(t *testing.T) {
	testsize.FullOnly(t)
	const header = "from,to,latency_ms,source_bandwidth (Mbps),target_bandwidth (Mbps)\n"
	const text = `duration = "2s"
topology = { kind = "file", path = "map.csv" }
traffic = [{ from = "rig", to = "coast", arrivals = "periodic", interval = "100ms", size = 1200 }]
expect = [{ at_end = "traffic.in_time('25ms') == 1" }]
`
	editedRing(t)
	write(t, "old/map.toml", text)
	write(t, "map.toml", text)
	for _, test := range []struct{ was, now, answer string }{
		{"1,8", "0.256,2", `link rig → coast is now "256kbit/s", and was "1Mbit/s"`},
		{"1,8", "0.256,0.256", `link rig → coast is now "256kbit/s", and was "1Mbit/s"`},
		{"1,1", "0.256,2", `link rig → coast is now "256kbit/s", and was "1Mbit/s"`},
		{"1,1", "0.256,0.256", `link rig → coast is now "256kbit/s", and was "1Mbit/s"`},
	} {
		write(t, "old/map.csv", header+"rig,coast,1,"+test.was+"\n")
		write(t, "map.csv", header+"rig,coast,1,"+test.now+"\n")
		screen := meshsim("run", "--no-file", "map.toml", "--since", "old").stdout
		assert.Contains(t, screen, test.answer)
		assert.Equal(t, 1, strings.Count(screen, " is now "), screen)
	}
}

func TestNoOutputOverwritesTheEarlierCopy(t *testing.T) {
	testsize.FullOnly(t)
	editedRing(t, "max_hops = 5", "max_hops = 2")
	for _, command := range []string{
		"run ring.toml --since old/ring.toml --junit old/ring.csv",
		"run ring.toml --since old/ring.toml --trace old/ring.csv",
		"run ring.toml --since old --runs 2 --junit old/ring.csv",
		"run ring.toml --since old --no-rerun --junit old/ring.csv",
		"run . --since old --code-quality old/ring.csv",
	} {
		o := meshsim(strings.Fields(command)...)
		assert.Equal(t, exitBadInput, o.status, command)
		assert.Contains(t, o.stderr, "refusing to overwrite old/ring.csv", command)
		require.Equal(t, greenLinks, read(t, "old/ring.csv"), command)
	}

	require.Equal(t, exitFailed, meshsim("run", "ring.toml", "--no-rerun", "--set", "duration=7s").status)
	earlier := read(t, "scenario-1.fail.toml")
	o := meshsim("run", "ring.toml", "--since", "scenario-1.fail.toml")
	assert.Equal(t, earlier, read(t, "scenario-1.fail.toml"))
	assert.Contains(t, o.stdout, "it does not pass with seed 1 either")
}

func TestEarlierCopyStartsOnlyTheProgramsOfTheScenario(t *testing.T) {
	testsize.FullOnly(t)
	const refusal = "it names a program that the scenario doesn't"
	program := func(mark string) string {
		return `node_defaults = { mode = "app", exec = ["sh", "node.sh", "` + mark + `"] }`
	}
	editedRing(t, "max_hops = 5", "max_hops = 2")
	write(t, "node.sh", `: >"$1"; while read -r request; do echo '{}'; done`)
	write(t, "old/ring.toml", greenRing+program("started"))
	for _, command := range []string{"run", "blame"} {
		assert.Contains(t, meshsim(command, "ring.toml", "--since", "old").stdout, refusal)
		require.NoFileExists(t, "started")
	}

	write(t, "other.toml", greenRing+program("other"))
	assert.Contains(t, diagnosisOfRun(t, "other.toml", "--since", "old/ring.toml").SinceUnused, refusal)
	require.NoFileExists(t, "started", "the same binary with other arguments")

	d := diagnosisOfRun(t, "ring.toml", "--since", "old", "--allow-exec")
	assert.True(t, d.Repair.Since, d.SinceUnused)
	assert.FileExists(t, "started")

	write(t, "same.toml", greenRing+program("started"))
	d = diagnosisOfRun(t, "same.toml", "--since", "old/ring.toml")
	assert.True(t, d.Repair.Since, d.SinceUnused)
}
