package campaign

import (
	"cmp"

	"meshsim/internal/fuzz/oracle"
	"meshsim/internal/fuzz/swarm"
	"meshsim/scenarios"
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// describeCode calls PerRun before the first run, because the choice of oracles depends on its result.
func (c *Campaign) describeCode() {
	defer func() { _ = recover() }() // the runs report panics and errors
	c.firstDrawn = nil
	if c.Scenario == nil && c.custom() {
		c.firstDrawn = c.drawCustom(c.Seed)
	}
	s := cmp.Or(c.Scenario, c.firstDrawn)
	if s == nil || s.Code().PerRun == nil {
		return
	}
	if m, err := s.Mesh(); err == nil {
		_, _, _ = build.CodeForRun((*schema.Scenario)(s), m.IDs())
	}
}

// custom reports whether drawn scenarios have nodes of the user's own.
func (c *Campaign) custom() bool { return !c.Nodes.Code().IsZero() }

// hasUserCode reports whether the user's nodes or oracles see the drawn scenarios.
func (c *Campaign) hasUserCode() bool { return c.custom() || len(c.Oracles) > 0 }

func (c *Campaign) drawCustom(seed sim.Seed) *scenarios.Scenario {
	return swarm.DraftLarge(seed).AnyVersion().ReadBack().WithNodes(c.Nodes)
}

// hasOwnProtocols reports whether the rules of the built-in protocols may not apply.
func (c *Campaign) hasOwnProtocols() bool {
	if s := cmp.Or(c.Scenario, c.firstDrawn); s != nil {
		return oracle.HasOwnProtocols(s)
	}
	return c.custom() && oracle.HasOwnProtocols(c.drawCustom(c.Seed))
}
