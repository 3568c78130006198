package report

import (
	"cmp"
	"slices"
	"time"

	"meshsim/clock"
	"meshsim/sim"
	"meshsim/trace"
)

// channel collects the use of the radio channel at each node.
type channel struct {
	*Radio
	axis axis
	end  time.Duration // frames are cut off here

	links  map[pair]*radioLink
	radios []radioUse // by node

	frames, failed series // by start; the second has the tries and acknowledgements that were missed, by end

	walls      []string // the partitions that are active
	lastMissed attempt
}

// attempt identifies the try of a frame by its end.
type attempt struct {
	end    clock.Time
	sender sim.NodeID
	id     trace.EnvelopeID
}

// radioLink is one direction of a radio link.
type radioLink struct {
	to        sim.NodeID
	down      bool
	low, high int32 // range of its levels; 0 if no level is known
}

// radioUse is what one node sent and heard.
type radioUse struct {
	hearers []*radioLink

	frames, collisions, deaf int64
	sending                  time.Duration
	busy                     []time.Duration // by step, the time spent sending or hearing
	busyUntil                time.Duration
	coming                   []onAir // committed frames that are not in busy yet, by start

	lastHour   []onAir // its own frames; kept only under a duty cycle
	inLastHour time.Duration
	peakHour   time.Duration // the most air time in any hour
}

// onAir is the half-open interval of a frame.
type onAir struct{ start, end time.Duration }

func newChannel(a axis, m Mesh) *channel {
	c := &channel{Radio: m.Radio, axis: a, end: m.Duration, links: map[pair]*radioLink{}, radios: make([]radioUse, len(m.Names)), frames: make(series, a.n), failed: make(series, a.n)}
	for _, l := range m.Radio.Links {
		link := &radioLink{to: sim.NodeID(l.To), down: l.Down, low: l.Level, high: l.Level}
		c.links[l.ends()] = link
		c.radios[l.From].hearers = append(c.radios[l.From].hearers, link)
	}
	return c
}

func (c *channel) emit(e *trace.Event) {
	switch e.Kind {
	case trace.RadioFrame:
		c.frame(e)
	case trace.RadioMissed:
		c.lost(e)
		c.failed[c.axis.at(e.T)]++
		c.lastMissed = attempt{e.T, e.Node, e.ID}
	case trace.EnvelopeDropped:
		if c.lastMissed != (attempt{e.T, e.Node, e.ID}) { // the drop after a last try repeats its reason
			c.lost(e)
		}
	case trace.FaultBegin:
		if c.Partitions[e.Name] != nil {
			c.walls = append(c.walls, e.Name)
		}
	case trace.FaultEnd:
		c.walls = slices.DeleteFunc(c.walls, func(name string) bool { return name == e.Name })
	case trace.LinkUp, trace.LinkDown:
		if l := c.links[pair{e.Node, e.Peer}]; l != nil {
			l.down = e.Kind == trace.LinkDown
		}
	case trace.EnvelopeTransmitted:
		if l := c.links[pair{e.Node, e.Peer}]; l != nil && e.ByRadio() {
			l.measure(e.RSSI)
		}
	}
}

func (l *radioLink) measure(level int32) {
	if l.low == 0 {
		l.low, l.high = level, level
	}
	l.low, l.high = min(l.low, level), max(l.high, level)
}

func (c *channel) frame(e *trace.Event) {
	f := onAir{min(time.Duration(e.Start), c.end), min(time.Duration(e.Arrive), c.end)}
	sender := &c.radios[e.Node]
	sender.frames++
	sender.sending += f.end - f.start
	c.frames[c.axis.at(e.Start)]++
	if c.DutyCycle > 0 {
		sender.spend(f)
	}
	c.expect(sender, f, time.Duration(e.T))
	for _, l := range sender.hearers {
		if !l.down && !c.separated(e.Node, l.to) {
			c.expect(&c.radios[l.to], f, time.Duration(e.T))
		}
	}
}

func (c *channel) separated(a, b sim.NodeID) bool {
	return slices.ContainsFunc(c.walls, func(name string) bool { return separates(c.Partitions[name], int(a), int(b)) })
}

// lost counts a frame that failed at its receiver.
func (c *channel) lost(e *trace.Event) {
	switch {
	case e.Peer < 0:
	case e.Reason == trace.Collision:
		c.radios[e.Peer].collisions++
	case e.Reason == trace.HalfDuplex:
		c.radios[e.Peer].deaf++
	}
}

// expect notes a frame that is committed now. Frames are added to the busy time in the order of
// their starts, which differs from that of their commits under slotted access.
func (c *channel) expect(u *radioUse, f onAir, now time.Duration) {
	c.settle(u, now)
	at, _ := slices.BinarySearchFunc(u.coming, f, func(a, b onAir) int { return cmp.Compare(a.start, b.start) })
	u.coming = slices.Insert(u.coming, at, f)
}

// settle adds the frames that have started by a time.
func (c *channel) settle(u *radioUse, now time.Duration) {
	started := 0
	for ; started < len(u.coming) && u.coming[started].start <= now; started++ {
		c.occupy(u, u.coming[started])
	}
	u.coming = slices.Delete(u.coming, 0, started)
}

// finish adds the remaining frames. No event may follow.
func (c *channel) finish() {
	for node := range c.radios {
		c.settle(&c.radios[node], c.end)
	}
}

// occupy adds the part of a frame that no earlier one covers to a node's busy time.
func (c *channel) occupy(u *radioUse, f onAir) {
	if u.busy == nil {
		u.busy = make([]time.Duration, c.axis.n)
	}
	for t := max(f.start, u.busyUntil); t < f.end; {
		step := c.axis.at(clock.Time(t))
		next := min(f.end, time.Duration(step+1)*c.axis.step)
		u.busy[step] += next - t
		t = next
	}
	u.busyUntil = max(u.busyUntil, f.end)
}

// spend updates the peak with the hour that ends with the frame.
func (u *radioUse) spend(f onAir) {
	u.lastHour, u.inLastHour = append(u.lastHour, f), u.inLastHour+f.end-f.start
	since := f.end - time.Hour
	for u.lastHour[0].end <= since {
		u.inLastHour -= u.lastHour[0].end - u.lastHour[0].start
		u.lastHour = u.lastHour[1:]
	}
	u.peakHour = max(u.peakHour, u.inLastHour-max(0, since-u.lastHour[0].start))
}

func (u *radioUse) busyTime() (sum time.Duration) {
	for _, d := range u.busy {
		sum += d
	}
	return sum
}

// use returns, for each step, the busy fraction of the busiest radio and the mean of all radios.
func (c *channel) use() (peak, mean []float64) {
	peak, mean = make([]float64, c.axis.n), make([]float64, c.axis.n)
	radios := float64(len(c.radios) - len(c.Without))
	for node := range c.radios {
		for step, busy := range c.radios[node].busy {
			length := min(c.axis.step, c.end-time.Duration(step)*c.axis.step)
			fraction := float64(busy) / float64(max(length, 1))
			peak[step], mean[step] = max(peak[step], fraction), mean[step]+fraction/radios
		}
	}
	return peak, mean
}
