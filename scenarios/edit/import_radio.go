package edit

import (
	"fmt"
	"math"
	"slices"
	"time"

	"meshsim/internal/diagnostic"
	"meshsim/internal/protocol/strategy"
	"meshsim/netmodel"
	"meshsim/netmodel/netfile"
	"meshsim/netmodel/radio"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/validate"
	"meshsim/sim"
)

// The traffic of an imported scenario with radios.
const (
	radioMessages = 200 // on average, of all sources together
	radioSize     = 40  // bytes: a short text, or a position
)

// importSettings returns a scenario with the [radio], [link] and [routing] that options set. They are needed before
// the options are applied, because the links and the traffic depend on them. Only the radio is checked here.
func importSettings(options []schema.Option) (*schema.Scenario, error) {
	decode := func(tables ...string) (*schema.Scenario, *schema.Report) {
		root := map[string]any{"duration": "1s", "topology": map[string]any{"kind": "line", "nodes": int64(1)}}
		for _, name := range tables {
			if table := overrides(options)[name]; table != nil {
				root[name] = table
			}
		}
		s := &schema.Scenario{}
		r := s.NewReport()
		s.Decode(r, root)
		return s, r
	}
	s, r := decode("radio")
	validate.Check(s, r)
	_, err := r.Result()
	if problems, ok := err.(schema.Errors); ok {
		return nil, schema.Errors(renamed(problems, "", "--set"))
	}
	s, _ = decode("radio", "link", "routing")
	return s, nil
}

// meshtasticHops is the hop limit that corresponds to Meshtastic's default of three relays.
const meshtasticHops = 4

// floodingNote returns the note that a scenario gets managed flooding: ideal routing would overrate a
// Meshtastic mesh, and ignore roles. It returns nil for other scenarios.
func floodingNote(s *schema.Scenario, name string, options []schema.Option) []diagnostic.Diagnostic {
	if s.Radio == nil || len(s.Mobility) > 0 || overridden(options, "routing", "strategy") != nil {
		return nil
	}
	var message string
	switch {
	case hasRoles(s):
		message = "has roles, so the scenario uses managed_flood"
	case s.Radio.Preset != "" && s.Radio.IsLoRa():
		message = s.Radio.Preset + " is a Meshtastic preset, so the scenario uses managed_flood"
	default:
		return nil
	}
	if overridden(options, "routing", "max_hops") == nil {
		message += fmt.Sprintf(", with max_hops = %d for Meshtastic's default limit of 3", meshtasticHops)
	}
	return []diagnostic.Diagnostic{{File: name, Warning: true, Message: message}}
}

func hasRoles(s *schema.Scenario) bool {
	return slices.ContainsFunc(s.Nodes, func(n schema.Node) bool { return n.Role != "" })
}

// needsETX reports whether a radio mesh should route by its links' losses. By latency, it would
// take the fewest hops, and so the longest and weakest links.
func needsETX(s *schema.Scenario, options []schema.Option) bool {
	name, _ := overridden(options, "routing", "strategy").(string)
	hasMetric := name == "" || strategy.Of(name).Weighs
	lossesDiffer := slices.ContainsFunc(s.Links, func(l schema.Links) bool { return l.Loss != nil })
	return s.Radio != nil && hasMetric && lossesDiffer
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
	const year = 8760 * time.Hour
	const longest = year / (radioMessages + 1)
	gap := time.Duration(min(c.AirTime(radioSize).Seconds()*float64(frames), longest.Seconds())+1) * time.Second // between any two messages
	t := &s.Traffic[0]
	t.Arrivals, t.Phase = "poisson", "" // Poisson arrivals have no phase
	t.Interval = gap * min(time.Duration(sources), year/gap)
	t.Size = schema.Bytes(radioSize)
	t.Count, t.Stop = 0, t.Start+radioMessages*gap
	s.Duration = t.Stop + gap
	name := "90 % of the messages are delivered"
	if sources < len(i.IDs) {
		name = fmt.Sprintf("90 %% of the messages from %d of the %d nodes are delivered", sources, len(i.IDs))
	}
	s.Expects = []schema.Expect{{Name: name, AtEnd: "traffic.sent > 0 && traffic.availability >= 0.9"}}
}

// planIslands makes all nodes of a disconnected field send and receive. Traffic within one group
// would pass at any range, and hide what a longer range or a relay gains.
func (i *importer) planIslands(s *schema.Scenario) {
	const hops = 4 // a guess, since the paths don't exist yet
	s.Traffic[0].From, s.Traffic[0].To = schema.NodeSet{}, schema.Target{}
	i.planRadio(s, s.RadioConfig(), len(i.IDs), hops)
}

// islandsNote describes a disconnected field, and the range that would connect it.
func islandsNote(nodes []netfile.Located, largest int) string {
	const maxMeasured = 2000 // widestGap takes quadratic time
	advice := "a longer range"
	if len(nodes) <= maxMeasured {
		gap, unit := schema.Distance(widestGap(nodes)*float64(schema.Kilometre)), schema.Distance(1)
		for gap/unit >= 100 {
			unit *= 10
		}
		advice = "links of up to " + schema.FormatDistance((gap/unit+1)*unit)
	}
	return fmt.Sprintf("the largest connected group has only %d of the %d nodes, and messages between groups are lost; connecting all nodes takes relays, or %s",
		largest, len(nodes), advice)
}

// widestGap returns the longest edge of the minimum spanning tree, in km, by Prim's algorithm.
func widestGap(nodes []netfile.Located) (widest float64) {
	places, toTree := make([]netmodel.Place, len(nodes)), make([]float64, len(nodes))
	for k, n := range nodes {
		if places[k], toTree[k] = n.Place, math.Inf(1); n.Place.Kind != netmodel.OnEarth {
			places[k] = netmodel.Place{Kind: netmodel.OnPlane, X: n.Track[0].X, Y: n.Track[0].Y}
		}
	}
	for toTree[0] = 0; len(places) > 0; {
		next := slices.Index(toTree, slices.Min(toTree))
		joined := places[next]
		widest = max(widest, toTree[next])
		places, toTree = slices.Delete(places, next, next+1), slices.Delete(toTree, next, next+1)
		for k, p := range places {
			km, _ := netmodel.Distance(joined, p)
			toTree[k] = min(toTree[k], km)
		}
	}
	return widest
}
