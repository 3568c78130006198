package fixes

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/tests/testsize"
	"meshsim/verdict/failure"
)

// stubSearch returns a search in which the given function replaces the simulator.
func stubSearch(t *testing.T, text, expr string, run func(*schema.Scenario) Outcome) *Search {
	t.Helper()
	s, err := load.Bytes([]byte("version = 5\nduration = '9s'\ntopology = { kind = 'line', nodes = 2 }\n"+text), "s.toml")
	require.NoError(t, err)
	target := failure.Identity{Kind: failure.Expectation, Expr: expr}
	complete := func(s *schema.Scenario) Outcome {
		o := run(s)
		o.IsComplete = o.Verdict != ""
		if !o.Passed() {
			o.NotPassed = []string{expr}
		}
		return o
	}
	return &Search{Scenario: s, Written: s, Target: target, Original: complete(s), Run: complete, Budget: Budget{1000, 1000}}
}

func alwaysFails(*schema.Scenario) Outcome { return Outcome{Verdict: scenarios.Failed, Unmet: 1} }

// A new key is covered by its type. This test fails if that type has no variations yet.
func TestEveryKeyOfAProtocolIsVaried(t *testing.T) {
	c := stubSearch(t, "session.enabled = true\nregistry.start = 'none'\nmemory = {}\nstore = { size = 5 }", "trust.converged", alwaysFails)
	groups := c.tunables()
	all := slices.Concat(groups[:]...)
	for table, value := range map[string]any{
		"routing": schema.Routing{}, "store": schema.Store{}, "store.prophet": schema.Prophet{}, "session": schema.Session{},
		"trust": schema.Trust{}, "handshake": schema.Handshake{}, "memory": schema.Memory{}, "registry": schema.Registry{},
	} {
		for _, f := range schema.Schemas[reflect.TypeOf(value)].Fields {
			key := table + "." + f.Key
			if isUnder(key, "routing.file", "routing.managed", "trust.anchors", "trust.settle", "routing.silent_breaks") || schema.IsTable(f.Type) {
				continue
			}
			if key == "trust.pacing_rate" { // it has no default to scale, so remedies takes a value from the full link
				continue
			}
			assert.True(t, slices.ContainsFunc(all, func(k edit.Setting) bool {
				_, scales := k.Tuned(4)
				return k.Key == key && (scales || k.Choices(c.Scenario.Duration) != nil)
			}), key)
		}
	}
}

func TestFixesComeFromTheEffectiveDefaults(t *testing.T) {
	for want, text := range map[string]string{
		`routing.dead_interval="2.5s"`:  "routing.strategy = 'link_state'",
		`handshake.auto="all"`:          "",
		"store.copies=96":               "routing.strategy = 'spray_and_wait'",
		"radio.queue=256":               "radio.preset = 'short_fast'",
		"session.fast_retransmit=false": "session.enabled = true",
	} {
		c := stubSearch(t, text, "traffic.lost == 0", alwaysFails)
		fixed, err := load.With(c.Scenario, scenarios.WithSet(want))
		require.NoError(t, err)
		c.Run = func(s *schema.Scenario) Outcome {
			assert.Equal(t, c.Scenario.Trust, s.Trust, "trust is not in use")
			if slices.Equal(s.TOML(), fixed.TOML()) {
				return Outcome{Verdict: scenarios.Passed}
			}
			return c.Original
		}
		fixes := allFixes(c)
		require.Len(t, fixes, 1, want)
		assert.Equal(t, want, fixes[0].Repair[0].Name+"="+fixes[0].Repair[0].Value)
	}
}

func allFixes(c *Search) []Trial {
	c.Budget.Runs = 1000
	return slices.Concat(slices.Collect(c.variations(anyRepair))...)
}

