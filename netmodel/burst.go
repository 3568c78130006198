package netmodel

import (
	"fmt"

	"meshsim/sim"
)

// GilbertElliott is loss in bursts. The link is in a good or a bad state, may change it
// at each copy that it takes, and loses copies at the rate of its state (Gilbert 1960;
// Elliott 1963; netem's "loss gemodel p r 1-h 1-k"). In the long run, a share of p/(p+r)
// of the copies finds it in the bad state, which lasts for 1/r copies on average. The
// zero GilbertElliott loses nothing.
type GilbertElliott struct {
	P, R      sim.Ratio // probability of a change from good to bad, and from bad to good
	Good, Bad sim.Ratio // share of copies lost in each state
}

// loses reports whether any loss is possible. The link starts in the good state.
func (g GilbertElliott) loses() bool { return g.P != 0 || g.Good != 0 }

func (g GilbertElliott) check() error {
	for _, r := range [...]struct {
		name  string
		share sim.Ratio
	}{{"p", g.P}, {"r", g.R}, {"good", g.Good}, {"bad", g.Bad}} {
		if r.share > sim.One {
			return fmt.Errorf("burst loss: %s %d is above %d billionths", r.name, r.share, sim.One)
		}
	}
	return nil
}

// burstChain is the state of a GilbertElliott. It starts good; each copy first moves it,
// and then draws for its loss. Since the state depends on earlier copies, it draws from
// its stream, link/KEY->KEY/burst_loss, in the order in which the link takes copies:
// after n copies, word 0 of the block of key {0, n} decides the move, and word 1 the
// loss.
type burstChain struct {
	draws  sim.Stream
	copies uint64
	bad    bool
}

// loses moves the chain by one copy, and reports whether that copy is lost.
func (c *burstChain) loses(g *GilbertElliott) bool {
	draws := c.draws.Block(sim.Key{N: c.copies}, 0, 0)
	c.copies++
	if c.bad {
		c.bad = !g.R.Hit(draws[0])
	} else {
		c.bad = g.P.Hit(draws[0])
	}
	if c.bad {
		return g.Bad.Hit(draws[1])
	}
	return g.Good.Hit(draws[1])
}
