package oracle

import (
	"slices"
	"strconv"
	"time"

	"meshsim/scenarios"
	"meshsim/scenarios/assemble"
	"meshsim/scenarios/schema"
	"meshsim/sim"
	"meshsim/trace"
)

// CloneEvent returns a copy of an event that stays valid after Emit returns.
func CloneEvent(e *trace.Event) *trace.Event {
	own := e.Clone()
	return &own
}

// withoutMessage returns a copy of the scenario whose [record] table makes the run omit a message.
func withoutMessage(s *schema.Scenario, m assemble.Message) *schema.Scenario {
	s = s.Clone()
	record := schema.Record{Engine: scenarios.Engine}
	if s.Record != nil {
		record = *s.Record
	}
	record.Without = []string{m.Flow, m.Origin, strconv.FormatUint(m.N, 10)}
	s.Record = &record
	return s
}

// FullRegistry makes every node know all other nodes from the start.
var FullRegistry = schema.Registry{Start: "all"}

// CleanLinks removes from links, radios, nodes and stores everything that may lose or delay a message,
// except latency and medium access.
func CleanLinks(s *schema.Scenario) {
	l := &s.Link
	l.Loss, l.BurstLoss, l.Corrupt, l.MTU, l.Bandwidth, l.Queue, l.QueuePolicy = 0, schema.BurstLoss{}, 0, 0, 0, schema.QueueSize{}, "drop_tail"
	removeProfile(&l.Latency)
	for i := range s.Links {
		l := &s.Links[i]
		l.Loss, l.BurstLoss, l.Corrupt, l.MTU, l.Bandwidth, l.Queue, l.QueuePolicy = nil, nil, nil, nil, nil, nil, nil
		removeProfile(l.Latency)
	}
	s.Routing.RateLimit, s.Routing.RateBurst = 0, 0
	s.NodeDefaults.Uplink, s.NodeDefaults.Downlink, s.NodeDefaults.Start = schema.Access{}, schema.Access{}, schema.StartTime{}
	for i := range s.Nodes {
		n := &s.Nodes[i]
		n.Uplink, n.Downlink, n.Start, n.Store, n.MaxHops = nil, nil, nil, nil, 0
	}
	for i := range s.Traffic { // routing.max_hops remains the only hop limit
		s.Traffic[i].MaxHops = 0
	}
	if s.Radio != nil {
		r := *s.Radio
		r.Collisions = new(false)
		r.Senses, r.Queue = new(schema.Limit(0)), new(schema.Limit(0))
		r.DutyCycle = new(sim.One)
		s.Radio = &r
	}
	if s.Store != nil {
		s.Store.Size, s.Store.Lifetime = schema.QueueSize{}, 0
	}
}

// ForwardingOnly removes handshakes, trust anchors, actions, adversaries, sessions and roles.
func ForwardingOnly(s *schema.Scenario) {
	s.Handshake.Auto, s.Actions, s.Adversaries = "none", nil, nil
	s.Trust.Anchors, s.NodeDefaults.Anchors, s.Session.Enabled = nil, nil, false
	for i := range s.Nodes {
		s.Nodes[i].Anchors, s.Nodes[i].Role = nil, ""
	}
}

// linksVary reports whether links come and go without faults. Moving nodes may keep their links for
// the whole run, but not for that of a longer variant.
func (c *Case) linksVary() bool { return len(c.Mesh.Contacts) > 0 || len(c.Scenario.Mobility) > 0 }

// removeProfile replaces a recorded latency profile, which can also lose packets, with a constant latency.
func removeProfile(l *schema.Latency) {
	if l == nil {
		return
	}
	if _, recorded := l.Kind.(schema.ProfileLatency); recorded {
		*l = schema.Constant(3 * time.Millisecond)
	}
}

// Forwards reports whether traffic consists of plain messages.
func Forwards(kind schema.TrafficKind) bool {
	switch kind.(type) {
	case schema.Reflections, schema.Handshakes, schema.Facts, schema.Claims:
		return false
	}
	return true
}

// EndedBy returns a copy of f that doesn't recur and is over by end, as are the outages that it lists.
func EndedBy(end time.Duration, f schema.Fault) schema.Fault {
	if f.Until == 0 || f.Until > end {
		f.Until = end
	}
	f.Every = 0
	nodes := func(o *schema.NodeOutage) bool { o.Until = min(o.Until, end); return o.At >= end }
	links := func(o *schema.LinkOutage) bool { o.Until = min(o.Until, end); return o.At >= end }
	switch k := f.Kind.(type) {
	case schema.Churn:
		k.Outages = cutOff(k.Outages, nodes)
		f.Kind = k
	case schema.Flap:
		k.Outages = cutOff(k.Outages, links)
		f.Kind = k
	case schema.Swizzle:
		k.Outages = cutOff(k.Outages, links)
		f.Kind = k
	}
	return f
}

// cutOff applies shorten to a copy of each outage, and removes those for which it returns true. A
// nil list stays nil, which means that the outages are still to be generated.
func cutOff[O any](outages []O, shorten func(*O) bool) []O {
	outages = slices.Clone(outages)
	for i := range slices.Backward(outages) {
		if shorten(&outages[i]) {
			outages = slices.Delete(outages, i, i+1)
		}
	}
	return outages
}

// SetFrameTime makes the largest frame of a scenario's radios take the given time, which must be at least 1 µs.
// Their links and medium access stay as they are. A back-off takes no longer than a frame.
func SetFrameTime(s *schema.Scenario, frame time.Duration) {
	r, c := *s.Radio, s.RadioConfig()
	r.Power, r.Noise, r.Sensitivity = new(schema.Power(c.Power)), new(schema.Power(c.Noise)), new(schema.Power(c.Sensitivity))
	r.Retries, r.Senses = new(int64(c.Retries)), new(schema.Limit(c.Senses))
	r.Preset, r.LoRa, r.Bitrate, r.Frame, r.Header, r.Ack = "", nil, 100e9, 5000, nil, 0
	r.Preamble = new(frame - 400) // 5,000 bytes take 400 ns
	r.Slot, r.Turnaround, r.Window = frame/8, frame/8, schema.Window{Min: 4, Max: 8}
	r.Sensing, r.Spacing, r.RetryWindow = nil, nil, new(int64(0))
	s.Radio = &r
}
