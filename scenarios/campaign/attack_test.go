package campaign

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/fuzz/oracle"
	"meshsim/scenarios"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/tests/scenariotest"
	"meshsim/tests/testsize"
)

const village = `version = 5
name = "village"
duration = "8s"
topology = { kind = "full", nodes = 6 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "facts", to = "each", arrivals = "periodic", interval = "4s", start = "100ms" }]
`

// hearsay lets slander work, because warnings need no proof.
const hearsay = `trust.warnings = "first_hand"` + "\n"

const mutualTrust = `expect = [{ at_end = "trust.levels.trusted == len(honest) * (len(honest) - 1)" }]` + "\n"

// shrunkAttack shrinks the adversaries of a failing scenario as if they were generated.
func shrunkAttack(t *testing.T, text string) *Shrunk {
	s := loadText(t, text)
	found := oracle.MainFailure(run.Run(s, scenarios.Options{}))
	require.NotEmpty(t, found.Signature)
	return Shrinker{Attempts: 100}.shrinkAttack(s, found, newTarget(s, asRecorded(found), nil, nil), s)
}

func TestAttackShrinksToWhatBeatsTheDefence(t *testing.T) {
	t.Parallel()
	got := shrunkAttack(t, village+hearsay+mutualTrust+`trust.warners = 3
adversary = [
  { nodes = ["n0..n3"], behaviour = "delay", by = "1s" },
  { nodes = ["n0..n3"], behaviour = "slander", targets = "n5", start = "1s", stop = "3s", every = "4s" },
]`)
	want := Attack{Description: "n0, n1 and n2 slander n5", Nodes: 3, Behaviours: []string{"slander"}, Minimal: true}
	assert.Equal(t, want, *got.Attack)
	assert.EqualValues(t, 3, got.Scenario.Trust.Warners)
}

func TestAttackKeepsTheMembersThatAnExpectationCounts(t *testing.T) {
	t.Parallel()
	got := shrunkAttack(t, village+hearsay+`expect = [{ at_end = "trust.levels.trusted == 4 * 3" }]
adversary = [{ nodes = ["n0", "n1"], behaviour = "slander", targets = "n5" }]`)
	assert.Equal(t, 2, got.Attack.Nodes)
}

func TestEntryThatOnlyShiftsRandomChoicesIsNoPartOfTheAttack(t *testing.T) {
	t.Parallel()
	const line = `version = 5
duration = "2s"
topology = { kind = "line", nodes = 3 }
fuzz.behaviours = ["grayhole", "flood"]
traffic = [{ from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "1ms", count = 1 }]
adversary = [{ nodes = "n1", behaviour = "grayhole", share = "50%" }, { nodes = "n1", behaviour = "flood", rate = "1/s" }]
expect = [{ at_end = "traffic.delivered == 1" }]
`
	disarmed := 0
	for s := loadText(t, line); s.Seed < 16; s = s.WithSeed(s.Seed + 1) {
		if must(run.Run(s, scenarios.Options{})).Verdict != scenarios.Failed {
			continue
		}
		got := shrunkAttack(t, string(s.TOML()))
		assert.Equal(t, "n1 drops 50% of the packets", got.Attack.Description)
		assert.True(t, got.Attack.Cut)
		disarmed += len(got.Scenario.Adversaries) - 1
	}
	assert.Positive(t, disarmed)
}

func TestShrinkingAttacksRespectsTheLimits(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := loadText(t, village+hearsay+mutualTrust+`fuzz = { adversaries = 4, behaviours = ["slander"] }`)
	seed := must((&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 3}).Run()).Signatures[0].first.Seed
	for name, c := range map[string]Campaign{
		"none":     {},
		"attempts": {Attempts: 1},
		"time":     {Time: time.Second, started: time.Now().Add(-time.Minute)},
		"deadline": {Deadline: time.Now().Add(-time.Minute)},
	} {
		c.Scenario, c.usage = (*scenarios.Scenario)(s), &usage{}
		o, err := c.runSeed(c.chooseSearch(), seed, true)
		require.NoError(t, err)
		assert.Equal(t, name == "none", o.attack.Minimal, name)
	}
}

func TestOnlyFalseStatementsCountAsLies(t *testing.T) {
	t.Parallel()
	s := loadText(t, village+`adversary = [{ nodes = "n0", behaviour = "lie" }]`)
	assert.Positive(t, must(run.Run(s, scenarios.Options{})).Adversaries[0].Deceptions)

	s.Knowledge.Facts = append(s.Knowledge.Facts, s.Knowledge.Facts[0])
	s.Knowledge.Facts[1].ID, s.Knowledge.Facts[1].Domain = "g", "unspoken"
	s.Traffic[0].Kind = schema.Facts{Domain: "general"}
	s.Adversaries[0].Behaviour = schema.Lie{Domain: "unspoken"}
	assert.Zero(t, must(run.Run(s, scenarios.Options{})).Adversaries[0].Deceptions)
}

