package assemble

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/netmodel"
	"meshsim/scenarios/effective"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
	"meshsim/trace"
)

// FaultOf returns the first occurrence of a fault whose random choices have been made.
func FaultOf(m *topology.Mesh, f *schema.Fault) (world.Fault, error) {
	spans, err := outages(m, f)
	return world.Fault{Name: f.Name, Kind: schema.KindName(f.Kind), At: clock.Time(f.At), Until: f.End(), Outages: spans}, err
}

// outages returns the spans in which a fault acts, with its effect in each.
func outages(m *topology.Mesh, f *schema.Fault) ([]world.Outage, error) {
	switch k := f.Kind.(type) {
	case schema.Churn:
		return outagesOfNodes(m, f, k)
	case schema.Flap:
		return outagesOfLinks(m, f, k.Outages)
	case schema.Swizzle:
		return outagesOfLinks(m, f, k.Outages)
	}
	effect, err := EffectOf(m, f.Kind)
	return []world.Outage{{At: clock.Time(f.At), Until: f.End(), Effect: effect}}, err
}

// EffectOf returns the effect of a resolved fault. For one that recurs by itself, that covers all targets of its outages.
func EffectOf(m *topology.Mesh, kind schema.FaultKind) (world.Effect, error) {
	on, err := m.Targets(kind)
	links := make([]netmodel.Ends, len(on.Links))
	for i, e := range on.Links {
		links[i] = netmodel.Ends(e)
	}
	if err != nil {
		return nil, err
	}
	switch k := kind.(type) {
	case schema.Partition:
		groups, err := m.ResolveGroups(k.Groups)
		return world.LinkEffect{Fault: netmodel.Partition{Groups: groups, OneWay: k.OneWay}}, err
	case schema.Isolate:
		return world.LinkEffect{Fault: netmodel.Partition{Groups: eachAlone(m, on.Nodes)}}, nil
	case schema.LinkDown, schema.Flap:
		return world.LinkEffect{Fault: netmodel.LinkDownFault{Links: links}}, nil
	case schema.Swizzle:
		for _, l := range m.Links {
			if slices.Contains(on.Nodes, l.From) || slices.Contains(on.Nodes, l.To) {
				links = append(links, netmodel.Ends{From: l.From, To: l.To})
			}
		}
		return world.LinkEffect{Fault: netmodel.LinkDownFault{Links: links}}, nil
	case schema.Churn:
		return world.Crash{Nodes: on.Nodes, Lose: losses[effective.Lose(k.Lose)]}, nil
	case schema.LinkChange:
		set, err := valuesSpec(&k.Set, m)
		return world.LinkEffect{Fault: netmodel.LinkSetFault{Links: links, Set: set}}, err
	case schema.Clog:
		return world.LinkEffect{Fault: netmodel.ClogFault{Links: links, Delay: k.Delay}}, nil
	case schema.Hold:
		return world.LinkEffect{Fault: netmodel.HoldFault{Links: links}}, nil
	case schema.NodeCrash:
		crash := world.Crash{Nodes: on.Nodes, Lose: losses[effective.Lose(k.Lose)]}
		if k.Before != "" {
			return world.CrashPoint{Crash: crash, Kills: k.Kills(), Before: k.Before, Skip: int(k.Skip)}, nil
		}
		if k.How == "term" {
			return world.Kill{Nodes: on.Nodes, Grace: cmp.Or(k.Grace, defaultGrace)}, nil
		}
		if k.Kills() {
			return world.Kill{Nodes: on.Nodes}, nil
		}
		return crash, nil
	case schema.DiskFault:
		return world.DiskFault{Nodes: on.Nodes, Effect: k.Effect, OneIn: int(k.OneIn), Delay: k.Delay}, nil
	case schema.Pause:
		return world.Pause{Nodes: on.Nodes}, nil
	case schema.Stall:
		return world.Stall{
			Nodes: on.Nodes, OneIn: int(k.OneIn), Longest: k.Longest, YieldOneIn: int(k.YieldOneIn), ShortReads: k.ShortReads,
		}, nil
	case schema.ClockSkew:
		return world.Skew{Nodes: on.Nodes, Offset: time.Duration(k.Offset), Drift: clock.Drift(k.Drift)}, nil
	}
	panic(fmt.Sprintf("assemble: no fault is %T", kind))
}

const defaultGrace = 10 * time.Second

// losses maps the values of crash's key lose.
var losses = map[string]trace.StateLoss{"nothing": trace.LoseNothing, "state": trace.LoseState, "identity": trace.LoseIdentity}

// eachAlone puts each of the nodes into its own group, and all others into one more.
func eachAlone(m *topology.Mesh, nodes []sim.NodeID) [][]sim.NodeID {
	var groups [][]sim.NodeID
	var rest []sim.NodeID
	alone := Marked(m, nodes)
	for i := range m.Nodes {
		if id := sim.NodeID(i); alone[id] {
			groups = append(groups, []sim.NodeID{id})
		} else {
			rest = append(rest, id)
		}
	}
	return append(groups, rest)
}

// valuesSpec returns the values in the form that the network takes.
func valuesSpec(v *schema.LinkValues, m *topology.Mesh) (netmodel.LinkValues, error) {
	var whole topology.MeshLink
	var latency netmodel.Latency
	var err error
	topology.ApplyValues(v, &whole.Link)
	if v.Latency != nil {
		latency, err = m.LatencyModel(&whole)
	}
	spec := linkSpec(&whole, latency)
	return netmodel.LinkValues{
		Latency:   ifGiven(v.Latency, &spec.Latency),
		Loss:      ifGiven(v.Loss, &spec.Loss),
		BurstLoss: ifGiven(v.BurstLoss, &spec.BurstLoss),
		Corrupt:   ifGiven(v.Corrupt, &spec.Corrupt),
		Duplicate: ifGiven(v.Duplicate, &spec.Duplicate),
		Reorder:   ifGiven(v.Reorder, &spec.Reorder),
		FIFO:      ifGiven(v.FIFO, &spec.FIFO),
		Bandwidth: ifGiven(v.Bandwidth, &spec.Bandwidth),
		Queue:     ifGiven(v.Queue, &spec.Queue),
		MTU:       ifGiven(v.MTU, &spec.MTU),
		Header:    ifGiven(v.Header, &spec.Header),
	}, err
}

// ifGiven returns value if the scenario gives it, or nil.
func ifGiven[S, N any](given *S, value *N) *N {
	if given == nil {
		return nil
	}
	return value
}

// outageWithin returns an outage that ends with the fault at the latest.
func outageWithin(f *schema.Fault, at, until schema.Duration, effect world.Effect) world.Outage {
	o := world.Outage{At: clock.Time(at), Until: clock.Time(until), Effect: effect}
	if until == 0 {
		o.Until = f.End()
	}
	return o
}

// keepsErasingState reports whether a fault makes nodes lose their state again and again, until the run ends.
func (b *Builder) keepsErasingState(f schema.Fault) bool {
	switch k := f.Kind.(type) {
	case schema.NodeCrash:
		return f.Every > 0 && losses[effective.Lose(k.Lose)] >= trace.LoseState
	case schema.Churn:
		lasts := f.Until == 0 || f.Until >= b.Scenario.Duration
		return lasts && losses[effective.Lose(k.Lose)] >= trace.LoseState
	}
	return false
}
