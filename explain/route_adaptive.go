package explain

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/mesh"
	"meshsim/scenarios/run"
	"meshsim/scenarios/world"
)

// explainEstimates says why each node on a path prefers or avoids its neighbours under adaptive
// routing. It omits the neighbours that the packet has already visited.
func (p *RecordedRun) explainEstimates(path []string, destination string, at time.Duration) ([]string, error) {
	snapshot, err := run.Inspect(p.Scenario, at, path, p.options)
	if err != nil {
		return nil, err
	}
	var lines []string
	for _, node := range snapshot.Nodes {
		if node.Up && node.ID != destination {
			lines = append(lines, describeEstimates(&node, path[:slices.Index(path, node.ID)+1], destination)...)
		}
	}
	return lines, nil
}

// describeEstimates describes the estimates of the last node in visited.
func describeEstimates(node *world.State, visited []string, destination string) (lines []string) {
	var flow mesh.KnownFlow
	if node.Knows != nil {
		for _, f := range node.Knows.Flows {
			if f.Origin == visited[0] && f.Destination == destination {
				flow = f
			}
		}
	}
	used := func(s mesh.Estimate) bool { return slices.Contains(visited, s.Neighbour) }
	best, sufficient := 0.0, false
	for _, s := range flow.Estimates {
		if !used(s) && s.Usable {
			best, sufficient = max(best, s.Reliability), sufficient || s.Sufficient
		}
	}
	if best == 0 {
		lines = append(lines, node.ID+" floods every packet, because no usable neighbour has a positive estimate for this flow")
	} else if !sufficient {
		lines = append(lines, node.ID+" floods some packets, because its best estimate is low")
	}
	for _, s := range flow.Estimates {
		verb := "avoids"
		switch {
		case used(s):
			continue
		case !s.Usable:
			verb = "blocks or has lost the link to"
		case best == 0:
			verb = "tries"
		case s.Reliability == best:
			verb = "prefers"
		}
		lines = append(lines, fmt.Sprintf("%s %s %s: estimated reliability %.2f; packets: %s acknowledged, %s unacknowledged",
			node.ID, verb, s.Neighbour, s.Reliability, human.Count(s.Acknowledged), human.Count(s.Unacknowledged)))
	}
	return lines
}
