package linkmodel

import (
	"fmt"
	"reflect"
	"slices"
	"sort"
	"strings"
	"time"

	"meshsim/clock"
	"meshsim/scenarios/schema"
	"meshsim/selfcheck/faultmodel"
	"meshsim/sim"
	"meshsim/trace"
)

// settings are a link's keys and outages from a time on. They never change, since waiting packets
// keep those under which the link took them.
type settings struct {
	from     clock.Time
	since    *trace.Event // the report of the change, or nil
	outages  []*faultmodel.Outage
	inEffect [faultmodel.Set + 1]bool // by effect

	keys             *schema.Link
	latency          *latency
	ownLoss, ownRate bool // a fault overrides that column of the profile
	clog             time.Duration

	blocked trace.Reason       // why the link takes no packets, or NoReason
	severed trace.Reason       // why it delivers none, or NoReason
	hold    *faultmodel.Outage // the oldest one, or nil
}

// change applies a change of the scenario to the links that it concerns.
func (m *model) change(c *faultmodel.Change) {
	m.now, m.step = max(0, c.At), c.Event
	var senders []sim.NodeID // whose uplinks the change frees
	for _, o := range c.Outages {
		for _, ends := range o.Links {
			l := m.wire(ends.From, ends.To)
			if l == nil {
				continue
			}
			m.serve(l, c.At-1) // changes come first in their instant
			if m.apply(l, o, c.Begins); l.blocked != trace.NoReason {
				if m.leaveUplink(l) {
					senders = append(senders, l.From)
				}
				m.flush(l, l.blocked, c.String)
			} else if o.Effect == faultmodel.Set {
				m.reschedule(l, c)
			}
		}
		if o.Effect == faultmodel.Held && !c.Begins {
			m.release(o)
		}
	}
	for _, node := range senders {
		m.moveUp(node, c)
	}
}

// apply begins or ends an outage on a link.
func (m *model) apply(l *link, o *faultmodel.Outage, begins bool) {
	outages := slices.DeleteFunc(slices.Clone(l.outages), func(other *faultmodel.Outage) bool { return other == o })
	if begins {
		outages = append(outages, o)
	}
	m.update(l, outages)
}

// update derives a link's settings from its active outages. Delays add up, and for other keys the
// fault that began last wins.
func (m *model) update(l *link, outages []*faultmodel.Outage) {
	s := &settings{from: m.now, since: m.step, outages: outages, keys: &l.Link, latency: m.latencyOf(l.Latency, l.ZeroLatency)}
	for _, o := range outages {
		if s.inEffect[o.Effect] = true; o.Effect == faultmodel.Held && s.hold == nil {
			s.hold = o
		} else if o.Effect == faultmodel.Set {
			m.set(s, o.Fault.Kind)
		}
	}
	if s.inEffect[faultmodel.Down] {
		s.severed = trace.LinkIsDown
	} else if s.inEffect[faultmodel.Cut] {
		s.severed = trace.Partition
	}
	if s.blocked = s.severed; s.inEffect[faultmodel.OutOfContact] {
		s.blocked = trace.LinkIsDown
	}
	l.settings, l.history = s, append(l.history, s)
	l.queue.exists = l.queue.exists || l.QueuePolicy != "drop_tail" && (s.keys.Bandwidth != 0 || s.recordedRate())
}

func (m *model) set(s *settings, kind schema.FaultKind) {
	switch k := kind.(type) {
	case schema.Clog:
		s.clog += k.Delay
	case schema.LinkChange:
		s.keys = new(overridden(*s.keys, reflect.ValueOf(k.Set)))
		if k.Set.Latency != nil {
			s.latency, s.ownLoss, s.ownRate = m.latencySetBy(&k.Set), false, false
		}
		s.ownLoss, s.ownRate = s.ownLoss || k.Set.Loss != nil, s.ownRate || k.Set.Bandwidth != nil
	}
}

// latencySetBy returns the latency of a link_set fault. Its own zero_latency decides the minimum.
func (m *model) latencySetBy(set *schema.LinkValues) *latency {
	return m.latencyOf(*set.Latency, set.ZeroLatency != nil && *set.ZeroLatency)
}

// findOpaque marks the links whose rate or loss the model can't know at some time.
func (m *model) findOpaque() {
	m.behindOpaque = map[sim.NodeID]bool{}
	for _, c := range m.Schedule.Changes {
		for _, o := range c.Outages {
			if o.Effect != faultmodel.Set {
				continue
			}
			k, sets := o.Fault.Kind.(schema.LinkChange)
			for _, ends := range o.Links {
				if l := m.wire(ends.From, ends.To); l != nil && sets && k.Set.Latency != nil {
					l.opaque = l.opaque || m.latencySetBy(&k.Set).isOpaque()
				}
			}
		}
	}
	for _, links := range m.leaving {
		shared := false
		for i := range links {
			l := &links[i]
			l.opaque = l.opaque || l.latency.isOpaque()
			shared = shared || l.opaque && l.uplink != nil
		}
		for i := range links {
			if l := &links[i]; l.opaque || shared {
				l.opaque, m.behindOpaque[l.To] = true, true
			}
		}
	}
}

// settingsAt returns a link's settings once all changes of an instant are made, and the time of its
// next change so far.
func (l *link) settingsAt(t clock.Time) (s *settings, until clock.Time) {
	if l.settings.from <= t {
		return l.settings, clock.Never
	}
	i := sort.Search(len(l.history), func(i int) bool { return l.history[i].from > t })
	return l.history[i-1], l.history[i].from
}

// recordedRate reports whether a profile gives the link's rate.
func (s *settings) recordedRate() bool { return s.latency.hasRate && !s.ownRate }

// lossAt returns the loss probability of a packet that the link takes at a time.
func (s *settings) lossAt(t clock.Time) schema.Ratio {
	if s.latency.hasLoss && !s.ownLoss {
		row, _ := s.latency.rowAt(t)
		return row.loss
	}
	return s.keys.Loss
}

// describe lists the values of some keys, and the faults that are in effect on the link.
func (s *settings) describe(keys ...string) string {
	var parts []string
	link := reflect.ValueOf(s.keys).Elem()
	for _, key := range keys {
		switch value := link.Field(schema.Schemas[link.Type()].ByKey[key].Index); {
		case key == "loss" && s.latency.hasLoss && !s.ownLoss, key == "bandwidth" && s.recordedRate():
			parts = append(parts, key+" follows the profile")
		case key == "mtu" && value.IsZero(), key == "burst_loss" && value.IsZero():
			parts = append(parts, "no "+key)
		default:
			parts = append(parts, key+" = "+schema.FormatValue(value))
		}
	}
	for _, o := range s.outages {
		if o.Fault == nil {
			parts = append(parts, "the link is out of contact")
		} else {
			parts = append(parts, fmt.Sprintf("the fault %s (%s) is in effect", o.Fault.Name, schema.KindName(o.Fault.Kind)))
		}
	}
	if len(parts) == 0 {
		return "no fault is in effect on the link"
	}
	return strings.Join(parts, ", ")
}
