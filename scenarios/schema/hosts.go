package schema

import "slices"

// DefaultDisk is the disk of a host program unless a key selects another.
const DefaultDisk = "private"

// HasFunctionHosts reports whether the scenario selects a host program with the key go.
func (s *Scenario) HasFunctionHosts() bool {
	return s.NodeDefaults.Go != "" || slices.ContainsFunc(s.Nodes, Node.selectsFunction)
}

func (n Node) selectsFunction() bool { return n.Go != nil && *n.Go != "" }