func TestAFixKeepsTheRadioHardware(t *testing.T) {
	c := stubSearch(t, "radio.preset = 'long_slow'", "traffic.lost == 0", func(s *schema.Scenario) Outcome {
		if s.Radio.Preset == "short_fast" || !s.Radio.IsLoRa() {
			return Outcome{Verdict: scenarios.Passed}
		}
		return alwaysFails(s)
	})
	fixes := allFixes(c)
	require.Len(t, fixes, 1)
	assert.Equal(t, `"short_fast"`, fixes[0].Repair[0].Value)
}

func TestAFixNeitherAddsNorRemovesWiFi(t *testing.T) {
	for _, preset := range []string{"ieee802154", "wifi"} {
		c := stubSearch(t, "radio.preset = '"+preset+"'", "traffic.lost == 0", func(s *schema.Scenario) Outcome {
			if s.Radio.Preset != preset {
				return Outcome{Verdict: scenarios.Passed}
			}
			return alwaysFails(s)
		})
		fixes := allFixes(c)
		assert.Empty(t, fixes, preset)
	}
}

func TestAFixKeepsTrustAndTrueClaims(t *testing.T) {
	testsize.FullOnly(t)
	const claims = "handshake.auto = 'all'\nknowledge.facts = [{ id = 'f', known_by = 'n0' }]\ntraffic = [{ kind = 'claims', rate = '1/s' }]"
	for after, isFix := range map[*Outcome]bool{{Trusted: 2, TrueClaims: 7}: true, {Trusted: 2}: false, {TrueClaims: 7}: false} {
		after.Verdict = scenarios.Passed
		c := stubSearch(t, claims, "claims.false_accepted == 0", func(s *schema.Scenario) Outcome {
			if s.Trust.Quorum > 2 {
				return *after
			}
			return Outcome{Verdict: scenarios.Failed, Unmet: 1, Trusted: 2, TrueClaims: 7}
		})
		assert.Equal(t, isFix, c.Find(nil).Trials != nil, "%+v", after)
	}
}

func TestAdviceGivesUpNoDefence(t *testing.T) {
	c := stubSearch(t, "trust = { votes = 'disjoint', warnings = 'proof' }", "routing.converged", alwaysFails)
	for key, value := range map[string]any{"trust.quorum": int64(1), "trust.warnings": "none", strategyKey: "flood"} {
		assert.False(t, c.isDeployable(Repair{override(key, value)}), key)
	}
	assert.True(t, c.isDeployable(Repair{override("trust.quorum", int64(4))}))
}

func TestOnlyANamedFaultHasAStandIn(t *testing.T) {
	for expr, want := range map[string]int{`fault("cut").active`: 1, "fault('cut2').active": 0, "traffic.flows.default_cut.lost == 0": 0} {
		s := &schema.Scenario{Expects: []schema.Expect{{Always: expr}}}
		assert.Len(t, StandIn(s, schema.Fault{Name: "cut"}), want, expr)
	}
}

func TestAnInertAdversaryIsNoCauseOnItsOwn(t *testing.T) {
	for keys, want := range map[string]bool{
		"nodes = 'n0', share = '0%'":                      false,
		"nodes = 'n0', share = '1%'":                      true,
		"nodes = 'n1', share = '0%'":                      true,
		"nodes = 'n0', share = '0%', rejoin_after = '1s'": true,
	} {
		text := "handshake.auto = 'all'\nknowledge.facts = [{ id = 'f', known_by = '*' }]\n" +
			"adversary = [{ nodes = 'n0', behaviour = 'lie' }, { behaviour = 'grayhole', " + keys + " }]"
		passingWith := func(entries int) *Search {
			return stubSearch(t, text, "trust.converged", func(s *schema.Scenario) Outcome {
				if len(s.Adversaries) == entries {
					return Outcome{Verdict: scenarios.Passed}
				}
				return alwaysFails(s)
			})
		}
		removesGrayhole := func(trial Trial) bool { return trial.Repair[0].id == "grayhole" }
		assert.Equal(t, want, slices.ContainsFunc(passingWith(1).Removals(), removesGrayhole), keys)
		assert.Len(t, passingWith(0).allTriggers(), 1, "both entries together can be the cause")
	}
}
