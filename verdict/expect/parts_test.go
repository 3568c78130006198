package expect

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPartsOfTraffic(t *testing.T) {
	for _, text := range []string{
		"last('10s').traffic.delivery_ratio == '50%'",
		"last('10s').traffic.classes.web.sent + last('1m').traffic.flows['bulk-data'].lost == 0",
		"node('a').traffic.delivery_ratio == 0.5 and node('b').traffic.in_time('20ms') == 0.5",
		"all(nodes, node(#).traffic.expected == 4 and node(#).traffic.in_time('1s') >= '50%')",
		"all(nodes, node(#).up and node(#).traffic.latency_ns.max <= '40ms')",
		"traffic.in_time('200ms') == 0.5 and traffic.classes.web.in_time('0s') == 0.5 and traffic.flows.t1.in_time('1ms') == 0.5",
		"traffic.honest.delivered == 2 and traffic.honest.classes.web.in_time('1s') == 0.5 and traffic.honest.flows.t1.latency_ns.max == '40ms'",
		"last('1s').traffic.honest.classes.web.expected == 4 and all(honest, node(#).traffic.honest.in_time('1s') == 0.5)",
		"traffic.flows.t1.requests.sent == 0",
		"link('a', 'b').loss == '25%' and link('a', 'b').copies == 4 and any(nodes, link('a', #).drops == 1)",
		"last(nodes) == 'c' and last([1, 2]) == 2",
	} {
		t.Run(text, func(t *testing.T) {
			set, problems := Compile([]Spec{{Form: AtEnd, Expr: text}}, abc)
			require.Empty(t, problems)
			play(t, set, newScripted(), "1s expected 4, delivered 2, max 40ms\n2s over")
			got := set.Results()[0]
			assert.Equal(t, Passed, got.Verdict, got.Value)
		})
	}
}

func TestBadParts(t *testing.T) {
	for text, want := range map[string]string{
		"last('10s').traffic > 0":                  "column 1: last('10s') needs a metric: write last('10s').traffic.delivery_ratio",
		"last('10s').drops.loss > 0":               "column 13: last(…) has no drops, only traffic",
		"last('10').traffic.sent > 0":              "column 6: last('10'): the argument must be a duration such as '10s'",
		"last('10s').traffic.hops.max > 0":         "column 21: unknown name last('10s').traffic.hops",
		"last('10s').traffic.classes.wob.sent > 0": "column 29: unknown name last('10s').traffic.classes.wob (did you mean last('10s').traffic.classes.web?)",
		"node('a').traffic.classes.web.sent > 0":   "column 19: node(…).traffic has no classes",
		"node('a').traffic.delivery_ration > 0":    "column 19: unknown name node(…).traffic.delivery_ration (did you mean node(…).traffic.delivery_ratio?)",
		"node('A').traffic.sent > 0":               "column 6: no node 'A' (did you mean a?)",
		"traffic.honest > 0":                       "column 9: traffic.honest is a group; use one of its values (sent, expected, delivered, …)",
		"traffic.in_time > 0":                      "column 9: write traffic.in_time('200ms')",
		"traffic.in_time() > 0":                    "column 9: traffic.in_time takes a duration such as '200ms'",
		"traffic.in_time('fast') > 0":              "column 17: in_time('fast'): the argument must be a duration such as '200ms'",
		"traffic.flows.t1 > 0":                     "column 15: traffic.flows.t1 is a group; use one of its values (sent, expected, delivered, …)",
		"traffic.flows.t2.sent > 0":                "column 15: unknown name traffic.flows.t2",
		"link('a', 'c').loss > 0":                  "column 1: there is no link from a to c",
		"link('a', 'b').los > 0":                   "column 16: link(…) has no such field, only loss, copies, transmissions, bytes, drops, busy_ns, wait_ns, wait_max_ns, queue_max",
	} {
		t.Run(text, func(t *testing.T) {
			env := abc
			env.HasLink = func(_, b string) bool { return b == "b" }
			_, problems := Compile([]Spec{{Form: AtEnd, Expr: text}}, env)
			require.Len(t, problems, 1)
			assert.Equal(t, want, problems[0].Message)
		})
	}
}
