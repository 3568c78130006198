package cli

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/tests/testsize"
	"meshsim/trace"
	"meshsim/verdict/expect"
)

const twoCuts = `version = 5
name = "s"
duration = "5s"
topology = { kind = "line", nodes = 4 }
routing = { strategy = "shortest_path" }
traffic = [
  { name = "w", from = "n0", to = "n1", arrivals = "periodic", interval = "200ms" },
  { name = "e", from = "n2", to = "n3", arrivals = "periodic", interval = "200ms" },
]
fault = [
  { name = "first", kind = "link_down", links = ["n0-n1"], at = "1s", until = "1.5s" },
  { name = "second", kind = "link_down", links = ["n2-n3"], at = "2s", until = "2.5s" },
]
`

// plantedFailure is a way to make twoCuts fail.
type plantedFailure struct {
	word       string // by which every view names it
	toml       string
	code       scenarios.Options
	endsRun    bool
	repairable bool
}

// plantedFailures are in the order of their rank, which differs from that of their times.
var plantedFailures = []plantedFailure{
	{word: "KeyError", endsRun: true, toml: `[[node]]
id = "n1"
mode = "app"
exec = ["sh", "node.sh"]
[[action]]
at = "4s"
kind = "tell"
node = "n1"
message = "raise"
`},
	{word: "curfew", code: scenarios.Options{NewChecks: curfew}},
	{word: "hopeless", toml: "[[expect]]\nname = 'hopeless'\nalways = 'traffic.sent < 1'\n"},
	{word: "western", repairable: true, toml: "[[expect]]\nname = 'western'\nalways = 'traffic.flows.w.lost == 0'\n"},
	{word: "stuck", endsRun: true, code: scenarios.Options{NewProtocols: newSpinner}},
	{word: "eastern", repairable: true, toml: "[[expect]]\nname = 'eastern'\nat_end = 'traffic.flows.e.lost == 0'\n"},
}

const raisingNode = `while read -r q; do case $q in
*raise*) echo KeyError >&2; exit 1 ;;
*'"type":"stop"'*) exit ;;
*) echo '{}' ;;
esac; done`

func curfew([]string) []trace.CheckingSink {
	return []trace.CheckingSink{trace.NewCheck("curfew", func(e *trace.Event) string {
		if e.T > clock.Time(3*time.Second) {
			return "too late"
		}
		return ""
	})}
}

// spinner is a protocol whose timer is always due from 4s on.
type spinner struct{}

func newSpinner(world.NodeEnv) ([]mesh.Protocol, error)                     { return []mesh.Protocol{spinner{}}, nil }
func (spinner) Types() []string                                             { return nil }
func (spinner) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason { return trace.NoReason }

func (spinner) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind != mesh.Timer {
		c.Wake(4*time.Second, 1)
	} else {
		c.Wake(0, 1)
	}
}

// Each kind of failure occurs alone and with every other kind, in both orders in the file.
func TestCommandsAgreeOnTheFailure(t *testing.T) {
	testsize.FullOnly(t)
	for i, a := range plantedFailures {
		for k, b := range plantedFailures {
			text, ranked := a.toml+b.toml, []plantedFailure{plantedFailures[min(i, k)], plantedFailures[max(i, k)]}
			sameAsReversed := i > k && (a.toml == "" || b.toml == "")
			ranksAreAdjacent := k == i || k == i+1
			switch {
			case sameAsReversed, !ranksAreAdjacent && !testsize.AllExamples:
				continue
			case i == k:
				text, ranked = a.toml, ranked[:1]
			case a.endsRun && b.endsRun:
				continue
			}
			t.Run(a.word+","+b.word, func(t *testing.T) {
				scenario(t, "s.toml", twoCuts+text)
				write(t, "node.sh", raisingNode)
				assertAgreement(t, scenarios.Options{}.With(a.code.Code().Over(b.code.Code())), ranked)
			})
		}
	}
}

