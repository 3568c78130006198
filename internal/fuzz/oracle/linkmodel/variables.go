package linkmodel

import (
	"fmt"
	"reflect"

	"meshsim/clock"
	"meshsim/internal/fuzz/oracle/faultmodel"
	"meshsim/scenarios/schema"
	"meshsim/scenarios/topology"
	"meshsim/trace"
)

// variable is a value that the model expects under a name of netmodel's Inspect. Lists of variables
// have causes before their consequences.
type variable struct {
	name  string
	value any
}

func (m *model) settingVariables(l *link, at clock.Time) []variable {
	k, in, up, down := l.keys, l.inEffect, m.Mesh.Nodes[l.From].Uplink, m.Mesh.Nodes[l.To].Downlink
	_, profile := l.latency.kind.(schema.ProfileLatency)
	all := []variable{
		{"contact", !in[faultmodel.OutOfContact]}, {"link_down fault", in[faultmodel.Down]}, {"partition", in[faultmodel.Cut]}, {"hold", in[faultmodel.Held]},
		{"refusal of packets", l.blocked != trace.NoReason}, {"bandwidth", k.Bandwidth}, {"mtu", k.MTU}, {"header", k.Header}, {"fast path's header", k.Header}, {"fifo", k.FIFO},
		{"latency profile", profile}, {"clog delay", l.clog}, {"override of the profile's loss", profile && l.ownLoss},
		{"loss", k.Loss}, {"burst_loss", k.BurstLoss}, {"corrupt", k.Corrupt}, {"duplicate", k.Duplicate}, {"reorder", k.Reorder},
		{"uplink's rate", up.Bandwidth}, {"downlink's rate", down.Bandwidth},
	}
	expect := func(applies bool, name string, value any) {
		if applies {
			all = append(all, variable{name, value})
		}
	}
	constant, isConstant := l.latency.kind.(schema.ConstantLatency)
	expect(isConstant, "latency", constant.Value)
	expect(isConstant, "fast path's latency", constant.Value)
	expect(!l.latency.isOpaque(), "transmitter's use of the profile's rates", l.recordedRate())
	expect(!l.latency.isOpaque() && !l.recordedRate(), "transmitter's rate", k.Bandwidth)
	expect(k.Bandwidth != 0 || l.recordedRate(), "transmitter's queue limit", k.Queue.Max)
	expect(up.Bandwidth > 0, "uplink's queue limit", up.Queue.Max)
	expect(down.Bandwidth > 0, "downlink's queue limit", down.Queue.Max)
	expect(at >= 0, "receiver's exclusion from routes", m.Schedule.Nodes[l.To].Down.At(at) != nil)
	// A link need not take a fast path, but must not take one that skips something that it has to do.
	slow := k.Loss|k.Corrupt|k.Duplicate|k.Reorder|k.BurstLoss.P|k.BurstLoss.Good != 0 || k.FIFO || k.MTU > 0 || profile || len(l.outages) > 0 || up.Bandwidth > 0
	expect(slow || k.Bandwidth != 0 && m.mustTrack(l), "fast path", false)
	expect(slow || k.Bandwidth != 0 || k.Header > 0, "delay-only fast path", false)
	return all
}

func (m *model) packetVariables(l *link, at clock.Time) (all []variable) {
	if l.recordedRate() && at >= 0 {
		row, until := l.latency.rowAt(at)
		all = []variable{{"profile's current latency", row.latency}, {"profile's current rate", int64(row.rate)}, {"end of the profile's current rate", until}}
	}
	ready, q := at, &l.queue
	if l.uplink != nil {
		ready, all = max(at, l.uplink.free()), append(all, l.uplink.variables("uplink", at, l.uplink.waiting(at))...)
	}
	waiting := l.line.waiting(ready)
	all = append(all, l.line.variables("transmitter", ready, backlog{waiting.packets + int64(len(q.waiting)), waiting.bytes + q.bytes})...)
	if l.QueuePolicy == "codel" {
		all = append(all, []variable{
			{"CoDel maxpacket", q.maxPacket}, {"CoDel first_above_time", q.firstAbove}, {"CoDel dropping state", q.dropping},
			{"CoDel count", q.count}, {"CoDel lastcount", q.lastCount}, {"CoDel drop_next", q.dropNext},
		}...)
	}
	if l.line.free() > max(at, 0) && m.mustTrack(l) {
		all = append(all, variable{"end of the last transmission that is tracked for faults", l.line.free()})
	}
	return append(all, variable{"number of random evictions", q.evictions}, variable{"latest FIFO arrival", l.lastArrival},
		variable{"burst-loss chain's length", l.burst.Steps}, variable{"burst-loss chain's bad state", l.burst.Bad})
}

// mustTrack reports whether a link needs a list of its transmissions, since it is cut or its sender goes down.
func (m *model) mustTrack(l *link) bool {
	return len(m.Schedule.Link(topology.Ends{From: l.From, To: l.To}).Blocked) > 0 || len(m.Schedule.Nodes[l.From].Down) > 1
}

func (l *transmitter) variables(name string, at clock.Time, waiting backlog) []variable {
	var last transmission
	if unsent := l.unsent(at); len(unsent) > 0 {
		last = unsent[len(unsent)-1]
	}
	return []variable{
		{name + "'s busy-until time", last.end}, {name + "'s rounding carry in nanobits", last.excess},
		{name + "'s backlog in packets", waiting.packets}, {name + "'s backlog in bytes", waiting.bytes},
	}
}

// difference describes the first variable that is wrong, or returns "". One that the state lacks is zero.
func difference(want []variable, state map[string]any) string {
	for _, v := range want {
		expected := reflect.ValueOf(v.value)
		got := reflect.Zero(expected.Type())
		if value, ok := state[v.name]; ok {
			got = reflect.ValueOf(value).Convert(expected.Type())
		}
		if !got.Equal(expected) {
			return fmt.Sprintf("the %s is %s; expected: %s", v.name, shown(got), shown(expected))
		}
	}
	return ""
}

func shown(v reflect.Value) string {
	switch value := v.Interface().(type) {
	case bool:
		return either(value, "on", "off")
	case clock.Time:
		return either(value == 0, "not set", value.String())
	case uint64:
		return fmt.Sprint(value)
	}
	return schema.FormatValue(v)
}
