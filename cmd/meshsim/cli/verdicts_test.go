package cli

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/tests/testsize"
)

// sparse sends a message from n0 to n1 every two seconds until 15 s, and loses none.
const sparse = `version = 5
name = "sparse"
duration = "20s"
[topology]
kind = "line"
nodes = 3
[link]
latency = "100ms"
[[traffic]]
from = "n0"
to = "n1"
interval = "2s"
arrivals = "periodic"
stop = "15s"
`

// judged returns the result of one more expectation in a scenario.
func judged(t *testing.T, text, form, expr string, flags ...string) map[string]any {
	t.Helper()
	got := meshsimReading(fmt.Sprintf("%s[[expect]]\n%s = %q\n", text, form, expr), append([]string{"run", "-", "--json", "--no-file"}, flags...)...)
	all, _ := document(t, got.stdout)["expectations"].([]any)
	require.NotEmpty(t, all, got.stderr)
	return all[len(all)-1].(map[string]any)
}

func TestWindowOfUndecidedMessagesHasNoRatio(t *testing.T) {
	assert.Equal(t, "passed", judged(t, sparse, "always", "last('1s').traffic.delivery_ratio == 1")["verdict"])

	got := judged(t, sparse, "at_end", "last('1s').traffic.delivery_ratio == 1", "--set", "duration=14.05s")
	assert.Equal(t, []any{"vacuous", "all messages are still in flight"}, []any{got["verdict"], got["note"]})
}

func TestWhatWasPutToTheTest(t *testing.T) {
	testsize.FullOnly(t)
	const never, lossy = "traffic[0].start=14.5s", "link.loss=100%"
	for _, c := range []struct{ form, expr, set, verdict, note string }{
		{"always", "last('1s').traffic.lost == 0", "", "passed", ""}, // although the last window is empty
		{"at_end", "last('1s').traffic.lost == 0", "", "vacuous", "last('1s').traffic.lost: no message was expected, or all were too recent to evaluate"},
		{"at_end", "all(nodes, node(#).traffic.lost == 0)", "", "passed", ""}, // although the last node is silent
		{"at_end", "all(['n1', 'n2'], node(#).traffic.lost == 0)", "", "vacuous", "node('n1').traffic.lost: no message was expected, or all were too recent to evaluate"},
		{"at_end", "all(nodes, node(#).traffic.delivery_ratio == 1)", "", "vacuous", "n1: no message was expected"},
		{"at_end", "link('n0', 'n1').drops == 0", "", "passed", ""},
		{"at_end", "link('n1', 'n0').drops == 0", "", "vacuous", "link('n1', 'n0').drops: no packet was sent over the link"},
		{"always", "link('n1', 'n2').queue_max < 5", "", "vacuous", "link('n1', 'n2').queue_max: no packet was sent over the link"},
		{"at_end", "all(['n0', 'n2'], link(#, 'n1').wait_max_ns < '1s')", "", "passed", ""},
		{"at_end", "link('n1', 'n0').copies == 0", "", "passed", ""},
		{"at_end", "traffic.last_delivery_ns < '16s'", "", "passed", ""},
		{"at_end", "traffic.last_delivery_ns < '16s'", lossy, "vacuous", "traffic.last_delivery_ns: no message was delivered"},
		{"at_end", "traffic.delivered == 0", lossy, "passed", ""},
		{"at_end", "traffic.delivered == 0", "duration=14s " + never, "vacuous", "traffic.delivered: no message was sent"},
		{"at_end", "copies.dropped == 0", "duration=14s " + never, "vacuous", "copies.dropped: nothing was sent"},
		{"eventually", "drops.loss == 0", "duration=14s " + never, "vacuous", "drops.loss: nothing was sent"},
		{"eventually", "drops.loss == 0", never, "passed", ""},
		{"eventually", "drops.loss == 0", lossy + " " + never, "failed", ""},
	} {
		var flags []string
		for set := range strings.FieldsSeq(c.set) {
			flags = append(flags, "--set", set)
		}
		got := judged(t, sparse, c.form, c.expr, flags...)
		note, _ := got["note"].(string)
		assert.Equal(t, []any{c.verdict, c.note}, []any{got["verdict"], note}, "%s = %s with %q", c.form, c.expr, c.set)
	}
}

func TestEventuallyWaitsUntilALiarWasMet(t *testing.T) {
	liar := meshsim("scenario", "show", "one-liar").stdout
	got := judged(t, liar, "eventually", "trust.missed_liars == 0")
	assert.Equal(t, "passed", got["verdict"])
	assert.Greater(t, got["at_ns"], 8e9, "n9 lies from 8 s on")
}

func TestPercentageWithoutItsSignIsRefused(t *testing.T) {
	const problem = "is always true, because a ratio is at most 1; for a percentage write "
	for expr, want := range map[string]string{
		"last('1s').traffic.loss <= 5":                          "'5%'",
		"traffic.sent > 3 and link('n0', 'n1').loss<2.5":        "'2.5%'",
		"traffic.in_time('1s') < 50":                            "'50%'",
		"(traffic.loss < 5) and traffic.sent > 3":               "'5%'",
		"5 > traffic.loss":                                      "'5%'",
		"all(nodes, node(#).traffic.loss < 5)":                  "'5%'",
		"trust.eclipse_ratio <= 1":                              "'1%'",
		"traffic.delivery_ratio < 1 and traffic.loss < 5e-2":    "",
		"drops.loss < 5 and traffic.lost_by.loss < 5":           "",
		"100 * traffic.loss < 5 and traffic.loss < 5 / 100":     "",
		"traffic.loss < 0.05 and traffic.delivery_ratio < '5%'": "",
	} {
		got := meshsimReading(sparse+expecting("at_end", expr), "scenario", "validate", "-")
		if want == "" {
			assert.Empty(t, got.stderr, expr)
		} else {
			assert.Equal(t, exitBadInput, got.status, expr)
			assert.Contains(t, got.stderr, problem+want, expr)
		}
	}
}

func TestMisspeltWindowIsCorrected(t *testing.T) {
	got := meshsimReading(sparse+expecting("at_end", "lst('1s').traffic.sent > 0"), "scenario", "validate", "-")
	assert.Contains(t, got.stderr, "(did you mean last?)")
}
