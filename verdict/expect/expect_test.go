package expect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/clock"
)

const s = clock.Time(clock.Second)

func TestForms(t *testing.T) {
	for _, c := range []struct {
		name   string
		spec   Spec
		script string
		want   Result // Verdict, Evaluations, Value, AtNS
		nodes  []string
	}{
		{"always holds", Spec{Form: Always, Expr: "drops.loss < 3"},
			"1s loss 1\n 2s loss 2\n 3s over",
			Result{Verdict: Passed, Evaluations: 3, Value: "drops.loss = 2", AtNS: 3e9}, nil},
		{"always fails once, at its first failure", Spec{Form: Always, Expr: "drops.loss < 2"},
			"1s loss 1\n 2s loss 2\n 3s loss 3\n 4s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "drops.loss = 2", AtNS: 2e9}, nil},
		{"always at envelope events", Spec{Form: Always, Expr: "envelope.hops <= routing.max_hops"},
			"1s PING a>b hops 8\n 2s PING c>b hops 9\n 3s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "envelope.hops = 9, routing.max_hops = 8", AtNS: 2e9}, []string{"c", "b"}},
		{"several envelope events at one instant", Spec{Form: Always, Expr: "envelope.hops < 9"},
			"1s PING a>b hops 8, PING a>b hops 9, PING a>b hops 1\n 3s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "envelope.hops = 9", AtNS: 1e9}, []string{"a", "b"}},
		{"always without an envelope", Spec{Form: Always, Expr: "envelope.hops <= 8"},
			"1s loss 1\n 3s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a sent envelope has no latency", Spec{Form: Always, Expr: "envelope.latency < '30ms'"},
			"1s PING a>b hops 1\n 3s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a delivered one has", Spec{Form: Always, Expr: "envelope.latency < '30ms'"},
			"1s PING a>b hops 1, PING a>b hops 1 took 20ms\n 2s PING a>b hops 2 took 30ms\n 3s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "envelope.latency = 30ms", AtNS: 2e9}, []string{"b", "a"}},
		{"while off", Spec{Form: Always, While: "fault('split').active", Expr: "drops.loss == 0"},
			"1s loss 1\n 3s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 3e9}, nil},
		{"while on", Spec{Form: Always, While: "fault('split').active", Expr: "drops.loss == 0"},
			"1s begin split, created 1\n 2s end split\n 3s loss 1\n 4s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "drops.loss = 0", AtNS: 4e9}, nil},
		{"while narrows envelopes", Spec{Form: Always, While: "envelope.type == 'PING'", Expr: "envelope.hops < 2"},
			"1s DATA a>b hops 5\n 2s PING a>b hops 1 took 1ms\n 4s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "envelope.hops = 1", AtNS: 4e9}, nil},
		{"always over zero waits", Spec{Form: Always, Expr: "traffic.delivery_ratio >= 0.5"},
			"1s nothing\n 2s delivered 1, expected 1\n 3s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "traffic.delivery_ratio = 1", AtNS: 3e9}, nil},

		{"always, the end is one of its instants", Spec{Form: Always, Expr: "drops.loss < 3"},
			"1s loss 1\n 3s loss 2\n 3s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "drops.loss = 2", AtNS: 3e9}, nil},
		{"metrics as of the event", Spec{Form: Always, Expr: "envelope.hops == traffic.expected"},
			"1s expected 1, PING a>b hops 1, expected 2, PING a>b hops 2, expected 3, PING a>b hops 4\n 3s over",
			Result{Verdict: Failed, Evaluations: 3, Value: "envelope.hops = 4, traffic.expected = 3", AtNS: 1e9}, []string{"a", "b"}},
		{"while reads a latency", Spec{Form: Always, While: "envelope.latency >= '0s'", Expr: "envelope.hops < 9"},
			"1s PING a>b hops 10\n 2s PING a>b hops 1 took 11ms\n 3s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "envelope.hops = 1", AtNS: 3e9}, nil},

		{"eventually", Spec{Form: Eventually, Expr: "drops.loss >= 2"},
			"1s loss 1\n 2s loss 2\n 3s loss 0\n 4s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "drops.loss = 2", AtNS: 2e9}, nil},
		{"eventually at its last instant", Spec{Form: Eventually, Expr: "drops.loss >= 2", By: 2 * s},
			"1s loss 1\n 2s loss 2\n 4s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "drops.loss = 2", AtNS: 2e9}, nil},
		{"eventually too late", Spec{Form: Eventually, Expr: "drops.loss >= 2", By: 2*s - 1},
			"1s loss 1\n 2s loss 2\n 4s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "drops.loss = 1", AtNS: 2e9 - 1}, nil},
		{"eventually, never", Spec{Form: Eventually, Expr: "drops.loss >= 2"},
			"1s loss 1\n 4s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "drops.loss = 1", AtNS: 4e9}, nil},
		{"eventually, run over before by", Spec{Form: Eventually, Expr: "drops.loss >= 2", By: 9 * s},
			"1s loss 1\n 4s over",
			Result{Verdict: Vacuous, Evaluations: 2, Value: "drops.loss = 1", AtNS: 4e9}, nil},
		{"eventually over zero", Spec{Form: Eventually, Expr: "traffic.latency_ns.max < '1h'"},
			"1s loss 1\n 4s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 4e9}, nil},
		{"eventually an envelope", Spec{Form: Eventually, Expr: "envelope.destination == '*' && envelope.origin == 'c'"},
			"1s PING a>* hops 0\n 2s PING c>* hops 0\n 4s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "envelope.destination = '*', envelope.origin = 'c'", AtNS: 2e9}, nil},
		{"eventually an envelope, late", Spec{Form: Eventually, Expr: "envelope.origin == 'c'", By: s},
			"1s PING a>* hops 0\n 2s PING c>* hops 0\n 4s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "envelope.origin = 'a'", AtNS: 1e9}, []string{"a"}},

		{"stays", Spec{Form: Stays, Expr: "drops.loss == 2", From: 2 * s},
			"1s loss 1\n 2s loss 2\n 3s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "drops.loss = 2", AtNS: 3e9}, nil},
		{"stays: the state before counts at from", Spec{Form: Stays, Expr: "drops.loss == 2", From: 2*s - 1},
			"1s loss 1\n 2s loss 2\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "drops.loss = 1", AtNS: 2e9 - 1}, nil},
		{"stays: and counts as good", Spec{Form: Stays, Expr: "drops.loss == 1", From: 2*s - 1},
			"1s loss 1\n 2s nothing\n 3s over",
			Result{Verdict: Passed, Evaluations: 3, Value: "drops.loss = 1", AtNS: 3e9}, nil},
		{"stays: broken later", Spec{Form: Stays, Expr: "node('b').up && node('c').up", From: 2 * s},
			"2s nothing\n 3s down b\n 4s up b\n 5s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "node('b').up = false", AtNS: 3e9}, []string{"b"}},
		{"stays: at the end, without any instant", Spec{Form: Stays, Expr: "node('b').up", From: 2 * s},
			"1s down b\n 5s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "node('b').up = false", AtNS: 2e9}, []string{"b"}},
		{"stays: from after the end", Spec{Form: Stays, Expr: "node('b').up", From: 9 * s},
			"1s nothing\n 5s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 5e9}, nil},
		{"stays: an error before from is past", Spec{Form: Stays, Expr: "node(nodes[int(drops.loss)]).up", From: 2 * s},
			"1s loss 7\n 2s loss 2\n 3s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "drops.loss = 2, node('c').up = true", AtNS: 3e9}, nil},
		{"stays: an error that still holds at from", Spec{Form: Stays, Expr: "node(nodes[int(drops.loss)]).up", From: 2*s - 1},
			"1s loss 7\n 2s loss 2\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "column 11: index out of range: 7 (array length is 3)", AtNS: 2e9 - 1}, nil},
		{"stays: over zero", Spec{Form: Stays, Expr: "traffic.classes.web.delivery_ratio > 0.5"},
			"1s delivered 1, expected 1\n 5s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 5e9}, nil},

		{"within", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: time.Second},
			"1s begin split, down a>b\n 2s end split\n 3s up a>b\n 9s over",
			Result{Verdict: Passed, Evaluations: 2, Value: "route('a', 'b').up = true", AtNS: 3e9,
				Coverage: &Coverage{Faults: []string{"split"}, HitBy: []string{"split"}, IsNamed: true, Vouches: []string{"split"}}}, nil},
		{"within: too late", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: time.Second - 1},
			"1s begin split, down a>b\n 2s end split\n 3s up a>b\n 9s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "route('a', 'b').up = false", AtNS: 3e9 - 1}, []string{"a", "b"}},
		{"within: before the end does not count", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: time.Second},
			"1s begin split\n 2s end split, down a>b\n 9s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "route('a', 'b').up = false", AtNS: 3e9}, []string{"a", "b"}},
		{"within: the fault never ended", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: time.Second},
			"1s begin split\n 9s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 9e9}, nil},
		{"within: the run ended first", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: time.Second + 1},
			"1s begin split, down a>b\n 2s end split\n 3s over",
			Result{Verdict: Vacuous, Evaluations: 2, Value: "route('a', 'b').up = false", AtNS: 3e9}, nil},
		{"within: the run ended with it", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: time.Second},
			"1s begin split, down a>b\n 2s end split\n 3s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "route('a', 'b').up = false", AtNS: 3e9}, []string{"a", "b"}},

		{"within: another fault's end", Spec{Form: Within, Expr: "true", After: "split", Limit: time.Second},
			"1s begin split, begin other\n 2s end other\n 9s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 9e9}, nil},
		{"within: the first end counts", Spec{Form: Within, Expr: "route('a', 'b').up", After: "split", Limit: 2 * time.Second},
			"1s down a>b\n 2s end split\n 3s end split\n 5s up a>b\n 9s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "route('a', 'b').up = false", AtNS: 4e9}, []string{"a", "b"}},

		{"at_end", Spec{Form: AtEnd, Expr: "traffic.delivery_ratio >= '50%'"},
			"1s expected 2, delivered 1\n 3s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "traffic.delivery_ratio = 0.5", AtNS: 3e9}, nil},
		{"at_end fails", Spec{Form: AtEnd, Expr: "traffic.latency_ns.max < '40ms'"},
			"1s expected 2, delivered 1, max 40ms\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "traffic.latency_ns.max = 40ms", AtNS: 3e9}, nil},
		{"at_end over zero", Spec{Form: AtEnd, Expr: "drops.loss == 0 && traffic.delivery_ratio == 0"},
			"1s loss 0\n 3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a quotient over zero, denied", Spec{Form: AtEnd, Expr: "!(drops.loss / traffic.expected > 0.1)"},
			"3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a quotient over zero that is no number", Spec{Form: AtEnd, Expr: "copies.delivered / copies.created != 1"},
			"3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a quotient over zero that would fail", Spec{Form: AtEnd, Expr: "drops.loss / traffic.expected < 0.5"},
			"1s loss 1\n 3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"over a difference that is zero", Spec{Form: AtEnd, Expr: "drops.loss / (traffic.expected - 4) > 1"},
			"1s loss 1, expected 4\n 3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"over a key that is zero", Spec{Form: AtEnd, Expr: "1 / idle.share > 1"},
			"3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a remainder over zero", Spec{Form: AtEnd, Expr: "7 % int(traffic.expected) == 0"},
			"3s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 3e9}, nil},
		{"an error that a quotient over zero leads to", Spec{Form: AtEnd, Expr: "node(nodes[9 + int(1 / traffic.expected)]).up"},
			"3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"over zero for one node", Spec{Form: AtEnd, Expr: "all(nodes, 1 / indexOf('abc', #) < 2)"},
			"3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"over zero in while", Spec{Form: Always, While: "!(drops.loss / traffic.expected > 0.1)", Expr: "true"},
			"1s nothing\n 3s over",
			Result{Verdict: Vacuous, Unexercised: true, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a branch not taken divides by nothing", Spec{Form: AtEnd, Expr: "traffic.expected == 0 or drops.loss / traffic.expected < 0.5"},
			"3s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "traffic.expected = 0", AtNS: 3e9}, nil},
		{"in either order", Spec{Form: AtEnd, Expr: "drops.loss / traffic.expected < 0.5 or traffic.expected == 0"},
			"3s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "drops.loss = 0, traffic.expected = 0", AtNS: 3e9}, nil},
		{"a quotient over zero at the end is vacuous, and shows the final values", Spec{Form: Always, Expr: "drops.loss / traffic.expected < 0.5"},
			"1s loss 1\n 2s expected 4\n 3s loss 7, expected 0\n 4s over",
			Result{Verdict: Vacuous, Evaluations: 1, Value: "drops.loss = 7, traffic.expected = 0", AtNS: 4e9}, nil},
		{"hops over zero", Spec{Form: AtEnd, Expr: "traffic.hops.mean < 3"},
			"1s expected 4\n 3s over",
			Result{Verdict: Vacuous, Value: "never evaluated", AtNS: 3e9}, nil},
		{"a class", Spec{Form: AtEnd, Expr: "traffic.classes['web'].delivery_ratio == 0.25"},
			"1s web 4 1\n 3s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "traffic.classes.web.delivery_ratio = 0.25", AtNS: 3e9}, nil},
		{"an error fails", Spec{Form: AtEnd, Expr: "node(nodes[7]).up"},
			"3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "column 11: index out of range: 7 (array length is 3)", AtNS: 3e9}, nil},
		{"an error fails eventually too", Spec{Form: Eventually, Expr: "node(nodes[0] + 'x').up"},
			"1s nothing\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "column 22: no node 'ax'", AtNS: 1e9}, nil},
		{"an error in while", Spec{Form: Always, While: "node(nodes[7]).up", Expr: "true"},
			"3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "column 11: index out of range: 7 (array length is 3)", AtNS: 3e9}, nil},
		{"all", Spec{Form: Always, Expr: "all(nodes, node(#).up)"},
			"1s nothing\n 2s down b\n 3s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "node('b').up = false", AtNS: 2e9}, []string{"b"}},
		{"all honest", Spec{Form: AtEnd, Expr: "all(honest, # == 'a' or route('a', #).up)"},
			"1s down a>c\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "route('a', 'c').up = false", AtNS: 3e9}, []string{"a", "c"}},
		{"session", Spec{Form: Always, Expr: "session('a', 'b').up or not session('b', 'a').up"},
			"1s nothing\n 2s down a~b\n 3s over",
			Result{Verdict: Failed, Evaluations: 2, Value: "session('a', 'b').up = false, session('b', 'a').up = true", AtNS: 2e9}, []string{"a", "b"}},
		{"trust", Spec{Form: AtEnd, Expr: "trust('a', 'b') == 'probing' and trust.levels.probing == 0 and all(nodes, # == 'b' or trust(#, 'b') == 'probing')"},
			"1s probing a>b\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "trust('a', 'b') = 'probing', trust.levels.probing = 0, trust('c', 'b') = 'unknown'", AtNS: 3e9}, []string{"a", "b", "c"}},
		{"claim", Spec{Form: AtEnd, Expr: "claim('c1', 'a') == 'accepted' and claim('c2', 'a') == '' and all(nodes, claim('c1', #) in ['accepted', 'dropped'])"},
			"1s accepted c1 a\n 3s over",
			Result{Verdict: Failed, Evaluations: 1, Value: "claim('c1', 'a') = 'accepted', claim('c2', 'a') = '', claim('c1', 'b') = ''", AtNS: 3e9}, []string{"a", "b"}},
		{"any", Spec{Form: AtEnd, Expr: "any(nodes, not node(#).up)"},
			"1s down c\n 3s over",
			Result{Verdict: Passed, Evaluations: 1, Value: "node('c').up = false", AtNS: 3e9}, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			set, problems := Compile([]Spec{c.spec}, abc)
			require.Empty(t, problems)
			var failures []Failure
			set.OnFailure = func(f Failure) { f.Reads = nil; failures = append(failures, f) }
			play(t, set, newScripted(), c.script)

			c.want.Name, c.want.Form, c.want.Expr = c.spec.Expr, c.spec.Form, c.spec.Expr
			assert.Equal(t, []Result{c.want}, withoutNotes(set))
			assert.Equal(t, c.want.Verdict == Failed, set.Failed())
			if c.want.Verdict == Failed {
				assert.Equal(t, []Failure{{Result: c.want, At: clock.Time(c.want.AtNS), Nodes: c.nodes}}, failures)
			} else {
				assert.Empty(t, failures)
			}
		})
	}
}

// Expressions that are true at the end of a run with this state.
func TestExpressions(t *testing.T) {
	for _, text := range []string{
		"drops.loss == 3 && drops.mtu == 0",
		"drops.loss / traffic.expected == 0.75",
		"drops.loss / traffic.expected >= '75%' and 7 / 2 == 3.5",
		"6 / (drops.loss / traffic.expected) == 8 and -(6 / drops.loss) + 2 == 0 and nodes[int(drops.loss) % 3] == 'a'",
		"int(drops.loss) % 2 == 1 and 7 % topology.nodes == 1",
		"all(nodes, let n = #; n == 'b' or node(n).up)",
		"traffic.latency_ns.max == '40ms' && '40ms' == traffic.latency_ns.max",
		"traffic.latency_ns.max == 40000000",
		"traffic.latency_ns.max - link.latency <= '20ms'",
		"traffic.latency_ns.max == '20ms' * 2",
		"traffic.latency_ns.max != '39.999999ms'",
		"max(traffic.latency_ns.max, 3) <= '41ms'",
		"traffic.delivery_ratio == '50%'",
		"link.loss == '1%' and link.loss == 0.01",
		"link.latency == '20ms'",
		"duration == '1m' and duration > traffic.latency_ns.max",
		"seed == 9007199254740991.0",
		"routing.strategy == 'flood' && routing['max_hops'] == 8",
		"routing.strategy != '40ms'",
		"topology.nodes == len(nodes) and topology.nodes < 4",
		"traffic[0].size == 200 && traffic[0].name == 't1' && traffic.expected == 4",
		"let share = drops.loss / 4; share > '70%'",
		"traffic.expected in [4, 5]",
		"count(nodes, node(#).up) == 2 and not node('b').up",
		"none(nodes, # + '!' == 'd!')",
		"traffic.expected % 3 == 1 and bitand(traffic.expected + 1, 1) == 1 and traffic.latency_ns.max % '15ms' == '10ms'",
		"bitor(drops.loss, 4) == 7 and bitxor(drops.loss, 1) == 2 and bitnand(drops.loss, 1) == 2 and bitnot(drops.loss) == -4",
		"bitshl(drops.loss, 40) == 3 * 2 ** 40 and bitshr(-8, 1) == -4 and bitushr(-1, 60) == 15",
		"2000000000 * 2000000000 * 2000000000 > 0 and sum([2000000000, 2000000000]) == 4e9 and int(5e9 + 0.5) == 5e9 and int(-1.5) == -1",
		"'blocked' < trust('a', 'b') and trust('a', 'b') < 'probing' and not (trust('a', 'b') >= 'trusted') and 'a' < 'b'",
		"sort(['trusted', 'unknown', 'blocked', 'probing']) == ['blocked', 'unknown', 'probing', 'trusted']",
		"sortBy(nodes, indexOf('cab', #), 'desc') == ['b', 'a', 'c'] and sort([2, 3, 1], 'desc')[0] == 3",
		"find(nodes, not node(#).up) == 'b' and findIndex(nodes, # > 'a') == 1 and findLast(nodes, # < 'c') == 'b' and findLastIndex(nodes, true) == 2",
		"(find(nodes, false) ?? 'x') == 'x' and reduce(1..4, #acc * #) == 24 and reduce(nodes, #acc + #index, 10) == 13",
		"nodes[1:] == ['b', 'c'] and nodes[:len(nodes) - 2] == ['a'] and take(nodes, 1 + 1) == ['a', 'b'] and get(nodes, 3 - 1) == 'c'",
		"{x: 1, 'y': [2]}.y[0] == 2 and 'x' in {x: 1} and fromJSON('{}')?.a?.b == nil and 'b' in split('a,b', ',') and 3 not in 1..2",
		"'abc' matches '^a' and 'abc' contains 'b' and 'abc' startsWith 'a' and 'abc' endsWith 'c' and repeat('a', 1 + 1) == 'aa'",
		"one(nodes, not node(#).up) and sum(nodes, len(#)) == 3 and count([true, false]) == 1 and abs(-2) == 2 and mean(map(nodes, #index)) == 1",
		"if drops.loss > 2 { true } else { false }",
		"traffic?.expected == 4",
		"fault('split').active ? true : false",
		"nodes[0] == 'a' && node(nodes[2]).up",
	} {
		t.Run(text, func(t *testing.T) {
			set, problems := Compile([]Spec{{Form: AtEnd, Expr: text}}, abc)
			require.Empty(t, problems)
			play(t, set, newScripted(), "1s expected 4, delivered 2, max 40ms, loss 3, down b, begin split\n2s over")
			assert.Equal(t, Passed, set.Results()[0].Verdict, set.Results()[0].Value)
		})
	}
}
