package topology

import (
	"meshsim/scenarios/netfile"
	"meshsim/scenarios/schema"
)

// readMovements returns the tracks in a movement file, one for each node. It reports problems
// under the given key or at the file's lines.
func (g *Builder) readMovements(key string, k schema.MovementFile) (tracks []nodeTrack) {
	data, file, err := ReadTable(g.Scenario, k.Path)
	if err != nil {
		g.Add(key, k.Path, "%v", err)
		return nil
	}
	count := g.Scenario.Topology.Kind.(schema.FieldTopology).Nodes
	listed := map[string]bool{}
	for _, n := range g.Scenario.Nodes {
		listed[n.ID] = true
	}
	for _, n := range netfile.ParseMovement(data, locatedRules(g.Report, file, nil)) {
		if count > 0 && !listed[n.ID] && !isDefaultID(n.ID, count) {
			g.PutForeign(schema.Problem{File: file, Line: n.Line, Key: "node", Value: schema.RenderValue(n.ID),
				Message: "is not one of the topology's " + Plural(int(count), "node") + "; omit topology.nodes to take the nodes from the file"})
			return nil
		}
		tracks = append(tracks, nodeTrack{n.ID, n.Track})
	}
	return tracks
}

// ReadLocated returns the nodes of a table of positions or a movement file, or reports errors
// and returns nil.
func ReadLocated(r *schema.Report, data []byte, file string, contents netfile.Contents, assume netfile.Assumptions) []netfile.Located {
	if contents == netfile.Positions {
		return netfile.ParsePositions(data, locatedRules(r, file, &assume))
	}
	return netfile.ParseMovement(data, locatedRules(r, file, &assume))
}

// locatedRules are the rules for positions and movement. assume is nil for a file to which
// --assume does not apply.
func locatedRules(r *schema.Report, file string, assume *netfile.Assumptions) netfile.Rules {
	rules := netfile.Rules{CheckID: CheckID, Suggest: schema.Suggest, MaxNodes: maxFileNodes}
	if assume != nil {
		rules.Assume = *assume
	}
	rules.Report = func(p netfile.Problem) bool {
		if assume == nil {
			p.Message = assumeHint.ReplaceAllString(p.Message, "")
		}
		r.PutForeign(schema.Problem{File: file, Line: p.Line, Key: p.Key, Value: renderWord(p.Value), Message: p.Message, Warning: p.Warning})
		return r.Skipped == 0
	}
	return rules
}
