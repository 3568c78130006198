package campaign_test

import (
	"fmt"

	"meshsim/scenarios"
	"meshsim/scenarios/campaign"
	"meshsim/scenarios/load"
	"meshsim/trace"
)

// A rule of one's own, which `meshsim fuzz` does not know, is a function that reads the events
// of a run. A campaign looks for a seed that breaks it.
func ExampleOracle() {
	short := campaign.Oracle{Name: "short_ways", Doc: "nothing crosses more than two links", Check: func(c *campaign.Case) string {
		for i := range c.Events {
			if e := &c.Events[i]; e.Kind == trace.EnvelopeDelivered && len(e.Path) > 3 {
				return "a long way: " + c.Cite(e)
			}
		}
		return ""
	}}
	s, err := load.File(nil, "detour")
	if err != nil {
		fmt.Println(err)
		return
	}
	r, err := (&campaign.Campaign{Scenario: (*scenarios.Scenario)(s), Seed: 1, Runs: 2, Oracles: []campaign.Oracle{short}}).Run()
	fmt.Println(r.Failed, r.Signatures[0].Signature, err)
	// Output:
	// 2 oracle short_ways <nil>
}
