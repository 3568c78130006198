package recovery

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run/tally"
	"meshsim/scenarios/schema"
	"meshsim/verdict/exprsyntax"
)

// doubled returns a condition whose variables each use the one before twice.
func doubled(variables int) string {
	text := "let v0 = traffic.lost; "
	for i := range variables {
		text += fmt.Sprintf("let v%d = v%d + v%[2]d; ", i+1, i)
	}
	return text + fmt.Sprintf("v%d == 0", variables)
}

func TestConditionsOnServiceAreFoundInAnySpelling(t *testing.T) {
	const nested = "let k = 0.5; traffic.availability >= k and (let e = traffic.sent; e - 1) * -1 < 0"
	for text, want := range map[string][]string{
		"not (traffic.availability < 1.0 or traffic.lost > 0)":        {"(traffic.availability >= 1.0)", "(traffic.lost <= 0)"},
		"let a = traffic.availability; a == 1 and traffic.lost == 0":  {"(let a = traffic.availability; a == 1)", "(traffic.lost == 0)"},
		"all(nodes, route(#, 'a').up and trust(#, 'a') != 'blocked')": {`(all(nodes, route(#, "a").up))`, `(all(nodes, trust(#, "a") != "blocked"))`},
		nested: {"(let k = 0.5; traffic.availability >= k)", "((let e = traffic.sent; e - 1) * -1 < 0)"},

		"not (traffic.availability < 1 or traffic.unsent > 0)": {"not (traffic.availability < 1 or traffic.unsent > 0)"},
		"not (traffic.lost > 0 or drops.loop > 0)":             {"not (traffic.lost > 0 or drops.loop > 0)"},
		"not (traffic.availability < 1 and traffic.lost > 0)":  {"not (traffic.availability < 1 and traffic.lost > 0)"},
	} {
		assert.Equal(t, want, Conditions(text))
	}
}

