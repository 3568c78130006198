package mesh

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"meshsim/sim"
	"meshsim/trust"
)

// n1 tells n0 two lies, a second apart. The model alone would tolerate both.
func TestStrikesExpireOnlyIfConfigured(t *testing.T) {
	t.Parallel()
	for expire, want := range map[time.Duration]trust.Level{
		0:               trust.Blocked,
		time.Second:     trust.Probing,
		time.Second + 1: trust.Blocked,
	} {
		facts := &Facts{All: []Fact{factKnownBy("a", "d", "rw"), factKnownBy("b", "d", "rw")}}
		s := newTrustNetwork(t, 2, facts, func(_ sim.NodeID, c *JudgementConfig) {
			c.Strikes = 2
			c.StrikeExpire = expire
			c.Model = &trust.Beta{Tolerance: 4}
		})
		s.meet([2]sim.NodeID{0, 1})
		s.propose(1, 0, 0)
		require.Equal(t, trust.Probing, s.level(0, 1))
		s.propose(1, 0, 1)
		assert.Equal(t, want, s.level(0, 1), expire)
	}
}

func TestARestartDoesNotProlongAProbation(t *testing.T) {
	t.Parallel()
	const minAge = 10 * time.Second
	facts := &Facts{All: []Fact{factKnownBy("a", "d", "rr")}}
	s := newTrustNetwork(t, 2, facts, func(_ sim.NodeID, c *JudgementConfig) { c.MinAge = minAge })
	s.meet([2]sim.NodeID{0, 1})
	oldEnoughAt := s.engine.Now().Add(linkTime + minAge)
	s.propose(1, 0, 0)
	require.Equal(t, trust.Trusted, s.level(0, 1))

	s.run(minAge / 2)
	s.step(0, Input{Kind: Start, Tag: 2}, nil)
	s.run(oldEnoughAt.Sub(s.engine.Now()) - time.Millisecond)
	assert.True(t, s.hs[0].Trust.Young(1))
	s.run(2 * time.Millisecond)
	assert.False(t, s.hs[0].Trust.Young(1))
}
