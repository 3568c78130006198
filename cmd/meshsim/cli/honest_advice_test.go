package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/tests/testsize"
)

// adviceCase is a scenario in testdata/advice with a known mistake. The mistakes are model-labelled.
type adviceCase struct {
	name       string
	seeds      int    // of a fault campaign; 0 for a plain run
	correction string // settings, where [*] stands for every entry, since shrinking renumbers them
	forbidden  string // keys and values that the advice must not mention
	trigger    string // what the trigger must mention; may be ""
	mayLackFix bool   // the correction lowers the load or improves the network, which a fix never does
}

var adviceCases = []adviceCase{
	{name: "aloha", correction: "radio.access=csma", forbidden: "radio.capture radio.collisions"},
	{name: "burst", correction: "link.queue=64", forbidden: "session.enabled link.bandwidth"},
	{name: "clock", correction: "node[*].clock_offset=0s", forbidden: "trust.timestamp_window"},
	{name: "duty", correction: "radio.preset=medium_fast", forbidden: "radio.duty_cycle"},
	{name: "hidden", correction: "routing.max_hops=10 session.mtu=1000", forbidden: "link.mtu session.enabled"},
	{name: "hole", correction: "routing.strategy=flood routing.max_hops=8", forbidden: "traffic", mayLackFix: true},
	{name: "no-warnings", correction: "handshake.auto=all trust.warnings=proof", forbidden: "adversary"},
	{name: "olsr", correction: "measure.warmup=18s", forbidden: "routing.periodic"},
	{name: "other-overload", correction: "links[*].queue=20", forbidden: "session.enabled bandwidth"},
	{name: "outage-queue", correction: "session.max_queue=128", forbidden: "loss session.block_timeout", trigger: `fault "outage"`},
	{name: "overload", correction: "link.bandwidth=2Mbit/s", forbidden: "link.queue"},
	{name: "preset", correction: "traffic[*].interval=5m", forbidden: "radio.preset", mayLackFix: true},
	{name: "queue", correction: "link.queue=unlimited", forbidden: "session.enabled link.bandwidth"},
	{name: "sessions", correction: "session.max_queue=32", forbidden: "session.enabled"},
	{name: "silent", correction: "routing.strategy=link_state", forbidden: "flood routing.silent_breaks"},
	{name: "slow-detour", correction: "routing.dead_interval=10s routing.max_hops=5", forbidden: "f1 routing.strategy"},
	{name: "strict", correction: "routing.strategy=link_state", forbidden: "trust.strikes handshake.auto flood"},
	{name: "window", correction: "session.window=256", forbidden: "session.enabled link.latency"},

	{name: "backup", seeds: 6, correction: "links[*].loss=0%", forbidden: "routing.strategy"},
	{name: "direct", seeds: 2, correction: "routing.max_hops=8 links[*].mtu=1500", forbidden: "routing.strategy session"},
	{name: "hops", seeds: 6, correction: "node[*].max_hops=8", forbidden: "routing.strategy"},
	{name: "lossy-ring", seeds: 1, correction: "links[*].loss=0%", forbidden: "loss", mayLackFix: true},
	{name: "page", seeds: 2, correction: "routing.max_hops=8 links[*].mtu=1500", forbidden: "routing.strategy"},
	{name: "reconnect", seeds: 6, correction: "session.reconnect_min=100ms", forbidden: "session.enabled heartbeat"},
	{name: "ring", seeds: 2, correction: "routing.dead_interval=3s routing.max_hops=8", forbidden: "routing.strategy"},
	{name: "shortcut", seeds: 1, correction: "routing.max_hops=3", forbidden: "routing.strategy"},
	{name: "stated-once", seeds: 6, correction: "traffic[*].count=1000", forbidden: "routing.strategy"},
	{name: "timeout", seeds: 1, correction: "session.reconnect_min=100ms", forbidden: "session.enabled heartbeat"},
	{name: "two-mistakes", seeds: 2, correction: "routing.max_hops=8 session.reconnect_min=200ms", forbidden: "session.enabled"},
}

func TestAdviceIsHonest(t *testing.T) {
	testsize.FullOnly(t)
	for _, c := range adviceCases {
		t.Run(c.name, func(t *testing.T) {
			switch c.name {
			case "burst", "hole", "olsr", "outage-queue", "page", "queue", "sessions", "slow-detour", "timeout":
			default:
				testsize.ExtraExample(t)
			}
			c.check(t)
		})
	}
}

func (c adviceCase) check(t *testing.T) {
	text := read(t, filepath.Join("testdata", "advice", c.name+".toml"))
	t.Chdir(t.TempDir())
	write(t, "net.toml", text)
	job := "run net.toml"
	if c.seeds > 0 {
		job = fmt.Sprintf("fuzz net.toml --faults --workers 1 --seed 1 --runs %d", c.seeds)
	}
	corrected := meshsim(append(strings.Fields(job), c.correctionOf(t, "net.toml")...)...)
	require.Equal(t, exitPassed, corrected.status, "the corrected job:\n%s%s", corrected.stdout, corrected.stderr)
	red := meshsim(strings.Fields(job)...)
	require.Equal(t, exitFailed, red.status, red.stderr)
	c.checkAdvice(t, job, red.stdout)
	if c.trigger != "" {
		assert.Regexp(t, "trigger:? .*"+regexp.QuoteMeta(c.trigger), red.stdout)
	}

	pattern := "*.fail.toml"
	if c.seeds == 0 {
		meshsim("shrink", "net-1.fail.toml", "--workers", "1")
		pattern = "*.min.fail.toml"
	}
	files, err := filepath.Glob(pattern)
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		c.checkKeptTest(t, file)
	}
}

