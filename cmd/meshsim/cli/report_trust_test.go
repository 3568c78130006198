package cli

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"html"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/internal/text/scale"
	"meshsim/tests/testsize"
)

// A partition delays the blocks of both liars, and the liars also rate each other.
const twoLiarsApart = `version = 5
name = "town"
duration = "70s"
topology = { kind = "random", nodes = 14, p = "40%" }
link = { latency = { uniform = ["10ms", "40ms"] }, loss = "1%" }
routing = { strategy = "link_state" }
handshake = { auto = "all" }
knowledge = { facts = [{ id = "sky", known_by = "*" }] }
traffic = [{ kind = "facts", to = "each", interval = "5s", start = "3s" }]
fault = [{ kind = "partition", groups = [["n0..n6"], ["*"]], at = "15s", until = "45s" }]
adversary = [{ nodes = ["n3", "n7"], behaviour = "lie", at = "15s" }]
`

// exportedChange is a row of the table trust.
type exportedChange struct {
	at, node, peer, from, to, reason string
	honest, downgrade                bool
}

type exportedChanges []exportedChange

func (all exportedChanges) where(keep func(exportedChange) bool) exportedChanges {
	return slices.DeleteFunc(slices.Clone(all), func(c exportedChange) bool { return !keep(c) })
}

// latest keeps the last change of each node.
func (all exportedChanges) latest() exportedChanges {
	last := map[string]exportedChange{}
	for _, c := range all {
		last[c.node] = c
	}
	return all.where(func(c exportedChange) bool { return c == last[c.node] })
}

func (all exportedChanges) to(level string) exportedChanges {
	return all.where(func(c exportedChange) bool { return c.to == level })
}

func exportChanges(t *testing.T, file string) (all exportedChanges) {
	got := meshsim("export", file, "--table", "trust", "--to", "csv", "--out", "-")
	rows, err := csv.NewReader(strings.NewReader(got.stdout)).ReadAll()
	require.NoError(t, err)
	require.NotEmpty(t, rows, got.stderr)
	phrases := map[string]string{
		"contradiction": "contradicted a known fact",
		"warnings":      "accusations by peers",
		"proof":         "convicted by its signed statements",
	}
	for _, row := range rows[1:] {
		cell := func(name string) string { return row[slices.Index(rows[0], name)] }
		ns, err := strconv.ParseInt(cell("t_ns"), 10, 64)
		require.NoError(t, err)
		all = append(all, exportedChange{
			at: visibleText(scale.Moment(time.Duration(ns))), node: cell("node"), peer: cell("peer"),
			from: cell("from_level"), to: cell("to_level"), reason: cmp.Or(phrases[cell("detail")], cell("reason")),
			honest: cell("node_is_adversary") == "false", downgrade: cell("reason") == "conflict" || cell("reason") == "malicious",
		})
	}
	return all
}

// html/template takes an attribute such as data-one for an event handler, and puts its value in quotes.
func TestTheTrustLegendHasPlainVerbs(t *testing.T) {
	testsize.FullOnly(t)
	scenario(t, "s.toml", distantLiar)
	meshsim("report", "s.toml", "--out", "s.html")
	page, err := os.ReadFile("s.html")
	require.NoError(t, err)
	assert.Equal(t, `="blocks"`, regexp.MustCompile(`="(&#34;)?blocks(&#34;)?"`).FindString(string(page)))
}

var htmlTag = regexp.MustCompile(`<[^>]*>`)

// visibleText replaces tags and runs of white space with single spaces.
func visibleText(markup string) string {
	return strings.Join(strings.Fields(html.UnescapeString(htmlTag.ReplaceAllString(markup, " "))), " ")
}

