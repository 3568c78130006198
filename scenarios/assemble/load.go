package assemble

import (
	"math"
	"slices"

	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/scenarios/world"
	"meshsim/sim"
)

// LastMessage returns the latest time at which the last message of periodic traffic leaves;
// for other traffic it returns stop.
func LastMessage(t *schema.Traffic, stop schema.Duration) schema.Duration {
	if t.Arrivals != "periodic" || t.Count == 0 {
		return stop
	}
	gap, gaps := meanGap(t), t.Count-1
	if t.Phase == "random" {
		gaps++
	}
	last := float64(t.Start) + float64(float64(gaps)*float64(gap.Num)/float64(gap.Den))
	if last >= float64(stop) {
		return stop
	}
	return schema.Duration(last)
}

// Demand is what a traffic entry, or a row of its flow file, sends: messages from each
// of some nodes to others.
type Demand struct {
	Entry int // number of the [[traffic]] entry; −1: none
	From  []sim.NodeID
	To    []sim.NodeID    // possible destinations; nil: a broadcast
	Size  float64         // application bytes
	At    schema.Duration // when it starts
	Ends  schema.Duration // latest time at which the last message leaves
}

// meanSize returns the mean size of an entry's messages.
func (b *Builder) meanSize(i int) float64 {
	size := b.Scenario.Traffic[i].Size
	if mean, ok := size.Mean(); ok {
		return float64(mean)
	}
	model := topology.MessageSize(b.Scenario, b.Scenario.NewReport(), i) // the file was validated
	if drawn, ok := model.(*world.EmpiricalSize); ok && drawn != nil {
		return float64(drawn.Weights.Mean(func(k int) uint64 { return uint64(drawn.Values[k]) }))
	}
	return 0
}

// LargestMessage returns the size of the largest message that an entry can send, without replies.
func (b *Builder) LargestMessage(i int) (largest int64) {
	if b.Scenario.Traffic[i].File != "" {
		rows, _ := topology.Flows(b.Scenario, b.Mesh, i) // validated
		for _, row := range rows {
			largest = max(largest, row.Size)
		}
		return largest
	}
	switch k := b.Scenario.Traffic[i].Size.Kind.(type) {
	case schema.FixedSize:
		return k.Bytes
	case schema.UniformSize:
		return k.Max
	}
	if drawn, ok := topology.MessageSize(b.Scenario, b.Scenario.NewReport(), i).(*world.EmpiricalSize); ok && drawn != nil {
		return slices.Max(drawn.Values)
	}
	return math.MaxInt64
}

func (b *Builder) Demand(i int) Demand {
	t := &b.Scenario.Traffic[i]
	d := Demand{Entry: i, From: b.sources(t), To: b.destinations(t.Target()).Nodes, Size: b.meanSize(i), At: t.Start}
	until := b.Scenario.Duration
	if t.Stop != 0 {
		until = min(until, t.Stop)
	}
	if d.Ends = LastMessage(t, until); t.Stop != 0 {
		d.Ends = min(d.Ends, t.Stop-1)
	}
	return d
}
