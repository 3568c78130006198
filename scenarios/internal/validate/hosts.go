package validate

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// checkHosts reports a node that has both a host program and an external program.
func checkHosts(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	if !build.HasHosts(s) {
		return
	}
	host, exec := build.HostIndex(s), build.ExecIndex(s)
	for _, n := range m.Nodes {
		name, table := host(n.ID)
		if command, _, other := exec(n.ID); name != "" && len(command) > 0 {
			r.Add(table+".go", name, "conflicts with %s.exec for node %s; a node runs one program, so set go = \"\" or exec = [] in its [[node]] entry", other, n.ID)
			return
		}
	}
}
