package verdicts

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/mesh"
	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

func loadAs(t *testing.T, name, text string, set ...string) *schema.Scenario {
	s, err := load.Bytes([]byte(text), name, scenarios.WithSet(set...))
	require.NoError(t, err)
	return s
}

// refusalOf returns why a scenario doesn't run, or "".
func refusalOf(s *schema.Scenario) string {
	if _, err := run.Run(s, scenarios.Options{}); err != nil {
		return err.Error()
	}
	return ""
}

func verdictsOfRun(t *testing.T, s *schema.Scenario) (verdicts []string) {
	r, err := run.Run(s, scenarios.Options{})
	require.NoError(t, err)
	for _, x := range r.Expectations {
		verdicts = append(verdicts, x.Verdict)
	}
	return verdicts
}

const idealFailover = `duration = "30s"
topology = { kind = "ring", nodes = 4 }
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "50ms" }]
fault = [{ name = "crash", kind = "crash", nodes = "n1", at = "10s" }, { kind = "crash", nodes = "n3", at = "5s", until = "6s" }]
expect = [
  { settles = "route('n0', 'n2').up", after = "crash", limit = "1ms" },
  { at_end = "traffic.outage_ns <= '200ms'" },
  { at_end = "traffic.sent > 0" },
]`

func TestATimedRecoveryNeedsAStrategy(t *testing.T) {
	const refusal = "routing.strategy: is missing"
	for check, isRefused := range map[string]bool{
		`{ settles = "route('n0', 'n2').up", after = "crash", limit = "1ms" }`:               true,
		`{ within = "last('1s').traffic.availability >= '90%'", after = "*", limit = "5s" }`: true,
		`{ at_end = "traffic.outage_ns <= '1s'" }`:                                           true,
		`{ within = "routing.converged", after = "crash", limit = "1ms" }`:                   true,
		`{ settles = "routing.reachability > 0.4", by = "20s" }`:                             true,
		`{ stays = "route('n0', 'n2').up", from = "20s" }`:                                   true,
		`{ at_end = "routing.convergence_ns < '1ms'" }`:                                      true,
		`{ eventually = "routing.converged", by = "1s" }`:                                    false,
		`{ within = "node('n3').up", after = "f2", limit = "1s" }`:                           false,
		`{ at_end = "traffic.availability >= '90%'" }`:                                       false,
	} {
		_, err := run.Validate(loadAs(t, "x.toml", idealFailover, "expect=["+check+"]"))
		if isRefused {
			assert.ErrorContains(t, err, refusal, check)
		} else {
			assert.NoError(t, err, check)
		}
	}

	omitted := loadAs(t, "x.toml", idealFailover)
	assert.Regexp(t, `"link_state".*"shortest_path"`, refusalOf(omitted))
	copied, err := load.With(omitted, scenarios.WithSeed(2))
	require.NoError(t, err)
	assert.Contains(t, refusalOf(copied), refusal)
	_, err = (&campaign.Campaign{Scenario: (*scenarios.Scenario)(omitted), Runs: 1}).Run()
	assert.ErrorContains(t, err, refusal)

	omitted.Routing.Strategy = "shortest_path"
	assert.Equal(t, []string{"passed", "passed", "passed"}, verdictsOfRun(t, omitted))
	learning := loadAs(t, "x.toml", idealFailover, "routing.strategy=link_state")
	assert.Equal(t, []string{"failed", "failed", "passed"}, verdictsOfRun(t, learning))
}

func TestARecordWithoutAStrategyTimesNoRecovery(t *testing.T) {
	assert.Equal(t, []string{"vacuous", "vacuous", "passed"}, verdictsOfRun(t, loadAs(t, "x.kept.toml", idealFailover)))

	text := loadAs(t, "x.toml", idealFailover, "routing.strategy=shortest_path").TOML()
	assert.Equal(t, []string{"passed", "passed", "passed"}, verdictsOfRun(t, loadAs(t, "x.kept.toml", string(text))))
}

// Failure files, traces and kept tests store that text, so it must keep the strategy wherever a check needs it.
func TestTheStoredTextKeepsAStrategyThatTimesARecovery(t *testing.T) {
	for _, check := range []string{
		`{ settles = "routing.converged", by = "20s" }`,
		`{ stays = "route('n0', 'n2').up", from = "20s" }`,
		`{ at_end = "routing.convergence_ns < '1s'" }`,
	} {
		text := loadAs(t, "x.toml", idealFailover, "routing.strategy=shortest_path", "expect=["+check+"]").TOML()
		assert.Equal(t, []string{"passed"}, verdictsOfRun(t, loadAs(t, "x.kept.toml", string(text))), check)
	}
}

const visibleCut = `duration = "30s"
topology = { kind = "ring", nodes = 4 }
routing = { strategy = "link_state", metric = "etx" }
traffic = [{ from = "n0", to = "n1", arrivals = "periodic", interval = "100ms", start = "5s" }]
fault = [{ kind = "link_set", links = ["n0-n1"], set = { loss = "100%" }, at = "10s" }]
expect = [{ at_end = "traffic.outage_ns <= '1s'" }]`

