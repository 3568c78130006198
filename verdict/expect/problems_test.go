package expect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"meshsim/internal/diagnostic"
)

func TestProblems(t *testing.T) {
	for _, c := range []struct {
		spec Spec
		want string
	}{
		{Spec{Form: Always, Expr: "envelop.hops < 3"}, "always: column 1: unknown name envelop (did you mean envelope?)"},
		{Spec{Form: Always, Expr: "envelope.hop < 3"}, "always: column 10: unknown name envelope.hop (did you mean envelope.hops?)"},
		{Spec{Form: AtEnd, Expr: "traffic.delivery_ration > 0"}, "at_end: column 9: unknown name traffic.delivery_ration (did you mean traffic.delivery_ratio?)"},
		{Spec{Form: AtEnd, Expr: "traffic.classes.wob.sent > 0"}, "at_end: column 17: unknown name traffic.classes.wob (did you mean traffic.classes.web?)"},
		{Spec{Form: AtEnd, Expr: "routing.maxhops == 1"}, "at_end: column 9: unknown name routing.maxhops (did you mean routing.max_hops?)"},
		{Spec{Form: AtEnd, Expr: "traffic[1].size == 1"}, "at_end: column 8: unknown name traffic[1] (did you mean traffic[0]?)"},
		{Spec{Form: AtEnd, Expr: "traffic > 0"}, "at_end: column 1: traffic is a group; use one of its values (sent, expected, delivered, …)"},
		{Spec{Form: AtEnd, Expr: "links > 0"}, "at_end: column 1: links is a group; use one of its values (transmissions, bytes)"},
		{Spec{Form: AtEnd, Expr: "traffic.classes > 0"}, "at_end: column 9: traffic.classes is a group; use one of its values (web)"},
		{Spec{Form: AtEnd, Expr: "traffic.classes[seed] > 0"}, "at_end: column 9: traffic.classes is a group; use one of its values (web)"},
		{Spec{Form: AtEnd, Expr: "traffic > links"}, "at_end: column 1: traffic is a group; use one of its values (sent, expected, delivered, …)"},
		{Spec{Form: AtEnd, Expr: "idle.nodes > 0"}, "at_end: column 6: idle.nodes is a group that has no values in this scenario"},
		{Spec{Form: AtEnd, Expr: "idle.nodes[0] == 'a'"}, "at_end: column 6: idle.nodes is a group that has no values in this scenario"},
		{Spec{Form: AtEnd, Expr: "node > 0"}, "at_end: column 1: unknown name node: write node(…).up"},
		{Spec{Form: AtEnd, Expr: "log2(8) > 0"}, "at_end: column 1: unknown name log2"},
		{Spec{Form: AtEnd, Expr: "len(merge({a: 1}, {b: 2})) > 0"}, "at_end: column 5: unknown name merge"},
		{Spec{Form: AtEnd, Expr: "len(groupBy(nodes, #)) > 0"}, "at_end: column 5: unknown name groupBy"},
		{Spec{Form: AtEnd, Expr: "now > 0"}, "at_end: column 1: unknown name now"},
		{Spec{Form: AtEnd, Expr: "all(nodes, node(n).up)"}, "at_end: column 17: unknown name n"},
		{Spec{Form: AtEnd, Expr: "any(nodes, route('a', envelop).up)"}, "at_end: column 23: unknown name envelop (did you mean envelope?)"},
		{Spec{Form: AtEnd, Expr: "node(n).up"}, "at_end: column 6: unknown name n"},
		{Spec{Form: AtEnd, Expr: "all(nodes, drops.loss / n > 1)"}, "at_end: column 25: unknown name n"},
		{Spec{Form: AtEnd, Expr: "all(nodes, drops.los > 1)"}, "at_end: column 18: unknown name drops.los (did you mean drops.loss?)"},
		{Spec{Form: AtEnd, Expr: "drops.loss / (node(n).up ? 1 : 2) > 1"}, "at_end: column 20: unknown name n"},
		{Spec{Form: AtEnd, Expr: "drops.loss / (1 == 1) > 1"}, "at_end: column 12: invalid operation: / (mismatched types float64 and bool)"},
		{Spec{Form: AtEnd, Expr: "drops.loss / 4"}, "at_end: expected bool, but got float64; an expectation must be true or false"},
		{Spec{Form: AtEnd, Expr: "traffic.sent / 0 > 1"}, "at_end: column 14: division by zero"},
		{Spec{Form: AtEnd, Expr: "traffic.sent / -0.0 > 1"}, "at_end: column 14: division by zero"},
		{Spec{Form: AtEnd, Expr: "link.latency / '0s' > 1"}, "at_end: column 14: division by zero"},
		{Spec{Form: AtEnd, Expr: "5 % 0 == 1"}, "at_end: column 3: division by zero"},
		{Spec{Form: AtEnd, Expr: "drops.loss"}, "at_end: expected bool, but got float64; an expectation must be true or false"},
		{Spec{Form: AtEnd, Expr: "first(nodes)"}, "at_end: expected bool, but got interface {}; an expectation must be true or false"},
		{Spec{Form: AtEnd, Expr: "drops.loss <"}, "at_end: column 12: unexpected end of expression"},
		{Spec{Form: AtEnd, Expr: ""}, "at_end: column 1: is empty"},
		{Spec{Form: AtEnd, Expr: "true and\n drops.los == 1"}, "at_end: line 2, column 8: unknown name drops.los (did you mean drops.loss?)"},
		{Spec{Form: AtEnd, Expr: "node('A').up"}, "at_end: column 6: no node 'A' (did you mean a?)"},
		{Spec{Form: AtEnd, Expr: "route('a').up"}, "at_end: column 1: route takes 2 arguments, not 1"},
		{Spec{Form: AtEnd, Expr: "route('a', 'b')"}, "at_end: column 1: route(…) needs a field: write route(…).up"},
		{
			Spec{Form: AtEnd, Expr: "trust('a', 'b').blocked"},
			"at_end: column 17: trust(…) has no fields; it is one of [unknown probing trusted blocked], as in trust(…) == 'blocked'",
		},
		{Spec{Form: AtEnd, Expr: "node('a').down"}, "at_end: column 11: node(…) has no such field, only up, traffic"},
		{Spec{Form: AtEnd, Expr: "fault('splat').active"}, "at_end: column 7: no fault 'splat' (did you mean split?)"},
		{Spec{Form: AtEnd, Expr: "traffic.latency_ns.max < '40 mss'"}, "at_end: column 26: '40 mss' is neither a duration such as '40ms' nor a percentage such as '1%'"},
		{Spec{Form: AtEnd, Expr: "traffic.latency_ns.max < '4%'"}, "at_end: column 26: '4%' is a ratio, but the other operand is a duration"},
		{Spec{Form: AtEnd, Expr: "traffic.delivery_ratio > '95ms'"}, "at_end: column 26: '95ms' is a duration, but the other operand is a ratio"},
		{Spec{Form: AtEnd, Expr: "envelope.hops < 3"}, "at_end: envelope.* is available only at envelope events, not at the end of the run"},
		{Spec{Form: AtEnd, Expr: "let traffic = 1; traffic > 0"}, "at_end: column 5: let traffic: the name is already in use"},
		{Spec{Form: AtEnd, Expr: "trust('a', 'b') == 'blokced'"}, "at_end: column 20: trust(…) is never 'blokced' (did you mean blocked?); allowed: 'unknown' 'probing' 'trusted' 'blocked'"},
		{Spec{Form: AtEnd, Expr: "all(nodes, 'good' != trust(#, 'b'))"}, "at_end: column 12: trust(…) is never 'good'; allowed: 'unknown' 'probing' 'trusted' 'blocked'"},
		{Spec{Form: AtEnd, Expr: "claim('c', 'a') in ['accepted', 'open']"}, "at_end: column 33: claim(…) is never 'open'; allowed: '' 'pending' 'accepted' 'rejected' 'disputed' 'dropped'"},
		{Spec{Form: AtEnd, Expr: "claim('', 'a') == ''"}, "at_end: column 7: no claim ''"},
		{Spec{Form: AtEnd, Expr: "claim('c', 'A') == ''"}, "at_end: column 12: no node 'A' (did you mean a?)"},
		{Spec{Form: Always, Expr: "trust.converged_at_ns < '20s'"}, "always: trust.converged_at_ns is available only at the end of the run; use at_end"},
		{Spec{Form: AtEnd, Expr: "trust.converged == 1"}, "at_end: column 17: invalid operation: == (mismatched types bool and int)"},
		{Spec{Form: AtEnd, Expr: "now().Year() > 1"}, "at_end: column 1: unknown name now"},
		{Spec{Form: AtEnd, Expr: "true", By: s}, "by: applies only to eventually or settles, not to at_end"},
		{Spec{Form: Settles, Expr: "true", By: s, After: "split", Limit: 1}, "by: can't be combined with after and limit"},
		{Spec{Form: Settles, Expr: "true", Limit: 1}, `after: is missing; set it to the name of a fault, or to "*" for every fault`},
		{Spec{Form: Settles, Expr: "envelope.hops < 3"}, "settles: envelope.* is available only at envelope events, not at the end of the run"},
		{Spec{Form: Always, Expr: "traffic.waiting.sessions == 0"}, "always: traffic.waiting.sessions is available only at the end of the run; use at_end"},
		{Spec{Form: Stays, Expr: "traffic.flows.t1.waiting.links == 0"}, "stays: traffic.flows.t1.waiting.links is available only at the end of the run; use at_end"},
		{Spec{Form: AtEnd, Expr: "claim('c', 'a') >= 'accepted'"}, "at_end: column 17: claim states have no order: use ==, != or in"},
		{Spec{Form: AtEnd, Expr: "let l = trust('a', 'b'); l >= 'good'"}, "at_end: column 31: trust(…) is never 'good'; allowed: 'unknown' 'probing' 'trusted' 'blocked'"},
		{Spec{Form: AtEnd, Expr: "'good' not in map(nodes, trust(#, 'b'))"}, "at_end: column 1: trust(…) is never 'good'; allowed: 'unknown' 'probing' 'trusted' 'blocked'"},
		{Spec{Form: Always, Expr: "envelope.origin != 'A'"}, "always: column 20: no node 'A' (did you mean a?)"},
		{Spec{Form: Always, Expr: "envelope.destination not in ['*', 'd']"}, "always: column 35: no node 'd'"},
		{Spec{Form: AtEnd, Expr: "any(['a', 'd'], node(#).up)"}, "at_end: column 11: no node 'd'"},
		{Spec{Form: AtEnd, Expr: "all(filter(honest, true), # != 'd' or node(#).up)"}, "at_end: column 32: no node 'd'"},
		{Spec{Form: AtEnd, Expr: "let f = 'splat'; true or fault(f).active"}, "at_end: column 9: no fault 'splat' (did you mean split?)"},
		{Spec{Form: AtEnd, Expr: "nodes % 2 == 1"}, "at_end: column 7: invalid operation: % (mismatched types []interface {} and int)"},
		{Spec{Form: Stays, Expr: "true", While: "true"}, "while: applies only to always, not to stays"},
		{Spec{Form: Always, Expr: "true", While: "seed"}, "while: expected bool, but got float64; an expectation must be true or false"},
		{Spec{Form: Within, Expr: "true"}, `after: is missing; set it to the name of a fault, or to "*" for every fault`},
		{Spec{Form: Within, Expr: "true", After: "spilt"}, "after: no fault 'spilt' (did you mean split?)"},
		{Spec{Form: Eventually, Expr: "true", By: -s}, "eventually: times must not be negative"},
	} {
		t.Run(c.want, func(t *testing.T) {
			set, problems := Compile([]Spec{{Form: AtEnd, Expr: "true"}, c.spec}, abc)
			assert.Nil(t, set)
			require.Len(t, problems, 1)
			assert.Equal(t, 1, problems[0].Entry)
			assert.Equal(t, c.want, problems[0].Key+": "+problems[0].Message)
		})
	}
}

