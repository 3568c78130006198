package edit

import (
	"fmt"
	"time"

	"meshsim/netmodel/radio"
	"meshsim/scenarios/internal/validate"
	"meshsim/scenarios/schema"
	"meshsim/sim"
)

// The traffic of an imported scenario with radios.
const (
	radioMessages = 200 // on average, of all sources together
	radioSize     = 40  // bytes: a short text, or a position
)

// importRadio returns the [radio] that options set, or nil. It is needed before the options are
// applied, because the links and the traffic depend on it.
func importRadio(options []schema.Option) (*schema.Radio, error) {
	table := overrides(options)["radio"]
	if table == nil {
		return nil, nil
	}
	s := &schema.Scenario{}
	r := s.NewReport()
	s.Decode(r, map[string]any{"version": int64(2), "duration": "1s", "topology": map[string]any{"kind": "line", "nodes": int64(1)}, "radio": table})
	validate.Check(s, r)
	_, err := r.Result()
	if problems, ok := err.(schema.Errors); ok {
		return nil, schema.Errors(renamed(problems, "", "--set"))
	}
	return s.Radio, nil
}

// planRadio replaces the times and the expectation of plan. Radios may lose any message, so the
// traffic is random and so light that few frames collide on paths of this many hops, and that the
// channel could carry it as floods.
func (i *importer) planRadio(s *schema.Scenario, c *radio.Config, sources, hops int) {
	degree := 0
	for _, links := range i.outgoing() {
		degree = max(degree, len(links))
	}
	frames := max(10*(degree+1), 100*hops, 2*int(sim.One/max(c.DutyCycle, 1)))
	const longest = 8760 * time.Hour / (radioMessages + 1)
	gap := time.Duration(min(c.AirTime(radioSize).Seconds()*float64(frames), longest.Seconds())+1) * time.Second // between any two messages
	t := &s.Traffic[0]
	t.Arrivals, t.Interval, t.Size, t.Count, t.Stop = "poisson", gap*time.Duration(sources), schema.Bytes(radioSize), 0, radioMessages*gap
	s.Duration = t.Stop + gap
	s.Expects = []schema.Expect{{
		Name:  fmt.Sprintf("90 %% of the messages from %d of the %d nodes are delivered", sources, len(i.IDs)),
		AtEnd: "traffic.sent > 0 && traffic.delivery_ratio >= 0.9",
	}}
}
