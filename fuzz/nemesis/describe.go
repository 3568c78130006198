package nemesis

import (
	"fmt"
	"slices"
	"time"

	"meshsim/internal/text/human"
	"meshsim/scenarios"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
)

// Describe gives the kind, place and time of a generated fault in a valid scenario's mesh.
func Describe(mesh *scenarios.Mesh, f schema.Fault) string {
	const maxNames = 3
	targets, _ := mesh.Targets(f.Kind)
	names := mesh.IDsOf(targets.Nodes)
	for _, pair := range topology.PairsOf(targets.Links) {
		names = append(names, mesh.PairName(pair))
	}
	kind, detail := schema.KindName(f.Kind), ""
	switch k := f.Kind.(type) {
	case schema.NodeCrash:
		if k.Lose == "state" && f.Until != 0 {
			detail = " with loss of state"
		}
	case schema.Partition:
		if ends := slices.Concat(k.Groups...); f.Until == 0 && len(ends) == 2 && !slices.Contains(ends, schema.Everyone) {
			arrow := "<->"
			if k.OneWay {
				arrow = "->"
			}
			kind, names = "silent failure", []string{ends[0] + arrow + ends[1]}
			break
		}
		names, detail = k.Groups[0], " (outbound only)"
		if slices.Contains(names, schema.Everyone) {
			names, detail = k.Groups[1], " (inbound only)"
		}
		if !k.OneWay {
			detail = ""
		}
	case schema.LinkChange:
		kind = "duplication"
		if k.Set.Loss != nil {
			kind = "packet loss"
		} else if k.Set.Latency != nil {
			kind = "varying delay"
		}
	}
	what := fmt.Sprintf("%s of %s%s", kind, human.List(names, maxNames), detail)
	if f.Until == 0 {
		return fmt.Sprintf("permanent %s at %v", what, f.At.Round(time.Millisecond))
	}
	unit := time.Millisecond
	for unit > 1 && unit > f.Until-f.At {
		unit /= 1000
	}
	return fmt.Sprintf("%s from %v to %v", what, f.At.Round(unit), f.Until.Round(unit))
}