func TestTotalLossUnderETXTimesNoFailover(t *testing.T) {
	assert.Contains(t, refusalOf(loadAs(t, "x.toml", visibleCut)), "ETX sees that at once")
	assert.Equal(t, []string{"vacuous"}, verdictsOfRun(t, loadAs(t, "x.kept.toml", visibleCut)))
	for _, name := range []string{"scenario:fault[0].set:instant_reroute", "scenario:fault[0].set"} {
		for _, file := range []string{"x.toml", "x.kept.toml"} {
			s := loadAs(t, file, visibleCut, "allow_warnings=['"+name+"']")
			assert.Equal(t, []string{"passed"}, verdictsOfRun(t, s), "%s in %s", name, file)
		}
	}
}

func TestGeneratedLossRunsUnderETX(t *testing.T) {
	s := loadAs(t, "x.toml", visibleCut, "fault=[]", `expect=[{at_end="traffic.sent > 0"}]`)
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Runs: 4, Faults: true, FaultKinds: []string{"loss", "oneway_link"}}).Run()
	require.NoError(t, err)
	assert.Empty(t, r.Signatures)
}

// forgetfulCounter keeps its count only in memory, so a real crash resets it.
type forgetfulCounter struct{ count float64 }

func (*forgetfulCounter) Types() []string { return nil }

func (*forgetfulCounter) Take(*mesh.Context, *mesh.Envelope, sim.NodeID) trace.Reason {
	return trace.NoReason
}

func (p *forgetfulCounter) Tell(c *mesh.Context, in *mesh.Input) {
	if in.Kind == mesh.Timer {
		p.count++
	}
	c.Report("count", p.count)
	c.Wake(time.Second, 0)
}

func TestARestartOfGoCodeNeedsLose(t *testing.T) {
	const refusal = `fault[0].lose: is missing, but the Go code of n1 restarts; write "state"`
	code := scenarios.Options{NewProtocols: func(env world.NodeEnv) ([]mesh.Protocol, error) {
		if env.Self == 0 {
			return nil, nil
		}
		return []mesh.Protocol{&forgetfulCounter{}}, nil
	}}
	with := func(kind schema.FaultKind, until time.Duration) *schema.Scenario {
		s := &schema.Scenario{
			Duration: 30 * time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}},
			Faults:  []schema.Fault{{Kind: kind, At: 20 * time.Second, Until: until}},
			Expects: []schema.Expect{{AtEnd: "program('n1').count >= 25"}},
		}
		return assemble.WithNodes(s, code)
	}
	const restart = 22 * time.Second
	n1 := schema.NodeList{"n1"}

	omitted := with(schema.NodeCrash{Nodes: n1}, restart)
	assert.Contains(t, refusalOf(omitted), refusal)
	assert.Contains(t, refusalOf(with(schema.Churn{Nodes: n1, MeanUp: time.Millisecond, MeanDown: time.Second}, restart)), refusal)
	_, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(omitted), Runs: 1}).Run()
	assert.ErrorContains(t, err, refusal)

	assert.Empty(t, refusalOf(with(schema.NodeCrash{Nodes: n1}, 0)), "it never restarts")
	assert.Empty(t, refusalOf(with(schema.NodeCrash{Nodes: schema.NodeList{"n0"}}, restart)), "n0 is built in")
	assert.Empty(t, refusalOf(assemble.WithNodes(loadAs(t, "x.fail.toml", string(omitted.TOML()), "expect=[]"), code)), "a record opens")

	for lose, want := range map[string]string{"nothing": "passed", "state": "failed"} {
		s, err := load.With(with(schema.NodeCrash{Nodes: n1, Lose: lose}, restart), scenarios.WithSeed(2))
		require.NoError(t, err)
		assert.Equal(t, []string{want}, verdictsOfRun(t, s), lose)
	}

	generated := with(schema.NodeCrash{Nodes: n1}, 0)
	generated.Faults, generated.Expects = nil, []schema.Expect{{AtEnd: "program('n1').count >= 0"}}
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(generated), Runs: 3, Faults: true, FaultKinds: []string{"crash_keep_state"}}).Run()
	require.NoError(t, err)
	assert.Empty(t, r.Signatures)
}

func TestLiteralsWithTwoReadingsAreRefused(t *testing.T) {
	for name, edit := range map[string]func(*schema.Scenario){
		"scenario:link.loss:almost_zero": func(s *schema.Scenario) { s.Link.Loss = 30 },
		"scenario:link.burst_loss:no_bad_state": func(s *schema.Scenario) {
			s.Link.BurstLoss = schema.BurstLoss{P: sim.Percent(20), R: sim.Percent(20)}
		},
		"scenario:action[0].clarity:zero_clarity": func(s *schema.Scenario) {
			s.Actions = []schema.Action{{Node: "n1", Kind: schema.SetHuman{Affect: "calm"}}}
		},
	} {
		s := &schema.Scenario{Duration: time.Second, Topology: schema.Topology{Kind: schema.Line{Nodes: 2}}}
		edit(s)
		assert.Contains(t, refusalOf(s), name)
		s.AllowWarnings = []string{name}
		assert.Empty(t, refusalOf(s), name)
	}
}