// Any text compiles or is refused. All problems are returned at once, and nothing panics.
func TestAnyTextCompilesOrIsReported(t *testing.T) {
	words := []string{"traffic", ".", "sent", "[", "]", "0", "'a'", "'40ms'", "'x%'", "(", ")", "node", "up", "nodes", "all", ",", "#",
		"==", "<", "and", "not", "let", "x", "=", ";", "envelope", "hops", "?.", "?", ":", "routing", "1", "-", "{", "}", "sum", "fault", "|", "..", "%", "/"}
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.SampledFrom(words), 0, 12).Draw(t, "words"), rapid.SampledFrom([]string{"", " "}).Draw(t, "between"))
		set, problems := Compile([]Spec{{Form: Always, Expr: text}, {Form: AtEnd, Expr: "tru"}}, abc)
		require.Nil(t, set)
		require.Equal(t, "column 1: unknown name tru", problems[len(problems)-1].Message)
		for _, p := range problems {
			require.NotContains(t, p.Message, "\n")
			require.NotEmpty(t, p.Message)
		}
		if len(problems) == 1 {
			set, problems = Compile([]Spec{{Form: Always, Expr: text}}, abc)
			require.Empty(t, problems)
			play(t, set, newScripted(), "1s PING a>b hops 1 took 1ms\n2s over")
			require.NotEmpty(t, set.Results()[0].Verdict)
		}
	})
}

