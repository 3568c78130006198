package oracle

import (
	"fmt"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/edit"
	"meshsim/scenarios/load"
	"meshsim/scenarios/run"
	"meshsim/scenarios/schema"
	"meshsim/trace"
)

func sameSeed(c *Case) string {
	s := must(load.Bytes(c.resolved().TOML(), "again.toml", schema.WithExecOf(c.scenario()), schema.WithReloaded()))
	if r := c.runWithDigest(s, scenarios.Options{}); r.Digest != c.Result.Digest {
		hint := ""
		if assemble.HasHosts(s) {
			hint = "; " + assemble.DifferenceHint(assemble.CodeOf(c.scenario()).Hosts)
		}
		return fmt.Sprintf("the digest is %s in the first run, but %s in the second%s%s", c.Result.Digest, r.Digest, hint, c.firstDifference(s))
	}
	if disturbance := c.checkProbes(); disturbance != "" {
		return disturbance
	}
	return ""
}

// checkProbes says how route checks have changed the run, or returns "".
func (c *Case) checkProbes() string {
	return run.CheckProbes(c.scenario(), scenarios.Options{Stop: c.options.Stop}, c.Result)
}

// writtenOut checks that listing the topology explicitly doesn't change the digest.
func writtenOut(c *Case) string {
	if c.writtenOutExtent() != Whole {
		return ""
	}
	s, planned := edit.ExplicitPlan(c.scenario())
	if !planned {
		if s = c.scenario(); c.linksVary() { // without its movement, it would draw other links for its faults
			s = c.resolved()
		}
		var err error
		if s, err = edit.Explicit(s); err != nil {
			return err.Error()
		}
	}
	if r := c.runWithDigest(s, scenarios.Options{}); r.Digest != c.Result.Digest {
		return fmt.Sprintf("the digest is %s, but %s with an explicit topology%s", c.Result.Digest, r.Digest, c.firstDifference(s))
	}
	return ""
}

// firstDifference reruns a scenario whose digest differed, and describes the first event that
// differs. It returns "" if no recorded event differs this time.
func (c *Case) firstDifference(s *schema.Scenario) string {
	again := &divergence{original: c.Events}
	c.run(s, scenarios.Options{Sinks: []trace.Sink{again}})
	if again.first == nil {
		return ""
	}
	a := &c.Events[again.common]
	return fmt.Sprintf("; event #%d is %s in the first run, but %s in the second", a.Seq, c.cite(a), c.describe(again.first))
}
