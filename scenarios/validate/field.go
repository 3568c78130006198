package validate

import "meshsim/scenarios/schema"

// checkField reports movement outside a field, and incomplete or conflicting positions.
func checkField(s *schema.Scenario, r *schema.Report) {
	if _, field := s.Topology.Kind.(schema.FieldTopology); !field && s.Topology.Kind != nil && len(s.Mobility) > 0 {
		r.Add("mobility", nil, `requires a [topology] of kind = "field"`)
	}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		if n.X == nil && n.Y == nil {
			continue
		}
		switch path := schema.ElementPath("node", i); {
		case r.Touches(path+".x", path+".y"):
		case n.X == nil:
			r.Add(path+".x", nil, "is missing; required with y")
		case n.Y == nil:
			r.Add(path+".y", nil, "is missing; required with x")
		case n.Lat != nil || n.Lon != nil:
			r.Add(path+".x", *n.X, "can't be combined with lat and lon")
		}
	}
}

// slowestShare is the share of the greatest speed below which legs are slow enough to dominate a long run.
const slowestShare = 100

// lintSpeeds warns about random waypoints whose mean speed keeps falling, as ever more nodes are on slow legs.
func lintSpeeds(s *schema.Scenario, r *schema.Report) {
	for i, m := range s.Mobility {
		if k, ok := m.Kind.(schema.RandomWaypoint); ok && k.Speed.Min < k.Speed.Max/slowestShare {
			r.Lint("speed_decay", schema.ElementPath("mobility", i)+".speed", k.Speed,
				"begins below 1 %% of its maximum, so the mean speed and the rate of contacts keep falling; raise the minimum")
		}
	}
}