// adviceLine matches a change, as run or fuzz prints it. It captures the label, the words, the flags and the side effects.
var adviceLine = regexp.MustCompile(
	`(fix|trigger|cause):? +(it .*?)(?:: |\n(?: {14}.*\n)*?` +
		` {14}(?:.*; )?to try it, [a-z ,:]*add )(--set .*)` +
		`((?:\n +(?:side effect:? | {12})(?:the braces|del|the run|anoth|the mean|control|the setting).*)*)`)

// otherCheck captures the name of the expectation that fails despite the advice.
var otherCheck = regexp.MustCompile(`fails on expectation:? "?([^"():\n]*[^"(): \n])`)

// removalAndCheck matches the advice of fuzz to remove a setting. It captures the rows up to "check", and the flags there.
var removalAndCheck = regexp.MustCompile(`to try it, remove .*((?:\n.*)*?\n  check .*? (--set .*))`)

// withFlags replaces the advice to remove a setting by flags that do so.
func (c adviceCase) withFlags(t *testing.T, job, output string) string {
	if c.seeds == 0 && strings.Contains(output, "to try it, remove") {
		meshsim(strings.Fields(job + " --no-file --junit run.xml")...)
		return junitFailure(t, "run.xml")
	}
	return removalAndCheck.ReplaceAllString(output, "to try it, add $2$1")
}

func (c adviceCase) checkAdvice(t *testing.T, job, output string) {
	output = c.withFlags(t, job, output)
	advice := adviceLine.FindAllStringSubmatch(output, -1)
	isFix := func(match []string) bool { return match[1] == "fix" }
	if slices.ContainsFunc(advice, isFix) || c.seeds > 0 && c.mayLackFix { // otherwise readers take the trigger for advice
		advice = slices.DeleteFunc(advice, func(match []string) bool { return !isFix(match) })
	}
	assert.True(t, len(advice) > 0 || c.mayLackFix, "no fix:\n%s", output)
	for _, match := range advice {
		words, flags, sideEffects := match[2], match[3], match[4]
		t.Log(match[0])
		for key := range strings.FieldsSeq(c.forbidden) {
			assert.NotContains(t, words, key)
		}
		want := exitPassed
		if strings.Contains(sideEffects, " fails") {
			want = exitFailed
		}
		fixed := runPrinted(t, "check: meshsim "+job+" "+flags, "check:", "--out", t.TempDir())
		assert.Equal(t, want, fixed.status, "%s\nwith the fix:\n%s%s", output, fixed.stdout, fixed.stderr)
		if want == exitFailed {
			other := otherCheck.FindStringSubmatch(sideEffects)
			require.NotNil(t, other, "the advice must name the check that still fails: %s", sideEffects)
			assert.Contains(t, fixed.stdout, other[1])
		}
	}
}

func (c adviceCase) checkKeptTest(t *testing.T, file string) {
	if c.seeds > 0 {
		assert.Subset(t, linkNamesIn(t, "net.toml"), linkNamesIn(t, file), "a campaign must not invent links")
	}
	dir := t.TempDir()
	kept := meshsim("keep", file, "--name", "net", "--out", dir, "--json")
	require.Regexp(t, `"verdict": ?"failed"`, kept.stdout, kept.stderr)
	test := filepath.Join(dir, "net.kept.toml")
	got := meshsim(slices.Concat([]string{"run", test, "--no-file"}, c.correctionOf(t, test))...)
	assert.Equal(t, exitPassed, got.status, "the corrected test:\n%s%s%s", read(t, test), got.stdout, got.stderr)
}

// correctionOf returns the flags that correct a file.
func (c adviceCase) correctionOf(t *testing.T, file string) []string {
	s := scenarioIn(t, file)
	entries := map[string]int{"links": len(s.Links), "node": len(s.Nodes), "traffic": len(s.Traffic)}
	var settings []string
	for setting := range strings.FieldsSeq(c.correction) {
		list, rest, isOfList := strings.Cut(setting, "[*]")
		if !isOfList {
			settings = append(settings, setting)
		}
		for i := range entries[list] {
			settings = append(settings, fmt.Sprintf("%s[%d]%s", list, i, rest))
		}
	}
	return settingFlags(settings...)
}

func scenarioIn(t *testing.T, file string) *schema.Scenario {
	s, err := load.File(os.DirFS(filepath.Dir(file)), filepath.Base(file))
	require.NoError(t, err)
	return s
}

func linkNamesIn(t *testing.T, file string) (names []string) {
	m, err := topology.New(scenarioIn(t, file))
	require.NoError(t, err)
	for _, l := range m.Links {
		names = append(names, m.Nodes[l.From].ID+"->"+m.Nodes[l.To].ID)
	}
	return names
}