func assertAgreement(t *testing.T, code scenarios.Options, ranked []plantedFailure) {
	command := func(verb string, flags ...string) string {
		got := withCode(code, append([]string{verb, "s.toml"}, flags...)...)
		require.Contains(t, []int{exitPassed, exitFailed, exitVacuous}, got.status, "%s %v: %s", verb, flags, got.stderr)
		return got.stdout
	}
	first, last := ranked[0], ranked[len(ranked)-1]
	eitherWord := regexp.MustCompile(first.word + "|" + last.word)
	attempts := "--attempts=2"
	if first.repairable && !last.endsRun {
		attempts = "--attempts=100"
	}
	views := map[string]string{"run": command("run", "--junit", "r.xml"), "explain": command("explain"), "blame": command("blame", attempts)}
	_, page, _ := strings.Cut(command("report", "--out", "-"), `<em class="no">failed</em>`)
	failures, _, _ := strings.Cut(page, "</section>")
	views["page"] = visibleText(failures + causeOnPage.FindString(page))
	for _, c := range readJUnit(t).Suites[0].Cases {
		if c.Failure == nil {
			continue
		}
		if _, cause, found := strings.Cut(c.Failure.Text, "\ncause: "); found {
			assert.Equal(t, first.word, eitherWord.FindString(c.Name+c.Failure.Text), "the test case with the cause")
			views["junit"] = first.word + "\n" + cause
		}
	}
	for _, f := range ranked {
		for _, text := range []string{views["run"], views["page"], read(t, "r.xml")} {
			assert.Contains(t, text, f.word)
		}
	}
	for name, text := range views {
		assert.Equal(t, first.word, eitherWord.FindString(text), "%s: %s", name, text)
		repairs := assertRepairs(t, code, text, first.word)
		if first.repairable && !last.endsRun && name != "explain" {
			assert.Positive(t, repairs, "%s: %s", name, text)
		}
	}
	assert.Equal(t, first.word, eitherWord.FindString(command("shrink", "--attempts=1")))
	for _, file := range []string{"s-1.fail.toml", "s-1.min.fail.toml"} {
		id := schema.FailureRecord([]byte(read(t, file))).Identity
		require.NotNil(t, id, file)
		assert.Contains(t, id.Kind+id.Name+id.Message, first.word, file)
	}
	if len(ranked) > 1 && last.repairable && !first.endsRun {
		selected := "--expectation=" + last.word
		blamed := command("blame", selected, "--attempts=100")
		assertRepairs(t, code, blamed, last.word)
		for _, text := range []string{blamed, command("explain", selected), command("shrink", selected, "--attempts=1")} {
			assert.Equal(t, last.word, eitherWord.FindString(text), text)
		}
	}
}

var (
	causeOnPage = regexp.MustCompile(`(?s)<dl class="cause">.*?</dl>`)
	printedSet  = regexp.MustCompile(`--set (?:'([^']*)'|([^\s)]+))`)
	printedSets = regexp.MustCompile(`(?:` + printedSet.String() + ` ?)+`)
)

// assertRepairs checks that each group of --set flags in a text makes an expectation of s.toml pass, and counts the groups.
func assertRepairs(t *testing.T, code scenarios.Options, text, name string) int {
	groups := printedSets.FindAllString(text, -1)
	for _, group := range groups {
		args := []string{"run", "s.toml", "--json", "--no-file"}
		for _, set := range printedSet.FindAllStringSubmatch(group, -1) {
			args = append(args, "--set", set[1]+set[2])
		}
		var r struct{ Expectations []expect.Result }
		got := withCode(code, args...)
		require.NoError(t, json.Unmarshal([]byte(got.stdout), &r), got.stderr)
		passes := func(e expect.Result) bool { return e.Name == name && e.Verdict == scenarios.Passed }
		assert.True(t, slices.ContainsFunc(r.Expectations, passes), "%s doesn't repair %s", group, name)
	}
	return len(groups)
}

func TestExpectationFlagOverridesAFailureFile(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", twoCuts+plantedFailures[3].toml+plantedFailures[5].toml)
	require.Equal(t, exitFailed, meshsim("run", "s.toml", "--fail-fast", "-q").status)
	for _, verb := range []string{"explain", "blame", "shrink"} {
		got := meshsim(verb, "s-1.fail.toml", "--expectation", "traffic.flows.e.lost == 0")
		assert.Regexp(t, `^.*eastern`, got.stdout, got.stderr)
		got = meshsim(verb, "s-1.fail.toml", "--expectation", "northern")
		assert.Equal(t, exitBadInput, got.status)
		assert.Contains(t, got.stderr, `no expectation named "northern" failed; failed expectations: "western", "eastern"`)
	}
}