func TestSurvivorPasses(t *testing.T) {
	testsize.FullOnly(t)
	t.Parallel()
	s := scenariotest.Load(t, "../../docs/attacks/survivor.toml")
	s.Fuzz = &schema.Fuzz{Adversaries: 1}
	r := must((&Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 12}).Run())
	assert.Empty(t, r.Signatures)
	assert.False(t, r.Undecided(), r.Vacuity())
}

func loadText(t *testing.T, text string) *schema.Scenario {
	s, err := load.Bytes([]byte(text), "s.toml")
	require.NoError(t, err)
	return s
}

func TestAShrunkLiarStillLies(t *testing.T) {
	t.Parallel()
	// Statements alternate between the domains, so the liar's first period has no lie.
	const text = `version = 5
duration = "9s"
topology = { kind = "full", nodes = 3 }
handshake.auto = "all"
knowledge.facts = [{ id = "a", domain = "x", known_by = "*" }, { id = "b", domain = "y", known_by = "*" }]
traffic = [{ kind = "facts", from = "n2", to = "each", arrivals = "periodic", interval = "2s", start = "1s" }]
expect = [{ at_end = "trust.missed_liars == 0" }]
adversary = [{ nodes = ["n2"], behaviour = "lie", domain = "y", stop = "1500ms"`
	shrink := func(schedule string) *Attack {
		s := loadText(t, text+schedule+" }]")
		return must(Shrinker{Attempts: 50}.shrinkRecordedAttack(s, newTarget(s, recordedFailure(s), nil, nil), 0)).Attack
	}
	recurring := shrink(`, every = "6s"`)
	assert.True(t, recurring.recurs)
	assert.NotContains(t, recurring.Description, "no lie")
	assert.Contains(t, shrink("").Description, "no lie was actually sent")
	assert.False(t, new(Attack).alike(&Attack{recurs: true}))
	assert.False(t, new(Attack).alike(&Attack{noLies: true}))
}

func TestLiesThatNeverGotTheirTurnAreNoAttack(t *testing.T) {
	t.Parallel()
	// The liar's true answers about g make it count as missed.
	s := loadText(t, `version = 5
duration = "310s"
topology = { kind = "full", nodes = 2 }
radio.preset = "long_fast"
handshake.auto = "all"
knowledge.facts = [{ id = "f", domain = "x", known_by = "*" }, { id = "g", domain = "y", known_by = "*" }]
traffic = [
  { kind = "facts", from = "n0", domain = "y", arrivals = "periodic", interval = "1h", start = "280s" },
  { kind = "facts", from = "n0", domain = "x", arrivals = "periodic", interval = "1h", start = "281s" },
  { kind = "facts", from = "n1", domain = "y", arrivals = "periodic", interval = "1h", start = "287s" },
]
adversary = [{ nodes = "n0", behaviour = "lie", domain = "x" }]
fuzz.behaviours = ["lie"]
expect = [{ at_end = "trust.missed_liars == 0" }]`)
	h := &attackSearch{Campaign: &Campaign{Scenario: (*scenarios.Scenario)(s)}, report: newAttackReport(s)}
	h.observe(scenariotest.Run(t, s, scenarios.Options{}))
	require.Equal(t, scenarios.Failed, h.latest.Verdict)
	o := seedResult{scenario: s, failed: oracle.MainFailure(h.latest, nil)}
	assert.Equal(t, &unattacked, h.attribute(&o))
	assert.Nil(t, o.attack)
	assert.Zero(t, h.report.Active)
}

func TestOnlyAnAttackExcusesLostClaims(t *testing.T) {
	t.Parallel()
	const (
		line = `version = 5
duration = "20s"
topology = { kind = "line", nodes = 3 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
traffic = [{ kind = "claims", from = "n0", to = "n2", arrivals = "periodic", interval = "1s", start = "1s" }]
`
		dropper = `adversary = [{ nodes = "n1", behaviour = "blackhole", at = "5s" }]` + "\n"
		crash   = `fault = [{ kind = "crash", nodes = "n1", at = "5s" }]` + "\n"
		check   = `expect = [{ at_end = "claims.true_rejected == 0`
	)
	for text, want := range map[string]bool{
		dropper + check:         true,
		dropper + crash + check: false,
		dropper + check + " and traffic.delivery_ratio == 1": false,
	} {
		s := loadText(t, line+text+`" }]`+"\nfuzz.behaviours = ['blackhole']")
		h := &attackSearch{Campaign: &Campaign{Scenario: (*scenarios.Scenario)(s)}, report: newAttackReport(s)}
		h.observe(scenariotest.Run(t, s, scenarios.Options{}))
		assert.Equal(t, scenarios.Vacuous, h.latest.Expectations[0].Verdict, text)
		attacking := Campaign{Scenario: (*scenarios.Scenario)(&schema.Scenario{Fuzz: &schema.Fuzz{Adversaries: 1}})}
		assert.Equal(t, want, attacking.gapOf(h.latest).Unexercised, text)
		assert.False(t, h.gapOf(h.latest).Unexercised, "the result itself must not change: %s", text)
	}
}