// A hint never repeats the refused word, whatever Nearest returns.
func TestHintNeverRepeatsWord(t *testing.T) {
	env := Env{Nearest: func(word string, _ []string) string { return word }}
	for text, want := range map[string]string{
		"traffic.classes == 0":         "column 9: traffic.classes is a group that has no values in this scenario",
		"traffic.classes.web.sent > 0": "column 9: traffic.classes is a group that has no values in this scenario",
		"links.by == 0":                "column 7: unknown name links.by",
		"drops.los == 1":               "column 7: unknown name drops.los",
		"drop == 1":                    "column 1: unknown name drop",
		"node('a').up":                 "column 6: no node 'a'",
	} {
		_, problems := Compile([]Spec{{Form: AtEnd, Expr: text}}, env)
		assert.Equal(t, []diagnostic.Diagnostic{{Key: AtEnd, Message: want}}, problems)
	}
}

func TestNoHintsWithoutNearest(t *testing.T) {
	_, problems := Compile([]Spec{{Form: AtEnd, Expr: "drops.los == 1"}}, Env{})
	assert.Equal(t, []diagnostic.Diagnostic{{Key: AtEnd, Message: "column 7: unknown name drops.los"}}, problems)
}

func TestHintsForExpressions(t *testing.T) {
	for text, want := range map[string]string{
		"traffic.delivery_ratio > 90%":                    "column 28: a number with a unit needs quotes: write '90%'",
		"traffic.delivery_ratio > 90 % && true":           "column 31: a number with a unit needs quotes: write '90%'",
		"traffic.latency_ns.p99 < 200ms":                  "column 29: a number with a unit needs quotes: write '200ms'",
		"'µ' == 'µ' and\n traffic.latency_ns.p99 < 1.5 s": "line 2, column 31: a number with a unit needs quotes: write '1.5s'",
		"links.bytes < 1.5 MB":                            "column 19: sizes are plain numbers of bytes: write 1500000",
		"traffic.delivered = 5":                           "column 19: write == instead of =",
		"traffic.delivered => 5":                          "column 19: write >= instead of =>",
		"traffic.delivered ≥ 5":                           "column 19: write >= instead of ≥",
		"drops.loss == 0 AND true":                        "column 17: write and instead of AND",
		"(drops.loss == 0":                                "column 16: missing closing parenthesis",
		"drops.loss == 0)":                                "column 16: unexpected )",
		"node('a).up":                                     "column 12: missing closing quote",
		"node(a).up":                                      "column 6: unknown name a: names need quotes: write 'a'",
		"delivery_ratio > 0":                              "column 1: unknown name delivery_ratio (did you mean traffic.delivery_ratio, traffic.connected.delivery_ratio, traffic.classes.web.delivery_ratio?)",
		"latency < '5ms'":                                 "column 1: unknown name latency (did you mean traffic.latency_ns, traffic.classes.web.latency_ns?)",
		"traffic.links.bytes > 0":                         "column 9: unknown name traffic.links (did you mean links?)",
	} {
		_, problems := Compile([]Spec{{Form: AtEnd, Expr: text}}, abc)
		require.Len(t, problems, 1, text)
		assert.Equal(t, want, problems[0].Message, text)
	}
	_, problems := Compile([]Spec{{Form: AtEnd, Expr: "traffic.latency_ns.max <= '40 ms' and traffic.latency_ns.max <= '1.5d'"}}, abc)
	assert.Empty(t, problems)
}
