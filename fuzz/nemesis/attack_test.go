package nemesis

import (
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/scenarios/load"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

func TestAttacksCoverAllBehavioursWithinTheModel(t *testing.T) {
	s := loadText(t, `version = 5
duration = "60s"
topology = { kind = "ring", nodes = 6 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
adversary = [{ nodes = "n0", behaviour = "lie" }]
fuzz = { adversaries = 2, spare = ["n0"], heal_by = "20s" }`)
	seen := map[string]bool{}
	for seed := range sim.Seed(100) {
		attacked, err := Attack(s.WithSeed(seed))
		require.NoError(t, err)
		for _, a := range attacked.Adversaries {
			seen[schema.KindName(a.Behaviour)] = true
			assert.Equal(t, attacked.Adversaries[0].Nodes, a.Nodes)
			assert.LessOrEqual(t, len(a.Nodes.IDs), 2)
			assert.NotContains(t, a.Nodes.IDs, "n0")
			assert.LessOrEqual(t, a.Start, 20*time.Second)
		}
	}
	for _, row := range schema.Kinds[reflect.TypeFor[schema.AdversaryKind]()] {
		assert.True(t, seen[row.Name], row.Name)
	}
}

func loadText(t *testing.T, text string) *schema.Scenario {
	s, err := load.Bytes([]byte(text), "s.toml")
	require.NoError(t, err)
	return s
}

func TestSomeLiarsAlternate(t *testing.T) {
	alternating := func(pace string) (n int) {
		s := loadText(t, `duration = "60s"
topology = { kind = "full", nodes = 3 }
handshake.auto = "all"
knowledge.facts = [{ id = "f", known_by = "*" }]
fuzz = { adversaries = 1, behaviours = ["lie"] }
traffic = [{ kind = "facts", to = "each", `+pace+" }]")
		for seed := range sim.Seed(60) {
			attacked, err := Attack(s.WithSeed(seed))
			require.NoError(t, err)
			if a := attacked.Adversaries[0]; a.Stop-a.Start == time.Second/2 && a.Every == time.Second {
				n++
			}
		}
		return n
	}
	assert.InDelta(t, 20, alternating(`interval = "500ms"`), 10)
	assert.InDelta(t, 20, alternating(`rate = "2/s"`), 10)
}
