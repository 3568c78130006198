package validate

import (
	"reflect"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// checkFaultKind checks the nodes and links that a fault names, and the conditions of its
// kind. Those that concern only its own keys are in its method Check.
func checkFaultKind(kind schema.FaultKind, r *schema.Report, path string, m *topology.Mesh) {
	on := m.CheckTargets(r, path, kind)
	checkWiredFault(kind, r, path, m, on.Links)
	if k, ok := kind.(schema.Checker); ok {
		k.Check(r, path)
	}
	switch k := kind.(type) {
	case schema.Partition:
		checkPartition(k, r, path, m)
	case schema.Churn:
		checkNodeOutages(m, r, path, k, on.Nodes)
	case schema.Flap:
		checkFlap(k, r, path, m, on.Links)
	case schema.Swizzle:
		checkLinkOutages(m, r, path, k.Outages, func(topology.Ends) bool { return true })
	}
}

func checkPartition(k schema.Partition, r *schema.Report, path string, m *topology.Mesh) {
	groups, mode := path+".groups", path+".mode"
	switch {
	case r.Touches(groups, mode):
	case k.Mode != "" && len(k.Groups) > 0:
		r.Add(mode, k.Mode, "can't be combined with groups; remove one of them")
	case k.Mode != "":
		if len(m.Nodes) < 2 && !m.NodesOpen {
			r.Add(mode, k.Mode, "requires at least two nodes")
		}
	case k.Groups == nil:
		r.Add(groups, nil, "is missing; allowed: groups or mode")
	default:
		n, ok := schema.DrawnGroups(k.Groups)
		if !ok {
			n = int64(len(k.Groups))
		}
		if n < 2 {
			r.Add(groups, k.Groups, "has %d groups; allowed: 2 or more (\"*\" stands for the remaining nodes)", n)
		}
		m.CheckGroups(r, groups, k.Groups)
	}
}

// checkParallel checks a fault's part in a failure of [each_failure].
func checkParallel(r *schema.Report, path string, f *schema.Fault) {
	key := path + ".parallel"
	change, _ := f.Kind.(schema.LinkChange)
	if f.Repaired && (f.Every > 0 || f.Kind != nil && schema.RecursByItself(f.Kind)) {
		r.Add(path+".repaired", true, "does not apply to a fault that recurs or is intermittent")
	}
	switch {
	case f.Parallel == "" || f.Kind == nil || r.Touches(key):
	case f.Every > 0 || schema.RecursByItself(f.Kind):
		r.Add(key, f.Parallel, "does not apply to a fault that recurs or is intermittent")
	case f.Parallel == schema.SpareLink && !reflect.DeepEqual(change.Set, schema.NoChange().Set):
		r.Add(key, f.Parallel, "requires a fault that changes nothing; allowed: a link_set that sets only zero_latency = true")
	}
}
