package cli

import (
	"encoding/xml"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/tests/testsize"
)

// shortHops fails only while a fault forces its flow onto the long way round.
const shortHops = `version = 5
name = "s"
duration = "4s"
topology = { kind = "ring", nodes = 6 }
routing = { max_hops = 2 }
node = [{ id = "n0", label = "Oslo" }]
traffic = [{ from = "n0", to = "n1", interval = "100ms" }]
expect = [{ name = "hops: few", at_end = "traffic.out_of_hops == 0 and traffic.lost_by.no_route == 0" }]
`

// junitFailure returns the text of the only failure in a JUnit report.
func junitFailure(t *testing.T, path string) string {
	t.Helper()
	var report struct {
		Failures []string `xml:"testsuite>testcase>failure"`
	}
	require.NoError(t, xml.Unmarshal([]byte(read(t, path)), &report))
	require.Len(t, report.Failures, 1)
	return report.Failures[0]
}

func TestJUnitOfFuzzHasTheRowsOfTheTerminal(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", onLabelledMap+`link = { loss = "20%" }`)
	write(t, "map.gml", labelledMap)
	const command = "fuzz s.toml --runs 1 --attempts 30 --junit r.xml "
	screen := meshsim(strings.Fields(command)...).stdout
	for _, flag := range []string{"", "-q", "--json"} {
		got := meshsim(strings.Fields(command + flag)...)
		assert.Equal(t, flag == "", strings.Contains(got.stdout, "found traffic."), flag)
		text := junitFailure(t, "r.xml")
		assert.Regexp(t, `(?s)found traffic.delivery_ratio = .*\n  cause .*× loss .*link.loss.*\n  nodes .*n2 \(Bergen\)`, text, flag)
		for line := range strings.Lines(text) {
			if strings.HasPrefix(line, "  ") {
				assert.Contains(t, screen, line, flag)
			}
		}
	}
}

func TestFuzzExplainsAFailureUnderItsGeneratedFaults(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", shortHops)
	got := meshsim(strings.Fields("fuzz s.toml --faults=link_down --runs 5 --fail-fast --workers 1 --attempts 30")...)
	assert.Regexp(t, `(?s)failed +hops: few\n.*found traffic.*\n  cause .*\n  after +[^\n]*link_down.*n0 \(Oslo\)`, got.stdout, got.stderr)
}

func TestFailuresAreRerunOnlyIfWanted(t *testing.T) {
	scenario(t, "s.toml", failing)
	s, err := load.File(os.DirFS("."), "s.toml")
	require.NoError(t, err)
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: s.Seed, Runs: 1}).Run()
	require.NoError(t, err)

	junit := fuzzFlags{reports: reportFlags{junit: "r.xml"}}
	for _, output := range []string{"quiet", "json"} {
		a := &app{}
		a.quiet = output == "quiet"
		a.json = output == "json"
		assert.Empty(t, a.rerunFailures(r, fuzzFlags{}), output)
		assert.Len(t, a.rerunFailures(r, junit), 1, output)
	}
	assert.NotNil(t, r.Signatures[0].Reproduce(func() bool { return false }))
	assert.Nil(t, r.Signatures[0].Reproduce(func() bool { return true }), "after Ctrl-C or --time")
}