func TestAsksForService(t *testing.T) {
	for _, text := range []string{
		"traffic.availability >= '99%'",
		"0.9 < traffic.flows.web.delivery_ratio",
		"traffic.availability == '100%'",
		"traffic.unsent == 0",
		"traffic.latency_ns.p99 < '1s'",
		"traffic.in_time('1s') * (traffic.availability / traffic.delivery_ratio) >= '90%'",
		"last('2s').traffic.latency_ns.count > 5",
		"(claims.accepted + claims.rejected) / (claims.sent + claims.unsent) >= '95%'",
		"(claims.accepted + claims.rejected) / (claims.received + claims.overdue + claims.unsent) >= '95%'",
		"routing.converged",
		"(claims.accepted + claims.rejected) / (claims.received + claims.overdue + claims.honest_unsent) >= '95%'",
		"claims.sent == 0 or claims.accepted / claims.sent >= 0.9",
		"consent.accepted >= 0.95 * traffic.sent",
		"routing.converged == true",
		"traffic.delivered == traffic.due",
		"traffic.due - traffic.delivered == 0",
		"traffic.unsent < 1",
		"1 - traffic.loss >= 0.9",
		"100 * traffic.availability >= 99",
		"min(traffic.availability, traffic.delivery_ratio) >= 0.9",
		"traffic.availability >= 0.9 ? true : false",
		"0.9 * traffic.due <= traffic.delivered",
		"traffic.availability * 100 == 100",
		"100 - 100 * traffic.availability <= 1",
		"-traffic.availability <= -0.99",
		"traffic.availability + 0.01 >= 1",
		"100 * traffic.delivered / traffic.due >= 99",
		"100 * traffic.delivered >= 99 * traffic.due",
		"traffic.delivered - 0.9 * traffic.due >= 0",
		"(traffic.due - traffic.delivered) / traffic.due <= '1%'",
		"traffic.latency_ns.p95 + '10ms' < '1s'",
		"2 * traffic.latency_ns.p95 < '1s'",
		"not (traffic.availability < 1)",
		"let a = traffic.availability; a == 1",
		"none(nodes, node(#).up and not route(#, 'a').up)",
		"trust('a', 'b') >= 'probing'",
		"traffic.delivered >= 0.9 * traffic.due",
		"all(nodes, node(#).traffic.due == 0 or node(#).traffic.availability > 0.9)",
		"all(nodes, not node(#).up or route(#, 'a').up or route(#, 'b').up)",
		"trust.levels.trusted == len(honest) * (len(honest) - 1)",
		"trust.trusted_ratio == 1",
		"trust.exposed_ratio == 1",
		"claims.decided_ratio >= '95%'",
		"count(adversaries, let a = #; any(honest, trust(#, a) == 'blocked')) / len(adversaries) == 1",
	} {
		assert.True(t, asksForService(text), text)
	}
	for _, text := range []string{
		"traffic.lost == 0",
		"consent.accepted == 0",
		"sessions.opened == 0 or session('a', 'b').up",
		"traffic.delivered <= traffic.due",
		"traffic.delivered != traffic.due",
		"traffic.delivered + traffic.lost == traffic.expected",
		"traffic.due - traffic.delivered <= 5",
		"traffic.delivered / 60 >= 1",
		"traffic.delivered < 1",
		"traffic.unsent < 2",
		"traffic.lost < 1",
		"not (traffic.availability > 0.5)",
		"not (traffic.availability < 1 or traffic.lost > 0)",
		"not (trust('a', 'b') == 'blocked')",
		"1 - traffic.availability > 0.5",
		"let a = traffic.lost; a == 0",
		doubled(60),
		"min(traffic.availability, traffic.loss) >= 0.9",
		"traffic.availability >= 0.9 ? false : true",
		"-100 * traffic.availability >= -99",
		"100 * traffic.availability == 99",
		"0 * traffic.availability >= 0",
		"traffic.availability / -2 > -0.4",
		"traffic.delivered >= traffic.due - 5",
		"2 * traffic.delivered >= 100",
		"traffic.unsent / 10 < 1",
		"traffic.delivered >= 100",
		"traffic.delivered / len(nodes) >= 100",
		"traffic.delivered == 0",
		"traffic.latency_ns.sum < '1s'",
		"traffic.latency_ns.count < 5",
		"traffic.availability < 0.5",
		"0.5 > traffic.availability",
		"traffic.hops.max <= 4",
		"trust.levels.trusted == 1",
		"trust('a', 'b') != 'trusted'",
		"trust('a', 'b') > 'blocked'",
		"trust('a', 'b') >= 'unknown'",
		"claims.rejected / claims.sent == 1",
		"not route('a', 'b').up",
		"none(nodes, route(#, 'a').up)",
		"routing.converged or trust.false_blocked == 0",
		"all(nodes, node(#).up and node(#).traffic.redelivered == 0)",
		"program('a').availability > 0",
		"routing.converged == false",
		"traffic.delivered <= traffic.due * 0.1",
		"(",
	} {
		assert.False(t, asksForService(text), text)
	}
}

func TestConjuncts(t *testing.T) {
	for text, want := range map[string][]string{
		`a == "ö's and" && (b and c) and all(d, # and e > '1s')`: {`a == "ö's and"`, "b", "c", "all(d, # and e > '1s')"},
		"a.and > 1.0 // why\nand not b":                          {"a.and > 1.0", "not b"},
		"((a and (b or c)))":                                     {"a", "(b or c)"},
		"(0 < a < 1)":                                            {"0 < a < 1"},
		"a and b or c":                                           {"a and b or c"},
		"a and b ? c : d":                                        {"a and b ? c : d"},
		"let x = 1; a and x":                                     {"let x = 1; a and x"},
	} {
		assert.Equal(t, want, exprsyntax.Conjuncts(text))
	}
}

