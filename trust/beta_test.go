package trust

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"meshsim/sim"
)

func TestBetaMatchesItsClosedForms(t *testing.T) {
	b := &Beta{}
	for range 7 {
		b.Judge(Evidence{Level: Probing, Kind: Verified})
	}
	b.Judge(Evidence{Level: Trusted, Kind: Conflict})
	assert.Equal(t, "score 0.800 from 7.00 true and 1.00 false statements", b.Describe(0))

	b = &Beta{Forgetting: sim.Percent(5)}
	for n := 1.0; n <= 200; n++ {
		b.Judge(Evidence{Level: Probing, Kind: Verified})
		assert.InDelta(t, (1-math.Pow(0.95, n))/0.05, float64(b.peers[0].r)/1e9, 1e-7)
	}
}

func TestOnlyANewTruthLiftsASuspension(t *testing.T) {
	b := &Beta{Tolerance: 4}
	truth := Evidence{Level: Probing, Kind: Verified}
	repeat := Evidence{Level: Probing, Kind: Verified, Repeated: true}
	b.Judge(truth)
	b.Judge(Evidence{Level: Trusted, Kind: Conflict, By: "warnings"})
	assert.Equal(t, Probing, b.Judge(repeat))
	b.Judge(Evidence{Level: Probing, Kind: Conflict})
	assert.Equal(t, Probing, b.Judge(repeat), "after a new lie")
	assert.Equal(t, Trusted, b.Judge(truth))
	assert.Equal(t, Trusted, b.Judge(repeat), "after a later decay")
}

func TestEvidenceThatBetaDoesNotScore(t *testing.T) {
	for name, c := range map[string]struct {
		r, s uint64
		e    Evidence
		want Level
	}{
		"a repeated truth restores trust": {1, 0, Evidence{Level: Probing, Kind: Verified, Repeated: true}, Trusted},
		"a repeated truth earns nothing":  {2, 1, Evidence{Level: Probing, Kind: Verified, Repeated: true}, Probing},
		"a repeated mistake":              {0, 4, Evidence{Level: Probing, Kind: Conflict, Repeated: true}, Probing},
		"warnings suspend trust":          {9, 3, Evidence{Level: Trusted, Kind: Conflict, By: "warnings"}, Probing},
		"warnings at half the tolerance":  {0, 2, Evidence{Level: Probing, Kind: Conflict, By: "warnings"}, Probing},
		"warnings above it":               {9, 3, Evidence{Level: Probing, Kind: Conflict, By: "warnings"}, Blocked},
		"warnings about a stranger":       {0, 0, Evidence{Level: Unknown, Kind: Introduction, By: "warnings"}, Probing},
		"malice":                          {9, 0, Evidence{Level: Trusted, Kind: Malicious}, Blocked},
	} {
		before := reputation{c.r * one, c.s * one}
		b := &Beta{Threshold: sim.Percent(65), Tolerance: 4, peers: map[sim.NodeID]reputation{0: before}}
		assert.Equal(t, c.want, b.Judge(c.e), name)
		assert.Equal(t, before, b.peers[0], name)
		b.Judge(Evidence{Level: Blocked, Kind: Override})
		assert.Empty(t, b.Describe(0), name)
	}
}