// evidencePattern matches the complete evidence that some downgrades of one peer amount to.
func evidencePattern(downgrades exportedChanges) (pattern string) {
	for _, first := range downgrades {
		group := downgrades.where(func(c exportedChange) bool { return c.to == first.to && c.reason == first.reason })
		if group[0] != first {
			continue
		}
		times := strings.Join(slices.Compact([]string{first.at, group[len(group)-1].at}), " – ")
		action := map[string]string{"probing": "downgraded", "blocked": "blocked"}[first.to]
		var nodes []string
		for _, c := range group {
			nodes = append(nodes, c.node)
		}
		pattern += fmt.Sprintf(` %s %s by %d nodes? : %s %s(; votes from( n\d+,?| and| \d+ more)+)?`,
			regexp.QuoteMeta(times), action, len(nodes), first.reason, strings.Join(nodes, "(,| and) "))
	}
	return pattern + " (Against|Snapshots)"
}

func TestReportAgreesWithTheTrustTable(t *testing.T) {
	testsize.FullOnly(t)
	const honestNodes = 12
	t.Chdir(t.TempDir())
	for _, duration := range []string{"70s", "44s"} { // the shorter run ends before distrust crosses the partition
		require.NoError(t, os.WriteFile("town.toml", []byte(strings.Replace(twoLiarsApart, "70s", duration, 1)), 0o600))
		all := exportChanges(t, "town.toml")
		page := visibleText(regexp.MustCompile(`(?s)<main>.*</main>`).FindString(meshsim("report", "town.toml", "--out", "-").stdout))
		shows := func(format string, args ...any) {
			t.Helper()
			assert.Regexp(t, fmt.Sprintf(format, args...), page, duration)
		}
		honest := all.where(func(c exportedChange) bool { return c.honest })
		deceived, exposed := exportedChanges{}, 0
		for _, liar := range []string{"n3", "n7"} {
			changes := honest.where(func(c exportedChange) bool { return c.peer == liar })
			downgrades, blocks := changes.where(func(c exportedChange) bool { return c.downgrade }), changes.to("blocked")
			history := "never –"
			if len(blocks) > 0 {
				exposed++
				first, last := blocks[0], blocks[len(blocks)-1]
				history = fmt.Sprintf(`%s %s %s \(%s\)`, first.at, last.at, first.node, first.reason)
				shows("%s %s is the first to block %s", first.at, first.node, liar)
				shows("%s %s is the last of %d to block %s", last.at, last.node, len(blocks), liar)
			}
			trusting, blocking := changes.latest().to("trusted"), changes.latest().to("blocked")
			deceived = append(deceived, trusting...)
			shows(`◆ %s lie %d %d( n\d+,?| and| \d+ more)* %d %s`, liar, len(blocking), len(trusting), len(downgrades), history)
			shows(`Totals per node.* %s lie [\d, ]+ %d %d [nS]`, liar, len(trusting), len(blocking))
			if len(downgrades) > 0 {
				shows("Against ◆ %s%s", liar, evidencePattern(downgrades))
			}
		}
		blocks := honest.to("blocked")
		shows("Adversaries blocked by an honest node at the end: %d of 2", exposed)
		shows("%s was the first to block an adversary, %s, at %s", blocks[0].node, blocks[0].peer, blocks[0].at)
		shows(`The detection rate is %.3g(\.0)? %%`, 100*float64(len(blocks))/(2*honestNodes))
		shows("count the %d honest nodes", honestNodes)
		if len(deceived) == 0 {
			shows("No running honest node trusts an adversary")
		} else {
			assert.Len(t, deceived.latest(), honestNodes)
			shows("Every running honest node still trusts an adversary")
			worst := regexp.MustCompile(`(n\d+) has the largest fraction`).FindStringSubmatch(page)[1]
			own := func(c exportedChange) bool { return c.node == worst }
			lost := all.where(own).where(func(c exportedChange) bool { return c.from == "trusted" })
			shows("among its trusted peers, %d of %d", len(deceived.where(own)), len(all.where(own).to("trusted"))-len(lost))
		}
		for what, changes := range map[string]exportedChanges{
			"first contacts":     all.to("probing").where(func(c exportedChange) bool { return c.from == "unknown" }),
			"changes to trusted": all.to("trusted"), "changes to blocked": all.to("blocked"),
		} {
			shows("%s after 95 %% of %s", changes[(len(changes)-1)*95/100].at, what)
		}
	}
}
