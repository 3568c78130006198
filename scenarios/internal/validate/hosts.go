package validate

import (
	"meshsim/scenarios/build"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// checkHosts reports a node that has both a host program and an external program.
func checkHosts(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	checkKills(s, r, m)
	if !build.HasHosts(s) {
		if s.NodeDefaults.Disk != "" {
			r.Warn("node_defaults.disk", s.NodeDefaults.Disk, "has no effect without go")
		}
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

// checkKills checks the crashes that end only host programs.
func checkKills(s *schema.Scenario, r *schema.Report, m *topology.Mesh) {
	host := build.HostIndex(s)
	for i, f := range s.Faults {
		crash, _ := f.Kind.(schema.NodeCrash)
		path := schema.ElementPath("fault", i)
		if !crash.Kills() || r.Touches(path) {
			continue
		}
		if crash.Lose != "nothing" {
			r.Add(path+".lose", crash.Lose, `can't be combined with how = "kill", which ends the program and keeps everything else`)
		}
		on, _ := m.Targets(crash) // the fault's own check reports the error
		for _, node := range on.Nodes {
			if name, _ := host(m.Nodes[node].ID); name == "" {
				r.Add(path+".how", crash.How, `ends only host programs, but node %s has none; use how = "power"`, m.Nodes[node].ID)
				break
			}
		}
	}
}
