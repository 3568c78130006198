package cli

import (
	"encoding/json"
	"html"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// brokenLine loses the messages that a and b send to c from 2 s on, of one per second.
const brokenLine = `version = 5
name = "line"
duration = "6s"
links = [{ between = ["a", "b"], latency = "10ms" }, { between = ["b", "c"], latency = "30ms" }]
topology.kind = "links"
node = [{ id = "a" }, { id = "b" }, { id = "c" }]
routing.strategy = "flood"
traffic = [{ from = ["a", "b"], to = "c", arrivals = "periodic", interval = "1s", count = 4 }]
fault = [{ kind = "link_down", links = ["b->c"], at = "1.5s" }]
`

func TestExplainListsTheLossesOfAPassingRun(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	got := meshsim("explain", "line.toml")
	require.Equal(t, 0, got.status, got.stderr)
	assert.Contains(t, got.stdout, "nothing failed in this run, but 4 of 8 deliveries are missing")
	assert.Regexp(t, `4 × link_down: (t1/[23]@[ab],? ?){4}\n`, got.stdout)

	none := meshsim("explain", "line.toml", "--set", "fault=[]")
	assert.Equal(t, 2, none.status)
	assert.Contains(t, none.stderr, "nothing failed")
}

func TestExplainSaysWhatWasVacuous(t *testing.T) {
	scenario(t, "line.toml", brokenLine+`expect = [{ name = "safe", at_end = "sessions.lost == 0" }]`)
	for set, status := range map[string]int{"seed=1": 0, "fault=[]": 2} {
		got := meshsim("explain", "line.toml", "--set", set)
		assert.Equal(t, status, got.status, set)
		assert.Contains(t, got.stderr, `the run is vacuous: expectation "safe": sessions.lost: the scenario has no sessions`, set)
	}
}

func TestExplainSaysWhyAnHonestNodeIsBlocked(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "mistake.toml", `version = 5
name = "mistake"
duration = "4s" # a block takes two false statements
topology = { kind = "line", nodes = 2 }
link.latency = "5ms"
handshake.auto = "all"
knowledge.facts = [{ id = "map", known_by = "*", wrong_at = ["n1"] }]
traffic = [{ kind = "facts", from = "n1", to = "n0", arrivals = "periodic", interval = "1s", start = "2s" }]
expect = [{ always = "trust.false_blocked == 0" }]
`)
	for _, command := range []string{"run", "explain"} {
		got := meshsim(command, "mistake.toml")
		assert.Regexp(t, `n0 rates n1 as blocked .*\s+blocked since .* contradicts`, got.stdout, got.stderr)
	}
}

func TestEnvelopesByName(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	for _, name := range []string{"t1/3@a", "t1/3 from a"} {
		got := meshsim("explain", "line.toml", "--envelope", name)
		assert.Contains(t, got.stdout, "MESSAGE t1/3 from a to c", got.stderr)
	}
	assert.Contains(t, meshsim("explain", "line.toml", "--envelope", "t1/3").stderr, "2 messages are named t1/3, and this is the first")
	diagram := meshsim("export", "line.toml", "--to", "lamport", "--envelope", "t1/1@a").stdout
	assert.Contains(t, diagram, "receives MESSAGE t1/1 from a after 40ms")
	assert.NotContains(t, diagram, "t1/0")
	assert.NotContains(t, diagram, "from b")
	for _, command := range []string{"explain", "report", "export --to lamport"} {
		got := meshsim(append(strings.Fields(command), "line.toml", "--envelope", "t1/31")...)
		assert.Equal(t, 2, got.status, command)
		assert.Contains(t, got.stderr, "t1/31", command)
	}
}

// journeysOf returns the texts of the steps and misses of each journey in a report, by its first name.
func journeysOf(t *testing.T, page string) map[string][]string {
	var data struct {
		Journeys []struct {
			Names         []string
			Moves, Missed []struct{ Text string }
		}
	}
	require.NoError(t, json.Unmarshal([]byte(regexp.MustCompile(`class="data"[^>]*>(.*)</script>`).FindStringSubmatch(page)[1]), &data))
	all := map[string][]string{}
	for _, j := range data.Journeys {
		for _, step := range append(j.Moves, j.Missed...) {
			all[j.Names[0]] = append(all[j.Names[0]], strings.ReplaceAll(step.Text, "\u00a0", " "))
		}
	}
	return all
}

func TestReportHasJourneys(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	page := meshsim("report", "line.toml", "-o", "-").stdout
	assert.Contains(t, html.UnescapeString(page), "Lost, link down: 4 deliveries")
	journeys := journeysOf(t, page)
	assert.Equal(t, []string{"a sends it to b", "b sends it to c", "c receives it after 40 ms"}, journeys["t1/0@a"])
	assert.Equal(t, []string{"a sends it to b", "lost from b to c: link down", "Missed c: link down, from b to c"}, journeys["t1/3@a"])
}

// The page keeps a few journeys of any number, including one for a cause that appears only at the end.
func TestReportCapsItsJourneys(t *testing.T) {
	scenario(t, "line.toml", brokenLine)
	got := meshsim("report", "line.toml", "-o", "-", "--envelope", "t1/700@b", "--set", `traffic[0].interval="5ms"`,
		"--set", "traffic[0].count=1000", "--set", `fault=[{kind="link_down",links=["b->c"],at="1.5s"},{kind="crash",nodes="b",at="4.98s"}]`)
	require.Equal(t, 0, got.status, got.stderr)
	journeys := journeysOf(t, got.stdout)
	assert.Less(t, len(journeys), 25)
	assert.Contains(t, journeys["t1/700@b"], "lost from b to c: link down")
	assert.Contains(t, strings.Join(journeys["t1/999@a"], "\n"), "a sends it to b")
}

func TestLongJourneysKeepTheirDelivery(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "grid.toml", `version = 5
duration = "1s"
topology = { kind = "grid", rows = 12, columns = 12 }
routing = { strategy = "flood", max_hops = 30 }
traffic = [{ name = "R&D", from = "n0", to = "n143", arrivals = "periodic", interval = "1s", count = 1 }]
`)
	page := meshsim("report", "grid.toml", "-o", "-").stdout
	assert.Contains(t, journeysOf(t, page)["R&D/0@n0"], "n143 receives it after 22 ms")
	assert.Contains(t, page, `href="#message=R%26D/0"`)
}