func mustLoad(t *testing.T, set ...string) *schema.Scenario {
	files := fstest.MapFS{
		"s.toml": {Data: []byte(`version = 5
duration = "40s"
topology = { kind = "line", nodes = 2 }
traffic = [{ name = "a", rate = "1/s" }, { name = "b", rate = "1/s" }]
expect = [{ name = "x", at_end = "traffic.availability > 0.9" }]`)},
		"short.csv": {Data: []byte("source,target,start,end\nn0,n1,0s,40s\n")},
		"long.csv":  {Data: []byte("source,target,start,end\nn0,n1,0s,40s\nn0,n1,41s,90s\n")},
		"moves.csv": {Data: []byte("time,node,x,y\n0s,n0,0m,0m\n0s,n1,1m,0m\n40s,n1,5m,0m\n")},
	}
	s, err := load.File(files, "s.toml", scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

func TestRoles(t *testing.T) {
	const (
		field, moves = `topology={kind="field",nodes=2,range="9m",area=["9m","9m"]}`, `mobility=[{kind="file",path="moves.csv"}]`
		crash        = `fault=[{name="f",kind="crash",nodes="n0",at="1s",until="2s"}]`
	)
	for _, c := range []struct {
		want role // of the first condition
		why  string
		set  []string
	}{
		{liveness, "", nil},
		{liveness, "", []string{"traffic[1].stop=2s"}},
		{liveness, "", []string{"traffic[1].count=1"}},
		{liveness, "", []string{`traffic=[{interval="30s"}]`}},
		{liveness, "", []string{`action=[{kind="submit",at="1s",node="n0",peer="n1"}]`}},
		{liveness, "", []string{"expect[0].at_end=traffic.lost / traffic.sent <= '1%'"}},
		{liveness, "", []string{"handshake.auto=all", "expect[0].at_end='30s' > trust.converged_at_ns"}},
		{liveness, "", []string{`expect=[{always="routing.converged",while="node('n0').up"}]`}},
		{liveness, "", []string{crash, `expect=[{always="routing.converged",while="not fault('f').active"}]`}},
		{liveness, "", []string{crash, `expect=[{eventually="routing.converged and not fault('f').active"}]`}},
		{liveness, "", []string{`expect=[{eventually="routing.converged and traffic.lost == 0"}]`}},
		{liveness, "", []string{`expect=[{eventually="traffic.delivered >= 9"}]`}},
		{liveness, "", []string{`expect=[{settles="last('2s').traffic.lost == 0"}]`}},
		{liveness, "", []string{`topology={kind="contacts",path="long.csv"}`}},
		{liveness, "", []string{field, moves, "duration=20s"}},

		{safety, "length of the run", []string{"expect[0].at_end=traffic.delivered > 9"}},
		{safety, "limits a total", []string{"expect[0].at_end=traffic.lost == 0"}},
		{safety, "limits a total", []string{"expect[0].at_end=traffic.flows.a.hops.max <= 4"}},
		{safety, "limits a total", []string{"expect[0].at_end=traffic.lost / traffic.sent == 0"}},
		{safety, "limits a total", []string{`expect=[{settles="traffic.redelivered == 0 and routing.converged"}]`}},
		{safety, "limits a total", []string{`expect=[{settles="count(nodes, node(#).traffic.redelivered > 0) == 0"}]`}},
		{safety, "", []string{"handshake.auto=all", `expect=[{eventually="not (trust.false_blocked > 0)"}]`}},
		{safety, "", []string{"handshake.auto=all", crash, `expect=[{within="trust.oscillations < 3",after="f",limit="1s"}]`}},
		{safety, "allows for the faults", []string{crash, `expect=[{settles="routing.converged",after="*",limit="1s"}]`}},
		{safety, "must survive", []string{"handshake.auto=all", `expect=[{stays="trust('n0', 'n1') == 'trusted'",from="9s"}]`}},

		{moment, "", []string{crash, `expect=[{eventually="node('n1').up and fault('f').active"}]`}},
		{moment, "", []string{crash, `expect=[{always="node('n1').up",while="fault('f').active"}]`}},
		{moment, "", []string{`expect=[{eventually="envelope.hops == 1"}]`}},
		{moment, "", []string{"expect[0].at_end=drops.hop_limit > 0"}},

		{unfair, "too rare", []string{`traffic=[{rate="0.01/s"}]`}},
		{unfair, "longer than the run", []string{"expect[0].at_end=last('1h').traffic.loss < 0.1"}},
		{unfair, "while", []string{`expect=[{always="routing.converged",while="control.bytes > 9"}]`}},
		{unfair, "recurring", []string{crash, "fault[0].every=9s", `expect=[{settles="routing.converged",after="f",limit="1s"}]`}},
		{unfair, "contact plan", []string{`topology={kind="contacts",path="short.csv"}`}},
		{unfair, "movement file", []string{field, moves}},
	} {
		p := PlanOf(mustLoad(t, c.set...))
		why := p.Judged()[0].Why
		assert.Equal(t, c.want, p.conditions[0].role, "%v: %s", c.set, why)
		assert.Contains(t, why, c.why, c.set)
	}
}

func TestHarmIsJudgedAfterAllFaultsInAnyForm(t *testing.T) {
	s := mustLoad(t, `expect=[{eventually="all(nodes, node(#).traffic.delivered > 5 and node(#).traffic.redelivered == 0)"}]`)
	p := PlanOf(s)
	assert.Equal(t, []schema.Expect{{AtEnd: "(all(nodes, node(#).traffic.redelivered == 0))"}}, p.Scenario(DuringFaults, s).Expects)
	assert.Equal(t, []schema.Expect{{AtEnd: "(all(nodes, node(#).traffic.delivered > 5))"}}, p.Scenario(AfterFaults, s).Expects)
}

func TestExtraTimeRepeatsAShortFlow(t *testing.T) {
	s := mustLoad(t, "traffic[0].stop=10s")
	after := PlanOf(s).Scenario(AfterFaults, s)
	assert.Equal(t, 50*time.Second, after.Traffic[0].Stop)
	assert.Equal(t, 80*time.Second, after.Duration)
}

func TestPromptPlanWatchesWhatHasSettledForAsLong(t *testing.T) {
	s := mustLoad(t, "fuzz.heal_by=30s", `expect=[{settles="routing.converged",by="25s"}]`)
	plan := PlanOf(s)
	full, prompt := plan.Scenario(AfterFaults, s), plan.Prompt().Scenario(AfterFaults, s)
	assert.Equal(t, 55*time.Second, full.Expects[0].By)
	assert.Equal(t, s.Duration, prompt.Expects[0].By)
	assert.Equal(t, full.Duration-full.Expects[0].By, prompt.Duration-prompt.Expects[0].By)
	assert.Contains(t, tally.DescribeJudged(plan.Judged(), 1)[0], "from 40s until between 60s and 75s")
}

func TestPromptPlanShortensOnlyTheWaitForRoutes(t *testing.T) {
	for text, isShorter := range map[string]bool{
		"all(nodes, route(#, 'n0').up)":                              true,
		"last('6s').traffic.in_time('2s') >= 0.9":                    false,
		"routing.converged and last('6s').traffic.availability == 1": false,
	} {
		plan := PlanOf(mustLoad(t, "fuzz.heal_by=30s", `expect=[{settles="`+text+`",by="25s"}]`))
		assert.Equal(t, isShorter, plan.Prompt().extra < plan.extra, text)
	}
}

func TestStages(t *testing.T) {
	const second, window = time.Second, "last('15s').traffic.loss < 0.1"
	s := mustLoad(t, "traffic[0].stop=38s",
		`fault=[{kind="crash",nodes="n0",at="1s",until="40s"}]`,
		`expect=[{name="x",always="traffic.redelivered == 0 and `+window+`"}, {name="y",eventually="routing.converged",by="5s"}]`)
	original, p := s.TOML(), PlanOf(s)
	generated := s.Clone()
	generated.Faults = append(generated.Faults, s.Faults[0])

	assert.Equal(t, []schema.Expect{{Name: "x", Always: "traffic.redelivered == 0"}}, p.Scenario(DuringFaults, generated).Expects)
	after := p.Scenario(AfterFaults, generated)
	assert.Equal(t, []schema.Expect{{Name: "x", Stays: window, From: 55 * second}, {Name: "y", AtEnd: "routing.converged"}}, after.Expects)
	assert.Equal(t, 40*second, after.Measure.Warmup)
	assert.Equal(t, 70*second, after.Duration)
	assert.Equal(t, 68*second, after.Traffic[0].Stop)
	assert.Equal(t, 70*second, after.Faults[0].Until, "the scenario's own fault")
	assert.Equal(t, 40*second, after.Faults[1].Until, "a generated fault")
	assert.Equal(t, original, p.Scenario(WithoutFaults, generated).TOML())
}

func TestLateCountMovesWithTheEnd(t *testing.T) {
	for count, stop := range map[string]time.Duration{"36": 55 * time.Second, "1000000000000": 60 * time.Second} {
		s := mustLoad(t, "traffic[0].count="+count)
		p := PlanOf(s)
		assert.Equal(t, s.Traffic, p.Scenario(DuringFaults, s).Traffic)
		after := p.Scenario(AfterFaults, s)
		assert.Equal(t, 60*time.Second, after.Duration)
		assert.Equal(t, stop, after.Traffic[0].Stop)
		assert.Zero(t, after.Traffic[0].Count)
	}
}

func TestOnlyTrafficWithoutEndsStaysAsWritten(t *testing.T) {
	for change, isProlonged := range map[string]bool{
		`fault=[{kind="crash",nodes="n1",at="11s"}]`:                    false,
		`fault=[{kind="crash",nodes="n0",at="11s"}]`:                    false,
		`adversary=[{behaviour="lie",nodes="n1",at="11s"}]`:             false,
		`fault=[{kind="crash",nodes="n2",at="11s"}]`:                    true,
		`fault=[{kind="crash",nodes="n1",at="11s",until="12s"}]`:        true,
		`adversary=[{behaviour="lie",nodes="n1",at="9s"}]`:              true,
		`adversary=[{behaviour="lie",nodes="n2",at="11s"}]`:             true,
		`adversary=[{behaviour="lie",nodes="n1",at="11s",until="12s"}]`: true,
		`adversary=[{behaviour="blackhole",nodes="n1",at="11s"}]`:       true,
	} {
		s := mustLoad(t, "topology.nodes=3", "handshake.auto=all", `knowledge.facts=[{id="f",known_by="*"}]`,
			`traffic=[{from="n0",to="n1",rate="1/s",stop="10s"},{kind="facts",to="each",interval="5s"}]`, change)
		wantStop, wantEnd := 10*time.Second, 60*time.Second // no time is added for traffic that stays away
		if isProlonged {
			wantStop, wantEnd = 50*time.Second, 80*time.Second
		}
		after := PlanOf(s).Scenario(AfterFaults, s)
		assert.Equal(t, wantStop, after.Traffic[0].Stop, change)
		assert.Equal(t, wantEnd, after.Duration, change)
	}
}

func TestExtraTimeOutlastsDeadlines(t *testing.T) {
	for _, text := range []string{"traffic.in_time('25s') > 0.9", "traffic.late == 0"} {
		assert.Equal(t, 50*time.Second, PlanOf(mustLoad(t, "traffic[0].deadline=25s", "expect[0].at_end="+text)).extra, text)
	}
}

func TestProgramIsTheReasonInAnyOrder(t *testing.T) {
	for _, text := range []string{"program('a').got >= traffic.delivered", "traffic.delivered <= program('a').got"} {
		why, _ := whySafety(&schema.Scenario{}, &schema.Expect{AtEnd: text}, text)
		assert.Contains(t, why, "program's report", text)
	}
}

func TestPostponedZeroLossPointsToTheCounter(t *testing.T) {
	for text, hasHint := range map[string]bool{"traffic.loss == 0": true, "traffic.flows.a.loss <= '0%'": true, "traffic.loss < 0.1": false} {
		line := tally.DescribeJudged(PlanOf(mustLoad(t, "expect[0].at_end="+text)).Judged(), 1)[0]
		assert.Equal(t, hasHint, strings.Contains(line, "traffic.lost == 0"), line)
	}
}

func TestExtraTimeHoldsTwoIntervalsAndTheTimeToSettle(t *testing.T) {
	assert.Equal(t, 42*time.Second, PlanOf(mustLoad(t, `traffic=[{interval="15s",stop="28s"}]`)).extra)
	s := mustLoad(t, `expect=[{settles="routing.converged",by="30s"}]`)
	after := PlanOf(s).Scenario(AfterFaults, s)
	assert.Equal(t, 54*time.Second, after.Expects[0].By, "30 s after heal_by")
	assert.Equal(t, 74*time.Second, after.Duration)
}
